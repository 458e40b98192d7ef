/** Derives a drill's hidden actions and its solution from the history of a datacenter. */
import { eventSentence } from '../../simulation/domain/outages/event-text.ts';
import type { Fault } from '../../simulation/domain/faults.ts';
import type { JobId } from '../../simulation/domain/ids.ts';
import type { Recording, Takeover } from '../model/draft.ts';
import { isForbidden } from '../../simulation/domain/exercise/drill.ts';
import type { Scenario, TimedAction } from '../../simulation/domain/scenario.ts';
import type { RunbookFailure } from '../../simulation/domain/failures/runbook.ts';
import { DAY, MINUTE, type SimMs } from '../../simulation/domain/units.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { eventOf } from '../../simulation/engine/kernel/history.ts';
import { nameIn } from '../../simulation/engine/checks/names.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { timedActionsOf } from '../../simulation/engine/random-faults.ts';
import type { JournalEntry } from '../../simulation/protocol/commands.ts';
import { namedAction } from '../../simulation/replay/play/named-action.ts';
import { createPlayer, type Step } from '../../simulation/replay/play/player.ts';
import { setupOf } from '../../simulation/replay/setup/setup-of.ts';
import { lastSetupChange, startOf, type SetUp } from './drill-start.ts';
import { repairOf, repairsFor } from './repairs.ts';

/** `actions` are those of the user. */
export type RecordedHistory = { scenario: Scenario; actions: JournalEntry[]; at: SimMs };

/** `healed` and `injected` are the faults that the action ended or began. */
type Done = { order: TimedAction; text: string; healed: Fault[]; injected: Fault[] };

/** Returns null if the action was refused. */
const observed = ({ world }: Engine, action: TimedAction, give: () => { ok: boolean }): Done | null => {
  const before = Object.values(world.faults);
  const first = world.nextFact;
  if (!give().ok) return null;
  const event = eventOf(world.history, first);
  const known = new Set(before.map(({ id }) => id));
  return {
    order: action,
    text: event ? eventSentence(event, nameIn(world)) : action.do,
    healed: before.filter(({ id }) => !Object.hasOwn(world.faults, id)).map(({ fault }) => fault),
    injected: Object.values(world.faults).flatMap(({ id, fault }) => (known.has(id) ? [] : fault)),
  };
};

const isHeal = (name: string): boolean => name === 'healFault' || name === 'healEverything';

/** A learner heals by requesting a repair. */
const isOpenToLearner = (name: string): boolean => isHeal(name) || !isForbidden(name);

const DISASTERS: Partial<Record<Fault['kind'], RunbookFailure>> = {
  arrayDestroyed: 'array',
  siteDestroyed: 'site',
  datacenterDestroyed: 'site',
  ransomwareAttack: 'ransomware',
};

const LONGEST_JOB_MS = 60 * DAY;

/** Plays on until no job runs, because a trainer need not wait for a restore. Returns when the last job has ended. */
const endOfJobs = (engine: Engine): SimMs => {
  const { world } = engine;
  const limit = world.now + LONGEST_JOB_MS;
  const jobs = Object.keys(world.jobs) as JobId[];
  for (let step = MINUTE; world.now < limit && jobs.some((id) => world.jobs[id]?.endedAt === null); step *= 2)
    engine.runUntil(world.now + step);
  return Math.max(0, ...jobs.map((id) => world.jobs[id]?.endedAt ?? 0));
};

const disasterIn = (hidden: readonly Done[], takeoverMs: SimMs) =>
  hidden
    .filter(({ order }) => order.at <= takeoverMs)
    .flatMap(({ order: { at }, injected }) => injected.map(({ kind }) => ({ at, failure: DISASTERS[kind] })))
    .find((one): one is { at: SimMs; failure: RunbookFailure } => one.failure !== undefined);

/**
 * Hides the file's timed actions so far, all that the user did before the takeover, and all that a learner cannot do,
 * such as injecting a fault or changing a service. The other actions are the solution.
 */
export const recordDraft = (
  { scenario, actions, at }: RecordedHistory,
  takeover: Omit<Takeover, 'sum'>,
): Recording => {
  const engine = createEngine(scenario);
  const hidden: Done[] = [];
  const solution: Done[] = [];
  let setUp: SetUp | undefined;
  const lastChange = lastSetupChange(actions.slice(0, takeover.actions));
  const note = (list: Done[], done: Done | null) => {
    if (done) list.push(done);
  };
  const noteSetup = () => {
    const file = { ...scenario, orders: [], randomFaults: [], expect: [] };
    setUp ??= { scenario: setupOf(engine.world, file, { asPlaced: true }), actions: hidden.length };
  };
  const steps: Step[] = [
    ...timedActionsOf(scenario).map((action) => ({
      at: action.at,
      take: () =>
        note(
          hidden,
          observed(engine, action, () => runTimedAction(engine, action)),
        ),
    })),
    ...actions.map((action, index) => ({
      at: action.at,
      take: () => {
        if (lastChange >= 0 && index === lastChange + 1) noteSetup();
        note(
          index < takeover.actions || !isOpenToLearner(action.name) ? hidden : solution,
          observed(engine, namedAction(engine.world, action), () => engine.order(action.name, action.args)),
        );
      },
    })),
  ].toSorted((a, b) => a.at - b.at);
  createPlayer(engine, steps).runUntil(at);

  if (lastChange >= 0) noteSetup();

  const { world } = engine;
  const start = startOf({ scenario, setUp, hidden, solution, world });
  const healed = solution.filter(({ order }) => isHeal(order.do)).flatMap((done) => done.healed);
  const recording = {
    scenario: {
      ...start.scenario,
      orders: start.hidden.map(({ order }) => order),
      randomFaults: [],
      expect: [],
    },
    takeoverMs: takeover.at,
    hidden: start.hidden.map(({ order, text }) => ({ at: order.at, text })),
    moves: solution.map(({ order, text, healed: faults }) =>
      isHeal(order.do)
        ? { at: order.at, text, repairs: faults.flatMap((fault) => repairOf(world, fault)?.id ?? []) }
        : { at: order.at, text, order },
    ),
    repairs: repairsFor(
      world,
      healed,
      hidden.flatMap(({ injected }) => injected),
    ),
  };
  const disaster = disasterIn(start.hidden, takeover.at);
  return disaster ? { ...recording, disaster: { ...disaster, recoveredAt: endOfJobs(engine) } } : recording;
};
