import { expect, it } from 'vitest';
import type { Fault } from '../../domain/faults.ts';
import type { ChangeKind } from '../../domain/runs/changes.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';
import { createEngine } from '../../engine/engine.ts';
import { shownSum } from '../../engine/kernel/shown-sum.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import { PRODUCT_DATACENTERS, productDatacenter, smallSamples } from '../../testing/product-datacenters.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { report, savings } from './report.ts';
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
    expect.stringMatching(/^The datacenter had no power\. Affected: /),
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
    expect.stringMatching(/^The datacenter had no power\. Affected: /),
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
    'Not repaired: the application on VM-DC01 crashed.',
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

const fault = (at: number, fault: Fault): JournalEntry => ({ at, name: 'injectFault', args: { fault } });

it('given a node that was shut down, an array that is off and a power cut, then each fault is told once', () => {
  const actions: JournalEntry[] = [
    { at: 0, name: 'shutDownHost', args: { host: 'host:3' } },
    fault(10 * MINUTE, { kind: 'arrayDown', array: 'array:1' }),
    fault(11 * MINUTE, { kind: 'sitePowerLoss' }),
  ];
  const { warnings, moments } = reportOf(PRODUCT_DATACENTERS[0], actions, 11 * MINUTE, 12 * MINUTE);
  expect(warnings.filter((text) => /power/.test(text))).toEqual([
    'Not repaired: the whole datacenter lost power.',
  ]);
  expect(warnings.filter((text) => text.includes('MD3000i'))).toHaveLength(1);
  expect(moments.map(({ text }) => text).join()).not.toContain('no node had quorum');
});

it('given a machine that is saved while it starts after a failure, then the report says why it is still down', () => {
  const actions: JournalEntry[] = [
    fault(0, {
      kind: 'nodePowerLoss',
      host: createEngine(PRODUCT_DATACENTERS[0]).world.vms['vm:3'].lastHost,
    }),
    { at: 80 * SECOND, name: 'saveVm', args: { vm: 'vm:3' } },
  ];
  const { reasons } = reportOf(PRODUCT_DATACENTERS[0], actions, 0, 150 * SECOND);
  expect(reasons.filter(({ text }) => text.endsWith(' was saved on purpose.'))).toHaveLength(1);
});

it('given a guest that is still shutting down, then its memory is not said to be kept', () => {
  const stop: JournalEntry = { at: 0, name: 'shutDownVm', args: { vm: 'vm:3' } };
  expect(reportOf(PRODUCT_DATACENTERS[0], [stop], 0, SECOND).machines).toMatchObject([{ wasShutDown: true }]);
});

const threeNodes = () => smallSamples().find(({ name }) => name === 'Three nodes with dynamic quorum')!;

it('given an array that stays off for more than 30 minutes, then the report says that the machines were turned off', () => {
  const { moments } = reportOf(
    threeNodes(),
    [fault(0, { kind: 'arrayDown', array: 'array:1' })],
    0,
    31 * MINUTE,
  );
  expect(moments.slice(-2).map(({ text }) => text)).toEqual([
    expect.stringMatching(/ and 9 more were paused without their storage/),
    expect.stringMatching(/^The time limit of the pause ran out, and .* and 9 more were turned off/),
  ]);
});

it('given a node that loses power while its array is off, then its machines were frozen too', () => {
  const actions = [
    fault(0, { kind: 'arrayDown', array: 'array:1' }),
    fault(10 * SECOND, { kind: 'nodePowerLoss', host: 'host:3' }),
  ];
  expect(reportOf(threeNodes(), actions, 10 * SECOND, 2 * MINUTE).frozen!.first.names).toHaveLength(12);
});

it('given a node that is cut off and a lost witness disk, then no warning repeats a fault or promises a return', () => {
  const actions = [
    fault(0, { kind: 'partition', host: 'host:3' }),
    fault(MINUTE, { kind: 'witnessDiskFail', cluster: 'cluster:1' }),
  ];
  expect(reportOf(threeNodes(), actions, 0, 10 * MINUTE).warnings).toEqual([
    'Not repaired: HVNODE03 was cut off from the other nodes.',
    'Not repaired: HVCLUSTER01 lost its witness disk.',
    'HVNODE03 cannot join its cluster.',
  ]);
});

