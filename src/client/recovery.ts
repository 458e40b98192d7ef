/** Requests for the recovery plan. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ToldPlan } from '../domain/outages/recovery-plan.ts';
import { call, type CallOptions } from './call.ts';
import { useClient } from './client.tsx';
import { newKey } from './commands.ts';
import type { ApiProblem } from './problem.ts';

/** Nothing is requested for an instant that the user only passes, or between two actions that belong together. */
const SETTLE_MS = 150;
const AGAIN_MS = 2_000;
/** The simulation waits while a plan is made, so a slow one is repeated only after this many times its own duration. */
const REST = 10;
/** A plan that only restores protection hardly ages, and can be shown for hours. */
const CALM_REST = 100;

type Known = { plan: ToldPlan; tookMs: number };

const restAfter = ({ plan: { back, spared, lost }, tookMs }: Known): number =>
  tookMs * (back.length + spared.length + lost.length > 0 ? REST : CALM_REST);

/**
 * Loaded again when `fresh` changes, and from time to time while `isRunning`. `isCurrent` is false while the plan that is
 * shown was made for other circumstances. No plan is asked for while `fresh` is null.
 */
export const useRecoveryPlan = (fresh: string | null, isRunning: boolean) => {
  const { transporter, view, scope } = useClient();
  const { data, error, isPlaceholderData, refetch } = useQuery<Known, ApiProblem>({
    queryKey: [scope, 'recoveryPlan', fresh],
    queryFn: async ({ signal }) => {
      await new Promise((goOn) => setTimeout(goOn, SETTLE_MS));
      signal.throwIfAborted();
      const from = performance.now();
      const plan = await call(transporter, 'recoveryPlan', { view, signal });
      return { plan, tookMs: performance.now() - from };
    },
    placeholderData: (previous, query) =>
      fresh !== null && query?.queryKey[0] === scope ? previous : undefined,
    enabled: fresh !== null,
    refetchInterval: ({ state }) => isRunning && Math.max(AGAIN_MS, state.data ? restAfter(state.data) : 0),
    gcTime: 0,
  });
  return { plan: data?.plan, error, isCurrent: !isPlaceholderData, retry: () => void refetch() };
};

/** Carries out or stops the plan. A refusal is shown to the user. */
export const usePlanOrder = <N extends 'carryOutPlan' | 'stopPlan'>(name: N) => {
  const { transporter, beforeAction, report } = useClient();
  const queries = useQueryClient();
  return useMutation<unknown, ApiProblem, CallOptions<N>>({
    mutationFn: async (options) => {
      await beforeAction?.();
      return call(transporter, name, { ...options, idempotencyKey: newKey() });
    },
    onError: (problem) => report?.(problem),
    onSettled: () => queries.invalidateQueries(),
  });
};
