import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { FailureCase } from '../model/analysis.ts';
import { remedyText } from '../model/risk-text.ts';
import { scenarioIn } from '../../../testing/random-runs/case-file.ts';
import { savedAtStart } from './job.ts';
import { openForCases } from './open.ts';
import { findRemedy } from './remedy.ts';
import { surveyOf } from './survey.ts';

/** Plays only the one case, and the trials for it. */
const remedyIn = (sample: string, subject: FailureCase['subject']): string => {
  const file = readFileSync(`public/datacenters/${sample}.json`, 'utf8');
  const { testbed, variants } = openForCases(savedAtStart(scenarioIn(JSON.parse(file))));
  const one = surveyOf(testbed, 0, false).cases.find((it) => it.subject === subject)!;
  return remedyText(findRemedy([{ one, excused: [] }], testbed.play(one).reasons, testbed, variants));
};

describe('the remedies of sample datacenters', () => {
  it('given the loss of both nodes beside the disks on 2008, then the new node stands in their site', () => {
    expect(remedyIn('two-sites', 'HV-A1 and HV-A2')).toMatch(
      /^Tested: with one more node in HVCLUSTER01 at Site A,/,
    );
  });

  it('given an array without a free port, then the advice says why no node was tested', () => {
    expect(remedyIn('two-node', 'NODE1 and NODE2')).toMatch(
      /More nodes would help.* Another node could not be tested\..* No port is left for NODE3\.$/,
    );
  });
});
