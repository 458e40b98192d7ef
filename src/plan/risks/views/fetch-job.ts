/** Fetches the datacenter that is shown, as the job of an analysis. */
import type { View } from '../../../api/contract/query.ts';
import type { RisksJob } from '../model/analysis.ts';
import { call, type ApiFetch } from '../../../api/client/call.ts';

export type RequestContext = { apiFetch: ApiFetch; view: View };

export const fetchJob = async (
  { apiFetch, view }: RequestContext,
  signal?: AbortSignal,
): Promise<RisksJob> => {
  const saved = await call(apiFetch, 'savedDatacenter', { query: { state: 'with' }, view, signal });
  // The contract describes a saved datacenter only as an object.
  return { saved: saved as RisksJob['saved'] };
};
