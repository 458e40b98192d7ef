import type { ResultCheck, ResultRow } from '../../../domain/learn/result.ts';
import { listed } from '../../../domain/text/listed.ts';
import { SECOND } from '../../../domain/units.ts';
import type { GridColumn } from '../../../ui/grid/grid-types.ts';
import { StatusBadge, type Status } from '../../../ui/controls/status-badge.tsx';
import { localTime } from './local-time.ts';

const OUTCOMES: Record<ResultCheck['outcome'], { status: Status; text: string }> = {
  verified: { status: 'good', text: 'Verified' },
  failed: { status: 'error', text: 'Failed' },
  waiting: { status: 'warning', text: 'Drill missing' },
};

const outcomeOf = ({ check, sameAs }: ResultRow) =>
  check.outcome === 'verified' && sameAs.length > 0
    ? ({ status: 'warning', text: 'Same as another' } as const)
    : OUTCOMES[check.outcome];

/** Returns what the trainer should know about the check; empty if all is well. */
export const remarkOf = ({ check, sameAs }: ResultRow): string =>
  [check.reason, sameAs.length > 0 && `The same actions at the same times as ${listed(sameAs)}.`]
    .filter(Boolean)
    .join(' ');

/** Hours, minutes and seconds, which a spreadsheet reads as a duration. */
const clockOf = (ms: number): string => {
  const seconds = Math.round(ms / SECOND);
  const padded = (value: number) => String(Math.floor(value) % 60).padStart(2, '0');
  return `${Math.floor(seconds / 3_600)}:${padded(seconds / 60)}:${padded(seconds)}`;
};

const ATTEMPTS: GridColumn<ResultRow> = {
  id: 'attempts',
  title: 'Attempts',
  optional: 2,
  hint: 'How often the learner had begun this drill in that browser. It cannot be verified',
  value: ({ result }) => result.attempts,
  text: ({ result }) => String(result.attempts ?? 'not recorded'),
  numeric: true,
  width: 100,
  grow: 0,
};

/** Scores are those of playing again, never those that a file claims. A result that fails the check does not pass. */
export const COLUMNS: readonly GridColumn<ResultRow>[] = [
  {
    id: 'learner',
    title: 'Learner',
    value: ({ result }) => result.learner,
    width: 90,
    grow: 2,
  },
  { id: 'drill', title: 'Drill', value: ({ result }) => result.drill.title, width: 220, grow: 3 },
  {
    id: 'score',
    title: 'Score',
    value: ({ check }) => check.played?.score,
    numeric: true,
    width: 64,
    grow: 0,
  },
  {
    id: 'passed',
    title: 'Passed',
    value: ({ check }) => (check.outcome === 'verified' ? check.played?.passed : null),
    width: 76,
    grow: 0,
  },
  {
    id: 'hints',
    title: 'Hints',
    optional: 1,
    value: ({ result }) => result.attempt.hints,
    numeric: true,
    width: 66,
    grow: 0,
  },
  {
    id: 'time',
    title: 'Time',
    optional: 2,
    hint: 'Simulated time from the takeover to Finish',
    value: ({ check }) => check.played?.timeMs,
    text: ({ check }) => (check.played ? clockOf(check.played.timeMs) : ''),
    numeric: true,
    width: 76,
    grow: 0,
  },
  ATTEMPTS,
  {
    id: 'mistakes',
    title: 'Mistakes',
    optional: 3,
    value: ({ check }) => check.played?.mistakes.join('; '),
    width: 110,
    grow: 3,
  },
  {
    id: 'check',
    title: 'Check',
    value: (row) => outcomeOf(row).text,
    render: (row) => <StatusBadge {...outcomeOf(row)} />,
    width: 140,
    grow: 0,
  },
];

/** The table shows most of these below it, for the selected result. New ones come last, so that spreadsheets keep working. */
export const EXPORTED_COLUMNS: readonly GridColumn<ResultRow>[] = [
  ...COLUMNS.filter((column) => column !== ATTEMPTS),
  { id: 'remark', title: 'Reason', value: remarkOf },
  {
    id: 'saved',
    title: 'Saved',
    value: ({ result }) => Date.parse(result.savedAt),
    text: ({ result }) => localTime(result.savedAt),
  },
  { id: 'file', title: 'File', value: ({ fileName }) => fileName },
  ATTEMPTS,
  { id: 'remaining', title: 'Not repaired', value: ({ check }) => check.played?.done?.remaining.join(' ') },
  {
    id: 'done',
    title: 'What was done',
    value: ({ check }) =>
      check.played?.done?.steps.map(({ time, text }) => `${time} ${text}`.trim()).join(' | '),
  },
];
