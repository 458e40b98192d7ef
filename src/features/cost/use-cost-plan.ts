import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { call } from '../../client/call.ts';
import { useClient } from '../../client/client.tsx';
import { askCost, type LoadEarlier } from '../../client/cost-plan.ts';
import { useAnswer } from '../../client/use-current.ts';
import type { FirstPrices, PlanAnswer, PlanCost, PlanProgress } from '../../domain/money/planning.ts';
import type { Comparison } from '../../domain/money/side-by-side.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useDatacenter } from '../../store/hooks.tsx';

export type CostSource = { planCost: PlanCost; loadEarlier?: LoadEarlier };

type Told = { scope: string; asked: string; first?: FirstPrices; progress?: PlanProgress };

/**
 * Changes with every action, also one from another window, and whenever an object is added or removed. A comparison takes
 * seconds, and is about the repaired datacenter, so other changes do not start it again.
 */
const designOf = ({ facts, names }: DatacenterState): string =>
  `${facts.findLast(({ kind }) => kind === 'ordered')?.id} ${names}`;

const useComparison = ({ planCost, loadEarlier }: CostSource, design: string) => {
  const { transporter, view, scope } = useClient();
  const isVeiled = useDatacenter(({ veiled }) => veiled);
  const [told, setTold] = useState<Told | null>(null);
  const asked = `${scope} ${design}`;
  const onPrices = (first: FirstPrices) => setTold({ scope, asked, first });
  const onProgress = (next: PlanProgress) =>
    setTold((last) => (last?.asked === asked ? { ...last, progress: { ...last.progress, ...next } } : last));
  const costs = useQuery<PlanAnswer | null>({
    queryKey: [scope, 'costPlan', design],
    // A drill keeps its datacenter from the page.
    queryFn: ({ signal }) =>
      isVeiled
        ? call(transporter, 'costPlan', { view, signal })
        : askCost({ transporter, view }, planCost, { onPrices, onProgress, loadEarlier, signal }),
    placeholderData: (previous, query) => (query?.queryKey[0] === scope ? previous : undefined),
    staleTime: Infinity,
  });
  // After an action before the first answer, what was told until then keeps the page, and the field that has the focus.
  const isWanted =
    costs.data === undefined ? told?.scope === scope : costs.isFetching && told?.asked === asked;
  return { costs, told: isWanted ? told : null };
};

/**
 * Compares designs for the datacenter that the window shows, and again after every action. The prices come first. An old
 * answer stays until the new one or its first estimate is there.
 */
export const useCostPlan = (source: CostSource) => {
  const design = useDatacenter(designOf);
  const [figures, { costs, told }] = [useAnswer('money'), useComparison(source, design)];
  const estimate = told?.progress?.estimate;
  const plan = estimate ?? costs.data?.plan;
  const earlier = estimate ? undefined : costs.data?.earlier;
  const comparison: Comparison | undefined = plan
    ? { prices: plan, plan, earlier: estimate ? told.first?.earlier : earlier }
    : told?.first && { ...told.first, plan: null };
  return {
    money: figures.data,
    comparison,
    costed: plan ? { plan, earlier } : undefined,
    isEmpty: plan === null,
    error: figures.error ?? costs.error,
    retry: () => {
      figures.retry();
      void costs.refetch();
    },
    progress: told?.progress,
    isBusy: costs.isFetching,
    isCurrent: !costs.isFetching && !figures.isOutdated && Boolean(figures.data ?? figures.error),
  };
};

export type CostRun = ReturnType<typeof useCostPlan>;
