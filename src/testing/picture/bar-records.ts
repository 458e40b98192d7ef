/**
 * Checks a film's bar against the records of the engine. It lays the parts out in time, by their order and their widths
 * alone, and looks for a record that has each part's name at that time.
 */
import type { SimEvent, SimEventName } from '../../simulation/domain/events.ts';
import { isActionEvent, type Film, type FilmEnding } from '../../simulation/domain/film/film.ts';
import type { Ids } from '../../simulation/domain/ids.ts';
import { outageStepsOf } from '../../simulation/domain/outages/outage-steps.ts';
import type { Job } from '../../simulation/domain/records/management.ts';
import type { SimSpan } from '../../simulation/domain/services/intervals.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import type { AnyOutage } from '../../simulation/engine/business/downtime.ts';
import { incidentsSince, type Disruption } from '../../simulation/engine/business/incident-period.ts';
import { machineOutages } from '../../simulation/engine/business/figures/losses.ts';
import { servicesIn } from '../../simulation/engine/business/services/defined.ts';
import { nameIn } from '../../simulation/engine/checks/names.ts';
import { fork, type Engine } from '../../simulation/engine/engine.ts';
import { allEvents, chainOf } from '../../simulation/engine/kernel/history.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import { runToCompletion } from '../../lib/slices.ts';

/** The time of a record, and the names that a part may have in it. */
type Witness = SimSpan & { names: RegExp };

/** A stage of less than 2 s joins its neighbor, on either side of a part. */
const JOINED_MS = 4 * SECOND;

const exactly = (...names: string[]): RegExp =>
  new RegExp(`^(${names.map((it) => it.replaceAll(/[^\w ]/g, '\\$&')).join('|')})$`);

const HANDOVER = /^(Change the owner|Bring online|Try to restart|Move disk|Restart)$/;
const WAITING = /^Wait for (recovery|storage|the host|Site .+)$/;

const PHASES: Partial<Record<string, RegExp>> = {
  Detection: /^(Detect|Arbitrate)$/,
  'Start order': /^Start other machines first$/,
  Disk: HANDOVER,
  Placement: HANDOVER,
  Boot: /^Restart$/,
  App: /^Restart$/,
  'Move LUN': /^Move disk$/,
  ...Object.fromEntries(
    ['Save memory', 'Restore memory', 'Copy files', 'Convert', 'Pause', 'Shut down'].map((it) => [
      it,
      exactly(it),
    ]),
  ),
};

/** A name, in which `*` is the object, and the events about that object with which its time begins and ends. */
const PAIRS: [name: string | RegExp, of: keyof Ids | null, from: SimEventName[], to: SimEventName[]][] = [
  [
    'Start *',
    'host',
    ['hostPoweredOn', 'hostTurnedOn', 'hostReboots', 'hostStopError'],
    ['hostBooted', 'hostStarted'],
  ],
  ['Start *', 'vm', ['vmStarting'], ['applicationReady']],
  ['Form the cluster', 'cluster', ['clusterForming'], ['clusterFormed']],
  ['Form the cluster', null, ['guestNodeStops', 'guestBooted'], ['guestClusterForms']],
  ['Join the cluster', 'node', ['serviceStarted'], ['nodeJoined']],
  ['Restart the Cluster service', 'node', ['serviceKilled', 'serviceStopped'], ['serviceStarted']],
  [
    'Copy memory while * keeps running',
    'vm',
    ['liveMigrationStarted', 'vmotionStarted'],
    ['livePaused', 'vmotionPaused'],
  ],
  ['Move other machines first', 'vm', ['liveMigrationQueued'], ['liveMigrationStarted']],
  ['Switch the storage path', 'host', ['storagePathLost'], ['storagePathSwitched']],
  ['Switch the controller', 'array', ['controllerFailedOver'], ['arrayGoesOn']],
  ['Rebuild the array', 'array', ['arrayDegraded'], ['arrayRebuilt']],
  ['Wait for the drive', 'host', ['poolDrivePulled'], ['poolDriveRetired']],
  ['Repair the copies', null, ['poolRepairStarted'], ['poolVolumeHealthy']],
  ['Copy the changes', 'vm', ['replicaCopying'], ['replicaCopied']],
  ['Copy the changes', 'array', ['replicationResumed'], ['replicationResynchronized']],
  ['Compare the copies', 'vm', ['replicaComparing'], ['replicaCompared']],
  ['Merge the checkpoint', 'vm', ['mergeStarted'], ['mergeCompleted']],
  ['Fail over the application', null, ['applicationFailsOver', 'applicationMoves'], ['applicationOnline']],
  ['Start the application', null, ['applicationStarts'], ['applicationOnline']],
  ['Shut down', 'vm', ['guestShuttingDown'], ['vmShutDownInside']],
  ['Detect', null, ['vmShutDownInside'], ['resourceFailed']],
  ['Detect', 'vm', ['guestHung', 'guestStopped', 'vmDisconnected'], ['guestSilent', 'protectedNetworkLost']],
  [
    'Detect',
    null,
    ['vmDied', 'vmDisconnected', 'vmWithoutLink', 'vmSaving', 'guestHung'],
    ['guestNodeRemoved'],
  ],
  ['Restart', null, ['faultHealed'], ['applicationReady']],
  ['Wait for the next attempt', null, ['groupFailed'], ['groupRetried', 'witnessRetried']],
  ['Wait out the quarantine', 'node', ['nodeQuarantined'], ['quarantineEnded']],
  [HANDOVER, 'group', ['groupMoving', 'groupFailingOver', 'groupTakenOver'], ['groupOwnerChanged']],
  [HANDOVER, 'group', ['groupGoingOnline', 'resourceRestarting'], ['configurationOnline']],
  [HANDOVER, 'group', ['resourceFailed'], ['resourceRestarting', 'groupFailingOver', 'groupFailed']],
  [HANDOVER, 'group', ['resourceRestarting', 'groupGoingOnline'], ['resourceFailed']],
  [HANDOVER, null, ['diskReserved'], ['diskOnline', 'volumeBack', 'volumeGoesOn']],
];

