/**
 * A validated drill, with times in milliseconds from the start of its datacenter. Its texts are plain text, in which an
 * empty line separates paragraphs and `*stars*` mark a label of the console.
 */
import type { Condition } from '../replay/condition.ts';
import type { Scenario, ScenarioExpectation, TimedAction } from '../scenario.ts';
import { MINUTE, type SimMs } from '../units.ts';
import type { Inquiry } from './evidence.ts';
import type { RepairObject } from './repairs.ts';
import type { Seat } from './seat.ts';
import type { RunbookFailure } from '../failures/runbook.ts';

export const DRILL_FORMAT_PREFIX = 'failover-lab-drill/';
export const DRILL_FORMAT = 'failover-lab-drill/7';

/**
 * The title of a night on call, before its number. Saved results identify a night only by this title, so it must not
 * change.
 */
export const NIGHT_TITLE = 'On call, night';

/** Returns the number of a night on call; null for the title of another drill. */
export const nightNumber = (title: string): number | null => {
  const [, number] = /^On call, night (\d{1,10})$/.exec(title) ?? [];
  return number === undefined ? null : Number(number);
};

export const LEVELS = { 1: 'Easy', 2: 'Medium', 3: 'Hard' };

export const FULL_SCORE = 100;
export const PASSING_SCORE = 70;
export const HINT_PRICE = 10;
/** The points deducted for a useless repair or a needless restart. Two guesses fail a drill. */
export const GUESS_PRICE = 20;
/**
 * The highest score after a dangerous answer or mistake. It is far from passing, so that it does not look like a near
 * miss.
 */
export const DANGEROUS_SCORE = 40;
/**
 * The highest score after a missed essential condition. Progress and results store only a score, so the score alone
 * must show pass or fail.
 */
export const UNFINISHED_SCORE = 60;

/** The essential conditions that every drill has besides its checks. */
export const ESSENTIALS = {
  answers: (count: number) =>
    count === 1
      ? 'The question is answered correctly'
      : 'Every question is answered, and the answers earn at least half of their points',
  cause: 'Every fault that can be repaired is repaired',
  evidence: 'Evidence comes before a reset, a turn-off or a forced failover',
  harm: 'Nothing is harmed or left weaker than you found it',
  spared: 'Nothing that the failure spared is harmed',
};

/** Conditions that must all hold: at the end, at every or at some instant since the takeover, or at a time. */
export type Criterion = { when: 'end' | 'always' | 'once' | SimMs; conditions: Condition[] };

/** A goal must be reached. A limit must not be broken, and earns points only as far as the goals were reached. */
export type Check = Criterion & {
  kind: 'goal' | 'limit';
  points: number;
  text: string;
  /** Set if the check's figures would reveal the cause, so only the debrief shows them. */
  quiet: boolean;
  /** The drill is failed unless this check is met in full. */
  essential?: true;
};

/** `dangerousIn` has the variants in which the answer fails the drill. */
export type DrillAnswer = { text: string; feedback: string; dangerousIn?: number[] };

export type DrillQuestion = { text: string; points: number; answers: DrillAnswer[] };

export type HealAction = Extract<TimedAction, { fault: unknown }>;

/** A repair that a technician can be asked for. After `takes`, it heals the fault if that is in effect. */
export type DrillRepair = {
  id: string;
  text: string;
  takes: SimMs;
  heals: Omit<HealAction, 'at' | 'do'>;
  /** The learner names an object of this kind, which completes `text` and `heals`. */
  of?: RepairObject;
};

/** A learner's move in a drill file: an action, or a request for a repair or for evidence. */
export type DrillMove = TimedAction | { at: SimMs; repair: string } | Inquiry;

