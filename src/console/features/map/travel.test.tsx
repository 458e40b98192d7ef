/** The frames are set by hand, because a busy browser can skip the 600 ms of a trip. */
import { act, cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { SECOND } from '../../../simulation/domain/units.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { Travel } from './travel.tsx';
import type { MovingObject } from './trips.ts';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const nothing = () => {};
const wayBack = () => ({ x: 100, y: 0 });
const MOVED: MovingObject[] = [
  { id: 'vm:1', move: { from: 'host:1', to: 'host:2', begun: 1, done: { at: SECOND, fact: 2, turn: 0 } } },
];

it.each([1, 10, 50, 1_000])(
  'given a film at %ix, then a machine that has moved travels for 600 ms on the screen',
  (filmSpeed) => {
    vi.stubGlobal('matchMedia', () => ({
      matches: false,
      addEventListener: nothing,
      removeEventListener: nothing,
    }));
    const { store, render } = openConsole({ nodes: 2, vmsPerNode: 1 });
    store.setState({ transport: { mode: 'playing', speed: 1, reached: 1, filmSpeed } });
    render(
      <div className="map-frame">
        <p data-id="vm:1">VM01</p>
        <Travel travelers={MOVED} wayBack={wayBack} />
      </div>,
    );
    const isTravelingAfter = (screenMs: number) => {
      act(() => store.setState({ at: SECOND + screenMs * filmSpeed }));
      return screen.getByText('VM01').hasAttribute('data-floating');
    };
    expect([0, 590, 610].map(isTravelingAfter)).toEqual([true, true, false]);
  },
);
