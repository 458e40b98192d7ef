/**
 * Replays a learner's input on a separate engine, and evaluates criteria along the way. A condition can ask whether an
 * action was refused.
 */
import type { JobKind } from '../../simulation/domain/actions/job-labels.ts';
import type { Attempt, TakenAction } from '../../simulation/domain/exercise/attempt.ts';
import type { JobId } from '../../simulation/domain/ids.ts';
import {
  repairAction,
  type Criterion,
  type HealAction,
  type DrillRepair,
} from '../../simulation/domain/exercise/drill.ts';
import { EVIDENCE_DURATIONS, type Inquiry } from '../../simulation/domain/exercise/evidence.ts';
import type { Scenario, TimedAction } from '../../simulation/domain/scenario.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { activeFaultOf, runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { timedActionsOf } from '../../simulation/engine/random-faults.ts';
import type { Args, CommandName } from '../../simulation/protocol/commands.ts';
import {
  countUp,
  newTally,
  recordAction,
  updateTally,
  tallyFromNow,
  type Tally,
} from '../../simulation/replay/conditions/tally.ts';
import { createPlayer, type Step } from '../../simulation/replay/play/player.ts';
import { answerTo, type EvidenceAnswer, type Sides } from './evidence.ts';
import { guessIn } from './guesses.ts';
import { handoverOf, type Handover, type Harm } from './harm/handover.ts';
import { watchLeftovers } from './harm/leftovers.ts';
import { watchSettings } from './harm/settings.ts';
import { namedAction } from '../../simulation/replay/play/named-action.ts';
import { watchRestarts, type RestartRule } from './restarts.ts';
import { silenceBeside } from './silence.ts';
import {
  decidingEvaluation,
  evaluateConditions,
  criterionStatusOf,
  type Evaluation,
  type CriterionStatus,
} from './criterion-status.ts';

export type DrillRunSetup = {
  scenario: Scenario;
  takeoverMs: SimMs;
  /** The downtime of services counts from this time; by default, from the takeover. */
  servicesAt?: SimMs | undefined;
  /** Without it, no restart is needless. */
  restarts?: RestartRule;
  /** Without it, no repair is performed. */
  repairOf?: (request: string) => DrillRepair;
  /** Set if the learner starts cut off from the other hosts. `seen` is the datacenter that the console shows meanwhile. */
  from?: { sides: Sides; seen: Scenario; news: string | undefined } | undefined;
  /** Called after every instant and before every step, from the takeover on. */
  watch?: () => void;
};

/** An action has ids if a learner took it, and names if an author wrote it. */
export type LearnerInput = {
  actions: readonly (TakenAction | TimedAction)[];
  repairs: Attempt['repairs'];
  evidence?: readonly Inquiry[];
};

export type LearnerInputItem = LearnerInput['actions' | 'repairs'][number];

export type DrillRun = {
  readonly world: World;
  readonly handover: Handover;
  /**
   * The counters that conditions read, from the takeover on. `tally.orders` holds the learner's actions and repair
   * requests; its keys are the "tally indexes" below.
   */
  readonly tally: Tally;
  /** The actions of the learner so far, with ids. */
  readonly taken: readonly TakenAction[];
  /** The learner's actions as entered, by tally index. */
  readonly given: ReadonlyMap<number, LearnerInputItem>;
  /** Whether a repair healed a fault, by request index. The entry is missing until the repair ends. */
  readonly repaired: ReadonlyMap<number, boolean>;
  /** The tally indexes of the actions whose job failed. */
  readonly failed: ReadonlySet<number>;
  /** The kind of each action's job, by tally index. */
  readonly jobKinds: ReadonlyMap<number, JobKind>;
  /** The tally indexes of the needless restarts. */
  readonly needless: ReadonlySet<number>;
  /** The drastic actions taken without evidence, by tally index. */
  readonly guesses: ReadonlyMap<number, Harm>;
  /** Maps the id of each event that a learner's action emitted immediately to that action. */
  readonly caused: ReadonlyMap<number, TimedAction>;
  /** Returns what is worse than at the takeover, even if it causes no outage. */
  leftBehind(): Harm[];
  /** The answers that have arrived, by request index. */
  readonly answers: ReadonlyMap<number, EvidenceAnswer>;
  /**
   * Whether the learner is still cut off from the other hosts. That ends when one of them answers, when they change
   * what runs on the learner's side, or when a repair helps.
   */
  readonly isCutOff: boolean;
  /** Whether a repair's fault was active when the repair was requested, or is active now while the repair is under way. */
  hadFault(index: number): boolean;
  /** Plays up to and including `now`. Between calls, input may only be appended. */
  catchUp(input: LearnerInput, now: SimMs): void;
  /** `criterion` must be one that the run was opened with. */
  criterionStatus(criterion: Criterion): CriterionStatus;
};

