/** Starts the actions of cmdlets, honoring -WhatIf, and waits for their jobs. */
import { jobLabel, type JobKind } from '../../simulation/domain/actions/job-labels.ts';
import type { JobId } from '../../simulation/domain/ids.ts';
import type { ActionFields } from '../connection/connection.ts';
import { ShellError } from '../language/errors.ts';
import type { Value } from '../language/values.ts';
import type { CmdletCall } from './define.ts';
import { taskOf } from './objects/job.ts';
import type { ActionName } from '../../simulation/domain/actions.ts';

/** `target` names the affected object for -WhatIf and -Confirm. `job` is the job kind, if it differs from the action. */
export type CmdletAction<N extends JobKind = JobKind> = {
  action: N;
  fields: ActionFields<N>;
  target: string;
  job?: JobKind;
};

export const cmdletAction = <N extends JobKind>(
  target: string,
  action: N,
  fields: ActionFields<N>,
): CmdletAction =>
  // The cast is safe because the signature has checked the fields against the action.
  ({ target, action, fields }) as CmdletAction;

/** The user must first confirm `question`, unless -WhatIf is given. */
export type WaitOptions = {
  RunAsynchronously?: boolean;
  JobVariable?: string | undefined;
  question?: string | undefined;
};

/**
 * `declined` means stopped by -WhatIf or by the user. `job` is the last job that was started, or null if there was
 * nothing to change.
 */
export type ChangeOutcome = 'declined' | { job: JobId | null };

export const isRefusedWith = (error: unknown, ...codes: string[]): boolean =>
  error instanceof ShellError && codes.includes(error.details.id ?? '');

/**
 * Starts an action and returns its job, or null if there is nothing to change. Real cmdlets accept a setting that is
 * already in effect, while the API refuses it.
 */
async function start({ context: c }: CmdletCall, { action, fields }: CmdletAction): Promise<JobId | null> {
  try {
    return ((await c.act(action, fields)) as { job: JobId }).job;
  } catch (error) {
    if (isRefusedWith(error, 'nothing-to-change')) return null;
    throw error;
  }
}

export const jobObject = async ({ context: c }: CmdletCall, job: JobId): Promise<Value> =>
  taskOf(c, (await c.table('jobs')).get(job)!);

/**
 * Warns if an action would destroy the best clean copy of encrypted data, and returns true then, so that the cmdlet
 * asks first. A drill does not answer that question.
 */
export async function warnOfThreats(call: CmdletCall, action: ActionName, fields: object): Promise<boolean> {
  const query = { action, fields: JSON.stringify(fields) };
  const found = await call.context.read('copyThreats', { query }).catch((error: unknown) => {
    if (error instanceof ShellError) return null;
    throw error;
  });
  const threats = found?.items ?? [];
  for (const { text } of threats) await call.warning(text);
  return threats.length > 0;
}

/** Runs actions one after another. Only the last one can be left running. */
export async function runVmmActions(
  call: CmdletCall,
  waiting: WaitOptions,
  ...actions: CmdletAction[]
): Promise<ChangeOutcome> {
  const operation = actions.map(({ action, job = action }) => jobLabel(job)).join(', ');
  let isThreat = false;
  for (const { action, fields } of actions)
    isThreat = (await warnOfThreats(call, action, fields)) || isThreat;
  if (actions.length > 0 && !(await call.shouldProcess(actions[0].target, operation, isThreat)))
    return 'declined';
  if (waiting.question && !(await call.shouldContinue(waiting.question))) return 'declined';
  let job: JobId | null = null;
  for (const one of actions) {
    const started = await start(call, one);
    if (started === null) continue;
    job = started;
    if (waiting.JobVariable) call.setVariable(waiting.JobVariable, await jobObject(call, job));
    if (!waiting.RunAsynchronously || one !== actions.at(-1)) await call.context.wait(job);
  }
  return { job };
}

/** Runs `work` on each item in turn, and outputs the results. A non-terminating error only ends the work on its item. */
export async function each<T>(
  call: CmdletCall,
  all: Iterable<T>,
  work: (one: T) => Promise<Value>,
): Promise<void> {
  for (const one of all) {
    let result: Value;
    try {
      result = await work(one);
    } catch (error) {
      if (!(error instanceof ShellError) || error.details.isTerminating) throw error;
      await call.error(error);
    }
    if (result !== undefined) await call.write(result);
  }
}

/** Resolves all inputs with `find`, then runs `work` on each match. An error affects only its own input or match. */
export async function eachOf<G, T>(
  call: CmdletCall,
  all: readonly G[],
  find: (input: G) => Promise<T[]>,
  work: (found: T) => Promise<Value>,
): Promise<void> {
  const found: T[][] = [];
  await each(call, all, async (one) => void found.push(await find(one)));
  await each(call, found.flat(), work);
}
