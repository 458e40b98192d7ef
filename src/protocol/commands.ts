/** The commands to the engine: the actions of the catalogue, and what each answers. */
import type { ActionArgs, ActionName } from '../domain/actions.ts';
import type { JobKind } from '../domain/actions/job-labels.ts';
import type { FaultId, JobId } from '../domain/ids.ts';
import type { Refusal } from '../domain/refusals.ts';
import type { SimMs } from '../domain/units.ts';

export type CommandName = ActionName;
export type Args<N extends CommandName> = ActionArgs[N];

type OwnResults = {
  /** The fault in effect; null where it was over in an instant. */
  injectFault: { fault: FaultId | null; at: SimMs };
  /** `healed`: how many faults there were. */
  healEverything: { at: SimMs; healed: number };
};

/** What an accepted command answers. */
export type Results = {
  [N in CommandName]: N extends JobKind
    ? { job: JobId }
    : N extends keyof OwnResults
      ? OwnResults[N]
      : { at: SimMs };
};

export type Reply<N extends CommandName> = { ok: true; value: Results[N] } | Refusal;

/** An accepted command as the journal keeps it: enough, with scenario and seed, to run everything again. */
export type JournalEntry = { [N in CommandName]: { at: SimMs; name: N; args: Args<N> } }[CommandName];