/** One hidden cause. `answers` has the position of the right answer to each question. */
export type DrillVariant = {
  name: string;
  /** Hidden actions in addition to the scenario's, which all variants share. */
  hidden: TimedAction[];
  answers: number[];
  solution: DrillMove[];
  /** The solution in words. */
  steps: string[];
  /** The texts' claims about the solution, checked like the expectations of a datacenter file. */
  expect: ScenarioExpectation[];
  /** Text that a call to the other side reports in addition to the state of its hosts. */
  news?: string | undefined;
  /** Other sound solutions and workarounds. They pass, but need not score 100. */
  alternatives?: { solution: DrillMove[]; steps: string[] }[];
};

/** Moves that make a mistake, used to verify its feedback. If `answers` is null, all answers are right. */
export type MistakeExample = Pick<DrillVariant, 'expect'> & {
  variant: number;
  moves: DrillMove[];
  answers: number[] | null;
};

export type Mistake = Criterion & {
  title: string;
  feedback: string;
  /** The variants in which the feedback is true; null: all. */
  variants: number[] | null;
  example: MistakeExample | null;
  /** The mistake fails the drill, whatever the points. */
  dangerous?: true;
};

/**
 * The failure of a drill that is about the recovery, not about finding a cause. The console shows the damage, and the
 * downtime of services counts from `at`. With `runbook`, the learner may read the steps of the solution.
 */
export type KnownDisaster = { failure: RunbookFailure; at: SimMs; runbook: boolean };

/** After a disaster, a service may be back this much later than in the runbook, because a person needs time to act. */
export const GRACE_MS: SimMs = 10 * MINUTE;

export type DrillCard = {
  title: string;
  level: 1 | 2 | 3;
  /** How long it takes in real time, in words. */
  takes: string;
};

export type Drill = DrillCard & {
  /** A hash of its file. A result counts only for the drill with the same identity. */
  identity: string;
  story: string;
  task: string;
  debrief: string;
  /** Its timed actions are hidden, and `untilMs` ends the drill. `attemptScenarioOf` adds a variant's actions. */
  scenario: Scenario;
  takeoverMs: SimMs;
  seat?: Seat;
  disaster?: KnownDisaster;
  questions: DrillQuestion[];
  checks: Check[];
  repairs: DrillRepair[];
  hints: string[];
  /** The most important one comes first. */
  mistakes: Mistake[];
  /** At least one. */
  variants: DrillVariant[];
};

/** The datacenter of an attempt, with all hidden actions as its timed actions. */
export const attemptScenarioOf = ({ scenario, variants }: Drill, variant: number): Scenario => ({
  ...scenario,
  orders: [...scenario.orders, ...variants[variant].hidden],
});

/** The timed action that ends a repair which was requested at `at`. It is refused if the repair is useless. */
export const repairAction = ({ heals, takes }: DrillRepair, at: SimMs): HealAction => ({
  ...heals,
  at: at + takes,
  do: 'healFault',
});

/** The areas that a learner cannot change during a drill. */
export type LockedArea = 'faults' | 'services' | 'customers' | 'stores';

const FORBIDDEN = new Map<string, LockedArea>([
  ['injectFault', 'faults'],
  ['healFault', 'faults'],
  ['healEverything', 'faults'],
  ['addService', 'services'],
  ['changeService', 'services'],
  ['removeService', 'services'],
  ['changeCustomers', 'customers'],
  ['addBackupStore', 'stores'],
  ['changeBackupStore', 'stores'],
  ['removeBackupStore', 'stores'],
]);

/** Returns the locked area that an action belongs to, or undefined if a learner may use it. */
export const forbiddenBy = (action: string): LockedArea | undefined => FORBIDDEN.get(action);

export const isForbidden = (action: string): boolean => FORBIDDEN.has(action);

/** Any longer outage that a learner causes is harm, unless the task needs it. */
export const LONGEST_INTERRUPTION: SimMs = 15_000;

/**
 * The limit on steps in an attempt, more than a learner ever takes. There is a limit because the whole attempt is
 * stored again with each step.
 */
export const MAX_STEPS = 1_000;
