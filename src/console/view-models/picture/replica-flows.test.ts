import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { accepted, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { scenarioIn } from '../../../testing/random-runs/case-file.ts';
import { consoleOf } from '../testing/datacenter.ts';
import { cardOf } from './card.ts';
import { flowsFrom } from './replica-flows.ts';

const MINUTE = 60_000;

/** All five virtual machines of site:1, which is Site A, have replicas in Site B. */
const opened = () => {
  const file = JSON.parse(readFileSync('public/datacenters/replica.json', 'utf8')) as object;
  const engine = createEngine(scenarioIn({ orders: [], ...file }));
  const tables = () => consoleOf(engine).state().tables;
  return {
    engine,
    after: (ms: number) => engine.runUntil(engine.world.now + ms),
    flows: () =>
      (['site:1', 'site:2'] as const)
        .flatMap((site) => flowsFrom(tables(), site))
        .map(({ to, sends, word, vms }) => [to.name, sends, word, vms.length]),
    offers: (site: string) => cardOf(tables(), site)!.entries.some(({ kind }) => kind === 'failOverReplicas'),
  };
};

it('given one paused replication of five, then the flow has its health and its count, and only their site can fail over', () => {
  const { engine, flows, offers } = opened();
  expect(flows()).toEqual([['Site B', true, 'Normal', 5]]);
  accepted(engine, 'suspendVmReplication', { vm: vmNamed(engine, 'FS01') });
  expect(flows()).toEqual([['Site B', true, 'Warning (1 of 5)', 5]]);
  expect([offers('site:1'), offers('site:2')]).toEqual([true, false]);
});

it.each([
  [true, ['Site A', true, 'Normal', 1]],
  [false, ['Site A', false, 'Not reversed', 1]],
])('given a planned failover of one with reverse %s, then it has a flow of its own', (reverse, flow) => {
  const { engine, after, flows } = opened();
  accepted(engine, 'plannedFailover', { vm: vmNamed(engine, 'FS01'), shutDown: true, reverse, start: true });
  after(10 * MINUTE);
  expect(flows()).toEqual([['Site B', true, 'Normal', 4], flow]);
});

it('given that the site of the replicas is lost, then the flow is interrupted before a cycle is missed', () => {
  const { engine, flows } = opened();
  accepted(engine, 'injectFault', { fault: { kind: 'siteLoss', site: 'site:2' } });
  expect(flows()).toEqual([['Site B', true, 'Interrupted', 5]]);
});
