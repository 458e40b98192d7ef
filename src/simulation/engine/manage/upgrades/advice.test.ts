import { describe, expect, it } from 'vitest';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { followAdvice } from '../../testing/follow-advice.ts';
import { DESIGNS, troubledUpgrade } from '../../testing/troubled-upgrade.ts';

const RUNS = sampleSize(16, 250);

describe.each(DESIGNS)('the advice of refusals, with %s', (design) => {
  it.each([false, true])(
    'given an upgrade with obstacles (by hand: %s), when it is followed, then the upgrade ends, or needs more hardware',
    (byHand) => {
      const advised = new Set<string>();
      const endings = Array.from({ length: RUNS }, (_, i) => `advice-${i}`).map((seed) => ({
        seed,
        ...followAdvice(troubledUpgrade(seed, design), 'cluster:1', { byHand, advised }),
      }));
      expect(endings.filter(({ kind }) => kind === 'circle' || kind === 'unclear')).toEqual([]);
      expect(endings.filter(({ kind }) => kind === 'upgraded').length).toBeGreaterThan(RUNS / 2);
      expect(advised.size).toBeGreaterThan(1);
    },
  );
});
