/** What blocks each unavailable virtual machine, and which available ones are waiting for their disks. */
import { busyWithBackup } from '../../../domain/backup/backup.ts';
import type { Blocked, Blocker, Stalled, StorageObstacle } from '../../../domain/diagnosis.ts';
import type { HostId, LunId, VmId } from '../../../domain/ids.ts';
import type { SimMs } from '../../../domain/units.ts';
import { isServing, vmHost } from '../../../domain/machines/vm-status.ts';
import { withBackups } from '../../manage/backup/lost.ts';
import { resourcesOf } from '../../cluster/resources/resource.ts';
import { volumeRetryAt } from '../../cluster/storage/volume-retry.ts';
import { unsharedNetwork } from '../../cluster/storage/file-sharing.ts';
import { pausesWithoutStorage } from '../../hyperv/storage-pause.ts';
import { lunOutOfReach } from '../../hyperv/vm-files.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { readAll } from '../../kernel/small-tables.ts';
import { serves, hasPathTo } from '../../hardware/lun-access.ts';
import { accepts } from '../offers/refusal.ts';
import { obstacleBehind, obstacleOn, pathObstacle } from '../../checks/obstacles.ts';
import { runningBlocker } from './running-machine.ts';
import { withSiteCopies } from './site-copies.ts';
import { candidatesOf, stoppedBlocker } from './stopped-machine.ts';
import { asPlayed, unplayed } from './promises.ts';
import { keptMB } from '../../../domain/hosts/memory.ts';
import { sumOf } from '../../../format/numbers.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';

type Machine = ReadWorld['vms'][string];
type Lun = ReadWorld['luns'][string];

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
  const host = vmHost(vm.phase);
  const blocker = host === null ? stoppedBlocker(world, vm) : runningBlocker(world, vm, host);
  return blocker ?? ofMove(world, vm) ?? { kind: 'underWay', doing: doingOf(world, vm) };
};

const remedyOf = (world: ReadWorld, vm: Machine, blocker: Blocker): Blocked['remedy'] => {
  const ifAccepted = (name: NonNullable<Blocked['remedy']>) =>
    accepts(world, name, { vm: vm.id }) ? name : null;
  if (blocker.kind === 'guestHung') return ifAccepted('resetVm');
  if (blocker.kind !== 'idle' && blocker.kind !== 'stopped') return null;
  if (vm.phase.kind === 'paused') return ifAccepted('resumeVm');
  const canRun = candidatesOf(world, vm).some((host) => obstacleOn(world, vm, host) === null);
  return canRun ? ifAccepted('startVm') : null;
};

const retryOf = (world: ReadWorld, { group: id, phase }: Machine): SimMs | null => {
  if (id === null || vmHost(phase) !== null) return null;
  const group = world.groups[id];
  const times = resourcesOf(world, group).flatMap(({ retryAt }) => retryAt ?? []);
  return group.retryAt ?? (times.length === 0 ? null : Math.min(...times));
};

const OF_VOLUMES: ReadonlySet<string> = new Set(['array', 'pool', 'lun', 'noPath', 'notPresented']);

/** R-1660: the next try of its failed volumes, which no repair of the storage brings forward. */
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
      sumOf(own, keptMB) >
      sumOf(nodes, ({ phase, paused, host }) =>
        phase.kind === 'active' && !paused ? freeMemoryMB({ world }, host) : 0,
      )
    );
  });
};

const withCrowding = (world: ReadWorld, blocked: Blocked): Blocked => {
  const { blocker, vms } = blocked;
  if (blocker.kind === 'underWay' && vms.length > 1 && exceedsCluster(world, vms))
    return { ...blocked, isCrowded: true };
  if (blocker.kind !== 'idle' || blocker.why !== 'failed' || vms.length < 2) return blocked;
  const byOwner = Map.groupBy(vms, (vm) => world.groups[world.vms[vm].group!]?.owner);
  const isCrowded = [...byOwner].some(
    ([owner, own]) =>
      owner && sumOf(own, (vm) => keptMB(world.vms[vm])) > freeMemoryMB({ world }, world.nodes[owner].host),
  );
  return isCrowded ? { ...blocked, isCrowded } : blocked;
};

