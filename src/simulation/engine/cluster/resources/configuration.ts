/** The Virtual Machine Configuration resource: VMMS of the owner must answer, and the file must be readable (F-29, F-34). */
import type { HostId, ResourceId, VmId } from '../../../domain/ids.ts';
import { volumeObstacle } from '../../hardware/shared-volume.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { setState } from './resource.ts';

/** Whether a fault has made a virtual machine's configuration or saved state unreadable. */
export const isCorrupt = (
  world: ReadWorld,
  kind: 'vmConfigCorrupt' | 'savedStateCorrupt',
  vm: VmId,
): boolean => allOf(world.faults).some(({ fault }) => fault.kind === kind && fault.vm === vm);

const ownerHost = (world: ReadWorld, { group }: ReadWorld['resources'][string]): HostId =>
  world.nodes[world.groups[group].owner!].host;

/** Whether the host cannot use the configuration even with its volume. */
export const isConfigurationUnwell = (world: ReadWorld, vm: VmId, host: HostId): boolean =>
  world.hosts[host].vmms === 'stopped' || isCorrupt(world, 'vmConfigCorrupt', vm);

/** Returns the reason for event 1069 if the configuration fails on the host, or else null. */
export const configurationFault = (
  world: ReadWorld,
  resource: ReadWorld['resources'][string],
  host = ownerHost(world, resource),
): string | null => {
  if (world.hosts[host].vmms === 'stopped')
    return 'the Virtual Machine Management service on the host is not running';
  const vm = resource.vm!;
  if (volumeObstacle(world, world.vms[vm], host) === 'lost') return 'its volume cannot be reached';
  return isCorrupt(world, 'vmConfigCorrupt', vm) ? 'its file cannot be read' : null;
};

/** Starts an attempt to register the configuration, which fails after a short delay. */
export const refuseConfiguration = (ctx: Ctx, id: ResourceId): void => {
  const resource = ctx.world.resources[id];
  const { vm, group } = resource;
  const host = ownerHost(ctx.world, resource);
  const node = ctx.world.groups[group].owner!;
  const corrupt = ctx.world.hosts[host].vmms === 'running';
  const cause = corrupt ? ctx.emit('configurationUnreadable', { vm: vm!, host }) : ctx.cause;
  const eventId = ctx.emit('configurationFailed', { vm: vm!, node, group }, { cause });
  const ms = timingOf(ctx.world).failedOnline;
  setState(ctx, id, 'OnlinePending', eventId, ctx.world.now + ms);
  ctx.after(
    ms,
    'cluster.configurationFails',
    { resource: id, group },
    { class: PRIORITY.resource, owner: { kind: 'resources', id }, cause: eventId },
  );
};
