/** Checks on a copy that whatever the diagnosis says will happen automatically does happen. */
import { isStopped } from '../../../simulation/domain/diagnosis.ts';
import { takesPower } from '../../../simulation/domain/faults/power.ts';
import type { HostId, VmId, AnyId, ClusterId } from '../../../simulation/domain/ids.ts';
import { isActive } from '../../../simulation/domain/machines/vm-status.ts';
import { MINUTE, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { diagnose } from '../../../simulation/engine/answers/diagnosis/diagnose.ts';
import { hostAbsence, memberAbsence } from '../../../simulation/engine/checks/absence.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { PromisedOutcome } from '../../../simulation/domain/diagnosis/promises.ts';
import type { Explanation } from '../../../simulation/domain/diagnosis/wording.ts';
import { explainCluster } from '../../../simulation/domain/diagnosis/cluster-text.ts';
import { explainMachines } from '../../../simulation/domain/diagnosis/machine-text.ts';
import { textContextIn } from '../../../simulation/engine/answers/diagnosis/text-context.ts';
import { judged, skipped } from '../counts.ts';

/** Advances the engine, and returns the first instant within `ms` at which `holds` is true. */
const firstAt = (engine: Engine, ms: SimMs, holds: (world: World) => boolean): SimMs | null => {
  const until = engine.world.now + ms;
  for (let at = engine.nextAt(); at !== null && at <= until; at = engine.nextAt()) {
    engine.runUntil(at);
    if (holds(engine.world)) return at;
  }
  return null;
};

/** Whether a site failover is in progress. One of its actions may force the cluster to start. */
export const isFailingOver = ({ world }: Engine): boolean =>
  Object.values(world.sites).some(({ failover }) => failover?.endedAt === null);

const isBack = (world: World, host: HostId): boolean => {
  const { node, cluster } = world.hosts[host];
  if (hostAbsence(world, host) !== null) return false;
  return (
    node === null || (world.clusters[cluster!].component !== null && memberAbsence(world, node) === null)
  );
};

/** Repairs only this host's power and starts it. Returns whether that brings it back. */
const bringBack = (engine: Engine, host: HostId): boolean => {
  const { faults, hosts } = engine.world;
  for (const { id, fault } of Object.values(faults))
    if (takesPower(fault, host, hosts[host].site)) engine.order('healFault', { fault: id });
  for (let minute = 0; minute < 40; minute += 1) {
    if (!engine.order('startHost', { host }).ok) engine.order('startClusterService', { host });
    const next = engine.world.now + MINUTE;
    if (firstAt(engine, MINUTE, (world) => isBack(world, host)) !== null) return true;
    engine.runUntil(next);
  }
  return false;
};

/** Returns the machines whose wait does not end between `from` and `to`. */
const notEnding = (
  engine: Engine,
  vms: readonly VmId[],
  [from, to]: [SimMs, SimMs],
  isOver: (vm: Vm, world: World) => boolean,
): VmId[] => {
  const ends = new Map<VmId, SimMs>();
  const areOver = (world: World) => {
    for (const vm of vms) if (!ends.has(vm) && isOver(world.vms[vm], world)) ends.set(vm, world.now);
    return ends.size === vms.length;
  };
  if (!areOver(engine.world)) firstAt(engine, to - engine.world.now, areOver);
  return vms.filter((vm) => (ends.get(vm) ?? -1) < from);
};

const isMonitored = ({ group }: Vm, { groups }: World): boolean => !groups[group!].unmonitored;

const runs = (cluster: ClusterId, { clusters }: World): boolean => clusters[cluster].component !== null;

/** Returns the machines that lose their memory while paused, before the promised time. */
const notContinuing = (engine: Engine, vms: readonly VmId[], by: SimMs): VmId[] => {
  const lost: VmId[] = [];
  notEnding(engine, vms, [0, by - 1], ({ id, phase }) => {
    if (phase.kind === 'off') lost.push(id);
    return phase.kind !== 'paused';
  });
  return lost;
};

/** Returns the subjects for which a promise does not come true; null if its condition cannot be brought about. */
const brokenFor = (given: Engine, promise: PromisedOutcome): readonly AnyId[] | null => {
  const { now, vms: before } = given.world;
  const copy = fork(given);
  if (promise.kind === 'clusterStarts')
    return firstAt(copy, promise.at - now, (world) => runs(promise.cluster, world)) === promise.at
      ? []
      : [promise.cluster];
  const { vms } = promise;
  switch (promise.kind) {
    case 'failover':
      return notEnding(
        copy,
        vms,
        [promise.at, promise.at + SECOND],
        (vm, world) => isMonitored(vm, world) && runs(world.groups[vm.group!].cluster, world),
      );
    case 'rejoin':
      return notEnding(
        copy,
        vms,
        [promise.at, promise.at],
        (vm, world) => isMonitored(vm, world) && promise.hosts.every((host) => isBack(world, host)),
      );
    case 'turnedOff':
      return notEnding(copy, vms, [promise.at, promise.at + SECOND], ({ phase }) => phase.kind !== 'paused');
    case 'waitEnds':
      return notEnding(copy, vms, [now, promise.by + SECOND], isMonitored);
    case 'guestRestarts':
      return notEnding(
        copy,
        vms,
        [now, promise.by + 15 * SECOND],
        ({ phase }) => phase.kind !== 'running' || phase.guest.kind !== 'hung',
      );
    case 'siteFailover':
      return notEnding(copy, vms, [now, now + 30 * MINUTE], (vm, { luns, arrays }) =>
        vm.luns.every((lun) => arrays[luns[lun].array].site === promise.to),
      );
    case 'continues':
      for (const { id } of Object.values(copy.world.faults)) copy.order('healFault', { fault: id });
      return [copy, fork(given)].flatMap((engine) => notContinuing(engine, vms, promise.by));
    case 'startsWithHost': {
      const hasReturned = bringBack(copy, promise.host);
      const by = copy.world.now + Math.max(...vms.map((vm) => before[vm].startDelayMs)) + 5 * MINUTE;
      // One that was off has started even if a full LUN has paused it since.
      const left = notEnding(
        copy,
        vms,
        [now, by],
        ({ id, phase }) => isActive(phase) && (phase.kind !== 'paused' || before[id].phase.kind !== 'paused'),
      );
      return hasReturned || left.length === 0 ? left : null;
    }
  }
};

/** The kinds of promise that a sweep must cover. The others are too rare in random histories. */
export const COMMON_PROMISES: PromisedOutcome['kind'][] = [
  'clusterStarts',
  'failover',
  'rejoin',
  'continues',
  'guestRestarts',
  'startsWithHost',
];

/** Returns a sentence for each promise of these explanations that does not come true. */
export const brokenPromises = (engine: Engine, said: readonly Explanation[]): string[] => {
  if (said.every(({ promise }) => !promise)) return skipped('nothing is promised');
  return said.flatMap(({ promise, next }) => {
    if (!promise) return [];
    const broken = brokenFor(engine, promise);
    if (broken === null) return skipped('the host needs more than power and a start');
    return judged(
      promise.kind,
      broken.length > 0 ? [`${promise.kind}: not for ${broken.join(', ')}: ${next}`] : [],
    );
  });
};

export const checkPromises = (engine: Engine): string[] => {
  const [diagnosis, words] = [diagnose(engine.world), textContextIn(engine.world)];
  const stopped = diagnosis.clusters.filter(isStopped);
  return [
    ...stopped.flatMap(({ cluster, stop }) =>
      stop.lacks === 'time' && stop.startsAt === null ? `no start: ${cluster} is said to lack only time` : [],
    ),
    ...brokenPromises(engine, [
      ...stopped.map((cluster) => explainCluster(cluster, words)),
      ...diagnosis.machines.flatMap((it) =>
        it.blocker.kind === 'clusterStopped' ? [] : explainMachines(it, diagnosis, words),
      ),
    ]),
  ];
};
