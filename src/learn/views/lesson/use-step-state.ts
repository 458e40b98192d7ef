import { useEffect, useState } from 'react';
import type { LessonStep, StepState } from '../../model/lesson.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { useStore } from '../../../console/store/hooks.tsx';
import type { LessonGuide } from './guide.ts';

/** The pause between checks. Each check replays the lesson from its start, and a failover emits many events per second. */
const PAUSE_MS = 250;

/** Returns the state of a step, recomputed after new events and jumps in time; null until it is known. */
export const useStepState = (guide: LessonGuide, step: LessonStep, since: SimMs): StepState | null => {
  const store = useStore();
  const [state, setState] = useState<StepState | null>(null);
  useEffect(() => {
    let [isStale, isChecking, isOver] = [true, false, false];
    const check = async () => {
      isChecking = true;
      while (isStale && !isOver) {
        isStale = false;
        // Errors are ignored, because the console itself reports a worker that does not respond.
        const next = await guide.stateOf(step, since).catch(() => null);
        if (next && !isOver) setState(next);
        await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
      }
      isChecking = false;
    };
    void check();
    const stop = store.subscribe((now, before) => {
      if (now.events === before.events && now.epoch === before.epoch) return;
      isStale = true;
      if (!isChecking) void check();
    });
    return () => {
      isOver = true;
      stop();
    };
  }, [guide, step, since, store]);
  return state;
};
