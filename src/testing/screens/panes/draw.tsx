/** Renders one pane on the real worker and API, as a case's heading specifies. */
import { QueryClientProvider } from '@tanstack/react-query';
import { act, cleanup, render } from '@testing-library/react';
import type { Window as HappyWindow } from 'happy-dom';
import { useSyncExternalStore, type ReactNode } from 'react';
import { vi } from 'vitest';
import { Connected } from '../../../app/connected.tsx';
import { openTab } from '../../../console/datacenters/testing/browser.ts';
import { ScriptProvider, type ScriptProps } from '../../../console/api-hooks/view-script.tsx';
import { SECOND } from '../../../simulation/domain/units.ts';
import { line } from '../../../powershell/views/line-editor.ts';
import { Script } from '../../../powershell/view-script/script-view.tsx';
import { saveQuestion } from '../../../plan/assessment/worker/saved-question.ts';
import type { DatacenterStore } from '../../../console/store/datacenter-store.ts';
import { disconnect } from '../../../console/store/window/connection.ts';
import { film } from '../../../console/store/window/film.ts';
import { drawer } from '../../../console/store/window/drawer.ts';
import { DatacenterProvider } from '../../../console/store/hooks.tsx';
import { NoticesProvider } from '../../../console/ui/layout/notices.tsx';
import { writeStored } from '../../../console/ui/stored.ts';
import { settled } from '../../../simulation/worker/testing/hand-clock.ts';
import { createLab } from '../../../simulation/worker/testing/lab.ts';
import { labOf } from '../window.tsx';
import { operate } from './controls.ts';
import { historyNamed } from './histories.ts';
import { noteRequest, takeOutgoing } from './outgoing.ts';
import type { Pane } from './pane.ts';
import type { Timers } from './timers.ts';

/** How many idle turns count as settled: one response can trigger another request. */
const QUIET_TURNS = 2;

const msIn = (seconds: string) => Math.round(Number.parseFloat(seconds) * SECOND);

const DEFAULT_WIDTH = innerWidth;

const setWidth = (width: number) => (window as unknown as HappyWindow).happyDOM.setViewport({ width });

const script = (props: ScriptProps) => <Script {...props} />;

/** Re-renders a pane on each store change, so it gets its current row as in its view. */
function Following({ store, draw }: { store: DatacenterStore; draw: () => ReactNode }) {
  'use no memo';
  useSyncExternalStore(store.subscribe, store.getState);
  return draw();
}

/**
 * `opening` is `history 90s subject`, and may end in `phone`. A step is a control, a wait such as `+30s`, an action
 * such as `!pauseVm {"vm":"vm:1"}`, or a timeline command such as `@look {"asOf":0}`. `look` is called with a title
 * when the pane is open, and after each step.
 */
export const drawCase = async (
  pane: Pane,
  opening: string,
  steps: readonly string[],
  timers: Timers,
  look: (title: string) => Promise<void>,
): Promise<void> => {
  const [name, instant, ...subject] = opening.split(' ');
  const [{ scenario, exercise }, at] = [await historyNamed(name), msIn(instant)];
  // Delay the actions of this exact instant, so that a dialog can be about one of them.
  const orders = scenario.orders.map((order) => (order.at === at ? { ...order, at: at + 1 } : order));
  const worker = await createLab();
  const tab = await openTab(worker);
  const { link, advance, store } = tab;
  /** Awaits a command that starts the clock, and pauses again before any real time passes. */
  const thenPause = async (order: Promise<{ ok: boolean }>) => {
    let isPaused = false;
    void order.then(() => link.transport({ kind: 'pause' })).finally(() => (isPaused = true));
    for (await settled(); !isPaused; await settled()) worker.clock.turn(0);
    worker.clock.turn(100);
    return (await order).ok;
  };
  await thenPause(link.open({ ...scenario, orders }, null, null, { exercise }));
  if (at > 0) await advance(at);
  const { api, queries, files } = labOf(tab);
  let requests = 0;
  const fetch: typeof api.fetch = (...request) => {
    noteRequest(...request);
    requests += 1;
    return api.fetch(...request).finally(() => (requests -= 1));
  };
  const isBusy = () => requests + queries.isFetching() + queries.isMutating() > 0 || timers.areDue();
  const settle = async () => {
    for (let quiet = 0; quiet < QUIET_TURNS; quiet = isBusy() ? 0 : quiet + 1)
      await act(async () => {
        worker.clock.turn(100);
        await timers.runAll();
        await vi.dynamicImportSettled();
      });
    if (store.getState().transport.mode !== 'paused') throw new Error(`${opening} lets the clock run.`);
  };
  const take = async (step: string): Promise<boolean> => {
    const [, sign, order, args] = /^([!@])(\w+) (.*)/.exec(step) ?? [];
    const give: (name: never, args: never) => Promise<{ ok: boolean }> =
      sign === '!' ? link.send : link.timeline;
    if (order) return act(() => thenPause(give(order as never, JSON.parse(args) as never)));
    if (!/^\+[\d.]+s$/.test(step)) return operate(step);
    await act(() => advance(msIn(step)));
    return true;
  };
  // The stage renders into this element.
  const root = document.body.appendChild(Object.assign(document.createElement('div'), { id: 'root' }));
  history.replaceState(null, '', subject.find((word) => word.startsWith('#')) ?? '/');
  if (subject.includes('phone')) setWidth(400);
  try {
    await act(async () =>
      render(
        <DatacenterProvider store={store}>
          <QueryClientProvider client={queries}>
            <NoticesProvider>
              <Connected api={{ ...api, fetch }}>
                <ScriptProvider value={script}>
                  <Following store={store} draw={() => pane(subject as never[], store, files)} />
                </ScriptProvider>
              </Connected>
            </NoticesProvider>
          </QueryClientProvider>
        </DatacenterProvider>,
      ),
    );
    await settle();
    await look(`\n### ${[opening, ...steps].join(' > ')}`);
    for (const step of steps) {
      const isTaken = await take(step);
      await settle();
      await look(`> ${isTaken ? '' : 'NOT OFFERED: '}${step}`);
    }
  } finally {
    cleanup();
    root.remove();
    setWidth(DEFAULT_WIDTH);
    queries.clear();
    disconnect();
    film.setState(film.getInitialState());
    line.setState(line.getInitialState());
    drawer.setState(drawer.getInitialState(), true);
    await saveQuestion(null);
    await timers.runAll();
    await takeOutgoing();
    // The page also caches these values in memory.
    for (const key of Object.keys(localStorage)) writeStored(key, undefined);
    localStorage.clear();
    sessionStorage.clear();
    // Spies retain each measured element, and with it the whole page.
    vi.clearAllMocks();
  }
};
