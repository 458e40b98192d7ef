/**
 * A lesson: a question to think about, steps in the console, an explanation and a check. Its datacenter is the file
 * `public/lessons/ID.json`. Texts use the same markup as drills.
 */
import type { BackupStore } from '../../simulation/domain/backup/stores.ts';
import type { Condition } from '../../simulation/domain/replay/condition.ts';
import type { Inquiry } from '../../simulation/domain/exercise/evidence.ts';
import type { Seat } from '../../simulation/domain/exercise/seat.ts';
import type { SimEventName } from '../../simulation/domain/events.ts';
import type { OutagePhase } from '../../simulation/domain/outages/outage-steps.ts';
import type { TimedAction } from '../../simulation/domain/scenario.ts';
import type { SimMs } from '../../simulation/domain/units.ts';

/** In conditions and texts, these stand for the virtual machine, cluster and backup store that the learner created last. */
export const NEW_VM = '<new vm>';
export const NEW_CLUSTER = '<new cluster>';
export const NEW_STORE = '<new store>';

/** The position of the right answer in the check of every lesson. */
export const RIGHT_ANSWER = 0;

type WithoutTime<Order> = Order extends unknown ? Omit<Order, 'at'> : never;
export type LessonAction = WithoutTime<TimedAction>;

/** A location in the console. `object` is the name of the selected object. `prompt` opens PowerShell below any view. */
export type ConsoleLocation = {
  view:
    | 'overview'
    | 'hosts'
    | 'virtual-machines'
    | 'storage'
    | 'backups'
    | 'jobs'
    | 'events'
    | 'outages'
    | 'validation'
    | 'prompt';
  object?: string;
  tab?: string;
  /** Opens Connect for the object, a virtual machine. */
  connects?: true;
  /** The text in the filter of the view. */
  query?: string;
};

export type LessonStep = {
  task: string;
  /** Names the lab-only feature that the step uses, and says what to do on a real cluster instead. */
  onlyHere?: string;
  /** Where to do the step in Failover Cluster Manager, or in which other tool. Steps with faults have none. */
  inManager?: string;
  /** Evidence that the learner requests in the panel, as in a drill. The step ends with the answer to the last request. */
  inquiries?: { seat: Seat; offered: Omit<Inquiry, 'at'>[] };
  /** Where the task is done. */
  startsAt: ConsoleLocation;
  /**
   * The step as PowerShell, without variables from earlier steps. Faults use `Start-LabFault` and `Stop-LabFault`. If
   * there is no command, the task says why.
   */
  command: string | null;
  /**
   * The actions of "Do it for me". A step without actions ends when the learner opens `seenAt` with its object, tab and
   * filter, or runs the command. If `seenAt` is the prompt, only the command ends it.
   */
  solution: LessonAction[];
  /** Preparatory actions that the command runs, although `solution` does not need them. */
  preparedBy?: LessonAction['do'][];
  /** The step is done once these conditions hold and the events have occurred. They make `result` true. */
  until: Condition[];
  events?: [kind: SimEventName, about: string][];
  /** One backup store must also pass this test. */
  needsStore?: (store: BackupStore) => boolean;
  /** The longest time until the result, if that can exceed the usual 50 minutes. */
  horizonMs?: SimMs;
  seenAt: ConsoleLocation;
  /** Where to look while waiting for the result. */
  watch: string;
  /**
   * Can have placeholders for figures of the run: those of stories, `{host of NAME}`, `{job of NAME}`, and `{took}`
   * since the last action.
   */
  result: string;
  /** The virtual machines whose last outage is drawn below the result. */
  outages?: string[];
};

/**
 * Whether the prompt's input contains the first cmdlet of each line of `command`, which completes a step without
 * actions.
 */
export const usesCommand = (input: string, command: string): boolean =>
  command.split('\n').every((line) => input.toLowerCase().includes(/\w+-\w+|$/.exec(line)![0].toLowerCase()));

/** The part of a step that says what is shown, and when. */
export type StepOutcome = Pick<LessonStep, 'until' | 'events' | 'needsStore' | 'result' | 'outages'>;

/** One side of a picture that compares two runs. */
export type ComparisonHalf = { label: string; orders: TimedAction[] };

export type Lesson = {
  /** The time at which the learner arrives, if the timed actions of the datacenter come first. */
  opensAt?: SimMs;
  /** `right` is the position of the answer. `shownIn`: the number of the step that shows it, if not the last. */
  think: { question: string; answers: string[]; right: number; shownIn?: number };
  steps: LessonStep[];
  /** An alternative outcome, offered after the last step. */
  whatIf?: { question: string; halves: ComparisonHalf[]; text: string };
  /** The different outcome of these actions (`orders`) on Windows Server 2008, offered after the last step. */
  on2008?: StepOutcome & { orders: TimedAction[] };
  why: string;
  /** The first answer is the right one. The learner sees them in another order each time. */
  check: { question: string; answers: { text: string; feedback: string }[] };
};

/** The result of a step. `at` may be in the future. */
export type StepResult = { at: SimMs; text: string; outages: { name: string; phases: OutagePhase[] }[] };

export type StepState =
  | { kind: 'done'; result: StepResult }
  /** `tried` describes the learner's other actions since the step began, and their effects. */
  | { kind: 'to-do'; tried: string | null }
  /** Even "Do it for me" cannot reach the result. `text` describes the learner's actions and their effects. */
  | { kind: 'astray'; text: string };

/** `isCopy`: the virtual machine ran in the other half before. */
export type PlayedHalf = { label: string; running: { vm: string; isCopy: boolean }[] };
