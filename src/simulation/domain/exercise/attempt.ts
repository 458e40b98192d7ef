/** Types for a learner's attempt at a drill, and for its score. */
import { formatDuration } from '../../../lib/format/format.ts';
import { SECOND, type SimMs } from '../units.ts';
import type { Check } from './drill.ts';
import type { Inquiry } from './evidence.ts';

/** An action with ids, as in the journal. Refused actions are included. */
export type TakenAction = { at: SimMs; name: string; args: object };

/**
 * The lists are chronological. Within an instant, hidden actions come first, then repairs that end, then the learner's
 * actions.
 */
export type Attempt = {
  variant: number;
  actions: TakenAction[];
  repairs: { at: SimMs; repair: string }[];
  /** Left out if none was requested. */
  evidence?: Inquiry[];
  /** For each question, the position of the chosen answer. */
  answers: (number | null)[];
  /** The number of hints taken. */
  hints: number;
  finishedAt: SimMs | null;
};

export const newAttempt = (variant: number): Attempt => ({
  variant,
  actions: [],
  repairs: [],
  answers: [],
  hints: 0,
  finishedAt: null,
});

export type LiveCheck = Pick<Check, 'kind' | 'points' | 'text' | 'essential'> & {
  /** `met`: the check holds now. `open`: it does not, but still can. `reduced`, `broken`: some or all points are lost. */
  state: 'met' | 'open' | 'reduced' | 'broken';
  /** Such as "Longest so far: 52 s, VM-SQL01". It names no cause, and can be empty. */
  progress: string;
};

/** `score` is what can still be reached. Answers count only in the verdict, so that the score does not reveal them. */
export type LiveScore = { score: number; checks: LiveCheck[] };

export type VerdictRow = {
  /** `danger`: the deduction for a dangerous mistake or a missed essential condition. */
  kind: Check['kind'] | 'question' | 'hints' | 'repairs' | 'danger';
  text: string;
  /** Whole numbers that add up to the score, unless that would be below 0. Deductions are negative. */
  points: number;
  of: number;
  reason: string;
};

/** `overtaken`: the fault was active at the request, but ended before the repair did. */
export type RepairOutcome = 'helped' | 'overtaken' | 'useless' | 'late';

/** One step that the learner took. `details` has the arguments of an action. */
export type TakenStep = {
  at: SimMs;
  kind: 'action' | 'repair' | 'evidence';
  text: string;
  details?: string;
  outcome?: 'refused' | 'failed' | RepairOutcome;
};

export const STEP_OUTCOMES: Record<NonNullable<TakenStep['outcome']>, string> = {
  refused: 'Refused',
  failed: 'The job failed',
  helped: 'A fault was repaired',
  overtaken: 'The right repair, but the fault had ended by then',
  useless: 'This was not needed',
  late: 'Not done before the drill ended',
};

export const takenStepText = ({ kind, text, details }: TakenStep): string =>
  kind === 'repair' ? `Requested: ${text}` : details ? `${text} (${details})` : text;

/** Formats a downtime without milliseconds, because the pause of a live migration decides nothing in a drill. */
export const attemptDowntimeText = (ms: SimMs): string =>
  ms >= SECOND ? formatDuration(ms) : ms > 0 ? 'under 1 s' : '0 s';

/**
 * The learner's step, delay or omission that failed the drill, or else the first that cost points. `event` began the
 * outage that a retry shortens most, or is 0.
 */
export type CostliestMoment = {
  at: SimMs;
  event: number;
  /** The whole text, with the time of day, and what was lost. */
  text: string;
  /** The downtime that a retry can save. */
  costMs: SimMs;
  /** A time from which a retry can still avoid the cost. */
  retryAt: SimMs;
  /** This moment failed the drill. */
  failed?: true;
};

export type MissedCondition = { text: string; reason: string };

/** null: the service is not back at the end, or has lost all its work. */
export type ServiceFigures = { downtimeMs: SimMs | null; lostWorkMs: SimMs | null };

export type ComparedService = ServiceFigures & { name: string; runbook: ServiceFigures };

/** Returns by how much a figure exceeds the runbook's; Infinity if only the learner's is null. */
export const excess = (own: SimMs | null, runbook: SimMs | null): SimMs =>
  runbook === null ? 0 : (own ?? Infinity) - runbook;

export const shortfallOf = ({ downtimeMs, lostWorkMs, runbook }: ComparedService): SimMs =>
  Math.max(0, excess(downtimeMs, runbook.downtimeMs), excess(lostWorkMs, runbook.lostWorkMs));

export type DrillVerdict = {
  score: number;
  passed: boolean;
  /** The essential conditions that were missed, if any. Each fails the drill. */
  missed?: MissedCondition[];
  /** The variant's name, followed by its `news`; empty if the drill has only one variant. */
  cause: string;
  rows: VerdictRow[];
  /** All dangerous answers and mistakes, then others up to two in all, with their figures filled in. */
  mistakes: { title: string; feedback: string; dangerous?: true }[];
  /** The hidden faults that are still in effect at the end, as sentences, if any. */
  remaining?: string[];
  /** null if no replay finds such a moment, or if only the score is needed. */
  costliest: CostliestMoment | null;
  /**
   * Total downtime of all virtual machines since the takeover; `parMs` is that of the solution. Machines that
   * the solution leaves down are excluded.
   */
  downtimeMs: SimMs;
  parMs: SimMs;
  /**
   * The number of virtual machines still down at the end, if any. Their downtime only reflects the drill's length, so
   * texts give this count.
   */
  stillDown?: number;
  parStillDown?: number;
  /** The guest cluster applications that had downtime. It is not included in the totals of virtual machines. */
  applications?: { name: string; downtime: string }[];
  /** After a disaster: the services that were down, beside what the solution achieves. */
  services?: ComparedService[];
  /** The requested repairs, and whether each healed a fault. */
  repairs: { text: string; outcome: RepairOutcome }[];
  steps: TakenStep[];
  /** The solution in words. */
  solution: string[];
  /** The other sound solutions in words, if any. */
  alternatives?: string[][];
};