const ofPairs = (world: World, events: readonly SimEvent[]): Witness[] =>
  events.flatMap((end) =>
    PAIRS.flatMap(([name, of, from, to]) => {
      const isBegin = (it: SimEvent) =>
        from.includes(it.kind) && (of ? it.id < end.id && it.ids[of] === end.ids[of] : it.id === end.cause);
      const begin = to.includes(end.kind) && events.findLast(isBegin);
      if (!begin) return [];
      const names =
        typeof name === 'string' ? exactly(name.replace('*', () => nameIn(world)(end.ids[of!]!))) : name;
      return { names, from: begin.at, to: end.at };
    }),
  );

const namesOfStep = (world: World, { kind, host }: Job, step: string): RegExp => {
  if (step === 'Make the copies writable') return /^Fail over storage$/;
  if (step === 'Boot') return exactly(`Start ${nameIn(world)(host!)}`);
  if (kind === 'failOverSite' && step.startsWith('Start ')) return /^Start other machines first$/;
  if (kind === 'moveGroup') return HANDOVER;
  if (step.startsWith('Copy memory')) return /^Copy memory while /;
  return exactly(
    step,
    ...step.split(/[ ,]/).map((word) => `${kind === 'updateCluster' ? 'Update' : 'Upgrade'} ${word}`),
  );
};

const ofJobs = (world: World, isOwn: (event: number) => boolean): Witness[] =>
  Object.values(world.jobs).flatMap((job) =>
    job.steps.flatMap(({ name, since, endedAt }) =>
      since === null || !isOwn(job.because)
        ? []
        : { names: namesOfStep(world, job, name), from: since, to: endedAt ?? Infinity },
    ),
  );

const ofPhases = (world: World, outage: AnyOutage): Witness[] => {
  const vm = world.vms[outage.vm];
  const steps = outageStepsOf(vm, outage, allEvents(world.history), world.groups[vm.group!]?.cluster);
  return steps.map(({ label, at }, i) => ({
    names: PHASES[label] ?? WAITING,
    from: at,
    to: steps[i + 1]?.at ?? outage.to ?? Infinity,
  }));
};

/** An administrator is waited for only in a phase in which nothing else goes on, and until an action. */
const ofActions = (waits: readonly Witness[], events: readonly SimEvent[]): Witness[] => {
  const last = events.findLast((it) => isActionEvent(it) && it.kind !== 'faultInjected')?.at ?? 0;
  return waits
    .filter(({ names }) => names === WAITING)
    .map(({ from, to }) => ({ names: /^Wait for (you|the next step)$/, from, to: Math.min(to, last) }));
};

