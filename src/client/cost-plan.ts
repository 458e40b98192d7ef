import type { View } from '../api/contract/query.ts';
import type { EarlierDatacenter, PlanAnswer, PlanCost, PlanWatch } from '../domain/money/planning.ts';
import type { Scenario } from '../domain/scenario.ts';
import { isTried } from '../domain/weak-points/analysis.ts';
import { call, type Transporter } from './call.ts';

export type LoadEarlier = () => Promise<EarlierDatacenter | undefined>;

/** Compares designs beside the page. `GET /cost/plan` gives the same answer, but tells no progress and cannot be canceled. */
export const askCost = async (
  { transporter, view }: { transporter: Transporter; view: View },
  planCost: PlanCost,
  {
    loadEarlier,
    ...watch
  }: Omit<PlanWatch, 'earlier'> & { signal: AbortSignal; loadEarlier?: LoadEarlier | undefined },
): Promise<PlanAnswer | null> => {
  const { signal } = watch;
  const saved = await call(transporter, 'savedDatacenter', { query: { state: 'with' }, view, signal });
  // The contract describes a saved datacenter only as an object.
  const { state, datacenter } = saved as unknown as {
    state: { version: number };
    datacenter?: Pick<Scenario, 'applied'>;
  };
  const last = datacenter?.applied?.at(-1);
  // Without the earlier design, the comparison only lacks a column.
  const earlier = last && isTried(last) ? await loadEarlier?.().catch(() => undefined) : undefined;
  return planCost(state, { ...watch, earlier });
};
