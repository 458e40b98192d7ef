import { describe, expect, it } from 'vitest';
import { fitColumns } from './grid-columns.ts';
import type { GridColumn } from './grid-types.ts';

const COLUMNS: GridColumn<string>[] = [
  { id: 'name', names: true as const, grow: 0 },
  { id: 'rare', optional: 2 },
  { id: 'status', grow: 3 },
  { id: 'useful', optional: 1 },
].map((column) => ({ ...column, title: column.id, width: 100, value: (name) => name }));

/** `room` is what the padding of a row leaves. */
const fitted = (room: number, more = {}) =>
  fitColumns(COLUMNS, { rows: ['VM1'], width: room + 16, scale: 1, sizing: {}, pinned: [], ...more });

describe('the columns of a grid', () => {
  it('given spare room, then they share all of it', () => {
    expect(fitted(500)).toEqual({ name: 100, rare: 120, status: 160, useful: 120 });
  });

  it('given too little room, then optional ones leave in their order, and the others keep their width', () => {
    expect(fitted(340)).toEqual({ name: 100, status: 130, useful: 110 });
    expect(fitted(150)).toEqual({ name: 100, status: 100 });
  });

  it('given what the user ticked or resized, then that stays', () => {
    expect(fitted(290, { pinned: ['rare'], sizing: { status: 60 } })).toEqual({
      name: 100,
      rare: 130,
      status: 60,
    });
  });

  it('given long names, then their column grows for up to 15 letters', () => {
    const [short, long, longest] = [14, 15, 63].map(
      (letters) => fitted(500, { rows: ['N'.repeat(letters)] }).name,
    );
    expect(long).toBeGreaterThan(short);
    expect(longest).toBe(long);
  });
});
