import type { RisksJob } from '../model/analysis.ts';
import { openForCases } from './open.ts';
import { surveyOf } from './survey.ts';

/**
 * Plays one failure of each kind, and discards the results. A browser compiles a function when it first runs, which takes
 * about half of the first analysis of a small datacenter.
 */
export const warmUp = (saved: RisksJob['saved']): void => {
  try {
    const { testbed } = openForCases(saved);
    const { cases } = surveyOf(testbed, saved.at, false);
    for (const [first] of Map.groupBy(cases, ({ kind }) => kind).values()) testbed.play(first);
  } catch {
    // An analysis would meet the same error, and report it.
  }
};
