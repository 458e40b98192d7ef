/** Each view, tab and dialog of machines, services and their history that stayed open through a history reads like one that was just opened. */
import { expect, it } from 'vitest';
import { MINUTE } from '../../simulation/domain/units.ts';
import { SEED, type History } from './history.ts';
import { compareAllOf, compareWithReopened, maxSkipped, type Visit } from './stays-current.ts';
import { setUpPage } from './window.tsx';
import { eachNth, IS_THOROUGH } from '../sample-size.ts';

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
  { sample: 'reference', address: '#/overview', before: failedOver },
  { sample: 'software-company', address: '#/services', before: failedOver },
  { sample: 'two-node', address: '#/library' },
  { sample: 'two-node', address: '#/events', before: failedOver },
  { sample: 'two-node', address: '#/outages', before: failedOver },
];

/** Views of the list above in other kinds of datacenter, which only the thorough run opens. */
const VARIANTS: Visit[] = [
  { sample: 'replica', address: '#/virtual-machines?selected=vm:2' },
  { sample: 'vmware-beside-hyper-v', address: '#/virtual-machines?selected=vm:6' },
  { sample: 'hyperconverged', address: '#/overview?selected=host:2&tab=selection' },
];

/** A second failure, more outages than a record keeps, a rename and a repair. */
const eventful: Visit['stretches'] = ({ give, wait }) => [
  [
    () => give('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } }),
    () => wait(5 * MINUTE),
    ...Array.from({ length: 10 }, (_, turn) => async () => {
      await give(turn % 2 === 0 ? 'pauseVm' : 'resumeVm', { vm: 'vm:4' });
      await wait(MINUTE);
    }),
    () => give('configureVm', { vm: 'vm:4', name: 'RENAMED' }),
    () => give('healEverything', {}),
    () => wait(MINUTE),
  ],
];

const AFTER_MANY_CHANGES = [
  'hosts?selected=host:2',
  'hosts?in=host:4',
  'virtual-machines?selected=vm:4',
  'virtual-machines?in=host:3',
  'storage?in=host:4',
  'storage?selected=lun:5',
  // Few enough for one page: a list that is opened scrolls to its selection.
  'events?in=vm:4&q=paused',
  'outages?in=host:4',
  'services',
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

it.each([...VIEWS, ...(IS_THOROUGH ? VARIANTS : [])])(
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

it.each(eachNth(3, AFTER_MANY_CHANGES))(
  'given %s through an eventful history, then the screen follows',
  async (address) => {
    const visit = { sample: 'reference', address: `#/${address}`, before: failedOver, stretches: eventful };
    expect((await compareWithReopened(visit)).compared).toBe(1);
  },
);