const ofWork = (world: World, film: Film): Witness[] => {
  const isOwn = (id: number | null) => {
    const root = chainOf(world.history, id ?? 0).at(0);
    return root !== undefined && isActionEvent(root) && root.at >= film.from;
  };
  const events = allEvents(world.history).filter(({ id, at }) => at >= film.from && isOwn(id));
  const outages = machineOutages(world).filter((it) => isOwn(it.because) || isOwn(it.endedBy));
  const migrations = Object.values(world.migrations);
  const moves = outages.map(({ vm, from, to }) => ({
    names: new RegExp(`^Move (${nameIn(world)(vm)}|\\d+ machines|the machines)$`),
    from: migrations.find((it) => it.vm === vm && it.endedAt === to)?.startedAt ?? from,
    to: to ?? from,
  }));
  return [
    ...outages.flatMap((it) => ofPhases(world, it)),
    ...moves,
    ...ofPairs(world, events),
    ...ofJobs(world, isOwn),
    ...ofActions([{ names: WAITING, from: film.from, to: Infinity }], events),
  ];
};

const namesOfDisruption = ({ interval }: Disruption): RegExp => {
  const others = 'Planned moves|Other machines first|(Earlier|Later) outages?';
  if (interval?.cause.kind === 'slow') return new RegExp(`^(Slow|${others})$`);
  return new RegExp(`^(${others}${interval?.recovering ? '|Reconnect to .+' : ''})$`);
};

/** Only the work among the causes of what happened to the awaited machine can be a part of its wait. */
const ofWait = (world: World, { machine }: FilmEnding, disruptions: readonly Disruption[]): Witness[] => {
  const events = allEvents(world.history);
  const outage = machineOutages(world).find(({ vm, from }) => vm === machine?.vm && from === machine.from);
  const group = outage && world.vms[outage.vm].group;
  const about = events.filter(({ ids, kind }) => {
    const isOfMachine = ids.vm ? ids.vm === outage?.vm : ids.group === group;
    return !outage || (isOfMachine && !/^(backup|job|ordered)/.test(kind));
  });
  const causes = new Set(about.flatMap(({ id }) => chainOf(world.history, id).map((it) => it.id)));
  const phases = outage
    ? ofPhases(world, outage)
    : disruptions.map(({ from, to }) => ({ names: WAITING, from, to }));
  return [
    ...phases,
    ...ofActions(phases, events),
    ...ofPairs(world, events),
    ...ofJobs(world, (id) => causes.has(id)),
    ...disruptions.map((it) => ({ names: namesOfDisruption(it), from: it.from, to: it.to })),
    // A service begins to reconnect when its machine is back, also if its people still wait for another one.
    ...disruptions.flatMap(({ interval, to }) =>
      interval?.recovering && outage?.to ? { names: /^Reconnect to /, from: outage.to, to } : [],
    ),
  ];
};

const unionOf = (spans: readonly SimSpan[]): SimSpan[] => {
  const union: SimSpan[] = [];
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    const last = union.at(-1);
    if (last && from <= last.to) last.to = Math.max(last.to, to);
    else if (from < to) union.push({ from, to });
  }
  return union;
};

/** Removes the first `ms` from a timeline, and returns them. */
const take = (timeline: SimSpan[], ms: number): SimSpan[] => {
  if (ms === 0 || timeline.length === 0) return [];
  const { from, to } = timeline.shift()!;
  if (to - from > ms) timeline.unshift({ from: from + ms, to });
  return [{ from, to: Math.min(to, from + ms) }, ...take(timeline, Math.max(0, ms - (to - from)))];
};

const overlapOf = (a: readonly SimSpan[], b: readonly SimSpan[]): number =>
  sumOf(a, (one) =>
    sumOf(b, (other) => Math.max(0, Math.min(one.to, other.to) - Math.max(one.from, other.from))),
  );

/** Returns the parts of the bar that no record accounts for. */
export const unrecordedParts = (engine: Engine, film: Film): string[] => {
  const { ending, outcome } = film;
  if (!ending) return [];
  const copy = fork(engine);
  copy.runUntil(Math.max(copy.world.now, film.to + 10 * SECOND));
  const { world } = copy;
  const isWait = outcome === 'worksAgain';
  const disruptions = (isWait ? runToCompletion(incidentsSince(world, servicesIn(world), ending.from)) : [])
    .filter(({ from }) => from >= ending.from && from < ending.at)
    .flatMap((it) => it.hindrances);
  const witnesses = isWait ? ofWait(world, ending, disruptions) : ofWork(world, film);
  const timeline = unionOf(isWait ? disruptions : [{ from: film.from, to: ending.at }]);
  const wrong = ending.parts.flatMap(({ label, ms }) => {
    const time = take(timeline, ms);
    const recorded = overlapOf(time, unionOf(witnesses.filter(({ names }) => names.test(label))));
    return recorded > 0 && ms - recorded <= JOINED_MS
      ? []
      : `${label}: ${recorded} of ${ms} ms from ${time[0]?.from} on are recorded`;
  });
  return [...wrong, ...timeline.map(({ from, to }) => `no part from ${from} to ${to}`)];
};
