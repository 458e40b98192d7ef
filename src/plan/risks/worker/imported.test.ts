import { describe, expect, it } from 'vitest';
import { risksHeadlineOf } from '../model/headline.ts';
import { downReasonsText } from '../model/text.ts';
import { parseNewScenario } from '../../../simulation/scenario/parse.ts';
import { convert } from '../../import/inventory/convert/convert.ts';
import {
  cluster,
  host,
  inventory,
  machine,
} from '../../import/inventory/convert/testing/random-inventory.ts';
import { SUGGESTED } from '../../import/inventory/review.ts';
import { savedAtStart } from './job.ts';
import { analyze, cellOf } from './testing/analyze.ts';

/** The gigabytes of the machines on each host of 64 GB. The letter of a host names its cluster, and S stands alone. */
const analysisOf = (loads: Record<string, number[]>, singlesOnly = false) => {
  const names = Object.keys(loads);
  const clusterOf = ([letter]: string) => (letter === 'S' ? null : letter);
  const given = inventory({
    clusters: [...new Set(names.flatMap((name) => clusterOf(name) ?? []))].map((name) =>
      cluster(name, { storageSpacesDirect: name === 'B' }),
    ),
    hosts: names.map((name) =>
      host(name, { cluster: clusterOf(name), standalone: clusterOf(name) === null, memoryMB: 65_536 }),
    ),
    machines: names.flatMap((name) =>
      loads[name].map((size, i) =>
        machine(`${name}-${i}`, { host: name, power: 'on', memoryMB: size * 1_024 }),
      ),
    ),
  });
  const read = parseNewScenario(convert(given, SUGGESTED).file);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return analyze({ saved: savedAtStart(read.scenario), singlesOnly });
};

describe('an imported datacenter with two clusters and a stand-alone host', () => {
  const analysis = analysisOf({ A1: [40], A2: [40], B1: [8], B2: [], S1: [4] });
  const caveatsAt = (subject: string) => cellOf(analysis, subject).caveats;

  it('given their assumptions, then each stands only beside the verdicts of its own cluster', () => {
    const withCaveat = (topic: 'resiliency' | 'local-storage') =>
      analysis.cases.flatMap(({ kind, subject }) =>
        ['host', 'array'].includes(kind) && caveatsAt(subject).includes(topic) ? subject : [],
      );
    expect(withCaveat('resiliency')).toEqual(['B1', 'B2']);
    expect(withCaveat('local-storage')).toEqual(['the array ARRAY2']);
    expect(caveatsAt('S1')).toEqual([]);
  });

  it('given a host that is a risk alone, then its pairs with other clusters are no further ones', () => {
    expect(cellOf(analysis, 'A1 and B1').verdict).toBe('down');
    const pairs = analysis.weakPoints.filter(({ kind }) => kind === 'pair').flatMap(({ cases }) => cases);
    expect(pairs.map((place) => analysis.cases[place].subject)).toEqual(['A1 and A2', 'B1 and B2']);
  });

  it('given made-up arrays, then the headline has each cluster and none of them', () => {
    expect(risksHeadlineOf(analysis)).toMatch(
      /^A on Hyper-V: Does not .* B on Hyper-V: Cannot tell .* Stand-alone hosts: .* with the host\.$/,
    );
  });
});

describe('an imported cluster that is too full', () => {
  it('given machines of several sizes, then the reason accounts for all that stay down', () => {
    const { reasons } = cellOf(analysisOf({ A1: [24, 16, 16], A2: [56] }, true), 'A1');
    expect(downReasonsText(reasons)).toMatch(
      /^A1-0 needs .* 2 more virtual machines stay down for a similar reason\.$/,
    );
  });

  it('given a new node that maintenance would fill, then the search continues to a change that is enough', () => {
    const { weakPoints } = analysisOf({ A1: [56], A2: [56], A3: [56] });
    const { found } = weakPoints.find(({ kind }) => kind === 'maintenance')!.remedy!;
    expect(found?.changes.map(({ kind }) => kind)).toContain('oneMoreNode');
  });
});
