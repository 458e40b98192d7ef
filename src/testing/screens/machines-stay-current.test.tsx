/** Each view, tab and dialog of machines, services and their history that stayed open through a history reads like one that was just opened. */
import { expect, it } from 'vitest';
import { MINUTE } from '../../domain/units.ts';
import { sampled } from '../sample-size.ts';
import { SEED, type History } from './history.ts';
import { compareAllOf, compareWithReopened, type Visit } from './stays-current.ts';
import { setUpPage } from './window.tsx';

setUpPage();

const failedOver = ({ give, wait }: History) => [
  () => give('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:1' } }),
  () => wait(6 * MINUTE),
  () => give('shutDownVm', { vm: 'vm:2' }),
];

const turnedOff = ({ give, wait }: History) => [() => give('turnOffVm', { vm: 'vm:3' }), () => wait(MINUTE)];

const VIEWS: Visit[] = [
  { sample: 'two-node', address: '#/jobs', before: failedOver },
  { sample: 'three-nodes', address: '#/virtual-machines?selected=vm:1', before: failedOver },
  { sample: 'two-node', address: '#/virtual-machines?selected=vm:3', before: turnedOff },
  { sample: 'replica', address: '#/virtual-machines?selected=vm:2' },
  { sample: 'vmware-beside-hyper-v', address: '#/virtual-machines?selected=vm:6' },
  { sample: 'reference', address: '#/overview', before: failedOver },
  { sample: 'hyperconverged', address: '#/overview?selected=host:2&tab=selection' },
  { sample: 'software-company', address: '#/services', before: failedOver },
  { sample: 'two-node', address: '#/library' },
  { sample: 'two-node', address: '#/events', before: failedOver },
  { sample: 'two-node', address: '#/outages', before: failedOver },
];

const CASES: Record<string, Visit> = {
  'Outages, when a machine with a past outage is renamed': {
    sample: 'two-node',
    address: '#/outages',
    before: failedOver,
    stretches: ({ give }) => [[() => give('configureVm', { vm: 'vm:1', name: 'RENAMED' })]],
  },
  'Migrate, when a target runs short of memory': {
    sample: 'three-nodes',
    address: '#/virtual-machines?selected=vm:1',
    clicks: ['Migrate…'],
    stretches: ({ give, idOf }) => [
      [() => give('configureMemory', { vm: idOf('VM-SQL01'), ramMB: 420_000, dynamicMemory: null })],
    ],
  },
};

const seen = new Set<string>();

it.each(sampled(VIEWS, 20))(
  `given $address in $sample and the seed ${SEED}, then all its screens stay current`,
  async (view) => {
    const { judged, skipped } = await compareAllOf(view, seen);
    expect(judged).toBeGreaterThanOrEqual(skipped);
  },
  15 * MINUTE,
);

it.each(Object.entries(CASES))('given %s, then the screen follows', async (_, visit) => {
  expect((await compareWithReopened(visit)).compared).toBe(1);
});
