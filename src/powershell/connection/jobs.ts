/** Waits for a job to end, and explains its failure. */
import { jobLabel } from '../../simulation/domain/actions/job-labels.ts';
import { eventText } from '../../simulation/domain/outages/event-text.ts';
import type { AnyId, JobId } from '../../simulation/domain/ids.ts';
import { removedName } from '../../simulation/domain/outages/removed.ts';
import { Interrupted, ShellError } from '../language/errors.ts';
import type { Connection } from './connection.ts';
import { ID_PREFIXES, identityMarkOf, nameOf, type RecordKind, type ApiRecord } from './records.ts';

type Job = ApiRecord<'jobs'>;

const KINDS = Object.keys(ID_PREFIXES) as RecordKind[];

const nameById = async (connection: Connection, id: AnyId): Promise<string> => {
  const kind = KINDS.find((one) => id.startsWith(`${ID_PREFIXES[one]}:`));
  const record = kind && (await connection.list(kind)).find((one) => one.id === id);
  return record ? nameOf(record) : removedName(id);
};

/**
 * Returns why a job failed, as a clause. Null if it did not fail, the event was trimmed from the history, or a drill
 * hides it.
 */
export const failureOf = async (connection: Connection, { error }: Job): Promise<string | null> => {
  if (!error) return null;
  const { items } = await connection.read('events', { query: { after: error - 1, before: error + 1 } });
  if (items.length === 0) return null;
  const names = new Map<string, string>();
  for (const id of Object.values(items[0].ids)) names.set(id, await nameById(connection, id));
  return eventText(items[0], (id) => names.get(id) ?? id);
};

export const titleOf = ({ id, kind }: Job): string => `Job ${id.slice('job:'.length)} (${jobLabel(kind)})`;

/** Returns the job once it is completed. `current` reads it in the present, even while the window shows the past. */
export const waitForJob = async (
  connection: Connection,
  id: JobId,
  current: () => Promise<Job | null>,
): Promise<Job> => {
  const first = await current();
  let job = first;
  const isOver = async () => {
    job = await current();
    if (job && identityMarkOf(job) !== identityMarkOf(first!)) job = null;
    return job?.state !== 'running';
  };
  if (first?.state === 'running')
    await connection.waitUntil({ what: titleOf(first), until: null, endsWith: id }, isOver);
  if (!job) {
    const message = `Job ${id.slice('job:'.length)} is no longer listed. Its action may have been undone.`;
    // After Undo, the rest of the input must not start further actions.
    throw new Interrupted(message);
  }
  if (job.state === 'completed') return job;
  if (job.state === 'canceled')
    throw new ShellError(`${titleOf(job)} was canceled.`, {
      category: 'OperationStopped',
      id: 'job-canceled',
    });
  const why = await failureOf(connection, job);
  throw new ShellError(`${titleOf(job)} failed${why ? `: ${why}` : ''}.`, {
    category: 'InvalidOperation',
    id: 'job-failed',
  });
};
