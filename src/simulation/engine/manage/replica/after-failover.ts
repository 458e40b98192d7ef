/** The automatic effects of a failover: the former primary starts again, and the guest gets its address. */
import type { CauseId, VmId } from '../../../domain/ids.ts';
import { adapterObstacle } from '../../../domain/machines/vm-devices.ts';
import { isInSubnet } from '../../../domain/replica/address.ts';
import { guestSubnetsOn, hasSubnetOf } from '../../hardware/network.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { CACHED_NAME_MS } from '../sites/addresses.ts';
import { holderOf, type Replicated } from './ends.ts';
import { editReplica, emitReplicaEvent } from './record.ts';

export const startFormerPrimary = (ctx: Ctx, id: VmId, cause: CauseId): CauseId => {
  const { former, host } = editReplica(ctx, id);
  former!.runsSince = ctx.world.now;
  return emitReplicaEvent(ctx, id, 'formerPrimaryRuns', { host, cause });
};

export const stopFormerPrimary = (ctx: Ctx, id: VmId, cause: CauseId): CauseId => {
  Object.assign(editReplica(ctx, id).former!, { runsSince: null, inside: undefined });
  return emitReplicaEvent(ctx, id, 'formerPrimaryStopped', { cause });
};

/**
 * Starts or stops the former primary, which is unaware of the failover (R-1813). As in R-1149, the model tracks only
 * whether it runs, and it takes no host memory.
 */
export const updateFormerPrimary = (ctx: Ctx, { id, replica }: Replicated): void => {
  const { former } = replica;
  if (former === null) return;
  const canRun = holderOf(ctx.world, replica) !== null;
  if (former.runsSince === null && former.restarts && canRun) startFormerPrimary(ctx, id, ctx.cause);
  if (former.runsSince === null || canRun) return;
  stopFormerPrimary(ctx, id, ctx.cause);
  editReplica(ctx, id).former!.needsResync = true;
};

/** The host's subnet that contains the failover address, if the guest needs that address and can receive it. */
const injectedSubnet = (world: ReadWorld, vm: Replicated): string | undefined => {
  const [host, { address }] = [world.hosts[vm.lastHost], vm.replica];
  if (address === null || !vm.integrationServices || hasSubnetOf(world, host, vm)) return undefined;
  return guestSubnetsOn(world, host).find((subnet) => isInSubnet(address, subnet));
};

/** R-1815: the guest registers the address that it got at boot, and clients use it once their cached names expire. */
export const updateAddress = (ctx: Ctx, vm: Replicated): void => {
  const { world } = ctx;
  const { id, phase, replica } = vm;
  const subnet = injectedSubnet(world, vm);
  if (replica.addressAt === null) {
    const hasBooted = phase.kind === 'running' && phase.guest.kind !== 'booting';
    if (subnet === undefined || !hasBooted || adapterObstacle(vm) !== null) return;
    editReplica(ctx, id, { addressAt: world.now + CACHED_NAME_MS });
    emitReplicaEvent(ctx, id, 'replicaAddressed', {
      data: { address: replica.address! },
      cause: vm.lastFact,
    });
  } else if (replica.addressAt <= world.now || subnet === undefined) {
    editReplica(ctx, id, { addressAt: null });
    if (subnet === undefined) return;
    ctx.edit('vms', id).subnet = subnet;
    ctx.after(
      0,
      'hyperv.guestLinksChange',
      { host: vm.lastHost },
      { class: PRIORITY.vm, cause: replica.because },
    );
  }
};
