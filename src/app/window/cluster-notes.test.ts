import { describe, expect, it } from 'vitest';
import type { ClusterHealth } from '../../console/store/selectors/clusters/cluster-health.ts';
import { healthOf } from '../../console/store/testing/health.ts';
import { clusterNotes } from './cluster-notes.ts';

const clusters = (count: number, wrong: Record<number, Partial<ClusterHealth>> = {}) =>
  Array.from({ length: count }, (_, i) =>
    healthOf(i + 1, { sentence: `sentence ${i + 1}`, ...wrong[i + 1] }),
  );

const said = (of: readonly ClusterHealth[]) => clusterNotes(of).map(({ status, text }) => [status, text]);

describe('what the status bar says of clusters', () => {
  it('given a few, then a sentence for each', () => {
    expect(said(clusters(2, { 2: { survives: 0 } }))).toEqual([
      ['ok', 'sentence 1'],
      ['warning', 'sentence 2'],
    ]);
  });

  it('given many that are well, then one sentence for all of them', () => {
    expect(said(clusters(63))).toEqual([['ok', '63 of 63 clusters have quorum']]);
  });

  it('given many and some with problems, then the worst are named and the others counted', () => {
    const wrong = {
      5: { survives: 0 },
      7: { deciding: 'regroup' },
      8: { up: false },
      9: { survives: 0 },
    } as const;
    expect(said(clusters(63, wrong))).toEqual([
      ['error', '62 of 63 clusters have quorum'],
      ['error', 'sentence 8'],
      ['warning', 'sentence 5'],
      ['warning', '2 more need attention'],
    ]);
  });
});
