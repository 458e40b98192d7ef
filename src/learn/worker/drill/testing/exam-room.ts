import { expect } from 'vitest';
import type { Drill } from '../../../../simulation/domain/exercise/drill.ts';
import type { DrillAction, ShownDrill } from '../../../../simulation/domain/exercise/exercise.ts';
import { newDrillSession } from '../../../model/drill-session.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import type { TimelineMessage } from '../../../../simulation/protocol/messages.ts';
import type { TimelineArgs, TimelineRequestName } from '../../../../simulation/protocol/timeline.ts';
import type { FakeWindow } from '../../../../simulation/worker/testing/fake-window.ts';
import { settled } from '../../../../simulation/worker/testing/hand-clock.ts';
import { createLab } from '../../../../simulation/worker/testing/lab.ts';

export const shownIn = (window: FakeWindow): ShownDrill | null => {
  const shown = window.frames().findLast(({ full, exercise }) => full || exercise !== undefined)?.exercise;
  return shown?.kind === 'drill' ? shown : null;
};

/** A worker with a drill at its briefing. `reload` replaces worker and window without warning, like a crash. */
export const openExamRoom = async (drill: Drill, turn = 0) => {
  let lab = await createLab();
  let window = lab.window();
  await window.ask((call) => ({
    type: 'open',
    call,
    seed: null,
    past: null,
    ...newDrillSession(drill, 'id', turn),
  }));

  /** Advances the fake clock, so that pending frames are sent. */
  const wait = async (ms = 100) => {
    lab.clock.turn(ms);
    await settled();
  };
  const timeline = <N extends TimelineRequestName>(name: N, args: TimelineArgs<N>) =>
    window.ask((call) => ({ type: 'timeline', call, name, args }) as TimelineMessage);
  const shown = async () => {
    await wait();
    return shownIn(window)!;
  };
  return {
    lab: () => lab,
    window: () => window,
    wait,
    timeline,
    shown,
    now: () => window.frames().at(-1)!.at,
    panel: (order: DrillAction) => timeline('exercise', order),
    /** Starts the drill, with the clock paused at the takeover. */
    start: async () => {
      await timeline('exercise', { kind: 'start' });
      await window.transport({ kind: 'pause' });
    },
    advance: async (ms: SimMs) => {
      await window.transport({ kind: 'advance', ms });
      await wait();
    },
    reload: async () => {
      lab = await createLab({ disk: lab.disk });
      window = lab.window();
      await expect.poll(() => shownIn(window), { interval: 1 }).not.toBeNull();
    },
  };
};
