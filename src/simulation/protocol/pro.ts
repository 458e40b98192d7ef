/** The queries of PRO tips. */
import type { ClusterId } from '../domain/ids.ts';
import type { ProAutomation, ProTip } from '../domain/load/pro.ts';

export type ProQueries = {
  /** Open tips first, the critical ones before the others. */
  proTips: { args: Record<string, never>; answer: ProTip[] };
  proSettings: { args: { cluster: ClusterId }; answer: { automatic: ProAutomation } | null };
};
