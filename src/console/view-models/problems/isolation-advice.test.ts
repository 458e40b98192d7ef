import { expect, it } from 'vitest';
import { accepted, kill } from '../../../simulation/engine/testing/run.ts';
import { openDatacenter, type Opened } from '../testing/datacenter.ts';
import { isolationAdvice } from './isolation-advice.ts';

const MINUTE = 60_000;

/** Two nodes of 2022, of which the second is about to lose power. */
const begin = () => {
  const lab = openDatacenter('cloud-witness');
  const { name, vms } = lab.engine.world.hosts['host:2'];
  return { lab, name, vms: [...vms] };
};
const setPeriod = (lab: Opened, resiliencyPeriodSeconds: number) => {
  accepted(lab.engine, 'configureHeartbeat', { cluster: 'cluster:1', resiliencyPeriodSeconds });
  lab.after(5_000);
};
const result = (lab: Opened) => {
  do lab.after(5_000);
  while (lab.outage()!.overAt === null);
  return isolationAdvice(lab.store);
};

it('given a dead host, then the headline shows the wait while it lasts, and a setting of the cluster shortens it', () => {
  const { lab, name } = begin();
  kill(lab.engine, name);
  lab.after(MINUTE);
  expect(lab.headline().detail).toBe(`${name} lost power, and the cluster is waiting for ${name} to return.`);
  expect(result(lab)).toEqual({
    text: `The cluster waited 4 min for ${name} to return.`,
    form: { command: 'configureHeartbeat', on: 'cluster:1' },
  });
});

it.each([
  [30, 'The cluster waited 30 s for HVNODE02 to return.'],
  [0, undefined],
])('given a period of %i s, then the result shows that wait, or none', (seconds, text) => {
  const { lab, name } = begin();
  setPeriod(lab, seconds);
  kill(lab.engine, name);
  expect(result(lab)?.text).toBe(text);
});

it('given a virtual machine with a longer period of its own, then the result names that one', () => {
  const { lab, name, vms } = begin();
  const vm = lab.engine.world.vms[vms[0]];
  accepted(lab.engine, 'configureGroup', { group: vm.group!, resiliencyPeriodSeconds: 600 });
  lab.after(5_000);
  kill(lab.engine, name);
  expect(result(lab)).toEqual({
    text: expect.stringContaining('waited 10 min'),
    form: { command: 'configureGroup', on: vm.id },
  });
});

it('given a host that returns within the period, then the result blames no wait', () => {
  const { lab, name } = begin();
  setPeriod(lab, 3_600);
  kill(lab.engine, name);
  lab.after(MINUTE);
  accepted(lab.engine, 'healEverything', {});
  expect(result(lab)).toBeNull();
});

it('given a cluster without quorum for longer than the period, then the result blames no wait', () => {
  const { lab, name } = begin();
  kill(lab.engine, name);
  kill(lab.engine, lab.engine.world.hosts['host:1'].name);
  lab.after(10 * MINUTE);
  accepted(lab.engine, 'healEverything', {});
  expect(result(lab)).toBeNull();
});

it.each([
  ['blueScreen', /to come back\. The failover begins in /],
  ['clusterServiceKill', /to come back\. HVNODE02 will rejoin in /],
] as const)(
  'given a node that restarts after %s, then the list says whether it is back in time',
  (kind, promise) => {
    const lab = openDatacenter('three-nodes');
    lab.inject({ kind, host: 'host:2' });
    lab.after(40_000);
    expect(lab.explanations()).toMatch(promise);
    lab.after(10 * MINUTE);
    expect(lab.engine.world.hosts['host:2'].vms.length > 0).toBe(kind === 'clusterServiceKill');
  },
);

it('given a pool that was offline during the wait, then a lower period is not offered', () => {
  const lab = openDatacenter('hyperconverged');
  for (const host of ['host:1', 'host:4'] as const) {
    lab.inject({ kind: 'nodePowerLoss', host });
    lab.after(20 * MINUTE);
  }
  lab.inject({ kind: 'blueScreen', host: 'host:2' });
  expect(result(lab)).toBeNull();
});
