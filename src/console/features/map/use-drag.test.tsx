import { act, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { useDrag, type DraggedVm } from './use-drag.ts';

afterEach(() => void vi.useRealTimers());

const CARRIED: DraggedVm = {
  vm: 'vm:1',
  name: 'WEB',
  order: 'quickMigrate',
  targets: [],
  ways: [{ order: 'quickMigrate', asks: 'quickMigrate vm:1 host:2' }],
};
const FINGER = { pointerType: 'touch', isPrimary: true, button: 0, clientX: 100, clientY: 100 };

function Tile() {
  const { drag, ...handlers } = useDrag({ carriedOf: () => CARRIED, onDrop: () => {} });
  return (
    <button type="button" data-id={CARRIED.vm} {...handlers}>
      {drag ? 'carried' : 'resting'}
    </button>
  );
}

const touchTile = () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'requestAnimationFrame'] });
  render(<Tile />);
  const tile = screen.getByRole('button');
  fireEvent.pointerDown(tile, FINGER);
  return tile;
};

const pass = () => act(() => void vi.advanceTimersToNextTimer());

it.each([
  [0, 'carried'],
  [40, 'resting'],
])(
  'given a move of %i px upward that arrives only after the time of a hold, then the tile is %s',
  (by, state) => {
    const tile = touchTile();
    pass();
    fireEvent.pointerMove(tile, { ...FINGER, clientY: FINGER.clientY - by });
    pass();
    expect(tile.textContent).toBe(state);
  },
);

it('given a long press that asks for the context menu before the timer ends, then it picks up the tile instead', () => {
  const tile = touchTile();
  const opensMenu = fireEvent.contextMenu(tile);
  expect([opensMenu, tile.textContent]).toEqual([false, 'carried']);
});
