/** The texts for learners' results: the grid's cells, and the columns of the two CSV files. */
import {
  confirmedReplay,
  lessonStateOf,
  recordedScore,
  resultsAt,
  verifiedScore,
  columnKey,
  type ClassColumn,
  type Learner,
} from '../../model/class-grid.ts';
import { KIND_NAMES } from '../../model/item.ts';
import { agendaNamesOf, READINESS_LABELS, type JudgedLearner } from '../../model/readiness.ts';
import { LESSON_STATES, type ResultCheck, type ResultRow } from '../../model/result.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import type { GridColumn } from '../../../console/ui/grid/grid-types.ts';
import type { Status } from '../../../console/ui/controls/status-badge.tsx';
import { localTime } from './local-time.ts';

const OUTCOMES: Record<ResultCheck['outcome'], string> = {
  verified: 'Verified',
  failed: 'Failed',
  waiting: 'Drill missing',
  recorded: 'Not checked again',
};

const outcomeOf = ({ check, sameAs }: ResultRow): string =>
  check.outcome === 'verified' && sameAs.length > 0 ? 'Same as another' : OUTCOMES[check.outcome];

/** Returns a warning for the trainer about a result's verification; empty if there is none. */
export const remarkOf = ({ check, sameAs }: ResultRow): string =>
  [check.reason, sameAs.length > 0 && `The same actions at the same times as ${listed(sameAs)}.`]
    .filter(Boolean)
    .join(' ');

const NOT_CHECKED = OUTCOMES.recorded.toLowerCase();

/** A verified score is a number. An old one is a text, so that a spreadsheet does not take it for a verified one. */
const shownScoreOf = (row: ResultRow): number | string | undefined =>
  row.check.outcome === 'recorded' ? `${row.result.score}, ${NOT_CHECKED}` : verifiedScore(row);

/** The earliest attempt that was handed in. Older files do not count attempts, so their date decides. */
const firstOf = (results: readonly ResultRow[]): ResultRow =>
  results.toSorted(
    ({ result: a }, { result: b }) =>
      (a.attempts ?? 0) - (b.attempts ?? 0) || Date.parse(a.savedAt) - Date.parse(b.savedAt),
  )[0];

/** The badge of attempts whose best is an old result. It has no color of a pass, because nothing has verified it. */
const recordedBadgeOf = (
  results: readonly ResultRow[],
  score: number,
): ReturnType<typeof attemptsBadgeOf> => {
  const first = recordedScore(firstOf(results)) ?? score;
  const hasWarning = results.some(
    ({ check, result, sameAs }) => check.outcome !== 'recorded' || sameAs.length > 0 || result.score > score,
  );
  return {
    status: hasWarning ? 'warning' : 'info',
    text: `${score}${first === score ? '' : ` (first ${first})`}, ${NOT_CHECKED}`,
    says: `${score} points${first === score ? '' : `, ${first} at first`}, ${NOT_CHECKED}${hasWarning ? ', with a remark' : ''}`,
  };
};

/** Returns a cell's badge for a learner's attempts at a drill, given best first. `says` describes the badge in words. */
export const attemptsBadgeOf = (
  results: readonly ResultRow[],
): { status: Status; text: string; says: string } => {
  const [best] = results;
  if (best.check.outcome === 'recorded') return recordedBadgeOf(results, best.result.score);
  const score = verifiedScore(best);
  if (score === undefined) {
    // In a grid of scores, "Failed" alone would be read as the outcome of the drill.
    const says = best.check.outcome === 'failed' ? 'Check failed' : OUTCOMES.waiting;
    return { status: 'warning', text: says, says };
  }
  const { passed } = best.check.played!;
  const first = shownScoreOf(firstOf(results)) ?? score;
  const text = first === score ? String(score) : `${score} (first ${first})`;
  const says = `${score} points, ${passed ? 'passed' : 'not passed'}${first === score ? '' : `, ${first} at first`}`;
  if (results.some(remarkOf)) return { status: 'warning', text, says: `${says}, with a remark` };
  return { status: passed ? 'good' : 'error', text, says };
};

