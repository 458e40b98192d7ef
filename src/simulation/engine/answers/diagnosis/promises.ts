/**
 * Verifies every prediction of the diagnosis on a copy of the world. A blocker arrives with what the records suggest,
 * such as the end of a timeout. This file tests that with look-ahead questions and removes whatever does not come true.
 */
import type { AbsentHost, Blocker, ClusterDiagnosis } from '../../../domain/diagnosis.ts';
import { takesPower } from '../../../domain/faults/power.ts';
import type { HostId } from '../../../domain/ids.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import { hostAbsence, memberAbsence } from '../../checks/absence.ts';
import { isShared } from '../../hardware/shared-volume.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { isSiteFailingOver } from '../countdowns/start.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { LookAheadQuestion, LookAheadRepair } from './look-ahead.ts';
import { cutsOff } from './warnings/in-the-way.ts';

type Machine = ReadWorld['vms'][string];
type Of<Kind> = Extract<Blocker, { kind: Kind }>;

/** Returns when something happens, if it does. Which questions are asked must not depend on the answers. */
export type PredictTime = (question: LookAheadQuestion) => SimMs | undefined;

/** The `PredictTime` of a diagnosis that makes no predictions. */
export const unplayed: PredictTime = () => undefined;

/**
 * Adds the predicted start of a cluster that only needs time, or needs its quarantined nodes, which return
 * automatically (R-1358).
 */
export const withStart = (
  world: ReadWorld,
  diagnosis: ClusterDiagnosis,
  when: PredictTime,
): ClusterDiagnosis => {
  const { cluster, stop, absent } = diagnosis;
  if (stop === null || stop.controllers !== null) return diagnosis;
  const ends = absent.flatMap(({ host, why }) =>
    why === 'quarantined' ? world.nodes[world.hosts[host].node!].quarantine!.until : [],
  );
  if (stop.lacks !== 'time' && ends.length === 0) return diagnosis;
  const setupMs = Math.max(0, ...absent.map(({ host }) => world.hosts[host].upgrade?.ms ?? 0));
  const at = when({
    name: `${cluster} forms`,
    until: Math.max(world.now, ...ends) + setupMs + HOUR,
    happens: ({ clusters }) => clusters[cluster].component !== null || null,
  });
  const isAsPredicted = at !== undefined && (stop.lacks === 'time' || at >= Math.min(...ends));
  return isAsPredicted ? { ...diagnosis, stop: { ...stop, startsAt: at } } : diagnosis;
};

const ofIsolation = (
  world: ReadWorld,
  vm: Machine,
  { offAt, ...blocker }: Of<'unmonitored'>,
  when: PredictTime,
): Blocker => {
  const { id, cluster, unmonitored } = world.groups[vm.group!];
  const until = blocker.until + SECOND;
  const ends = (how: string, holds: (later: ReadWorld) => boolean) =>
    when({
      name: `${id} ${how}`,
      until,
      happens: (later) =>
        later.clusters[cluster].component !== null && (later.groups[id].unmonitored ? null : holds(later)),
    });
  const failoverAt = ends('fails over', ({ now }) => now >= blocker.until);
  const rejoinAt = ends('gets its node back', (later) => memberAbsence(later, unmonitored!.node) === null);
  const isTurnedOff =
    offAt &&
    when({
      name: `${vm.id} is turned off`,
      until: offAt + SECOND,
      happens: ({ vms, now }) => (vms[vm.id].phase.kind === 'paused' ? null : now >= offAt),
    });
  if (isTurnedOff) return { ...blocker, offAt };
  if (rejoinAt !== undefined) return { ...blocker, until: rejoinAt, rejoins: true };
  return failoverAt === undefined ? { ...blocker, isUnsure: true } : blocker;
};

const ALL_FAULTS: LookAheadRepair = {
  name: 'all faults',
  make: (engine) => {
    const { world } = engine;
    for (const { id } of allOf(world.faults)) engine.order('healFault', { fault: id });
  },
};

/**
 * Keeps `offAt` only if the paused virtual machine retains its memory both with an immediate repair and with one at the
 * last moment.
 */
const ofPause = ({ id }: Machine, blocker: Of<'obstacle'>, when: PredictTime): Blocker => {
  const { offAt, ...rest } = blocker;
  if (offAt === undefined) return blocker;
  const happens: LookAheadQuestion['happens'] = ({ vms: { [id]: vm }, now }) =>
    now >= offAt || (vm.phase.kind === 'paused' ? null : vm.phase.kind === 'running');
  const lasts = when({ name: `${id} lasts`, until: offAt, happens });
  const resumes = when({ name: `${id} resumes`, until: offAt, happens, repair: ALL_FAULTS });
  return lasts === undefined || resumes === undefined ? { ...rest, isPaused: true } : blocker;
};