it('given a node that boots when the period begins, then the boot is not dated to the loss of power', () => {
  const actions: JournalEntry[] = [
    fault(0, { kind: 'nodePowerLoss', host: 'host:3' }),
    { at: 20 * MINUTE, name: 'healFault', args: { fault: 'fault:1' } },
  ];
  const from = 20 * MINUTE + SECOND;
  expect(reportOf(threeNodes(), actions, from, from + SECOND).moments).toEqual([
    { at: from, text: 'HVNODE03 was starting when the period began' },
  ]);
});

it('given more events than rows, then no node is listed as removed without its return', () => {
  const actions = [0, 1, 2].map((i) => fault(i * 20 * MINUTE, { kind: 'blueScreen', host: 'host:3' }));
  const countsUntil = (to: number) => {
    const { moments } = reportOf(
      threeNodes(),
      actions.filter(({ at }) => at < to),
      0,
      to,
    );
    return ['was removed', 'joined'].map((word) => moments.filter(({ text }) => text.includes(word)).length);
  };
  expect(countsUntil(19 * MINUTE)).toEqual([1, 1]);
  expect(countsUntil(59 * MINUTE)).toEqual([0, 0]);
});

const savingOf = (actions: JournalEntry[], from: number, kind: ChangeKind) => {
  const [scenario, to] = [threeNodes(), 15 * MINUTE];
  const change = { kind, name: scenario.clusters[0].name };
  return finished(savings({ scenario, actions, shown: '', at: to }, { from, to, beganAt: 0 }, [change]))[0];
};

it('given a period that begins during an outage that a change shortens, then its figures are marked', () => {
  const actions = [fault(0, { kind: 'nodePowerLoss', host: 'host:2' })];
  expect(savingOf(actions, 0, 'shorterIsolation')).toMatchObject({
    differsBefore: false,
    memoryLosses: { saved: 0, others: 0 },
  });
  expect(savingOf(actions, 3 * MINUTE, 'shorterIsolation').differsBefore).toBe(true);
});

it('given four machines that wait for their node, then a shorter wait costs their memory', () => {
  const actions: JournalEntry[] = [
    fault(0, { kind: 'partition', host: 'host:2' }),
    { at: 2 * MINUTE, name: 'healFault', args: { fault: 'fault:1' } },
  ];
  expect(savingOf(actions, 0, 'shorterIsolation').memoryLosses).toEqual({ saved: 0, others: 4 });
  // With the change, they are still restarting when this period begins. Without it, they are back.
  expect(savingOf(actions, 4 * MINUTE, 'shorterIsolation').memoryLosses.others).toBe(0);
});

it('given the repair of an old fault that caused no outage, then the report has that fault too', () => {
  const actions: JournalEntry[] = [
    fault(0, { kind: 'hostStorageLoss', host: 'host:1' }),
    fault(10 * MINUTE, { kind: 'arrayDown', array: 'array:1' }),
    { at: 10 * MINUTE + SECOND, name: 'healFault', args: { fault: 'fault:1' } },
  ];
  const { moments } = reportOf(threeNodes(), actions, 10 * MINUTE + 40 * SECOND, 11 * MINUTE);
  expect(moments[0]).toEqual({ at: 0, text: 'HVNODE01 lost all storage paths' });
});

it('given a failed migration that ends on a third node, then the evacuation names only the machines that stayed', () => {
  const actions: JournalEntry[] = [
    { at: 0, name: 'evacuateNode', args: { host: 'host:3' } },
    { at: 10 * SECOND, name: 'evacuateNode', args: { host: 'host:1' } },
  ];
  const { moments, warnings } = reportOf(productDatacenter('fuel-company'), actions, 0, 7 * MINUTE);
  const stayed = /^HVNODE03 is paused.* still has (.*)\.$/m.exec(warnings.join('\n'))![1];
  expect(moments.map(({ text }) => text)).toEqual(
    expect.arrayContaining([
      'An attempt to start VM-PRT01 failed for lack of memory',
      `HVNODE03 was not evacuated: ${stayed} could not be moved`,
    ]),
  );
  expect(stayed).not.toContain('VM-PRT01');
});
