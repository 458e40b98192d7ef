import { expect, it } from 'vitest';
import { accepted, kill } from '../../../simulation/engine/testing/run.ts';
import { openConsole } from '../../features/faults/testing/console.tsx';
import type { DatacenterStore } from '../../store/datacenter-store.ts';
import { reserveProblems } from './reserve-problems.ts';

const warnings = (store: DatacenterStore) =>
  reserveProblems(store.getState()).map(({ name, text }) => `${name} ${text}`);

// Of 16 GB, a host keeps 2 GB for itself, and has room for three machines of 4 GB.
const SHAPE = { nodes: 2, vmsPerNode: 2, ramMB: 4_096, hostRamMB: 16_384 };

it('given too little memory for the loss of a node, then the worst case is a problem, as long as all nodes are up', () => {
  const { engine, store, runUntil } = openConsole(SHAPE);
  expect(warnings(store)).toEqual([
    'CLUSTER1 is over-committed: if, for example, NODE1 is lost, there is not enough memory for all virtual machines',
  ]);
  kill(engine, 'NODE2');
  runUntil(600_000);
  expect(warnings(store)).toEqual([]);
});

it('given the same cluster, when a machine is made smaller, then the problem is gone', () => {
  const { engine, store, runUntil } = openConsole(SHAPE);
  expect(warnings(store)).toHaveLength(1);
  accepted(engine, 'turnOffVm', { vm: 'vm:1' });
  runUntil(60_000);
  expect(warnings(store)).toHaveLength(1);
  accepted(engine, 'configureMemory', { vm: 'vm:1', ramMB: 1_024 });
  runUntil(120_000);
  expect(warnings(store)).toEqual([]);
});
