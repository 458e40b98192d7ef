/** The commands and queries of PRO tips. */
import type { ClusterId, JobId } from '../domain/ids.ts';
import type { ProArgs, ProAutomation, ProTip } from '../domain/load/pro.ts';

type NoTip = 'no-such-tip' | 'tip-in-progress';

export type ProCommands = {
  /** One job that starts a job for each of its steps. */
  implementTip: { args: ProArgs['implementTip']; ok: { job: JobId }; no: NoTip | 'tip-without-action' };
  dismissTip: { args: ProArgs['dismissTip']; ok: { job: JobId }; no: NoTip };
  configurePro: {
    args: ProArgs['configurePro'];
    ok: { job: JobId };
    no: 'unknown-cluster' | 'nothing-to-change';
  };
};

export type ProQueries = {
  /** Open tips first, the critical ones before the others. */
  proTips: { args: Record<string, never>; answer: ProTip[] };
  proSettings: { args: { cluster: ClusterId }; answer: { automatic: ProAutomation } | null };
};
