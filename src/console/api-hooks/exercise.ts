/** Requests to the lesson or drill that is open. */
import type { ExerciseAction } from '../../simulation/domain/exercise/exercise.ts';
import { call } from '../../api/client/call.ts';
import { useClient } from './client.tsx';
import { newKey } from './commands.ts';
import type { ApiProblem } from '../../api/client/problem.ts';

/**
 * Returns a function that sends a request and resolves to whether it succeeded. A refusal is shown to the user, and the
 * result arrives with the next frame.
 */
export const useExerciseRequest = () => {
  const { apiFetch, beforeAction, report } = useClient();
  return async (body: ExerciseAction): Promise<boolean> => {
    try {
      // The limits of a drill count a repair as this action.
      if (body.kind === 'repair') await beforeAction?.({ name: 'healFault', fields: {} });
      await call(apiFetch, 'orderExercise', { body, idempotencyKey: newKey() });
      return true;
    } catch (problem) {
      report?.(problem as ApiProblem);
      return false;
    }
  };
};
