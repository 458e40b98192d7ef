/** Computes downtime from events alone, independently of the engine's outage records. */
import type { SimEvent, SimEventName } from '../../domain/events.ts';
import type { ReportPeriod } from '../../domain/outages/report.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { createEngine } from '../../engine/engine.ts';
import type { World } from '../../engine/kernel/world.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { runCase } from '../../replay/conditions/run-case.ts';

type State = { executes: boolean; isReady: boolean; isConnected: boolean };

const EFFECTS: [Partial<State>, SimEventName[]][] = [
  [
    { executes: false },
    [
      'vmSaving',
      'vmPaused',
      'vmPausedCritical',
      'vmPausedWithoutStorage',
      'livePaused',
      'vmotionPaused',
      'vmDied',
      'vmVolumeLost',
      'vmTurnedOff',
      'vmWorkerCrashed',
      'vmTerminated',
      'vmFoundRunning',
      'vmShutDown',
      'vmShutDownInside',
      'replicaFailedOver',
    ],
  ],
  [
    { executes: true },
    [
      'vmStarted',
      'vmReset',
      'vmRestored',
      'vmResumed',
      'formerPrimaryContinues',
      'vmotionCompleted',
      'liveMigrationCompleted',
      'liveRestored',
    ],
  ],
  [
    { isReady: false },
    [
      'vmStarted',
      'vmReset',
      'vmShuttingDown',
      'guestShuttingDown',
      'guestStopError',
      'guestStopped',
      'guestHung',
      'applicationCrashed',
      'dataUnreadable',
    ],
  ],
  [{ isReady: true }, ['applicationReady', 'applicationUnreachable', 'formerPrimaryContinues']],
  [{ isConnected: false }, ['vmDisconnected', 'vmWithoutLink', 'vmOnOtherSubnet', 'vmAdapterUnusable']],
  [
    { isConnected: true },
    ['vmConnected', 'vmStarting', 'vmRestoring', 'vmotionCompleted', 'liveMigrationCompleted'],
  ],
];

const isUp = ({ executes, isReady, isConnected }: State) => executes && isReady && isConnected;

/** Returns a virtual machine's outages. `by` names the events that began and ended each. */
const gapsIn = (events: readonly SimEvent[], state: State) => {
  const gaps: { from: number; to: number | null; by: SimEventName[] }[] = [];
  for (const { kind, at, data } of events) {
    const wasUp = isUp(state);
    if (kind === 'replicaFailoverChanged' && data!.what === 'canceled') state.executes = false;
    for (const [effect, kinds] of EFFECTS) if (kinds.includes(kind)) Object.assign(state, effect);
    if (wasUp && !isUp(state)) gaps.push({ from: at, to: null, by: [kind] });
    const ends = kind === 'vmDeleted' || kind === 'vmStored' || isUp(state);
    if (!wasUp && ends && gaps.length > 0)
      Object.assign(gaps.at(-1)!, { to: at, by: [gaps.at(-1)!.by[0], kind] });
  }
  return gaps;
};

/** The outages of each virtual machine that has events. */
export const outagesInEvents = (file: Scenario, trace: readonly SimEvent[]) => {
  const first: Partial<World['vms']> = createEngine(file).world.vms;
  return [...new Set(trace.flatMap(({ ids }) => ids.vm ?? []))].map((id) => {
    const { phase, connected = true } = first[id] ?? {};
    const own = trace.filter(({ ids }) => ids.vm === id);
    // Adding a VirtualCenter server imports virtual machines that are already running.
    const isBrought = phase === undefined && !own.some(({ kind }) => kind === 'vmCreating');
    // A machine imported on a host without a link has never been available.
    const isCutOff =
      own[0].kind === 'vmWithoutLink' &&
      trace.some(({ id: fact, kind }) => fact === own[0].cause && kind === 'virtualCenterAdded');
    const start = {
      executes: isBrought || phase?.kind === 'running',
      isReady: true,
      isConnected: connected && !isCutOff,
    };
    return { id, outages: gapsIn(own, start) };
  });
};

/** Returns the outages up to `untilMs`, with each virtual machine's name. */
export const outagesInTrace = (file: Scenario, untilMs: number, run = runCase({ ...file, untilMs })) => {
  const trace = run.lines.flatMap(({ data }) => ('kind' in data ? (data as SimEvent) : []));
  return outagesInEvents(file, trace).map(({ id, outages }) => ({
    name: nameIn(run.engine.world)(id),
    outages,
  }));
};

export const downtimeInTrace = (file: Scenario, { from, to }: ReportPeriod) =>
  outagesInTrace(file, to).flatMap(({ name, outages }) => {
    const gaps = outages
      .map((gap) => ({ ...gap, from: Math.max(gap.from, from) }))
      .filter((gap) => gap.to === null || gap.to > gap.from);
    if (gaps.length === 0) return [];
    return {
      name,
      firstDownAt: gaps[0].from,
      lastBackAt: gaps.at(-1)!.to,
      outages: gaps.length,
      downtimeMs: gaps.reduce((sum, gap) => sum + (gap.to ?? to) - gap.from, 0),
    };
  });
