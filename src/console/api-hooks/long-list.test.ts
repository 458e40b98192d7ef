import { describe, expect, it, vi } from 'vitest';
import { createLongList } from './long-list.ts';
import type { SendRequest } from './use-current.ts';

type Row = { id: number; isOpen?: boolean; text?: string };

/** A list over rows that are elsewhere, newest first, two to a page. */
const listOver = (rows: Row[]) => {
  const asked: string[] = [];
  const source = { rows, isBroken: false };
  const list = createLongList<Row, { items: Row[]; next: number | null }>({
    askPage: async (known, next) => {
      if (source.isBroken) throw new Error('no answer');
      const after = known[0]?.id ?? 0;
      asked.push(`${after} ${next}`);
      const newer = source.rows.filter(
        ({ id, isOpen }) => (id > after || isOpen) && id < Number(next ?? 1_000),
      );
      return { items: newer.slice(0, 2), next: newer.length > 2 ? newer[1].id : null };
    },
    idOf: ({ id }) => id,
    isFinal: ({ isOpen }) => !isOpen,
  });
  const refresh = () => list.load(vi.fn<SendRequest>() as SendRequest);
  return { list, asked, source, refresh };
};

const rowsOf = (...ids: number[]): Row[] => ids.map((id) => ({ id }));

describe('a list that comes in pages', () => {
  it('given three pages, when it is loaded, then all rows are there, newest first', async () => {
    const { list, refresh, asked } = listOver(rowsOf(5, 4, 3, 2, 1));
    await refresh();
    expect(list.get()).toMatchObject({ rows: rowsOf(5, 4, 3, 2, 1), isLoading: false });
    expect(asked).toEqual(['0 null', '0 4', '0 2']);
  });

  it('given rows that came since, when it is refreshed, then only those are asked for, and stand first', async () => {
    const { list, refresh, source, asked } = listOver(rowsOf(2, 1));
    await refresh();
    const [before] = list.get().rows;
    source.rows = rowsOf(4, 3, 2, 1);
    await refresh();
    expect(list.get().rows.map(({ id }) => id)).toEqual([4, 3, 2, 1]);
    expect(list.get().rows[2]).toBe(before);
    expect(asked.slice(1)).toEqual(['2 null']);
  });

  it('given a row that was not final, when it has changed or is gone, then so it is in the list', async () => {
    const { list, refresh, source } = listOver([{ id: 3, isOpen: true }, { id: 2, isOpen: true }, { id: 1 }]);
    await refresh();
    source.rows = [{ id: 3, text: 'over' }, { id: 1 }];
    await refresh();
    expect(list.get().rows).toEqual([{ id: 3, text: 'over' }, { id: 1 }]);
  });

  it('given no answer, then it says so and keeps its rows, and the next attempt fixes it', async () => {
    const { list, refresh, source } = listOver(rowsOf(1));
    await refresh();
    source.isBroken = true;
    await expect(refresh()).rejects.toThrow('no answer');
    expect(list.get()).toMatchObject({ rows: rowsOf(1) });
    Object.assign(source, { isBroken: false, rows: rowsOf(2, 1) });
    await refresh();
    expect(list.get()).toMatchObject({ rows: rowsOf(2, 1) });
  });
});