/** Returns these unavailable virtual machines, grouped by their blockers. */
export const blockedAmong = (world: ReadWorld, ids: readonly VmId[], when = unplayed): Blocked[] => {
  const groups = new Map<string, Blocked>();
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

/** Whether a host holds the I/O to this LUN, or has given it up. Its virtual machines may not have noticed yet. */
const isHeld = ({ frozen, access }: Lun): boolean =>
  frozen !== null || access.some(({ how }) => how === 'waiting' || how === 'lost');

/** The time is in the past if the volume is already dismounted. */
const heldUntil = (world: ReadWorld, lun: Lun, vm: Machine): SimMs | null => {
  const access = lun.access.find(({ host }) => host === vm.lastHost);
  if (access === undefined) return lun.mountedOn === vm.lastHost ? (lun.frozen?.until ?? null) : null;
  // Hosts wait longer for another coordinator, but if none has a path, the disk fails before then.
  if (
    lun.kind === 'csv' &&
    access.how === 'waiting' &&
    access.until !== null &&
    !lun.access.some(({ host }) => hasPathTo(world, host, lun))
  )
    return Math.min(access.until, lun.frozen?.until ?? access.since);
  return access.how === 'waiting' || access.how === 'lost' ? (access.until ?? access.since) : null;
};

/** A path is not enough for a volume that the host has given up. */
const holdOn = (world: ReadWorld, lun: Lun, host: HostId): StorageObstacle | null =>
  pathObstacle(world, host, lun.id) ??
  (lunOutOfReach(world, [lun.id], host) && { kind: 'lun', lun: lun.id, why: 'offline' });

const canRedirect = (world: ReadWorld, { id, kind, access }: Lun): boolean =>
  kind === 'csv' && access.some(({ host }) => pathObstacle(world, host, id) === null);

/** Those that wait for the other controller of an array (F-20), and for nothing worse. */
const inTakeover = (world: ReadWorld, seen: Set<VmId>): Stalled[] =>
  readAll(world.arrays).flatMap((array): Stalled[] => {
    if (array.stallUntil === null || !serves(array)) return [];
    const vms = readAll(world.luns)
      .flatMap((lun) =>
        lun.array === array.id && array.controllersOut.includes(lun.controller) ? lun.vms : [],
      )
      .filter((vm) => isServing(world.vms[vm]) && !seen.has(vm) && seen.add(vm));
    if (vms.length === 0) return [];
    const hosts = [...new Set(vms.map((vm) => world.vms[vm].lastHost))];
    const obstacle = { kind: 'array', array: array.id, why: 'takeover' } as const;
    const blocker = { kind: 'obstacle', obstacle, hosts, others: 0 } as const;
    return [{ vms, blocker, until: array.stallUntil, mayRedirect: true }];
  });

export const stalledOn = (world: ReadWorld, luns: readonly LunId[]): Stalled[] => {
  const groups = new Map<string, Stalled>();
  const seen = new Set<VmId>();
  for (const id of luns.filter((one) => isHeld(world.luns[one])))
    for (const vm of world.luns[id].vms.map((one) => world.vms[one])) {
      const until = isServing(vm) && !seen.has(vm.id) ? heldUntil(world, world.luns[id], vm) : null;
      const obstacle = until === null ? null : holdOn(world, world.luns[id], vm.lastHost);
      if (until === null || obstacle === null) continue;
      seen.add(vm.id);
      const mayRedirect =
        obstacle.kind !== 'lun' &&
        canRedirect(world, world.luns[id]) &&
        unsharedNetwork(world, vm.lastHost, id) === null;
      const pauses = world.luns[id].kind !== 'plain' && pausesWithoutStorage(world, vm);
      const key = JSON.stringify([obstacle, mayRedirect, pauses]);
      const group = groups.get(key) ?? {
        vms: [],
        blocker: { kind: 'obstacle', obstacle, hosts: [], others: 0 },
        until,
        mayRedirect,
        ...(pauses && { pauses }),
      };
      groups.set(key, group);
      group.vms.push(vm.id);
      group.until = Math.min(group.until, until);
      if (!group.blocker.hosts.includes(vm.lastHost)) group.blocker.hosts.push(vm.lastHost);
    }
  return [...groups.values(), ...inTakeover(world, seen)];
};
