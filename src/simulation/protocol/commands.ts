/** The commands to the engine: the actions of the catalog, and their results. */
import type { ActionArgs, ActionName } from '../domain/actions.ts';
import type { JobKind } from '../domain/actions/job-labels.ts';
import type { FaultId, JobId } from '../domain/ids.ts';
import type { Refusal } from '../domain/refusals.ts';
import type { SimMs } from '../domain/units.ts';

export type CommandName = ActionName;
export type Args<N extends CommandName> = ActionArgs[N];

type OwnResults = {
  /** `fault` is the active fault; null if it was instantaneous. */
  injectFault: { fault: FaultId | null; at: SimMs };
  /** `healed` is the number of faults healed. */
  healEverything: { at: SimMs; healed: number };
};

/** The result of each accepted command. */
export type Results = {
  [N in CommandName]: N extends JobKind
    ? { job: JobId; warnings?: string[] | undefined }
    : N extends keyof OwnResults
      ? OwnResults[N]
      : { at: SimMs };
};

export type Reply<N extends CommandName> = { ok: true; value: Results[N] } | Refusal;

/** An accepted command as stored in the journal. With the scenario and seed, the entries suffice to replay a run. */
export type JournalEntry = { [N in CommandName]: { at: SimMs; name: N; args: Args<N> } }[CommandName];
