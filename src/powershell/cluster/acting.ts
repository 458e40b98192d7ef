/** Starts actions and waits for them as the cmdlets of FailoverClusters do. */
import type { JobKind } from '../../simulation/domain/actions/job-labels.ts';
import type { JobId } from '../../simulation/domain/ids.ts';
import { NO_CHANGE_REFUSALS } from '../../simulation/domain/refusals/no-change.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import type { Connection, ActionFields } from '../connection/connection.ts';
import { ShellError } from '../language/errors.ts';
import type { ClusterCall } from './items.ts';

/** Starts an action, and returns its job, or null if there was nothing to do. */
export const start = async <N extends JobKind>(
  c: Connection,
  name: N,
  fields: ActionFields<N>,
): Promise<JobId | null> => {
  try {
    return ((await c.act(name, fields)) as { job: JobId }).job;
  } catch (error) {
    if (error instanceof ShellError && NO_CHANGE_REFUSALS.has(error.details.id)) return null;
    throw error;
  }
};

export const runClusterAction = async <N extends JobKind>(
  c: Connection,
  name: N,
  fields: ActionFields<N>,
): Promise<void> => {
  const job = await start(c, name, fields);
  if (job !== null) await c.wait(job);
};

/** Waits for jobs for `seconds`, as -Wait does: until they end if omitted, and not at all if 0. Throws if a job fails. */
export const finish = async (
  call: ClusterCall,
  started: readonly (JobId | null)[],
  seconds?: number,
): Promise<void> => {
  const c = call.context;
  const jobs = started.filter((job) => job !== null);
  if (seconds === 0) return;
  const haveEnded = async () => {
    const table = await c.table('jobs');
    return jobs.every((job) => table.get(job)?.state !== 'running');
  };
  if (seconds !== undefined && !(await c.until('the cluster', haveEnded, seconds * SECOND)))
    return call.warning(`The operation has not finished after ${seconds} s, and continues.`);
  for (const job of jobs) await c.wait(job);
};

/** Runs `work` for each object. A non-terminating error ends only the work on that object. */
export const forEach = async <T>(
  call: ClusterCall,
  items: readonly T[],
  work: (item: T) => Promise<void>,
): Promise<void> => {
  for (const item of items) {
    try {
      await work(item);
    } catch (error) {
      if (!(error instanceof ShellError) || error.details.isTerminating) throw error;
      await call.error(error);
    }
  }
};

/** Like `forEach`, but only for the objects that -WhatIf and -Confirm let through. */
export const changeEach = <T extends { name: string }>(
  call: ClusterCall,
  items: readonly T[],
  work: (item: T) => Promise<void>,
): Promise<void> =>
  forEach(call, items, async (item) => {
    if (await call.shouldProcess(item.name)) await work(item);
  });
