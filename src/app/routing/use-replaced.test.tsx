import { act, cleanup, fireEvent, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { useReplacement } from '../../console/api-hooks/commands.ts';
import { allEntities } from '../../simulation/engine/engine.ts';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import { NoticeBar } from '../../console/ui/layout/notice-lines.tsx';
import { NoticesProvider } from '../../console/ui/layout/notices.tsx';
import type { Route } from '../../console/routing/routing.ts';
import { useReplaced } from './use-replaced.ts';

afterEach(cleanup);

const PLACE: Route = { view: 'overview', selected: null, tab: null, query: '', within: null };

/** A dialog that has got its answer, and has not closed yet. */
function Opening({ answer }: { answer: object }) {
  useReplaced(PLACE, () => {});
  const { mutate, isSuccess } = useReplacement<void, object>(async () => answer);
  return (
    <dialog open>
      <button type="button" onClick={() => mutate()}>
        {isSuccess ? 'Answered' : 'Open'}
      </button>
    </dialog>
  );
}

it.each([
  ['the worker opened that run for this window', { ok: true, value: { run: 2 } }, false],
  ['the API began that run for this window', { run: 2 }, false],
  ['this window opened an earlier run', { ok: true, value: { run: 1 } }, true],
  ['this window failed to open one', { ok: false, message: 'Not stored.' }, true],
])(
  'given that %s, when the first frame of run 2 comes after the answer, then only a foreign run is reported',
  async (_, answer, isReported) => {
    const { render, show, store, engine } = openConsole({ nodes: 2, vmsPerNode: 1 });
    render(
      <NoticesProvider>
        <Opening answer={answer} />
        <NoticeBar />
      </NoticesProvider>,
    );
    fireEvent.click(screen.getByText('Open'));
    await screen.findByText('Answered');
    const datacenter = { ...store.getState().datacenter!, run: 2 };
    await act(async () => show({ full: true, changed: allEntities(engine.world), datacenter }));
    expect(screen.queryAllByText('The datacenter was replaced').length > 0).toBe(isReported);
  },
);

it.each([
  ['host:2.network:2', true],
  ['host:2.paths', false],
])(
  'given %s is selected, when a datacenter with other networks opens, then it is cleared: %s',
  async (selected, isCleared) => {
    const { render, show, store, engine } = openConsole({ nodes: 2, vmsPerNode: 1 });
    const go = vi.fn<(next: object) => void>();
    const Selected = () => {
      useReplaced({ ...PLACE, selected }, go);
      return null;
    };
    render(
      <NoticesProvider>
        <Selected />
      </NoticesProvider>,
    );
    const changed = structuredClone(allEntities(engine.world));
    for (const network of Object.values(changed.networks!)) network.name += ' B';
    await act(async () =>
      show({ full: true, changed, datacenter: { ...store.getState().datacenter!, run: 2 } }),
    );
    expect(go.mock.calls.length > 0).toBe(isCleared);
  },
);
