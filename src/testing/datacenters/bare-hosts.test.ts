import { expect, it } from 'vitest';
import { OS_KEYS } from '../../simulation/domain/versions/cluster-os.ts';
import { newDatacenterFileOf } from '../../simulation/domain/new-datacenter/file.ts';
import { withChange, FIRST_VALUES } from '../../simulation/domain/new-datacenter/values.ts';
import { HOUR } from '../../simulation/domain/units.ts';
import { randomRun } from '../../simulation/engine/testing/random-run.ts';
import { SETUP_NAMES } from '../../simulation/engine/testing/random-setup.ts';
import { sorted } from '../../simulation/engine/testing/tally.ts';
import { scenarioIn } from '../random-runs/case-file.ts';
import { sampleSize } from '../sample-size.ts';
import { partlyBare } from './partly-bare.ts';

it('given bare hosts that are set up at random among faults, then no invariant is broken', () => {
  const scenario = partlyBare();
  const steps = [
    ...SETUP_NAMES,
    'createLun',
    'createCluster',
    'addNode',
    'presentLun',
    'createVm',
    'healEverything',
  ] as const;
  const also = Array.from({ length: 12 }, () => steps).flat();
  const runs = Array.from({ length: sampleSize(8, 150) }, (_, i) =>
    randomRun(`bare-${i}`, { scenario, also, untilMs: 2 * HOUR }),
  );
  expect(runs.flatMap(({ seed, wrong }) => wrong.map((text) => `${seed}: ${text}`))).toEqual([]);
  expect(runs.flatMap(({ tally }) => sorted(tally.facts).map(([kind]) => kind))).toEqual(
    expect.arrayContaining(['clusterCreated', 'diskFormatted']),
  );
});

it.each(OS_KEYS)(
  'given a new datacenter of bare hosts with %s, then it has no cluster, machine or LUN',
  (os) => {
    const scenario = scenarioIn({
      ...newDatacenterFileOf(withChange(FIRST_VALUES, { os, bare: true })),
      orders: [],
    });
    expect(scenario).toMatchObject({ clusters: [], vms: [], arrays: [{ luns: [] }] });
  },
);
