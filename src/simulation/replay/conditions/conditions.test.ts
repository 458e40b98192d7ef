import { expect, it } from 'vitest';
import { runLab, smallCase } from '../../../cli/testing/outside.ts';
import { parseScenario } from '../../scenario/parse.ts';
import { toFile } from '../../scenario/to-file.ts';

/** Seven moves of 26 s, which is more than a machine remembers; one refusal; a restart of the empty host. */
const orders = [
  ...[1, 2, 3, 4, 5, 6, 7].map((n) => ({
    at: `${n}m`,
    do: 'quickMigrate',
    vm: 'SQL01',
    to: `NODE${1 + (n % 2)}`,
  })),
  { at: '8m', do: 'startVm', vm: 'SQL01' },
  { at: '9m', do: 'restartHost', host: 'NODE1' },
  { at: '29m50s', do: 'turnOffVm', vm: 'SQL01' },
];
const file = (...conditions: object[]) => smallCase({ orders, expect: conditions, until: '30m' });
const run = (condition: object) => runLab(['run', 'case.json'], { 'case.json': file(condition) });
const vm = 'SQL01';

it.each([
  [{ vm }, 'available', false, true],
  [{ vm }, 'downtime', '192s', '<=191s'],
  [{ vm }, 'longest', '<=26s', '>=26.001s'],
  [{ vm }, 'outage', '>=10s <=11s', '>=11s <=1m'],
  [{ vm }, 'lostMemory', 1, 0],
  [{ vm }, 'offlineAction', 'save', 'turnOff'],
  [{ vm, at: '1s' }, 'apartFrom', 'WEB01', vm],
  [{ vm, at: '1s' }, 'togetherWith', vm, 'WEB01'],
  [{ host: 'NODE2' }, 'machines', 1, '>=2'],
  [{ host: 'NODE1' }, 'restarted', 1, 0],
  [{ cluster: 'CLUSTER1' }, 'spareVotes', 1, '<=0'],
  [{ cluster: 'CLUSTER1' }, 'nodes', 2, 3],
  [{ all: true }, 'unavailable', 1, 0],
  [{ all: true }, 'downtime', '3m12s', '26s'],
  [{ all: true, when: 'always' }, 'hostsOn', '>=1', 2],
  [{ all: true, when: 'always', at: '8m' }, 'hostsOn', 2, 1],
  [{ all: true, when: 'once' }, 'hostsOn', 1, 0],
  [{ fact: 'vmSaved' }, 'count', '>=7', '<=6'],
  [{ steps: true }, 'count', 9, 10],
  [{ used: 'quickMigrate' }, 'times', 7, 9],
  [{ refused: 'startVm' }, 'times', 1, 0],
])('given %j, then %s is %j and not %j', (subject, field, right, wrong) => {
  expect(run({ ...subject, [field]: right }).err).toEqual([expect.stringContaining(' 0 not as expected')]);
  const { code, err } = run({ ...subject, [field]: wrong });
  expect([code, err[0]]).toEqual([1, expect.stringContaining(`: ${field} is `)]);
});

it('says when a condition that must always hold was first broken', () => {
  expect(run({ when: 'always', vm, available: true }).err[0]).toContain(
    'expected true always (broken at 01:00.000)',
  );
});

it('keeps conditions when the datacenter is saved', () => {
  const conditions = [
    { at: '1m', when: 'once', vm, outage: '<=1m', lostMemory: '>=1' },
    { at: '2m', vm, outage: '26s' },
  ];
  const read = parseScenario(file(...conditions));
  expect(read.ok && toFile(read.scenario).expect).toEqual(conditions);
});
