import { expect, it } from 'vitest';
import { accepted } from '../simulation/engine/testing/run.ts';
import { openConsole } from '../console/features/faults/testing/console.tsx';
import { availableCountIn } from '../console/store/selectors/vms/never-started.ts';

it('given a virtual machine that has been off from the start, then it counts only once it was started', () => {
  const { engine, store, runUntil } = openConsole({
    nodes: 2,
    vmsPerNode: 2,
    vm: (i) => (i === 3 ? { state: 'off' } : {}),
  });
  expect(availableCountIn(store.getState())).toMatchObject({ serving: 3, vms: 3 });
  runUntil(1_000);
  accepted(engine, 'turnOffVm', { vm: 'vm:1' });
  accepted(engine, 'startVm', { vm: 'vm:4' });
  runUntil(600_000);
  expect(availableCountIn(store.getState())).toMatchObject({ serving: 3, vms: 4 });
});
