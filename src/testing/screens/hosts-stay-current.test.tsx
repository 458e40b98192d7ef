/** Each view, tab and dialog of hosts, sites and storage that stayed open through a history reads like one that was just opened. */
import { expect, it } from 'vitest';
import { MINUTE } from '../../simulation/domain/units.ts';
import { SEED } from './history.ts';
import { compareAllOf, compareWithReopened, maxSkipped, type Visit } from './stays-current.ts';
import { setUpPage } from './window.tsx';

setUpPage();

const VIEWS: Visit[] = [
  { sample: 'three-nodes', address: '#/hosts?selected=host:2' },
  { sample: 'four-nodes-and-a-spare', address: '#/hosts?selected=cluster:1' },
  { sample: 'two-node', address: '#/hosts?selected=hostGroup:1' },
  { sample: 'two-sites', address: '#/sites' },
  { sample: 'replica', address: '#/sites' },
  { sample: 'r2-shared-volumes', address: '#/storage?selected=lun:2' },
  { sample: 'two-sites', address: '#/storage?selected=array:1' },
  { sample: 'hyperconverged', address: '#/storage' },
];

const CASES: Record<string, Visit> = {
  'Hosts, when a running machine gets more memory': {
    sample: 'three-nodes',
    address: '#/hosts',
    stretches: ({ give, idOf }) => [
      [() => give('configureMemory', { vm: idOf('VM-SQL01'), ramMB: 300_000, dynamicMemory: null })],
    ],
  },
  'Extend, when the LUN gets more free space': {
    sample: 'r2-shared-volumes',
    address: '#/storage?selected=lun:2',
    clicks: ['Extend…'],
    stretches: ({ give }) => [[() => give('turnOffVm', { vm: 'vm:1' })]],
  },
  'Evacuate node, when only a fault changes its forecast': {
    sample: 'reference',
    address: '#/hosts?selected=host:2',
    clicks: ['Evacuate node…'],
    stretches: ({ give }) => [
      [() => give('injectFault', { fault: { kind: 'arrayDown', array: 'array:1' } })],
    ],
  },
};

const seen = new Set<string>();

it.each(VIEWS)(
  `given $address in $sample and the seed ${SEED}, then its screens stay current`,
  async (view) => {
    const { judged, skipped } = await compareAllOf(view, seen);
    expect(judged).toBeGreaterThan(0);
    expect(skipped).toBeLessThanOrEqual(maxSkipped(judged));
  },
  15 * MINUTE,
);

it.each(Object.entries(CASES))('given %s, then the screen follows', async (_, visit) => {
  expect((await compareWithReopened(visit)).compared).toBe(1);
});
