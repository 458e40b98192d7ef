/** What the headline says on the way through a test and a failover. */
import { expect, it } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { withReplicas } from '../../../simulation/engine/testing/random-replicas.ts';
import { accepted, hostNamed, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { consoleOf, openDatacenter } from '../testing/datacenter.ts';

const opened = () => {
  const scenario = withReplicas('headline', diceOf('headline'));
  for (const vm of scenario.vms) {
    vm.diskMB = 61_440;
    Object.assign(vm.replica!, { state: 'Replicating', frequencySeconds: 300, connected: true });
  }
  const engine = createEngine(scenario);
  const at = (minutes: number) => {
    engine.runUntil(minutes * MINUTE);
    return consoleOf(engine).headline();
  };
  return { engine, at };
};

it('given a test failover, when it is created and started, then nothing is wrong', () => {
  const { engine, at } = opened();
  accepted(engine, 'startTestFailover', { vm: 'vm:1', point: 0 });
  expect(at(1).sentence).toBe('All is well.');
  accepted(engine, 'startVm', { vm: vmNamed(engine, 'SQL01 - Test') });
  expect(at(8).sentence).toBe('All is well.');
});

it('given a site that is lost 4 min after a log, when all are failed over, then it mentions them and the work lost', () => {
  const { engine, at } = opened();
  at(4);
  accepted(engine, 'injectFault', { fault: { kind: 'siteLoss', site: 'site:1' } });
  at(6);
  for (const { id: vm } of Object.values(engine.world.vms))
    accepted(engine, 'failOverVm', { vm, point: 0, start: true });
  at(6.25);
  expect(consoleOf(engine).overviewHeadline().detail).toBe(
    '5 machines are starting from Hyper-V Replica, and up to 4 min of saved work was lost.',
  );
  expect(at(15)).toMatchObject({ tone: 'warning', detail: 'The recovery lost up to 4 min of saved work.' });
});

it('given an array that goes down 2 min after a log, when its machines are paused, then it says how to fail over, and what is lost', () => {
  const { engine, at } = opened();
  at(2);
  accepted(engine, 'injectFault', { fault: { kind: 'arrayDown', array: 'array:1' } });
  at(12);
  expect(consoleOf(engine).explanations()).toMatch(
    /fail over to the replica of \S+, which would lose [^.]*2 min of work\./,
  );
});

it('given a test failover, when the site is lost, then the plan says that the test is in the way', () => {
  const { engine, at } = opened();
  accepted(engine, 'startTestFailover', { vm: 'vm:1', point: 0 });
  at(2);
  accepted(engine, 'injectFault', { fault: { kind: 'siteLoss', site: 'site:1' } });
  at(6);
  expect(answer(engine, 'recoveryPlan', {}).outlook).toContain(
    'SQL01 cannot fail over until you stop its test failover.',
  );
});

it('given five replicas that need a resynchronization, then one button starts it for all', () => {
  const { engine, at } = opened();
  for (const vm of Object.values(engine.world.vms)) vm.replica!.autoResynchronize = false;
  accepted(engine, 'injectFault', { fault: { kind: 'siteLoss', site: 'site:1' } });
  at(2);
  accepted(engine, 'healFault', { fault: 'fault:1' });
  at(30);
  const { remedy } = consoleOf(engine)
    .troubles()
    .find(({ isOfReplica }) => isOfReplica)!;
  expect(remedy).toEqual({ name: 'resyncVmReplication', vms: Object.keys(engine.world.vms) });
});

it('given a node with replicas in maintenance mode, when another node is lost, then the third one has them all', () => {
  const { engine, after, inject } = openDatacenter('replica');
  after(MINUTE);
  accepted(engine, 'startMaintenanceMode', { host: hostNamed(engine, 'B1'), machines: 'migrate' });
  after(MINUTE);
  const holders = () =>
    new Set(Object.values(engine.world.vms).map(({ replica }) => engine.world.hosts[replica!.host].name));
  expect(holders()).toEqual(new Set(['B2', 'B3']));
  inject({ kind: 'nodePowerLoss', host: hostNamed(engine, 'B3') });
  after(MINUTE);
  expect(holders()).toEqual(new Set(['B2']));
});

it('given a drain that only migrates live, when a host of the other cluster is lost, then the plan announces no interruption', () => {
  const { engine, after, inject } = openDatacenter('replica');
  accepted(engine, 'evacuateNode', { host: hostNamed(engine, 'A1') });
  inject({ kind: 'nodePowerLoss', host: hostNamed(engine, 'B3') });
  after(1);
  const { back, outlook } = answer(engine, 'recoveryPlan', {});
  expect(back).not.toHaveLength(0);
  expect(outlook).not.toMatch(/interrupted|will be back/);
});

it.each(['site:1', 'site:2'] as const)(
  'given %s lost for an hour, then the plan waits until the replicas have caught up',
  (site) => {
    const { engine, at } = opened();
    accepted(engine, 'injectFault', { fault: { kind: 'siteLoss', site } });
    at(60);
    expect(answer(engine, 'recoveryPlan', {}).outlook).toMatch(
      /The health of all replicas will read Normal within /,
    );
  },
);

it('given the loss of the site of the replicas, when a host of the other one loses power, then that is the cause', () => {
  const { engine, at } = opened();
  accepted(engine, 'injectFault', { fault: { kind: 'siteLoss', site: 'site:2' } });
  at(8);
  accepted(engine, 'injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:3' } });
  const { sentence, detail } = at(9);
  expect(sentence).toBe('WEB01 is unavailable.');
  expect(detail).toBe('A3 lost power, and the cluster is waiting for A3 to return.');
});
