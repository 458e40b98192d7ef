/**
 * Tracks a learner's progress through a lesson. Everything is derived from the datacenter's history, so any way to the
 * result counts, and Undo, branches and reloads need no special handling.
 */
import { isNoteAction } from '../../simulation/domain/actions/notes.ts';
import { EVIDENCE_DURATIONS, type Inquiry } from '../../simulation/domain/exercise/evidence.ts';
import type { Seat } from '../../simulation/domain/exercise/seat.ts';
import type {
  ComparisonHalf,
  Lesson,
  LessonStep,
  StepOutcome,
  PlayedHalf,
  StepResult,
  StepState,
} from '../model/lesson.ts';
import type { Scenario, TimedAction } from '../../simulation/domain/scenario.ts';
import { MINUTE, SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { named } from '../../simulation/engine/checks/names.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import type { JournalEntry } from '../../simulation/protocol/commands.ts';
import { answerTo, seatSidesOf } from '../drill/evidence.ts';
import { astrayText } from './astray.ts';
import { isReached, stepResultOf } from './result.ts';
import { lessonRunOf, type LessonHistory, type LessonRun } from './run.ts';

/** No result of a lesson takes longer, unless its step says so. */
const HORIZON_MS = 50 * MINUTE;

const horizonOf = ({ horizonMs = HORIZON_MS }: LessonStep): SimMs => horizonMs;

const timed = ({ solution }: LessonStep, at: SimMs) =>
  solution.map((action) => ({ ...action, at }) as TimedAction);

/** Returns the first result between two times. */
const resultIn = (run: LessonRun, step: StepOutcome, from: SimMs, to: SimMs): StepResult | null => {
  for (let at: SimMs | null = from; at !== null && at <= to; at = run.player.nextAt()) {
    run.player.runUntil(at);
    if (isReached(step, run)) return stepResultOf(step, run);
  }
  return null;
};

/** `since`: when the step began. A step without actions is checked only at the current time. */
export const stateOf = (step: LessonStep, history: LessonHistory, since: SimMs): StepState => {
  const { now } = history;
  const isObservation = step.solution.length === 0;
  const [from, to] = isObservation ? [now, now] : [since, Math.max(now, since) + horizonOf(step)];
  const result = resultIn(lessonRunOf(history), step, from, to);
  if (result) return { kind: 'done', result };
  if (!resultIn(lessonRunOf(history, timed(step, Math.max(now, from))), step, from, to))
    return { kind: 'astray', text: astrayText(history, since, to) };
  return {
    kind: 'to-do',
    tried: isOnTrack(step, history, since) ? null : astrayText(history, since + 1, to),
  };
};

/** Whether `actual` has every value of `wanted`. A dialog also sends unchanged fields. */
const includes = (actual: unknown, wanted: unknown): boolean =>
  typeof wanted === 'object' && wanted !== null
    ? Object.entries(wanted).every(([field, value]) => includes(Object(actual)[field], value))
    : (wanted ?? actual) === actual;

/** Whether all that the learner has done since the step began is part of its task. */
const isOnTrack = (step: LessonStep, history: LessonHistory, since: SimMs): boolean => {
  const own = history.actions.filter(
    ({ at, name }) => at > since && !isNoteAction(name) && !step.preparedBy?.some((it) => it === name),
  );
  if (own.length === 0) return true;
  const actions = history.actions.filter(({ at }) => at <= since);
  const asked = solutionActionsOf(step, { ...history, actions, now: since });
  return own.every(({ name, args }) => asked.some((one) => one.name === name && includes(args, one.args)));
};

/** Returns the actions of "Do it for me" with their current ids, without those that would be refused. */
export const solutionActionsOf = (step: LessonStep, history: LessonHistory): JournalEntry[] => {
  const { engine, player } = lessonRunOf(history);
  player.runUntil(history.now);
  const accepted: JournalEntry[] = [];
  const runAction: typeof engine.order = (name, args) => {
    const reply = engine.order(name, args);
    // Name and arguments came as a pair, which the compiler cannot follow.
    if (reply.ok) accepted.push({ at: history.now, name, args } as JournalEntry);
    return reply;
  };
  for (const one of timed(step, history.now)) runTimedAction({ world: engine.world, order: runAction }, one);
  return accepted;
};

/** The answer to a request for evidence that is made now, and when it arrives. */
export const requestedEvidenceIn = (history: LessonHistory, seat: Seat, asked: Omit<Inquiry, 'at'>) => {
  const { engine, player } = lessonRunOf(history);
  const at = history.now + EVIDENCE_DURATIONS[asked.evidence];
  player.runUntil(at);
  const sides = seatSidesOf(history.scenario, seat);
  return { at, text: answerTo(engine.world, { ...asked, at }, { sides }).text };
};

/**
 * Returns the datacenter with the first `count` steps as timed actions, and the time at which their results are
 * reached.
 */
export const afterSteps = ({ steps, opensAt = 0 }: Lesson, start: Scenario, count: number) =>
  steps.slice(0, count).reduce(
    ({ scenario, at }, step) => {
      const next = { ...scenario, orders: [...scenario.orders, ...timed(step, at + SECOND)] };
      const result = resultIn(lessonRunOf({ scenario: next, actions: [] }), step, at, at + horizonOf(step));
      return { scenario: next, at: result!.at };
    },
    { scenario: start, at: opensAt },
  );

/** Returns the virtual machines that are available in the end. */
export const playHalf = (scenario: Scenario, { label, orders }: ComparisonHalf): PlayedHalf => {
  const { engine, player } = lessonRunOf({ scenario: { ...scenario, orders }, actions: [] });
  player.runUntil(HORIZON_MS);
  const { world } = engine;
  const running = scenario.vms.filter(({ name }) => isServing(named(world, 'vms', name)!));
  const isOff = (host: string) => named(world, 'hosts', host)!.power.kind === 'off';
  return { label, running: running.map(({ name, on }) => ({ vm: name, isCopy: isOff(on) })) };
};

/** `scenario` is the lesson's datacenter on Windows Server 2008. The actions run after its own. */
export const playOn2008 = (
  scenario: Scenario,
  { orders, ...outcome }: NonNullable<Lesson['on2008']>,
): StepResult => {
  const from = Math.max(...orders.map(({ at }) => at));
  const result = resultIn(lessonRunOf({ scenario, actions: [] }, orders), outcome, from, from + HORIZON_MS);
  if (!result) throw new Error('The run on Windows Server 2008 did not lead to its result.');
  return result;
};
