/**
 * Groups the requests of one prompt input into a single undo step, and detects when an Undo in any window has reverted
 * it. The input holds the clock, so that time passes only while it waits.
 */
import { call, type ApiFetch } from '../../api/client/call.ts';
import { newKey } from '../../console/api-hooks/commands.ts';
import { isUndone } from '../../api/client/problem.ts';
import type { ScriptWait } from '../../simulation/domain/replay/script-wait.ts';
import type { ApiRequest, ApiResponse } from '../worker/messages.ts';
import type { DatacenterStore } from '../../console/store/datacenter-store.ts';
import type { Forward } from './forward.ts';
import { filmOfScript } from './script-film.ts';

export type Gesture = {
  /**
   * Sends a request of the input. After an Undo, `onUndone` is called before the response is returned, so the script
   * never acts on it.
   */
  forward: Forward;
  /** Lets time pass, and resolves when the script should look again. */
  wait: (wait: ScriptWait) => Promise<void>;
  /** The clock runs freely while the script waits for the user's answer. */
  setAsking: (isAsking: boolean) => void;
  end: () => void;
};

export type BeginGesture = (onUndone: () => void) => Gesture;

type Window = { apiFetch: ApiFetch; store: DatacenterStore; forward: Forward };

/** How soon a script looks again if it cannot move the clock, as in a window that shows the past. */
const POLL_MS = 100;

export const gesturesOf =
  ({ apiFetch, store, forward }: Window): BeginGesture =>
  (onUndone) => {
    const id = newKey();
    const film = filmOfScript(store);
    let [isOver, holdsClock, turns] = [false, true, 0];
    let pendingReport = Promise.resolve();
    /**
     * Reports to the simulation, in order, whether the input is running. Errors other than an Undo are ignored, because
     * the input's own requests meet them too.
     */
    const reportRunning = (isRunning: boolean) => {
      const body = { isRunning, holdsClock };
      pendingReport = pendingReport
        .then(() => call(apiFetch, 'markGesture', { params: { id }, body }))
        .then(
          () => {},
          (problem: unknown) => {
            if (isOver || !isUndone(problem)) return;
            isOver = true;
            onUndone();
          },
        );
    };
    reportRunning(true);
    const unsubscribe = store.subscribe(({ epoch }, before) => epoch !== before.epoch && reportRunning(true));

    const send = async (request: ApiRequest): Promise<ApiResponse | null> => {
      // The clock must be held before the script reads or changes anything.
      await pendingReport;
      if (request.method !== 'GET') film.beforeAction();
      const response = await forward({ ...request, headers: [...request.headers, ['Gesture', id]] });
      // A refusal can arrive before the frame that shows the Undo, so check for an Undo now.
      if (response && response.status >= 400) reportRunning(true);
      await pendingReport;
      return response;
    };

    /** Returns whether the simulation has seen the wait to its end. */
    const passTime = async ({ until, endsWith }: ScriptWait): Promise<boolean> => {
      await pendingReport;
      if (store.getState().past !== null) return false;
      const body = { turn: ++turns, until, endsWith, speed: film.beginWait({ until, endsWith }) };
      for (;;) {
        const answer = await call(apiFetch, 'waitInGesture', { params: { id }, body }).catch(() => null);
        if (!answer || answer.isOver || isOver) return answer !== null;
      }
    };
    return {
      forward: send,
      wait: async (wait) => {
        if (!(await passTime(wait))) await new Promise((resume) => setTimeout(resume, POLL_MS));
      },
      setAsking: (isAsking) => {
        holdsClock = !isAsking;
        reportRunning(true);
      },
      end: () => {
        film.end();
        isOver = true;
        unsubscribe();
        reportRunning(false);
      },
    };
  };
