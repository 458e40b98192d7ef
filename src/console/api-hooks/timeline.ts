/** Requests for going back in time and for branches. */
import { useMutation } from '@tanstack/react-query';
import type { AnswerOf, BodyInput } from '../../api/contract/operations.ts';
import { call, type CallOptions, type ApiFetch } from '../../api/client/call.ts';
import { useClient } from './client.tsx';
import { newKey } from './commands.ts';
import type { ApiProblem } from '../../api/client/problem.ts';

export type Destination = BodyInput<'look'>['asOf'];

const lastJumps = new WeakMap<ApiFetch, Promise<void>>();

/**
 * Returns a function that shows another instant in this window, and never rejects. Dragging requests more instants than
 * can be shown, so each waits for the previous one, and is skipped if a newer one is queued.
 */
export const useGoToTime = () => {
  const { apiFetch, report } = useClient();
  return (asOf: Destination): Promise<void> => {
    const before = asOf === 'live' ? undefined : lastJumps.get(apiFetch);
    const isNewest = () => lastJumps.get(apiFetch) === jump;
    const jump: Promise<void> = Promise.resolve(before)
      .then(async () => {
        if (typeof asOf !== 'number' || isNewest())
          await call(apiFetch, 'look', { body: { asOf }, idempotencyKey: newKey() });
      })
      .catch((problem: ApiProblem) => {
        if (isNewest()) report?.(problem);
      });
    lastJumps.set(apiFetch, jump);
    return jump;
  };
};

/** The result arrives with the next frame, so no query needs to be invalidated. */
export const useBranchMutation = <
  N extends 'createBranch' | 'switchBranch' | 'renameBranch' | 'deleteBranch' | 'undo',
>(
  name: N,
) => {
  const { apiFetch } = useClient();
  return useMutation<AnswerOf<N>, ApiProblem, CallOptions<N>>({
    mutationFn: (options) => call(apiFetch, name, { ...options, idempotencyKey: newKey() }),
  });
};

export const useSwitchBranch = () => {
  const { report } = useClient();
  const { mutateAsync } = useBranchMutation('switchBranch');
  return (id: string): void => void mutateAsync({ params: { id } }).catch(report);
};
