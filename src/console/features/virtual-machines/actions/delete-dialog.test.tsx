import { cleanup, screen, within } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import { accepted } from '../../../../simulation/engine/testing/run.ts';
import { formatMB } from '../../../../lib/format/format.ts';
import { openConsole } from '../../faults/testing/console.tsx';
import { DeleteDialog } from './delete-dialog.tsx';

afterEach(cleanup);

it('given a machine that is stopping, when it is off, then the open dialog offers to delete it', async () => {
  const { engine, render, runUntil } = openConsole({ nodes: 2, vmsPerNode: 1 });
  engine.order('shutDownVm', { vm: 'vm:1' });
  runUntil(1);
  render(<DeleteDialog vms={['vm:1']} onClose={() => {}} />);
  await screen.findByText(/VM01 is Stopping/);
  runUntil(5 * MINUTE);
  await screen.findByText(/VM01 will be deleted permanently/);
  expect(screen.queryByText(/VM01 is Stopping/)).toBeNull();
});

it.each([0, 1, 2])(
  'given a disk with %d checkpoints, then its size is that of all its files',
  async (count) => {
    const { engine, render, runUntil } = openConsole({ nodes: 2, vmsPerNode: 1 });
    accepted(engine, 'turnOffVm', { vm: 'vm:1' });
    runUntil(MINUTE);
    const [{ usedMB }] = engine.world.vms['vm:1'].disks;
    for (let i = 1; i <= count; i += 1) {
      accepted(engine, 'createCheckpoint', { vm: 'vm:1', checkpoint: `Step ${i}`, description: '' });
      runUntil((1 + i) * MINUTE);
    }
    render(<DeleteDialog vms={['vm:1']} onClose={() => {}} />);
    const table = await screen.findByRole('table', { name: 'Disks that will be deleted' });
    expect([usedMB > 1_024, engine.world.vms['vm:1'].checkpoints.length]).toEqual([true, count]);
    expect(within(table).getAllByRole('cell').at(-1)!.textContent).toBe(formatMB(usedMB));
  },
);
