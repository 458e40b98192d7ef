/**
 * The two ways back to a former primary (R-1813). Canceling happens at the replica, so the former primary may be down,
 * and is not notified. Returning happens at the former primary, once the replica is lost.
 */
import { savedAt } from '../../../domain/connect/note.ts';
import type { CauseId, HostId, VmId } from '../../../domain/ids.ts';
import { isRemovedAt, type FormerPrimary, REPLICA_ENDS } from '../../../domain/replica/replica.ts';
import { checkDecided } from '../../checks/cluster-checks.ts';
import type { CheckResult } from '../../checks/command-rule.ts';
import { setState } from '../../cluster/resources/resource.ts';
import { needsMemoryFile } from '../../hyperv/memory.ts';
import { startFailure } from '../../hyperv/start-checks.ts';
import { setPhase } from '../../hyperv/virtual-machine.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { resumeAfterMove } from '../moving/ending.ts';
import { checkHostInService } from '../moving/target.ts';
import { checkDisksAreSettled, checkReplicaFree, failoverHostOf, failOverToReplica } from './failover.ts';
import { holderOf, hostsAtLocation, type Replicated } from './ends.ts';
import { editReplica, changeLog, replicatedIn, emitReplicaEvent } from './record.ts';
import { swap } from './swap.ts';
import { dropWaitingLogs } from './waiting-logs.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';
import { failEncrypted } from '../../hyperv/guest.ts';

/**
 * Even a cluster that is down takes the virtual machine back. A cluster whose membership is undecided must be waited
 * for.
 */
export const checkReturn = (world: ReadWorld, vm: Replicated): CheckResult => {
  const { cluster } = vm.replica;
  if (cluster === null || world.clusters[cluster].component === null) return checkReplicaFree(world, vm);
  const refusal =
    checkDecided(world, cluster, 'vm') ??
    checkDisksAreSettled(world, vm) ??
    checkHostInService(world, vm, homeOf(world, vm), true);
  return refusal ? { ...refusal, field: 'vm' } : checkReplicaFree(world, vm);
};

/** If no host can open the files of the former primary, any node that is in service owns its role. */
const homeOf = (world: ReadWorld, vm: Replicated): HostId => {
  const { replica } = vm;
  if (holderOf(world, replica) !== null) return failoverHostOf(world, vm);
  const isInService = (host: HostId) =>
    checkHostInService(world, vm, host, replica.cluster !== null) === null;
  return [replica.host, ...hostsAtLocation(world, replica)].find(isInService) ?? replica.host;
};

/** Whether the former primary can keep running. It takes no memory in the model, so its host may have given that away. */
const canContinue = (world: ReadWorld, id: VmId): boolean => {
  const vm = world.vms[id];
  const needs = vm.resource === null ? [] : world.resources[vm.resource].dependsOn;
  return (
    startFailure(world, vm, world.hosts[vm.lastHost]) === null &&
    world.hosts[vm.lastHost].goingDown === null &&
    needs.every((it) => world.resources[it].state === 'Online')
  );
};

const continueRunning = (ctx: Ctx, id: VmId, { runsSince, inside }: FormerPrimary, cause: CauseId): void => {
  const { now: since } = ctx.world;
  const vm = ctx.edit('vms', id);
  const on = ctx.world.hosts[vm.lastHost];
  const { bootedAt = runsSince, ranMs = 0, note = savedAt(vm.note) } = inside ?? {};
  const eventId = emitReplicaEvent(ctx, id, 'formerPrimaryContinues', { host: on.id, cause });
  Object.assign(vm, {
    bootedAt,
    ranMs: ranMs + since - runsSince!,
    memoryLost: false,
    startedOn: { ...on.cpu },
    cpuUses: !on.cpuLacks && !vm.cpuCompatibility,
  });
  if (vm.dynamicMemory === null) vm.memoryFileMB = needsMemoryFile(ctx.world, vm, on) ? null : 0;
  setPhase(ctx, id, { kind: 'running', on: on.id, since, guest: { kind: 'ready', since } }, eventId);
  if (vm.note) vm.note.text = note;
  if (isEncrypted(vm)) failEncrypted(ctx, id, eventId);
  if (vm.resource === null) return;
  ctx.edit('resources', vm.resource).wanted = true;
  setState(ctx, vm.resource, 'Online', eventId);
};

const restoreGuest = (
  ctx: Ctx,
  id: VmId,
  { subnet }: FormerPrimary,
  saves: NonNullable<Replicated['note']>['former'] = [],
): void => {
  const { note } = Object.assign(ctx.edit('vms', id), { subnet });
  if (note) Object.assign(note, { saves: [...saves], text: saves.at(-1)?.text ?? '' });
};

/** Cancels a failover: writes since the failover are discarded, and the former primary is the primary again. */
export const revertFailover = (ctx: Ctx, id: VmId, cause: CauseId): CauseId => {
  const { world } = ctx;
  const vm = replicatedIn(world, id);
  const [former, { isPlanned }] = [vm.replica.former!, vm.replica.lastFailover!];
  const eventId = emitReplicaEvent(ctx, id, 'replicaFailoverChanged', { data: { what: 'canceled' }, cause });
  swap(ctx, id, homeOf(world, vm), eventId);
  restoreGuest(ctx, id, former, ctx.world.vms[id].note?.former);
  editReplica(ctx, id, {
    stage: former.needsResync || isRemovedAt(vm.replica, 'primary') ? 'waiting' : 'replicating',
    former: null,
    lastFailover: null,
  });
  if (isPlanned) changeLog(ctx, id, { unsent: [], lastCopyAt: world.now });
  if (former.runsSince !== null && canContinue(world, id)) continueRunning(ctx, id, former, eventId);
  else if (former.runsSince !== null || former.restarts) resumeAfterMove(ctx, id, eventId);
  return eventId;
};

/**
 * Removes replication at the former primary, which makes it an ordinary virtual machine. The lost copy is not notified,
 * keeps its work, and may start again. A failover leaves the same state, so the two copies swap roles.
 */
export const returnToFormer = (ctx: Ctx, id: VmId, cause: CauseId): CauseId => {
  const { replica, note } = replicatedIn(ctx.world, id);
  const [former, saves] = [replica.former!, note?.former];
  const removedAt = isRemovedAt(replica, 'replica') ? [...REPLICA_ENDS] : (['replica'] as const);
  const what = 'has ended at the former primary, which takes over as the only copy that works';
  const eventId = failOverToReplica(
    ctx,
    id,
    0,
    emitReplicaEvent(ctx, id, 'replicaChanged', { data: { what }, cause }),
  );
  restoreGuest(ctx, id, former, saves);
  dropWaitingLogs(ctx, id, eventId);
  editReplica(ctx, id, { stage: 'completed', removedAt, pointsFrom: ctx.world.now + 1 });
  if (former.runsSince !== null && canContinue(ctx.world, id)) continueRunning(ctx, id, former, eventId);
  return eventId;
};
