/** The state of a drill that a trainer is authoring in the console. */
import { formatCount, formatDuration } from '../../lib/format/format.ts';
import type { Condition } from '../../simulation/domain/replay/condition.ts';
import type { RunbookFailure } from '../../simulation/domain/failures/runbook.ts';
import type { Scenario, TimedAction } from '../../simulation/domain/scenario.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import type { DrillVerdict } from '../../simulation/domain/exercise/attempt.ts';
import type { Check, DrillRepair } from '../../simulation/domain/exercise/drill.ts';

export const DRAFT_FORMAT = 'failover-lab-draft/1';

/**
 * The point in the open datacenter's history where the learner takes over. `actions` counts the user's actions until
 * then, and `sum` is their checksum.
 */
export type Takeover = { at: SimMs; actions: number; sum: number };

/** A trainer's action (`order`), or a heal with the ids of the repairs that replace it. */
export type RecordedMove = { at: SimMs; text: string } & ({ order: TimedAction } | { repairs: string[] });

export type OfferedRepair = DrillRepair & { isOn: boolean };

export type Recording = {
  /** Its timed actions are the drill's hidden actions. */
  scenario: Scenario;
  takeoverMs: SimMs;
  hidden: { at: SimMs; text: string }[];
  moves: RecordedMove[];
  repairs: OfferedRepair[];
  /** A disaster before the takeover. `recoveredAt`: when the last job of the solution ends, which can take days. */
  disaster?: { failure: RunbookFailure; at: SimMs; recoveredAt: SimMs };
};

/** The threshold of a limit, stored as `field` in each of its conditions. `reached` is the solution's value. */
export type LimitFigure = {
  field: 'longest' | 'downtime' | 'workLost' | 'lostMemory' | 'count';
  value: number;
  reached: number;
  isEdited: boolean;
};

/** `fixed` has the points that the trainer typed. With null, the item gets a share of the remaining points. */
type Scored = { id: string; fixed: number | null };

/** In `text`, `{}` stands for the figure. */
export type ProposedCheck = Scored &
  Pick<Check, 'kind' | 'text' | 'conditions'> & {
    figure: LimitFigure | null;
    /** The business service that the check is about. */
    service?: string;
    isOn: boolean;
    isEssential: boolean;
  };

export type CheckProposal = Omit<ProposedCheck, 'isEssential'>;

export type DraftQuestion = Scored & {
  text: string;
  /** `isDangerous` is ignored for the right answer, even if it was set before that answer became the right one. */
  answers: { text: string; feedback: string; isDangerous?: boolean }[];
  right: number;
};

/** Conditions that distinguish a mistake from the solution. */
export type MistakeSign = { text: string; conditions: Condition[] };

export type DraftMistake = {
  id: string;
  title: string;
  feedback: string;
  moves: RecordedMove[];
  signs: MistakeSign[];
  sign: number;
  isDangerous?: boolean;
};

export const DRAFT_STEPS = ['break', 'solve', 'repairs', 'checks', 'texts', 'try', 'send'] as const;
export type DraftStep = (typeof DRAFT_STEPS)[number] | 'mistake';

export type Draft = {
  format: typeof DRAFT_FORMAT;
  step: DraftStep;
  takeover: Takeover | null;
  recording: Recording | null;
  /** The time from the takeover to the end; null derives it from the solution. */
  lengthMs: SimMs | null;
  checks: ProposedCheck[];
  title: string;
  story: string;
  task: string;
  hints: string[];
  debrief: string;
  questions: DraftQuestion[];
  mistakes: DraftMistake[];
};

export type RecordedDraft = Draft & { recording: Recording };

export const NEW_DRAFT: Draft = {
  format: DRAFT_FORMAT,
  step: 'break',
  takeover: null,
  recording: null,
  lengthMs: null,
  checks: [],
  title: '',
  story: '',
  task: '',
  hints: ['', '', ''],
  debrief: '',
  questions: [],
  mistakes: [],
};

/** A problem that the trainer must fix, and the step in which to fix it. */
export type DraftProblem = { step: DraftStep; text: string };

/** `file` is null until the draft is a valid drill. `scores` is null if it cannot be played at all. */
export type TriedDraft = {
  problems: DraftProblem[];
  scores: {
    solution: DrillVerdict;
    idle: DrillVerdict;
    careless: { way: string; verdict: DrillVerdict }[];
    mistakes: DrillVerdict[];
  } | null;
  file: object | null;
};

export const isTimeLimit = ({ field }: LimitFigure): boolean => field !== 'lostMemory' && field !== 'count';

export const limitFigureText = (figure: LimitFigure, value: number): string => {
  if (figure.field === 'workLost' && value === 0) return 'none';
  return isTimeLimit(figure) ? formatDuration(value) : formatCount(value);
};

export const checkText = ({ text, figure, service }: ProposedCheck): string => {
  if (figure?.field === 'lostMemory' && figure.value === 0) return 'No virtual machine loses its memory';
  if (figure?.field === 'workLost' && figure.value === 0) return `${service} loses no work`;
  // The name of a service, which comes first, may have braces too.
  return figure ? text.replace(/\{\}(?!.*\{\})/, limitFigureText(figure, figure.value)) : text;
};

/** Returns an id that none of the items has. */
export const nextId = (prefix: string, items: readonly { id: string }[]): string =>
  prefix + String(Math.max(0, ...items.map(({ id }) => Number(id.slice(prefix.length)))) + 1);