/** Repairs only what keeps this host out of service. */
const returnOf = ({ host, why }: AbsentHost): LookAheadRepair => ({
  name: host,
  make: (engine) => {
    const { world } = engine;
    const { site, node } = world.hosts[host];
    for (const { id, fault } of allOf(world.faults))
      if (takesPower(fault, host, site) || (why === 'cutOff' && node && cutsOff(world, node)(fault)))
        engine.order('healFault', { fault: id });
    if (hostAbsence(world, host) === 'shutDown') engine.order('startHost', { host });
    else if (why === 'serviceStopped' || (node && world.nodes[node].quarantine))
      engine.order('startClusterService', { host });
  },
});

/** Makes a repair a minute after `now`, when the cluster has reacted to the failure. */
const delayed = ({ name, make }: LookAheadRepair, now: SimMs): LookAheadRepair => ({
  name: `${name} later`,
  make: (engine) => {
    if (engine.world.now < now + MINUTE) engine.runUntil(now + MINUTE);
    make(engine);
  },
});

/**
 * A virtual machine that starts later than this after its host's boot was waiting for something else, such as a volume
 * retry.
 */
const WITH_HOST_MS = 5 * MINUTE;

const isMember = (world: ReadWorld, host: HostId): boolean => {
  const { node, cluster } = world.hosts[host];
  return node !== null && world.clusters[cluster!].component !== null && memberAbsence(world, node) === null;
};

const ofUnclustered = (
  world: ReadWorld,
  vm: Machine,
  blocker: Of<'notClustered'>,
  when: PredictTime,
): Blocker => {
  if (!blocker.startsWithHost) return blocker;
  // The look-ahead repairs at once. A moment later, the site failover has taken the disks away.
  if (isSiteFailingOver(world, vm)) return { ...blocker, startsWithHost: false };
  const { now } = world;
  const { host, why } = blocker.host;
  const until = now + HOUR + vm.startDelayMs;
  const starts: LookAheadQuestion['happens'] = (later) => {
    const latest = Math.max(now, later.hosts[host].power.since) + vm.startDelayMs + WITH_HOST_MS;
    if (hostAbsence(later, host) !== null) return null;
    const { phase } = later.vms[vm.id];
    return later.now <= latest && ((isActive(phase) && phase.kind !== 'paused') || null);
  };
  const repair = returnOf(blocker.host);
  // A shared volume that fails before the repair may wait for its next retry.
  const repairs = vm.luns.some((lun) => isShared(world.luns[lun]))
    ? [repair, delayed(repair, now)]
    : [repair];
  const isStarted = repairs
    .map((it) => when({ name: `${vm.id} starts with ${it.name}`, until, repair: it, happens: starts }))
    .every((at) => at !== undefined);
  if (why !== 'cutOff') return { ...blocker, startsWithHost: isStarted };
  // A host that is cut off can also come back unrepaired, if its side forms the cluster.
  const backAt = when({
    name: `${host} is back unrepaired`,
    until,
    happens: (it) => isMember(it, host) || null,
  });
  const startsAt = when({ name: `${vm.id} starts unrepaired`, until, happens: starts });
  return { ...blocker, startsWithHost: isStarted && (backAt === undefined || startsAt !== undefined) };
};

const ofSite = ({ now }: ReadWorld, { id }: Machine, blocker: Of<'site'>, when: PredictTime): Blocker => {
  const { isAutomatic, ...rest } = blocker;
  if (!isAutomatic || blocker.copyIn === null) return rest;
  const at = when({
    name: `${id} gets its copies`,
    until: now + 30 * MINUTE,
    happens: ({ vms, luns, arrays }) =>
      vms[id].luns.every((lun) => arrays[luns[lun].array].site === blocker.copyIn) || null,
  });
  return at === undefined ? rest : blocker;
};

/** Returns the blocker with only those predictions that come true in the look-ahead. */
export const asPlayed = (world: ReadWorld, vm: Machine, blocker: Blocker, when: PredictTime): Blocker => {
  switch (blocker.kind) {
    case 'unmonitored':
      return ofIsolation(world, vm, blocker, when);
    case 'obstacle':
      return ofPause(vm, blocker, when);
    case 'notClustered':
      return ofUnclustered(world, vm, blocker, when);
    case 'site':
      return ofSite(world, vm, blocker, when);
    default:
      return blocker;
  }
};
