/** The one log of an attempt: answers, repairs, jobs and hints. */
import type { ShownDrill, ShownRepair } from '../../../../simulation/domain/exercise/exercise.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import type { JobRow } from '../../../../console/store/selectors/job-rows.ts';

/** `at` is null for a hint, which has no stored time. A pending entry ends at `at`, if that is known. */
export type LogEntry = {
  key: string;
  at: SimMs | null;
  text: string;
  kind: 'answer' | 'step' | 'hint' | 'pending';
  /** When a pending request was made. */
  from?: SimMs;
};

type LoggedJob = Pick<JobRow, 'id' | 'name' | 'subject' | 'state' | 'startedAt'>;

/** `noted` has the entries without a stored time, each with the time at which this window first saw it. */
type Sources = {
  drill: ShownDrill;
  jobs: readonly LoggedJob[];
  noted: readonly { text: string; seenAt: SimMs }[];
};

const OUTCOMES: Record<NonNullable<ShownRepair['outcome']>, string> = {
  helped: 'A fault was repaired.',
  overtaken: 'The fault had already ended.',
  useless: 'This repair was not needed.',
};

const ENDINGS = { running: '', completed: '', failed: ' (failed)', canceled: ' (canceled)' };

/** Returns the texts of the log that have no stored time. */
export const untimedNotesOf = ({ hints, seat }: ShownDrill): string[] => [
  ...(seat?.isCutOff === false ? [`The silence has ended. The console now also shows ${seat.other}.`] : []),
  ...hints,
];

const requestsOf = ({ evidence, repairs }: ShownDrill): LogEntry[] => [
  ...evidence.map(({ at, endsAt, text, answer }, index): LogEntry => {
    const entry = { key: `evidence ${index}`, at: endsAt };
    return answer
      ? { ...entry, kind: 'answer', text: answer.text }
      : { ...entry, kind: 'pending', text, from: at };
  }),
  ...repairs.flatMap(({ id, text, takes, endsAt, outcome }): LogEntry | [] => {
    if (endsAt === null) return [];
    const entry = { key: `repair ${id}`, at: endsAt };
    return outcome
      ? { ...entry, kind: 'answer', text: `${text}: ${OUTCOMES[outcome]}` }
      : { ...entry, kind: 'pending', text, from: endsAt - takes };
  }),
];

const jobEntry = ({ id, name, subject, state, startedAt }: LoggedJob): LogEntry => ({
  key: id,
  text: `${name}${subject && `: ${subject}`}${ENDINGS[state]}`,
  ...(state === 'running' ? { kind: 'pending', at: null } : { kind: 'step', at: startedAt }),
});

/** Returns what is pending, soonest first, and then the rest, newest first. */
export const logOf = ({ drill, jobs, noted }: Sources): LogEntry[] => {
  const start: LogEntry = { key: 'start', at: drill.takeoverMs, kind: 'step', text: 'You took the ticket.' };
  const own = jobs.filter(({ startedAt }) => startedAt >= drill.takeoverMs).map(jobEntry);
  const all = [
    ...[start, ...requestsOf(drill), ...own.toReversed()].map((entry) => ({
      entry,
      order: entry.at ?? Infinity,
    })),
    ...noted.map(({ text, seenAt }, index) => {
      const isHint = drill.hints.includes(text);
      const entry: LogEntry = { key: `note ${index}`, at: null, kind: isHint ? 'hint' : 'answer', text };
      return { entry, order: seenAt };
    }),
  ];
  const entries = all.toSorted((a, b) => a.order - b.order || 0).map(({ entry }) => entry);
  return [
    ...entries.filter(({ kind }) => kind === 'pending'),
    ...entries.filter(({ kind }) => kind !== 'pending').toReversed(),
  ];
};
