/** Starts several actions at the same simulated instant, as their forecast assumes. */
import { call } from '../../api/client/call.ts';
import { useClient } from './client.tsx';
import { runInSequence } from './action-sequence.ts';
import { useRunAction } from './run-action.tsx';

/** Pauses a running clock until the last action is sent, because a request takes simulated minutes at high speed. */
export const useRunSimultaneously = () => {
  const runAction = useRunAction();
  const { apiFetch, view } = useClient();
  const setClock = (kind: 'pause' | 'play') => call(apiFetch, 'orderTransport', { body: { kind } });
  const holdClock = async (): Promise<boolean> => {
    if ((await call(apiFetch, 'transport', {})).mode !== 'playing') return false;
    await setClock('pause');
    return true;
  };
  return async (actions: Parameters<typeof runInSequence>[1]): Promise<boolean> => {
    // A drill may refuse the pause. The actions are sent anyway, and report their own problems.
    const isHeld = actions.length > 1 && view.asOf === 'live' && (await holdClock().catch(() => false));
    const areAccepted = await runInSequence(runAction, actions);
    if (isHeld) await setClock('play').catch(() => undefined);
    return areAccepted;
  };
};
