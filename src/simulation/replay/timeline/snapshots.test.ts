import { expect, it } from 'vitest';
import { compressedText, decompressedText } from './packing.ts';
import { exactFromHere, thinned, withSnapshot } from './snapshots.ts';
import { currentOf, FIRST_TREE, withBranch } from './tree.ts';

const snapshot = (at: number) => ({ key: String(at), at, entries: 0, work: at, text: '0123456789' });

it.each([
  { bytes: 200, count: 64 },
  { bytes: 9_999, count: 20 },
])(
  'given a budget of %j, when 1,000 snapshots are taken, then 20 cover the history, more densely at its end',
  (budget) => {
    let tree = withBranch(FIRST_TREE, exactFromHere(currentOf(FIRST_TREE), snapshot(1)));
    for (let at = 2; at <= 1_000; at += 1)
      tree = thinned(withBranch(tree, withSnapshot(currentOf(tree), snapshot(at))), budget);
    const [needed, ...others] = currentOf(tree).snapshots.map(({ at }) => at);
    expect([needed, others.length]).toEqual([1, 20]);
    const gaps = [...others, 1_000].map((at, index) => at - (others[index - 1] ?? 0));
    expect(Math.max(...gaps)).toBeLessThan(200);
    expect(others.filter((at) => at > 500).length).toBeGreaterThan(10);
  },
);

it('given a large snapshot with any letters, when it is packed, then it is much smaller and reads the same', async () => {
  const text = JSON.stringify(Array.from({ length: 60_000 }, (_, id) => ({ id, name: 'Zürich 東京 😀' })));
  const small = await compressedText(text);
  expect(small.length).toBeLessThan(text.length / 5);
  expect(await decompressedText(small)).toBe(text);
});
