import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../domain/units.ts';
import { createEngine } from '../../engine/engine.ts';
import { shownSum } from '../../engine/kernel/shown-sum.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import { PRODUCT_DATACENTERS, productDatacenter, smallSamples } from '../../testing/product-datacenters.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { report } from './report.ts';
import { finished } from './testing/histories.ts';

const reportOf = (scenario: Scenario, actions: JournalEntry[], from: number, to: number) => {
  const engine = createEngine(scenario);
  for (const { at, name, args } of actions) {
    engine.runUntil(at);
    expect(engine.order(name, args)).toMatchObject({ ok: true });
  }
  engine.runUntil(to);
  return finished(report({ scenario, actions, shown: shownSum(engine.world), at: to }, { from, to }));
};

it('given a machine that was saved during an old fault, then the report has the save and the repair', () => {
  const [scenario] = PRODUCT_DATACENTERS;
  const network = Object.values(createEngine(scenario).world.networks).find(
    (it) => it.purpose === 'guest',
  )!.id;
  const { moments } = reportOf(
    scenario,
    [
      { at: MINUTE, name: 'injectFault', args: { fault: { kind: 'networkDown', network } } },
      { at: 2 * MINUTE, name: 'saveVm', args: { vm: 'vm:3' } },
      { at: 3 * MINUTE, name: 'healFault', args: { fault: 'fault:1' } },
    ],
    20 * MINUTE,
    21 * MINUTE,
  );
  expect(moments.map(({ at }) => at / MINUTE)).toEqual([1, 2, 3]);
});

it('given a machine whose host loses power while it is saved, then its cause is not told as the beginning of its downtime', () => {
  const [scenario] = PRODUCT_DATACENTERS;
  const { lastHost: host, name } = createEngine(scenario).world.vms['vm:3'];
  const { machines } = reportOf(
    scenario,
    [
      { at: MINUTE, name: 'saveVm', args: { vm: 'vm:3' } },
      { at: MINUTE + SECOND, name: 'injectFault', args: { fault: { kind: 'nodePowerLoss', host } } },
    ],
    0,
    10 * MINUTE,
  );
  expect(
    machines.filter(({ causes }) => causes[0].startsWith('Planned downtime became a failure.')),
  ).toMatchObject([{ name }]);
});

it('given an eviction that moves machines with their memory, then none of them was starting', () => {
  const scenario = smallSamples().find(({ name }) => name.includes('Four servers with Storage Spaces'))!;
  const evict: JournalEntry = { at: SECOND, name: 'evictNode', args: { host: 'host:2' } };
  const { reasons } = reportOf(scenario, [evict], 0, 3 * MINUTE);
  expect(reasons.map(({ text }) => text)).toEqual([expect.stringMatching(/ were moving to another node\.$/)]);
});

it('given a machine that is restored to a checkpoint, then the report says that work was lost', () => {
  const [scenario] = PRODUCT_DATACENTERS;
  const args = { vm: 'vm:3', checkpoint: 'A' } as const;
  const { moments } = reportOf(
    scenario,
    [
      { at: MINUTE, name: 'createCheckpoint', args: { ...args, description: '' } },
      { at: 10 * MINUTE, name: 'restoreCheckpoint', args },
    ],
    0,
    20 * MINUTE,
  );
  expect(moments.filter(({ text }) => text.endsWith('since then was lost'))).toHaveLength(1);
});

it('given a machine that is still down for another reason than its longest, then the report has both', () => {
  const [scenario] = PRODUCT_DATACENTERS;
  const actions: JournalEntry[] = [
    { at: SECOND, name: 'injectFault', args: { fault: { kind: 'nodePowerLoss', host: 'host:2' } } },
    { at: 40 * SECOND, name: 'injectFault', args: { fault: { kind: 'sitePowerLoss' } } },
  ];
  const { reasons } = reportOf(scenario, actions, 0, 45 * SECOND);
  expect(reasons.filter(({ names }) => names.includes('VM-SQL01')).map(({ text }) => text)).toEqual([
    expect.stringMatching(/The datacenter had no power\.$/),
    expect.stringMatching(/starting|booting/),
  ]);
});

