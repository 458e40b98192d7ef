/** Requests for the recovery plan. */
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { DescribedPlan } from '../../simulation/domain/outages/recovery-plan.ts';
import type { WaysAhead } from '../../simulation/domain/outages/unattended.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { useStore } from '../store/hooks.tsx';
import { call, type CallOptions } from '../../api/client/call.ts';
import { useClient } from './client.tsx';
import { newKey, useFilmed, usePlaybackControl } from './commands.ts';
import type { ApiProblem } from '../../api/client/problem.ts';
import { useAnswer, type CurrentAnswer } from './use-current.ts';

export const useRecoveryPlan = (enabled = true): CurrentAnswer<DescribedPlan> =>
  useAnswer('recoveryPlan', { enabled, isCostly: true });

export const useWayBack = (enabled: boolean): CurrentAnswer<WaysAhead> =>
  useAnswer('wayBack', { enabled, isCostly: true });

/** Runs or stops the plan. A refusal is shown to the user. */
export const usePlanMutation = <N extends 'carryOutPlan' | 'stopPlan'>(name: N) => {
  const { apiFetch, beforeAction, report } = useClient();
  const queries = useQueryClient();
  const filmed = useFilmed();
  return useMutation<unknown, ApiProblem, CallOptions<N>>({
    mutationFn: async (options) => {
      await beforeAction?.();
      const send = () => call(apiFetch, name, { ...options, idempotencyKey: newKey() });
      return name === 'stopPlan' ? send() : filmed(send, true);
    },
    onError: (problem) => report?.(problem),
    onSettled: () => queries.invalidateQueries(),
  });
};

/** Returns a function that advances the clock to a time, and lets it run on if it was running. */
export const useSkipTo = () => {
  const store = useStore();
  const { mutateAsync: control } = usePlaybackControl();
  const skip = async (until: SimMs) => {
    const { at, transport } = store.getState();
    await control({ kind: 'advance', ms: Math.max(1, until - at) });
    if (transport.mode === 'playing') await control({ kind: 'play' });
  };
  // The mutation has already reported a refusal.
  return (until: SimMs): Promise<void> => skip(until).catch(() => undefined);
};