const give = (engine: Pick<Engine, 'world' | 'order'>, action: LearnerInput['actions'][number]) =>
  'do' in action
    ? runTimedAction(engine, action)
    : engine.order(action.name as CommandName, action.args as Args<CommandName>);

export const openRun = (
  { scenario, takeoverMs, servicesAt, restarts, repairOf, from, watch }: DrillRunSetup,
  criteria: readonly Criterion[],
): DrillRun => {
  const engine = createEngine(scenario);
  const { world } = engine;
  const taken: TakenAction[] = [];
  const inputByIndex = new Map<number, LearnerInputItem>();
  const repaired = new Map<number, boolean>();
  const requested = new Map<number, { order: HealAction; wasThere: boolean }>();
  const jobs = new Map<number, JobId>();
  const jobKinds = new Map<number, JobKind>();
  const failed = new Set<number>();
  const restarted = watchRestarts(world, restarts);
  const guesses = new Map<number, Harm>();
  const obtained: Inquiry[] = [];
  const settings = watchSettings(world);
  const caused = new Map<number, TimedAction>();
  let leftovers: ReturnType<typeof watchLeftovers> | undefined;
  const answers = new Map<number, EvidenceAnswer>();
  const silence = from && silenceBeside(engine, from.seen, from.sides);
  let isCutOff = silence !== undefined;
  const decided = new Map<Criterion, Evaluation | undefined>();
  let tally = newTally(world);
  let handover: Handover = { vms: [], nodes: [], weaknesses: new Set(), faults: new Map() };
  let hasBegun = false;
  let requests = 0;
  let inquiries = 0;
  let acts = 0;

  const evaluateCriterion = ({ conditions }: Criterion) => evaluateConditions(world, tally, conditions);
  const evaluate = () => {
    updateTally(tally, engine);
    if (!hasBegun) return;
    // Notes failed jobs right away, because the world drops old jobs.
    for (const [index, id] of jobs) {
      const state = world.jobs[id]?.state;
      if (state === 'failed') failed.add(index);
      if (state !== 'running') jobs.delete(index);
    }
    isCutOff &&= !silence!.isBroken() && ![...repaired.values()].includes(true);
    for (const one of criteria)
      decided.set(
        one,
        decidingEvaluation(one, decided.get(one), world.now, () => evaluateCriterion(one)),
      );
    watch?.();
  };
  const takeOver = () => {
    tally = tallyFromNow(world, servicesAt);
    handover = handoverOf(world);
    leftovers = watchLeftovers(world);
    hasBegun = true;
  };

  const recording: Pick<Engine, 'world' | 'order'> = {
    world,
    order: (name, args) => {
      taken.push({ at: world.now, name, args });
      return engine.order(name, args);
    },
  };
  const act = (action: LearnerInput['actions'][number]) => {
    acts += 1;
    // While the learner is cut off, an action must first be accepted in the datacenter that the console shows. If it is
    // refused there, it never reaches the real one, which might have accepted it.
    if (isCutOff && !give(silence!.seen, action).ok) return;
    const timedAction = 'do' in action ? action : namedAction(world, action);
    const noteRestart = restarted.before(tally, timedAction);
    const guessed = guessIn(timedAction, { world, handover, obtained });
    settings.note();
    const firstEvent: number = world.nextFact;
    const outcome = give(recording, action);
    for (let event = firstEvent; event < world.nextFact; event += 1) caused.set(event, timedAction);
    if (outcome.ok) noteRestart?.();
    const job = (outcome as { value?: { job?: JobId } }).value?.job;
    if (job) jobs.set(tally.orders.size, job);
    if (job && world.jobs[job]) jobKinds.set(tally.orders.size, world.jobs[job].kind);
    const guess = outcome.ok && guessed(jobKinds.get(tally.orders.size));
    if (guess) guesses.set(tally.orders.size, guess);
    inputByIndex.set(tally.orders.size, action);
    recordAction(tally, timedAction, tally.orders.size, outcome);
  };

  const stepAt = (at: SimMs, take: () => unknown): Step => ({
    at,
    take: () => {
      // Evaluates before each step, because a condition may hold or break only briefly, between two steps of the same
      // instant.
      evaluate();
      take();
    },
  });
  const requestSteps = ({ at, repair }: Attempt['repairs'][number]): Step[] => {
    const index = requests++;
    if (!repairOf) return [];
    const healAction = repairAction(repairOf(repair), at);
    return [
      stepAt(at, () => {
        requested.set(index, {
          order: healAction,
          wasThere: activeFaultOf(engine, healAction) !== undefined,
        });
        recordAction(tally, healAction, tally.orders.size, { ok: true });
      }),
      stepAt(healAction.at, () => repaired.set(index, runTimedAction(engine, healAction).ok)),
    ];
  };
  const answerStep = (inquiry: Inquiry): Step => {
    const index = inquiries++;
    return stepAt(inquiry.at + EVIDENCE_DURATIONS[inquiry.evidence], () => {
      answers.set(
        index,
        answerTo(world, inquiry, { sides: from?.sides, news: isCutOff ? from?.news : undefined }),
      );
      obtained.push(inquiry);
      countUp(tally.obtained, inquiry.evidence);
    });
  };

  // The steps that are not due yet. They are held back from the player, because the learner can still act before them.
  let waiting: Step[] = [
    ...timedActionsOf(scenario).map((action) => stepAt(action.at, () => runTimedAction(engine, action))),
    stepAt(takeoverMs, takeOver),
    ...criteria.flatMap(({ when }) => (typeof when === 'number' ? stepAt(when, () => null) : [])),
  ];
  const steps: Step[] = [];
  const player = createPlayer(silence?.both ?? engine, steps, { afterInstant: evaluate });

  const criterionStatus = (criterion: Criterion) =>
    criterionStatusOf(criterion, decided.get(criterion), () => evaluateCriterion(criterion));
  return {
    world,
    get tally() {
      return tally;
    },
    taken,
    given: inputByIndex,
    repaired,
    jobKinds,
    failed,
    needless: restarted.needless,
    guesses,
    caused,
    leftBehind: () => [...settings.weakened(), ...(leftovers?.(tally) ?? [])],
    get handover() {
      return handover;
    },
    hadFault: (index) => {
      const request = requested.get(index);
      if (!request) return false;
      return request.wasThere || (!repaired.has(index) && activeFaultOf(engine, request.order) !== undefined);
    },
    answers,
    get isCutOff() {
      return isCutOff;
    },
    catchUp: (input, now) => {
      const isDue = ({ at }: { at: SimMs }) => at <= now;
      waiting.push(...input.repairs.slice(requests).filter(isDue).flatMap(requestSteps));
      waiting.push(...(input.evidence ?? []).slice(inquiries).filter(isDue).map(answerStep));
      const actions = input.actions.slice(acts).map((action) => stepAt(action.at, () => act(action)));
      steps.push(...[...waiting, ...actions].filter(isDue).toSorted((a, b) => a.at - b.at));
      waiting = waiting.filter((step) => !isDue(step));
      player.runUntil(now);
      evaluate();
    },
    criterionStatus,
  };
};
