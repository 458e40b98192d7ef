/** A fixed sample of `npm run what-if`. */
import { describe, expect, it } from 'vitest';
import { eachNth, sampleSize } from '../../testing/sample-size.ts';
import {
  comparisonExperiment,
  incidentExperiments,
  TRIED_KINDS,
  type Experiment,
} from './testing/experiments.ts';

const SAMPLES: Record<string, () => Experiment[]> = {
  'a random history for each change': () =>
    eachNth(6, [...TRIED_KINDS.keys()]).map((number) => comparisonExperiment('what-if', number)),
  'the advice for random incidents': () =>
    Array.from({ length: sampleSize(3, 12) }, (_, number) => incidentExperiments('what-if', number)).flat(),
};

describe('Compare and Why?', () => {
  it.each(Object.keys(SAMPLES))(
    'given %s, then the results equal headless runs of edited files',
    (sample) => {
      const fixCandidates = SAMPLES[sample]();
      for (const { seed, change, got, expected } of fixCandidates)
        expect(got, `${seed} ${change.kind}`).toEqual(expected);
      expect(fixCandidates.filter(({ differs }) => differs).length).toBeGreaterThan(sampleSize(1, 3));
    },
  );
});
