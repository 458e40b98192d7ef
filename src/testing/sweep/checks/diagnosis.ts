/** Compares a diagnosis with what happens when the datacenter is left alone. */
import { isStopped, type Blocker } from '../../../simulation/domain/diagnosis.ts';
import type { ClusterId, VmId } from '../../../simulation/domain/ids.ts';
import { HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import {
  isServing,
  isUnderCreation,
  waitsForStorage,
} from '../../../simulation/domain/machines/vm-status.ts';
import { diagnose } from '../../../simulation/engine/answers/diagnosis/diagnose.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { balancesRegularly } from '../../../simulation/engine/manage/roles/build.ts';
import { checkPromises, isFailingOver } from './promises.ts';
import { judged, skipped } from '../counts.ts';

/** Blockers that only a repair or an action removes, provided that nothing else changes. */
const LASTING: ReadonlySet<Blocker['kind']> = new Set([
  'obstacle',
  'noOwner',
  'noEsxHost',
  'notClustered',
  'site',
  'otherSubnet',
  'adapter',
  'noVirtualNetwork',
  'noLink',
  'networkDown',
  'lunFull',
  'parked',
  'stopped',
]);

const later = (engine: Engine, ms: number): World => {
  const copy = fork(engine);
  copy.runUntil(copy.world.now + ms);
  return copy.world;
};

const formsSoon = (engine: Engine, cluster: ClusterId): boolean => {
  const copy = fork(engine);
  const until = copy.world.now + 10 * MINUTE;
  const hasFormed = () => (copy.world.clusters[cluster]?.component ?? null) !== null;
  while (!hasFormed() && (copy.nextAt() ?? Infinity) <= until) copy.runUntil(copy.nextAt()!);
  return hasFormed();
};

const ofClusters = (engine: Engine): string[] =>
  diagnose(engine.world)
    .clusters.filter(isStopped)
    .flatMap(({ cluster, stop: { lacks, startsAt, controllers } }) => {
      if (startsAt !== null || lacks === 'time') return [];
      // A job that replaces or reinstalls hosts turns them on.
      const mayStart =
        controllers?.some(({ why }) => why === 'starting' || why === 'down') ||
        Object.values(engine.world.faults).some(({ work }) => work);
      return !mayStart && formsSoon(engine, cluster) ? [`${cluster} starts although it lacks ${lacks}`] : [];
    });

const PASSING = new Set(['underWay', 'deciding', 'unnoticed', 'startOrder', 'haRestart']);

const isPassing = (world: World, vm: VmId): boolean =>
  diagnose(world).machines.some(({ vms, blocker }) => vms.includes(vm) && PASSING.has(blocker.kind));

/** Checks a settled copy: blocked machines must stay down, and no work may stay in progress forever. */
const ofMachines = (engine: Engine): string[] => {
  const rested = fork(engine);
  // Load balancing may happen to move a virtual machine away from the host that blocks it (R-1390).
  for (const cluster of Object.values(rested.world.clusters))
    if (balancesRegularly(cluster)) cluster.roleSettings = { ...cluster.roleSettings, balancing: 'off' };
  rested.runUntil(rested.world.now + 25 * MINUTE);
  // An update restarts hosts for hours, and each starts the machines that are set to start with it.
  while (Object.values(rested.world.clusters).some(({ updateRun }) => updateRun !== null))
    rested.runUntil(rested.world.now + 25 * MINUTE);
  // Copying the files of a virtual machine that is moved or created can take hours without an event.
  const isCopying = () =>
    Object.values(rested.world.vms).some((vm) => vm.move !== null || isUnderCreation(vm));
  // So can a start on a host or an array that has a hundredth of its speed.
  const isStartingSlowly = () =>
    Object.values(rested.world.faults).some(
      ({ fault }) => fault.kind === 'hostSlow' || fault.kind === 'arraySlow',
    ) && diagnose(rested.world).machines.some(({ blocker }) => PASSING.has(blocker.kind));
  for (let hours = 0; hours < 48 && (isCopying() || isStartingSlowly()); hours += 1)
    rested.runUntil(rested.world.now + HOUR);
  if (Object.values(rested.world.faults).some(({ fault }) => fault.kind === 'heartbeatJitter'))
    return skipped('lost heartbeats never let it come to rest');
  const after = later(rested, 10 * MINUTE);
  const untrue = diagnose(rested.world).machines.flatMap(({ vms, blocker, retryAt }) =>
    vms.flatMap((id) => {
      const { name, lastFact } = after.vms[id];
      // The console shows when a wait for storage ends. The machine, or the one that parked it, then fails and may
      // restart on another node.
      const waiting = blocker.kind === 'parked' ? Object.values(rested.world.vms) : [rested.world.vms[id]];
      const isLasting = LASTING.has(blocker.kind) && !waiting.some(({ phase }) => waitsForStorage(phase));
      // The console also shows the next retry of a failed volume.
      const isTried = blocker.kind === 'obstacle' && (retryAt ?? Infinity) <= after.now;
      // A machine stopped on purpose before its host booted still has its start action pending until its volume opens
      // (R-1404).
      const { group, startsWithHost, phase, lastHost } = rested.world.vms[id];
      const isDue =
        group === null && startsWithHost && phase.since < rested.world.hosts[lastHost].power.since;
      if (isLasting && !isTried && !(isDue && blocker.kind === 'stopped') && isServing(after.vms[id]))
        return [`${name} is back despite ${blocker.kind}`];
      const isStill = !isServing(after.vms[id]) && lastFact === rested.world.vms[id].lastFact;
      return isStill && isPassing(rested.world, id) && isPassing(after, id)
        ? [`${name} is ${blocker.kind} for ever`]
        : [];
    }),
  );
  return judged('blockers', untrue);
};

/** Waits for any site failover to end first, because its actions keep changing the datacenter. */
export const checkDiagnosis = (running: Engine): string[] => {
  const engine = isFailingOver(running) ? fork(running) : running;
  while (isFailingOver(engine)) engine.runUntil(engine.world.now + MINUTE);
  return [...checkPromises(engine), ...ofClusters(engine), ...ofMachines(engine)];
};
