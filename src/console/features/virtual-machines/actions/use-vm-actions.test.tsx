import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { HOUR } from '../../../../simulation/domain/units.ts';
import { accepted } from '../../../../simulation/engine/testing/run.ts';
import type { Action } from '../../../ui/menus/action.ts';
import { useChecked } from '../../../ui/menus/checked.ts';
import { openConsole } from '../../faults/testing/console.tsx';
import type { VmActionCallbacks } from './selection-actions.ts';
import { useVmActions } from './use-vm-actions.ts';

afterEach(cleanup);

const SELECTION = new Set(['vm:1']);
const NOWHERE = {} as VmActionCallbacks;

const flat = (actions: readonly Action[]): Action[] => actions.flatMap((it) => [it, ...flat(it.items ?? [])]);

function Restore() {
  const { actions } = useVmActions(SELECTION, NOWHERE);
  const restore = flat(useChecked(actions ?? [])).find(({ id }) => id === 'restoreVm');
  return restore && <p>{restore.disabled ?? 'Offered'}</p>;
}

it('given a selected machine, when its first backup completes, then Restore is offered without a new selection', async () => {
  const { engine, render, runUntil } = openConsole({ nodes: 2, vmsPerNode: 1 });
  render(<Restore />);
  await screen.findByText('VM01 has never been backed up.');
  accepted(engine, 'backUpVm', { vm: 'vm:1' });
  runUntil(HOUR / 60);
  runUntil(5 * HOUR);
  expect(await screen.findByText('Offered')).toBeTruthy();
});