it('given a test failover that was never started, when the site is lost, then the report counts five machines of five', () => {
  const actions: JournalEntry[] = [
    { at: SECOND, name: 'startTestFailover', args: { vm: 'vm:1', point: 0 } },
    { at: 2 * SECOND, name: 'injectFault', args: { fault: { kind: 'siteLoss', site: 'site:1' } } },
  ];
  const { vms, machines } = reportOf(productDatacenter('replica'), actions, 0, 45 * SECOND);
  expect([machines.length, vms]).toEqual([5, 5]);
});

it('given a lost LUN, and later a power cut of the same length, then the report has both reasons', () => {
  const [scenario] = PRODUCT_DATACENTERS;
  const { luns, name } = createEngine(scenario).world.vms['vm:3'];
  const actions: JournalEntry[] = [
    { at: 0, name: 'injectFault', args: { fault: { kind: 'lunLost', lun: luns[0] } } },
    { at: 20 * MINUTE, name: 'injectFault', args: { fault: { kind: 'sitePowerLoss' } } },
  ];
  const { reasons } = reportOf(scenario, actions, 0, 40 * MINUTE);
  expect(reasons.filter(({ names }) => names.includes(name)).map(({ text }) => text)).toEqual([
    expect.stringMatching(/The datacenter had no power\.$/),
    expect.stringMatching(/^No host could reach /),
  ]);
});

it.each([
  [{ kind: 'sitePowerLoss' }, 'the datacenter'],
  [{ kind: 'siteLoss', site: 'site:1' }, 'Site A'],
] as const)('given %j, when the power fault of a host ends, then it has no power yet', (fault, around) => {
  const actions: JournalEntry[] = [
    { at: SECOND, name: 'injectFault', args: { fault: { kind: 'nodePowerLoss', host: 'host:1' } } },
    { at: 2 * SECOND, name: 'injectFault', args: { fault } },
    { at: 3 * SECOND, name: 'healFault', args: { fault: 'fault:1' } },
  ];
  const { moments, warnings } = reportOf(productDatacenter('replica'), actions, 0, 4 * SECOND);
  expect(moments.at(-1)!.text).toContain(`was repaired, but ${around} still had no power`);
  expect(warnings[0]).toBe('CLUSTER-A is not running.');
});

it('given a fault that leads to no warning, then the report still ends with it', () => {
  const crash: JournalEntry = {
    at: 0,
    name: 'injectFault',
    args: { fault: { kind: 'appCrash', vm: 'vm:1' } },
  };
  expect(reportOf(PRODUCT_DATACENTERS[0], [crash], 0, MINUTE).warnings).toEqual([
    'Still in effect: the application on VM-DC01 crashed.',
  ]);
});

it('given a machine that is being saved, then it is not said to be stopping', () => {
  const save: JournalEntry = { at: 0, name: 'saveVm', args: { vm: 'vm:3' } };
  expect(reportOf(PRODUCT_DATACENTERS[0], [save], 0, 5 * SECOND).machines[0].reason).toMatch(
    / was being saved\.$/,
  );
});

it('given a backup whose host crashes, then the report says once that it failed', () => {
  const [scenario] = PRODUCT_DATACENTERS;
  const { lastHost: host, name } = createEngine(scenario).world.vms['vm:3'];
  const actions: JournalEntry[] = [
    { at: 0, name: 'backUpVm', args: { vm: 'vm:3' } },
    { at: MINUTE, name: 'injectFault', args: { fault: { kind: 'blueScreen', host } } },
  ];
  const failures = reportOf(scenario, actions, 0, 2 * MINUTE).moments.filter((it) =>
    it.text.includes('failed'),
  );
  expect(failures.map(({ text }) => text.split(':')[0])).toEqual([`The backup of ${name} failed`]);
});

it('given a node that was shut down before the period, then the report says so at the time of the shutdown', () => {
  const actions: JournalEntry[] = [{ at: MINUTE, name: 'shutDownHost', args: { host: 'host:1' } }];
  expect(reportOf(productDatacenter('two-node'), actions, 20 * MINUTE, 21 * MINUTE).moments).toEqual([
    { at: MINUTE, text: 'NODE1 was shut down, and the node was still down when the period began' },
  ]);
});