/** Formats as hours, minutes and seconds, which a spreadsheet reads as a duration. */
const clockOf = (ms: number): string => {
  const seconds = Math.round(ms / SECOND);
  const padded = (value: number) => String(Math.floor(value) % 60).padStart(2, '0');
  return `${Math.floor(seconds / 3_600)}:${padded(seconds / 60)}:${padded(seconds)}`;
};

/**
 * The CSV columns of the grid. Each title begins with the item's kind, so that a title from a learner's file cannot
 * become a spreadsheet formula. The first scores come last, so that existing spreadsheets keep working.
 */
export const gridColumns = (columns: readonly ClassColumn[]): GridColumn<Learner>[] => [
  { id: 'learner', title: 'Learner', value: ({ name }) => name },
  ...columns.map((column) => ({
    id: columnKey(column),
    title: `${KIND_NAMES[column.kind]}: ${column.title}`,
    value: (learner: Learner) => {
      const state = lessonStateOf(learner, column.title);
      if (column.kind === 'lesson') return state && LESSON_STATES[state];
      const best = resultsAt(learner, column.title).at(0);
      return best && (shownScoreOf(best) ?? attemptsBadgeOf([best]).text);
    },
  })),
  ...columns
    .filter(({ kind }) => kind === 'drill')
    .map((column) => ({
      id: `first ${columnKey(column)}`,
      title: `First score: ${column.title}`,
      value: (learner: Learner) => {
        const results = resultsAt(learner, column.title);
        return results.length > 0 ? shownScoreOf(firstOf(results)) : undefined;
      },
    })),
];

/** The CSV columns that follow those of the grid. `rule` is the rule in words. */
export const verdictColumns = (rule: string): GridColumn<JudgedLearner>[] => [
  { id: 'verdict', title: 'Verdict', value: ({ verdict }) => READINESS_LABELS[verdict] },
  { id: 'missing', title: 'Missing', value: ({ missing }) => missing.join(' | ') },
  { id: 'agenda', title: 'Agenda', value: agendaNamesOf },
  { id: 'rule', title: 'Rule', value: () => rule },
];

/**
 * The CSV columns of all attempts. A number as the score comes from a replay, never from what a file claims,
 * and a result that fails verification does not pass.
 * Add new columns last, so that existing spreadsheets keep working.
 */
export const EXPORTED_COLUMNS: readonly GridColumn<ResultRow>[] = [
  { id: 'learner', title: 'Learner', value: ({ name }) => name },
  { id: 'drill', title: 'Drill', value: ({ result }) => result.drill.title },
  { id: 'score', title: 'Score', value: (row) => shownScoreOf(row) ?? row.check.played?.score },
  {
    id: 'passed',
    title: 'Passed',
    value: (row) => confirmedReplay(row)?.passed,
  },
  { id: 'hints', title: 'Hints', value: ({ result }) => result.attempt.hints, numeric: true },
  {
    id: 'time',
    title: 'Time',
    value: ({ check }) => check.played?.timeMs,
    text: ({ check }) => (check.played ? clockOf(check.played.timeMs) : ''),
  },
  { id: 'mistakes', title: 'Mistakes', value: ({ check }) => check.played?.mistakes.join('; ') },
  { id: 'check', title: 'Check', value: outcomeOf },
  { id: 'remark', title: 'Reason', value: remarkOf },
  {
    id: 'saved',
    title: 'Saved',
    value: ({ result }) => Date.parse(result.savedAt),
    text: ({ result }) => localTime(result.savedAt),
  },
  { id: 'file', title: 'File', value: ({ fileName }) => fileName },
  { id: 'attempts', title: 'Attempts', value: ({ result }) => result.attempts ?? 'not recorded' },
  { id: 'remaining', title: 'Not repaired', value: ({ check }) => check.played?.done?.remaining.join(' ') },
  {
    id: 'done',
    title: 'What was done',
    value: ({ check }) =>
      check.played?.done?.steps.map(({ time, text }) => `${time} ${text}`.trim()).join(' | '),
  },
];
