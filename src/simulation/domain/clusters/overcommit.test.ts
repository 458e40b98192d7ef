/** The four checks of VMM 2012 and later. Sizes are in GB; the expected checks were worked out by hand. */
import { describe, expect, it } from 'vitest';
import { passedCheck, type CheckedNode } from './overcommit.ts';

const node = (availableMB: number, ...vmsMB: number[]): CheckedNode => ({ availableMB, vmsMB });

describe('the overcommit checks', () => {
  it("given Microsoft's example with a reserve of 2, then only the last check passes, and with 1 GB less none", () => {
    const example = (availableOnD: number) => [
      node(15, 4, 4),
      node(15, 4, 4),
      node(7, 8),
      node(availableOnD, 2, 2),
    ];
    expect(passedCheck(example(13), 2)).toBe('proof-full');
    expect(passedCheck(example(12), 2)).toBeNull();
  });

  it.each([
    ['no highly available virtual machine', [node(0), node(0)], 1, 'slot-simple'],
    ['full nodes without a reserve', [node(0, 8), node(-2, 8)], 0, 'slot-simple'],
    ['exactly a slot for each', [node(16, 8, 8), node(16, 8, 8)], 1, 'slot-simple'],
    ['1 GB less than that', [node(15, 8, 8), node(16, 8, 8)], 1, null],
    ['one large machine that the other node has room for', [node(8, 64), node(64, 4, 4)], 1, 'slot-full'],
    [
      'many small machines beside a large one',
      [node(40, 16, 1, 1, 1), node(40, 16, 1, 1, 1)],
      1,
      'proof-simple',
    ],
    ['enough memory in all, but on no single node', [node(6, 8), node(6), node(6)], 1, null],
    ['only as many nodes as the reserve', [node(100, 1)], 1, null],
  ])('given %s, then the result is that of the formulas', (_, nodes, reserve, passed) => {
    expect(passedCheck(nodes, reserve)).toBe(passed);
  });

  it('given a reserve of 3, then the full checks run for 17 nodes, and not for 18', () => {
    // Three nodes have room for the large machine. The simple checks assume that they all fail with its node.
    const cluster = (length: number) => [
      node(0, 64),
      node(0, 1, 1),
      ...Array.from({ length: length - 2 }, (_, i) => node(i < 3 ? 70 : 0)),
    ];
    expect([17, 18].map((length) => passedCheck(cluster(length), 3))).toEqual(['proof-full', null]);
  });

  it('given any three small nodes that pass, then the machines of each fit onto the others, placed in any way', () => {
    const kinds = [0, 3, 4, 7, 9].flatMap((free) =>
      [[], [4], [1, 4], [2, 2, 3]].map((vms) => node(free, ...vms)),
    );
    const alwaysFits = (vms: readonly number[], free: number[]): boolean =>
      vms.every((size, i) => {
        const after = free.flatMap((left, to) => (left >= size ? [free.with(to, left - size)] : []));
        return after.length > 0 && after.every((rest) => alwaysFits(vms.toSpliced(i, 1), rest));
      });
    const clusters = kinds.flatMap((a) => kinds.flatMap((b) => kinds.map((c) => [a, b, c])));
    const passing = clusters.filter((nodes) => passedCheck(nodes, 1) !== null);
    const wrong = passing.filter((nodes) =>
      nodes.some(
        ({ vmsMB }, lost) =>
          !alwaysFits(
            vmsMB,
            nodes.toSpliced(lost, 1).map((it) => it.availableMB),
          ),
      ),
    );
    expect(wrong).toEqual([]);
    expect(passing.length).toBeGreaterThan(clusters.length / 4);
  });
});
