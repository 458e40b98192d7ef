import type { View } from '../api/contract/query.ts';
import type { CostAnswer, PlanCost, PlanWatch } from '../domain/money/planning.ts';
import { call, type Transporter } from './call.ts';

/** Calculates the averages beside the page. `GET /cost/plan` gives the same answer, but tells no progress and cannot be canceled. */
export const askCost = async (
  { transporter, view }: { transporter: Transporter; view: View },
  planCost: PlanCost,
  watch: PlanWatch & { signal: AbortSignal },
): Promise<CostAnswer | null> => {
  const { signal } = watch;
  const saved = await call(transporter, 'savedDatacenter', { query: { state: 'with' }, view, signal });
  // The contract describes a saved datacenter only as an object.
  return planCost((saved as unknown as { state: { version: number } }).state, watch);
};
