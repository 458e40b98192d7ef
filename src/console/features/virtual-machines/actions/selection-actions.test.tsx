import { describe, expect, it, vi } from 'vitest';
import type { GuestClusterId, VmId } from '../../../../simulation/domain/ids.ts';
import { accepted, hostNamed, kill, vmNamed } from '../../../../simulation/engine/testing/run.ts';
import { answered } from '../../../view-models/testing/answered.ts';
import { LIVE } from '../../../../simulation/protocol/frames.ts';
import { VM_ACTION_NAMES, VM_ACTIONS } from '../../../store/selectors/vms/vm-actions.ts';
import { runAction } from '../../../ui/menus/action.ts';
import { allEntries, menuFaults } from '../../../ui/testing/menus.ts';
import { openConsole } from '../../faults/testing/console.tsx';
import { selectionActions } from './selection-actions.ts';
import { vmForms } from './vm-forms.ts';

const opened = () => {
  const logs = { type: 'dynamic', sizeMB: 20_480, usedMB: 2_048, name: 'Logs' } as const;
  const console = openConsole({
    nodes: 16,
    vmsPerNode: 1,
    os: '2008R2',
    vm: (n) => (n === 0 ? { disks: [{ type: 'fixed' }, logs] } : {}),
  });
  const tables = () => console.store.getState().tables;
  const callback = vi.fn<(...args: unknown[]) => never>();
  const elsewhere = {
    goTo: callback,
    onTab: callback,
    onDialog: callback,
    onInject: callback,
    onCommand: callback,
  };
  const actionsOf = (ids: string[], isMenu = true) =>
    selectionActions(new Set(ids), {
      tables: tables(),
      order: callback,
      client: { apiFetch: console.apiFetch, view: LIVE },
      elsewhere,
      isRedacted: false,
      onConnect: () => {},
      readOnly: undefined,
      isMenu,
    });
  const entryOf = (id: string, name: string) =>
    allEntries(answered(console.engine, actionsOf([id]))).find(({ label }) => label === name);
  return { ...console, tables, callback, actionsOf, entryOf };
};

describe('the actions of virtual machines', () => {
  it('given every phase, alone and mixed, then no menu has more than 12 entries, and no action is missing', () => {
    const { engine, runUntil, tables, actionsOf } = opened();
    const vm = (number: number) => ({ vm: vmNamed(engine, `VM0${number}`) });
    accepted(engine, 'createCheckpoint', { ...vm(1), checkpoint: 'Before', description: '' });
    accepted(engine, 'pauseVm', vm(2));
    accepted(engine, 'shutDownVm', vm(3));
    accepted(engine, 'saveVm', vm(4));
    accepted(engine, 'quickMigrate', { ...vm(5), to: hostNamed(engine, 'NODE8') });
    accepted(engine, 'liveMigrate', { ...vm(6), to: hostNamed(engine, 'NODE9') });
    kill(engine, 'NODE7');
    const ids = [1, 2, 3, 4, 5, 6, 7].map((number) => vm(number).vm);
    const phases = new Set<string>();
    for (let at = 500; at < 90_000; at += 500) {
      runUntil(at);
      for (const id of ids) phases.add(tables().vms.get(id)!.phase.kind);
      for (const actions of [ids, ...ids.map((id) => [id])].flatMap((some) => [
        actionsOf(some),
        actionsOf(some, false),
      ])) {
        const labels = allEntries(actions)
          .map(({ label }) => label)
          .join();
        const missing = VM_ACTION_NAMES.filter((name) => !labels.includes(VM_ACTIONS[name].label));
        expect([...menuFaults(actions), ...missing]).toEqual([]);
      }
    }
    expect([...phases].toSorted().join(' ')).toBe(
      'off paused restoring running saved saving starting stopping switching',
    );
  });

  it('given a node in the Migrate menu, then it opens the dialog; the present node is not listed, and a paused one is disabled', () => {
    const { engine, show, entryOf, callback } = opened();
    accepted(engine, 'pauseNode', { host: hostNamed(engine, 'NODE2') });
    show();
    const [paused, next] = entryOf('vm:1', 'Migrate')!.items!;
    expect([paused.label, paused.disabled]).toEqual(['NODE2', expect.stringMatching(/^NODE2 is paused/i)]);
    runAction(next);
    expect(callback).toHaveBeenCalledExactlyOnceWith({
      vms: ['vm:1'],
      way: null,
      to: hostNamed(engine, 'NODE3'),
    });
  });

  it('given running machines, then only a further disk can be removed, and none can be converted', () => {
    const { entryOf } = opened();
    expect(entryOf('vm:1', 'Remove virtual hard disk…')).toMatchObject({ disabled: undefined });
    expect(entryOf('vm:2', 'Remove virtual hard disk…')).toBeUndefined();
    expect(entryOf('vm:1', 'Convert virtual hard disk…')?.disabled).toMatch(/^VM01 is Running/);
  });

  it('given a node of a guest cluster, then its application can be failed over', () => {
    const { entryOf, tables, callback } = opened();
    expect(entryOf('vm:1', 'Fail over application…')).toBeUndefined();
    expect(entryOf('vm:1', 'Create guest cluster…')).toMatchObject({ disabled: undefined });
    const vm = { ...tables().vms.get('vm:1' as VmId)!, guestCluster: 'guestCluster:1' as GuestClusterId };
    runAction(vmForms(vm, callback, undefined).guestCluster);
    expect(callback).toHaveBeenCalledExactlyOnceWith('failOverApplication', 'vm:1');
  });
});
