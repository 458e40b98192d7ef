/** Finds the blocker of each unavailable virtual machine. */
import { busyWithBackup } from '../../../domain/backup/backup.ts';
import type { BlockedVms, Blocker } from '../../../domain/diagnosis.ts';
import type { VmId } from '../../../domain/ids.ts';
import type { SimMs } from '../../../domain/units.ts';
import { vmHost } from '../../../domain/machines/vm-status.ts';
import { resourcesOf } from '../../cluster/resources/resource.ts';
import { volumeRetryAt } from '../../cluster/storage/volume-retry.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { accepts } from '../offers/refusal.ts';
import { obstacleBehind, obstacleOn } from '../../checks/obstacles.ts';
import { runningBlocker } from './running-machine.ts';
import { withSiteCopies } from './site-copies.ts';
import { possibleHostsOf, stoppedBlocker } from './stopped-machine.ts';
import { asPlayed, unplayed } from './promises.ts';
import { guaranteedMB } from '../../../domain/hosts/memory.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';
import { encryptionOf, withBackups } from './own-copies.ts';
import { lossBlockerOf } from './lost-files.ts';

type Machine = ReadWorld['vms'][string];

/** A LUN has one owner, so all virtual machines on it move with the one that is migrated. */
const ofMove = (world: ReadWorld, vm: Machine): Blocker | null => {
  const job = vm.migration === null ? null : world.migrations[vm.migration].job;
  const leader = (job && world.jobs[job]?.vm) ?? null;
  if (leader === null || leader === vm.id) return null;
  const lun = vm.luns.find((one) => world.vms[leader].luns.includes(one));
  return lun === undefined ? null : { kind: 'sharedLun', lun, leader };
};

const doingOf = (world: ReadWorld, { phase, migration, move, group, backupWork }: Machine) => {
  if (busyWithBackup(backupWork))
    return backupWork!.stage === 'writing' ? 'being restored from backup' : 'being backed up';
  if (move !== null) return 'transferring';
  const work = group === null ? null : world.groups[group].work;
  if (migration !== null || (work?.kind === 'goingOffline' && work.to !== null)) return 'moving';
  const step = phase.kind === 'running' ? phase.guest.kind : phase.kind;
  if (step === 'saving') return 'being saved';
  return step === 'stopping' || step === 'shuttingDown' ? 'stopping' : 'starting';
};

export const blockerOf = (world: ReadWorld, vm: Machine): Blocker => {
  if (vm.loss) return lossBlockerOf(world, vm);
  if (isEncrypted(vm) && vm.backupWork?.stage !== 'writing') return encryptionOf(world, vm);
  const host = vmHost(vm.phase);
  const blocker = host === null ? stoppedBlocker(world, vm) : runningBlocker(world, vm, host);
  return blocker ?? ofMove(world, vm) ?? { kind: 'underWay', doing: doingOf(world, vm) };
};

const remedyOf = (world: ReadWorld, vm: Machine, blocker: Blocker): BlockedVms['remedy'] => {
  const ifAccepted = (name: NonNullable<BlockedVms['remedy']>) =>
    accepts(world, name, { vm: vm.id }) ? name : null;
  if (blocker.kind === 'guestHung') return ifAccepted('resetVm');
  if (blocker.kind !== 'idle' && blocker.kind !== 'stopped') return null;
  if (vm.phase.kind === 'paused') return ifAccepted('resumeVm');
  const canRun = possibleHostsOf(world, vm).some((host) => obstacleOn(world, vm, host) === null);
  return canRun ? ifAccepted('startVm') : null;
};

const retryOf = (world: ReadWorld, { group: id, phase }: Machine): SimMs | null => {
  if (id === null || vmHost(phase) !== null) return null;
  const group = world.groups[id];
  const times = resourcesOf(world, group).flatMap(({ retryAt }) => retryAt ?? []);
  return group.retryAt ?? (times.length === 0 ? null : Math.min(...times));
};

const OF_VOLUMES: ReadonlySet<string> = new Set(['array', 'pool', 'lun', 'noPath', 'notPresented']);

/**
 * R-1660: Returns when the machine's failed volumes are next retried. Repairing the storage does not bring that
 * forward.
 */
const volumeRetryOf = (world: ReadWorld, { luns }: Machine, blocker: Blocker): SimMs | null => {
  if (blocker.kind !== 'obstacle' || !OF_VOLUMES.has(blocker.obstacle.kind)) return null;
  const times = luns.flatMap((lun) => volumeRetryAt(world, lun) ?? []);
  return times.length === 0 ? null : Math.max(...times);
};

/** Whether the machines that a cluster is about to start need more memory than all its nodes have free. */
const exceedsCluster = (world: ReadWorld, vms: readonly VmId[]): boolean => {
  const off = vms
    .map((vm) => world.vms[vm])
    .filter(({ phase, group }) => phase.kind === 'off' && group !== null);
  return [...Map.groupBy(off, ({ group }) => world.groups[group!].cluster)].some(([cluster, own]) => {
    const nodes = world.clusters[cluster].nodes.map((node) => world.nodes[node]);
    return (
      sumOf(own, guaranteedMB) >
      sumOf(nodes, ({ phase, paused, host }) =>
        phase.kind === 'active' && !paused ? freeMemoryMB({ world }, host) : 0,
      )
    );
  });
};

const withCrowding = (world: ReadWorld, blocked: BlockedVms): BlockedVms => {
  const { blocker, vms } = blocked;
  if (blocker.kind === 'underWay' && vms.length > 1 && exceedsCluster(world, vms))
    return { ...blocked, isCrowded: true };
  if (blocker.kind !== 'idle' || blocker.why !== 'failed' || vms.length < 2) return blocked;
  const byOwner = Map.groupBy(vms, (vm) => world.groups[world.vms[vm].group!]?.owner);
  const isCrowded = [...byOwner].some(
    ([owner, own]) =>
      owner &&
      sumOf(own, (vm) => guaranteedMB(world.vms[vm])) > freeMemoryMB({ world }, world.nodes[owner].host),
  );
  return isCrowded ? { ...blocked, isCrowded } : blocked;
};

/** Returns these unavailable virtual machines, grouped by their blockers. */
export const blockedAmong = (world: ReadWorld, ids: readonly VmId[], when = unplayed): BlockedVms[] => {
  const groups = new Map<string, BlockedVms>();
  for (const id of ids) {
    const vm = world.vms[id];
    const blocker = asPlayed(world, vm, blockerOf(world, vm), when);
    const remedy = remedyOf(world, vm, blocker);
    const retryAt = blocker.kind === 'idle' ? retryOf(world, vm) : volumeRetryOf(world, vm, blocker);
    const behind = obstacleBehind(world, vm, blocker);
    const key = JSON.stringify([blocker, remedy, retryAt === null, behind]);
    const group = groups.get(key) ?? { vms: [], blocker, retryAt, remedy, ...(behind && { behind }) };
    groups.set(key, group);
    group.vms.push(id);
    if (retryAt !== null) group.retryAt = Math.max(retryAt, group.retryAt!);
  }
  return [...groups.values()].map((blocked) =>
    withSiteCopies(world, withBackups(world, withCrowding(world, blocked))),
  );
};
