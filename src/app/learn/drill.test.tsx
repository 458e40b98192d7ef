import { act, cleanup } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { newDrillSession } from '../../domain/learn/drill-session.ts';
import { openConsole } from '../../features/faults/testing/console.tsx';
import { createJudge } from '../../learn/drill/judge.ts';
import { bundledDrill } from '../../learn/drill/testing/drills.ts';
import { NoticesProvider } from '../../ui/layout/notices.tsx';
import { shownDrill } from '../../worker/drill/shown.ts';
import type { Route } from '../routing/routing.ts';
import { DrillSide } from './drill.tsx';

afterEach(cleanup);

const nothing = () => {};

it.each([
  ['weak-points', ['overview']],
  ['cost', ['overview']],
  ['assessment', ['overview']],
  ['hosts', []],
] as const)('given the view %s, when a drill begins, then the console goes to %j', async (view, views) => {
  const drill = bundledDrill('empty-a-host');
  const { store, render } = openConsole(drill.scenario);
  const { exercise } = newDrillSession(drill, null, 0);
  store.setState({ exercise: shownDrill(exercise, drill.takeoverMs, createJudge(drill)) });
  const go = vi.fn<(next: Partial<Route>) => void>();
  const props = { route: { view } as Route, go, files: () => new Promise<never>(nothing) };
  await act(async () =>
    render(
      <NoticesProvider>
        <DrillSide {...props} onOpen={nothing} onLeave={nothing} />
      </NoticesProvider>,
    ),
  );
  expect(go.mock.calls.map(([next]) => next.view)).toEqual(views);
});
