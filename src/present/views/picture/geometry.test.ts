/** The stage keeps the Map's rules of geometry, on a slide, half a slide and a phone. `unit:thorough` takes all faults. */
import { type Checked, storyDrawings, liveDrawingsOf } from '../testing/stage-table.ts';
import { it, expect } from 'vitest';
import { eachNth, sampleSize } from '../../../testing/sample-size.ts';
import { STORIES } from '../../story/catalog.ts';
import { SAMPLE_NAMES } from '../../../testing/picture/film-cases.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { COMPANIES } from '../../../console/features/map/testing/companies.ts';
import { type FaultKind, FAULT_KINDS } from '../../../simulation/domain/faults.ts';

const faultsIn = (all: readonly Checked[]): string[] =>
  [
    ...new Map(
      all.flatMap(({ when, faults }) => faults.map((fault) => [fault, `${when}: ${fault}`] as const)),
    ).values(),
  ].slice(0, 5);

it.each(eachNth(4, STORIES))(
  'given $title, then each beat keeps the rules, and a slide has the full font',
  ({ id }) => {
    const all = [...storyDrawings(id)];
    const small = all.filter(({ when, scale }) => scale < 1 && when.endsWith(', slide'));
    expect([faultsIn(all), small.map(({ when }) => when)]).toEqual([[], []]);
  },
);

const DATACENTERS = [
  ...eachNth(5, SAMPLE_NAMES).map((name) => [name, productDatacenter(name)] as const),
  ...COMPANIES,
];

const LARGEST: FaultKind[] = ['nodePowerLoss', 'siteDestroyed', 'ransomwareAttack'];

it.each(DATACENTERS.map((one, i) => [...one, i] as const))(
  'given %s with any fault or migration, then the open datacenter and its plain picture keep the rules',
  (_, scenario, index) => {
    const kinds = FAULT_KINDS.filter(
      (kind, i) => LARGEST.includes(kind) || (i + index) % sampleSize(20, 1) === 0,
    );
    expect(faultsIn([...liveDrawingsOf(scenario, kinds)])).toEqual([]);
  },
);

it('given the clinic with two sites and all its stores, then a plain slide and half of one have the full font', () => {
  const all = [...liveDrawingsOf(COMPANIES[0][1], LARGEST)].filter(({ when }) =>
    /plain, (half a )?slide$/.test(when),
  );
  expect([all.length > 0, all.filter(({ scale }) => scale < 1).map(({ when }) => when)]).toEqual([true, []]);
});
