import { expect, it } from 'vitest';
import type { Fault } from '../../domain/faults.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';
import { createEngine } from '../../engine/engine.ts';
import { shownSum } from '../../engine/kernel/shown-sum.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import { PRODUCT_DATACENTERS, productDatacenter, smallSamples } from '../../testing/product-datacenters.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { report } from './report.ts';
import { finished } from './testing/histories.ts';

const reportOf = (scenario: Scenario, actions: JournalEntry[], to: number) => {
  const engine = createEngine(scenario);
  for (const { at, name, args } of actions) {
    engine.runUntil(at);
    expect(engine.order(name, args)).toMatchObject({ ok: true });
  }
  engine.runUntil(to);
  const told = finished(report({ scenario, actions, shown: shownSum(engine.world), at: to }));
  return { ...told, warnings: told.unprotected.map(({ title }) => title) };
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
    10 * MINUTE,
  );
  expect(
    machines.filter(({ causes }) => causes[0].startsWith('Planned downtime became a failure.')),
  ).toMatchObject([{ name }]);
});

it('given an eviction that moves machines with their memory, then none of them was starting', () => {
  const scenario = smallSamples().find(({ name }) => name.includes('Four servers with Storage Spaces'))!;
  const evict: JournalEntry = { at: SECOND, name: 'evictNode', args: { host: 'host:2' } };
  const { machines } = reportOf(scenario, [evict], 3 * MINUTE);
  expect(new Set(machines.map(({ name, reason }) => reason.replace(name, '')))).toEqual(
    new Set([' was moving to another node.']),
  );
});

it('given a machine that is restored to a checkpoint, then the report says that work was lost', () => {
  const [scenario] = PRODUCT_DATACENTERS;
  const args = { vm: 'vm:3', checkpoint: 'A' } as const;
  const { harms } = reportOf(
    scenario,
    [
      { at: MINUTE, name: 'createCheckpoint', args: { ...args, description: '' } },
      { at: 10 * MINUTE, name: 'restoreCheckpoint', args },
    ],
    20 * MINUTE,
  );
  expect(harms.map(({ importance, ms }) => [importance, Math.round(ms / MINUTE)])).toEqual([['workLost', 9]]);
});

it('given a test failover that was never started, when the site is lost, then the report counts five machines of five', () => {
  const actions: JournalEntry[] = [
    { at: SECOND, name: 'startTestFailover', args: { vm: 'vm:1', point: 0 } },
    { at: 2 * SECOND, name: 'injectFault', args: { fault: { kind: 'siteLoss', site: 'site:1' } } },
  ];
  const { vms, machines } = reportOf(productDatacenter('replica'), actions, 45 * SECOND);
  expect([machines.length, vms]).toEqual([5, 5]);
});

it.each([[{ kind: 'sitePowerLoss' }], [{ kind: 'siteLoss', site: 'site:1' }]] as const)(
  'given %j, when the power fault of a host ends, then it is not said to have power',
  (fault) => {
    const actions: JournalEntry[] = [
      { at: SECOND, name: 'injectFault', args: { fault: { kind: 'nodePowerLoss', host: 'host:1' } } },
      { at: 2 * SECOND, name: 'injectFault', args: { fault } },
      { at: 3 * SECOND, name: 'healFault', args: { fault: 'fault:1' } },
    ];
    const { moments, warnings } = reportOf(productDatacenter('replica'), actions, 4 * SECOND);
    expect(moments.at(-1)!.text).toMatch(/^The power supply of .* was repaired$/);
    expect(warnings).toContain('CLUSTER-A is not running.');
  },
);

it('given a fault that leads to no warning, then the report still ends with it', () => {
  const crash: JournalEntry = {
    at: 0,
    name: 'injectFault',
    args: { fault: { kind: 'appCrash', vm: 'vm:1' } },
  };
  expect(reportOf(PRODUCT_DATACENTERS[0], [crash], MINUTE).warnings).toEqual([
    'The application on VM-DC01 is still stopped.',
  ]);
});

it('given a machine that is being saved, then it is not said to be stopping', () => {
  const save: JournalEntry = { at: 0, name: 'saveVm', args: { vm: 'vm:3' } };
  expect(reportOf(PRODUCT_DATACENTERS[0], [save], 5 * SECOND).machines[0].reason).toMatch(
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
  const failures = reportOf(scenario, actions, 2 * MINUTE).moments.filter((it) => it.text.includes('failed'));
  expect(failures.map(({ text }) => text.split(':')[0])).toEqual([`The backup of ${name} failed`]);
});

const fault = (at: number, fault: Fault): JournalEntry => ({ at, name: 'injectFault', args: { fault } });

it('given a node that was shut down, an array that is off and a power cut, then each fault is told once', () => {
  const actions: JournalEntry[] = [
    { at: 0, name: 'shutDownHost', args: { host: 'host:3' } },
    fault(10 * MINUTE, { kind: 'arrayDown', array: 'array:1' }),
    fault(11 * MINUTE, { kind: 'sitePowerLoss' }),
  ];
  const { warnings, moments } = reportOf(PRODUCT_DATACENTERS[0], actions, 12 * MINUTE);
  expect(warnings.filter((text) => /power/.test(text))).toEqual(['The datacenter still has no power.']);
  expect(warnings.filter((text) => text.includes('MD3000i'))).toHaveLength(1);
  expect(moments.map(({ text }) => text).join()).not.toContain('no node had quorum');
});

const threeNodes = () => smallSamples().find(({ name }) => name === 'Three nodes with dynamic quorum')!;

it('given an array that stays off for more than 30 minutes, then the report says that the machines were turned off', () => {
  const { moments } = reportOf(
    threeNodes(),
    [fault(0, { kind: 'arrayDown', array: 'array:1' })],
    31 * MINUTE,
  );
  expect(moments.slice(-1).map(({ text }) => text)).toEqual([expect.stringContaining('turned off')]);
});

it('given a node that is cut off and a lost witness disk, then no warning repeats a fault or promises a return', () => {
  const actions = [
    fault(0, { kind: 'partition', host: 'host:3' }),
    fault(MINUTE, { kind: 'witnessDiskFail', cluster: 'cluster:1' }),
  ];
  expect(reportOf(threeNodes(), actions, 10 * MINUTE).warnings).toEqual([
    expect.stringMatching(/^If .* fails, .* will stop\.$/),
  ]);
});

it('given a failed migration that ends on a third node, then the evacuation names only the machines that stayed', () => {
  const actions: JournalEntry[] = [
    { at: 0, name: 'evacuateNode', args: { host: 'host:3' } },
    { at: 10 * SECOND, name: 'evacuateNode', args: { host: 'host:1' } },
  ];
  const { moments, unprotected } = reportOf(productDatacenter('fuel-company'), actions, 7 * MINUTE);
  const stayed = /^HVNODE03 is paused.* could not move (.*)\.$/m.exec(
    unprotected.map(({ title, detail }) => `${title} ${detail}`).join('\n'),
  )![1];
  expect(moments.map(({ text }) => text)).toEqual(
    expect.arrayContaining([`The evacuation of HVNODE03 ended early: ${stayed} could not be moved`]),
  );
  expect(stayed).not.toContain('VM-PRT01');
});
