import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';

import { actionForms } from '../../api-hooks/action-forms.ts';
import { OPERATIONS } from '../../../api/contract/operations.ts';
import type { CommandName } from '../../api-hooks/run-action.tsx';
import { ScriptProvider } from '../../api-hooks/view-script.tsx';
import { FAULT_KINDS } from '../../../simulation/domain/faults.ts';
import { accepted, hostNamed, kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { applyStatus } from '../../store/datacenter-store.ts';
import { NoticeBar } from '../../ui/layout/notice-lines.tsx';
import { NoticesProvider } from '../../ui/layout/notices.tsx';
import { verdictOf } from '../../view-models/testing/answered.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { ActionsDialog } from './actions-dialog.tsx';
import { faultQuery } from './applicable-faults.ts';

afterEach(cleanup);

type RenderOptions = {
  on?: (lab: ReturnType<typeof openConsole>) => string;
  command?: CommandName;
};

const opened = ({ on, command }: RenderOptions = {}) => {
  const console = openConsole({ nodes: 4, vmsPerNode: 2 });
  const onClose = vi.fn<() => void>();
  console.render(
    <NoticesProvider>
      <ScriptProvider value={({ children }) => children}>
        <ActionsDialog
          on={on?.(console) ?? null}
          command={command}
          actions={[]}
          goTo={() => {}}
          forecast={() => null}
          onClose={onClose}
        />
      </ScriptProvider>
      <NoticeBar />
    </NoticesProvider>,
  );
  return { ...console, onClose };
};

const search = () => screen.getByRole('combobox', { name: /^Search/ });
const press = (key: string) => fireEvent.keyDown(search(), { key });
const options = () =>
  screen.queryAllByRole('option').map((option) => option.querySelector('strong')!.textContent);
const active = () => document.getElementById(search().getAttribute('aria-activedescendant') ?? '');
const choose = (text: string) => {
  fireEvent.change(search(), { target: { value: text } });
  press('Enter');
  const toForm = screen.queryByRole('button', { name: 'Skip the forecast' });
  if (toForm) fireEvent.click(toForm);
};
const field = (name: string) => screen.getByRole<HTMLSelectElement>('combobox', { name });
const pick = (name: string, option: string) =>
  fireEvent.change(field(name), {
    target: { value: within(field(name)).getByRole<HTMLOptionElement>('option', { name: option }).value },
  });
const send = () => fireEvent.submit(screen.getByRole('form'));

describe('the list', () => {
  it('given everything, then each action and each fault is in it, in the groups of the contract', () => {
    opened();
    const operations = Object.values(OPERATIONS).filter(
      ({ method, tag }) => method !== 'GET' && tag !== 'History' && tag !== 'Cost',
    ).length;
    expect(options().length).toBeGreaterThanOrEqual(operations + FAULT_KINDS.length);
    expect(screen.getByRole('group', { name: 'Virtual machines' })).toBeTruthy();
    expect(screen.getByRole('group', { name: 'Faults: Hosts' })).toBeTruthy();
  });

  it('given words, then what has all of them is left, and the first of it is where Enter goes', () => {
    opened();
    fireEvent.change(search(), { target: { value: 'migration quick' } });
    expect(options()).toEqual(['Quick migrate virtual machine']);
    expect(active()?.textContent).toContain('Quick migrate');
    fireEvent.change(search(), { target: { value: 'perpetual motion' } });
    expect(options()).toEqual([]);
    expect(screen.getByRole('status').textContent).toMatch(/Try another word/);
  });

  it('given a word of a name and of descriptions, then what is called so comes first', () => {
    opened();
    fireEvent.change(search(), { target: { value: 'checkp' } });
    expect(options().length).toBeGreaterThan(1);
    expect(options()[0]).toMatch(/checkpoint/);
  });

  it('given arrows, then they walk and go round, and pages stop at the ends', () => {
    opened();
    const [first, second] = options();
    expect(active()?.textContent).toContain(first);
    press('ArrowDown');
    expect(active()?.textContent).toContain(second);
    press('PageUp');
    press('ArrowUp');
    expect(active()?.textContent).toContain(options().at(-1));
    press('PageDown');
    expect(active()?.textContent).toContain(options().at(-1));
  });
});

describe('an action', () => {
  it('given it is opened on a command and a node, then its form is filled in, with its warning', () => {
    opened({ command: 'forceQuorum', on: ({ engine }) => hostNamed(engine, 'NODE2') });
    expect(screen.getByRole('dialog', { name: 'Force quorum' })).toBeTruthy();
    expect(field('Host').selectedOptions[0]!.textContent).toBe('NODE2');
    expect(screen.getByText(/^This node starts the cluster even without a majority/)).toBeTruthy();
  });

  it('given a node that missed a change, when quorum is forced on it, then the form names the nodes with newer settings', () => {
    opened({
      command: 'forceQuorum',
      on: ({ engine, show }) => {
        kill(engine, 'NODE2');
        engine.runUntil(60_000);
        accepted(engine, 'pauseNode', { host: hostNamed(engine, 'NODE1') });
        show();
        return hostNamed(engine, 'NODE2');
      },
    });
    expect(screen.getByText(/these changes can be lost/).textContent).toMatch(
      /Newer configuration on: NODE1, NODE3 and NODE4\./,
    );
    pick('Host', 'NODE3');
    expect(screen.queryByText(/these changes can be lost/)).toBeNull();
  });

  it('given it is opened on a command and a machine, then it is about the resource of that machine', () => {
    opened({ command: 'configureResource', on: ({ engine }) => vmNamed(engine, 'VM02') });
    expect(field('Resource').selectedOptions[0]!.textContent).toMatch(/VM02/);
  });

  it('given a machine that is off, when its disk is to be expanded, then that disk is preselected', async () => {
    const { engine, onClose } = opened({
      command: 'expandDisk',
      on: (lab) => {
        const vm = vmNamed(lab.engine, 'VM02');
        accepted(lab.engine, 'turnOffVm', { vm });
        return vm;
      },
    });
    expect(field('Disk').selectedOptions[0]!.textContent).toBe('VM02');
    fireEvent.change(screen.getByRole('textbox'), { target: { value: '50000' } });
    send();
    await waitFor(() => expect(onClose).toHaveBeenCalledTimes(1));
    expect(Object.values(engine.world.jobs).at(-1)).toMatchObject({ kind: 'expandDisk', state: 'running' });
  });

  it('given a machine that gets a disk, then only free slots are offered, and LUNs that go with it', async () => {
    const { engine, runUntil } = opened({ command: 'addDisk', on: (lab) => vmNamed(lab.engine, 'VM02') });
    accepted(engine, 'turnOffVm', { vm: vmNamed(engine, 'VM02') });
    runUntil(60_000);
    const among = (name: string) =>
      within(field(name))
        .getAllByRole('option')
        .map(({ textContent }) => textContent);
    await waitFor(() => expect(among('LUN')).toEqual(['Same LUN as the system disk', 'LUN02']));
    expect(among('Channel').slice(0, 2)).toEqual(['Next free SCSI channel', 'SCSI 0:0']);
    expect(among('Channel').slice(-2)).toEqual(['IDE 0:1', 'IDE 1:1']);
  });

  it('given a VM and a node, when the form is submitted, then its job is shown and the dialog closes', async () => {
    const { engine, onClose } = opened();
    choose('quick migration');
    expect(document.activeElement).toBe(field('Virtual machine'));
    pick('Virtual machine', 'VM01');
    pick('To', 'NODE3');
    fireEvent.click(screen.getByRole('button', { name: 'Quick migrate VM01 to NODE3' }));
    await waitFor(() => expect(onClose).toHaveBeenCalledTimes(1));
    expect(screen.getByText('Job 1 started.')).toBeTruthy();
    expect(screen.getByText('Quick migrate virtual machine: VM01, NODE3')).toBeTruthy();
    expect(engine.world.jobs['job:1']).toMatchObject({ kind: 'quickMigrate' });
  });

  it('given it is opened on its machine, then the focus is on what is still to be filled in', () => {
    opened({ command: 'createCheckpoint', on: ({ engine }) => vmNamed(engine, 'VM02') });
    expect(document.activeElement).toBe(screen.getByRole('textbox', { name: 'Name' }));
  });

  it('given a field left open, then it says why and what to do, takes the focus, and nothing is requested', () => {
    const { engine, onClose } = opened();
    choose('quick migration');
    pick('Virtual machine', 'VM01');
    send();
    expect(screen.getByText('To is required. Choose one from the list.')).toBeTruthy();
    expect(document.activeElement).toBe(field('To'));
    pick('To', 'NODE3');
    expect(screen.queryByRole('alert')).toBeNull();
    expect(onClose).not.toHaveBeenCalled();
    expect(Object.keys(engine.world.jobs)).toEqual([]);
  });

  it('given settings that are not there yet, when the form is submitted, then nothing is wrong with them', async () => {
    opened();
    choose('change power plan');
    pick('Host', 'NODE1');
    send();
    expect(screen.queryByRole('alert')).toBeNull();
    expect(await screen.findByRole('combobox', { name: 'Power plan' })).toBeTruthy();
  });

  it('given a list that needs an entry and has none, then it says so', () => {
    opened();
    choose('split the cluster');
    send();
    expect(screen.getByText(/Nodes on one side is empty\. Add at least one entry\./)).toBeTruthy();
  });

  it('given a refusal, then it stands at the field that it names, and the form stays as it was', async () => {
    const { engine, onClose } = opened();
    // A dialog takes the focus in the frame after it has opened, which no user is quicker than.
    for (let frame = 0; frame < 2; frame += 1) await act(() => new Promise(requestAnimationFrame));
    choose('quick migration');
    pick('Virtual machine', 'VM01');
    pick('To', 'NODE1');
    send();
    const problem = await screen.findByRole('alert');
    expect(problem.textContent).toBe('Already on this node. VM01 is already on NODE1. Choose another node.');
    expect(field('To').getAttribute('aria-invalid')).toBe('true');
    expect(field('To').getAttribute('aria-describedby')).toContain(problem.id);
    await waitFor(() => expect(document.activeElement).toBe(field('To')));
    expect(field('Virtual machine').value).toBe(vmNamed(engine, 'VM01'));
    expect(onClose).not.toHaveBeenCalled();
  });

  it('given Back, then the list is as it was left', () => {
    opened();
    choose('quick');
    fireEvent.click(screen.getByRole('button', { name: 'Back' }));
    expect((search() as HTMLInputElement).value).toBe('quick');
    expect(document.activeElement).toBe(search());
  });

  it('given a window that may only watch, then nothing can be requested and the reason is shown', () => {
    const { store } = opened();
    act(() => applyStatus(store, { kind: 'read-only', reason: 'Another window has it.' }));
    choose('quick');
    expect(screen.getByText(/Another window has it/)).toBeTruthy();
    expect(
      screen.getByRole<HTMLButtonElement>('button', { name: 'Quick migrate virtual machine' }).disabled,
    ).toBe(true);
  });
});

describe('faults', () => {
  it('given one and then another, then both are in effect without a notice, and the list stood there in between', async () => {
    const { engine, onClose } = opened();
    choose('blue screen node2');
    fireEvent.click(screen.getByRole('button', { name: 'Inject and add another' }));
    await screen.findByText(/Stop error: NODE2/);
    choose('blue screen node3');
    send();
    await waitFor(() => expect(onClose).toHaveBeenCalledTimes(1));
    expect(screen.getByLabelText('Notices').textContent).toBe('');
    expect(Object.values(engine.world.hosts).filter(({ power }) => power.kind === 'on')).toHaveLength(2);
  });

  it('given a fault between two of a kind, then only the first is the one that it was opened on', () => {
    const { engine } = opened({ on: (lab) => hostNamed(lab.engine, 'NODE3') });
    choose('disconnect two nodes');
    const values = screen.getAllByRole<HTMLSelectElement>('combobox').map(({ value }) => value);
    expect(values).toEqual([hostNamed(engine, 'NODE3'), '']);
  });

  it('given it is opened on a virtual machine, then the host under it is chosen already', () => {
    const { engine } = opened({ on: (lab) => vmNamed(lab.engine, 'VM02') });
    choose('blue screen');
    expect(field('Host').value).toBe(hostNamed(engine, 'NODE2'));
  });

  it('given one site and an array, then exactly the faults that apply are listed, and none of a site, a pool or a cloud witness', async () => {
    const { engine } = opened();
    const faults = actionForms().filter(({ fault }) => fault !== null);
    const applicable = faults.filter(
      (form) => form.fields.length === 0 || verdictOf(engine, faultQuery(form)!).count > 0,
    );
    await waitFor(() => {
      const listed = options();
      expect(faults.map(({ title }) => title).filter((title) => listed.includes(title))).toEqual(
        applicable.map(({ title }) => title),
      );
    });
    expect(options().join()).not.toMatch(/take down a site|fill the storage pool|key of the cloud/i);
    expect(options().join()).toContain('Kill node');
  });

  it('given a fault in effect, then it can be healed by its name', async () => {
    const lab = opened();
    kill(lab.engine, 'NODE4');
    lab.show();
    choose('heal fault');
    pick('Active fault', 'Node power loss: NODE4');
    send();
    await waitFor(() => expect(lab.engine.world.faults).toEqual({}));
  });
});

describe('settings', () => {
  const openedOn = (vm: string) => {
    const lab = opened({ command: 'configureGroup', on: ({ engine }) => vmNamed(engine, vm) });
    const group = () => lab.engine.world.groups[lab.engine.world.vms[vmNamed(lab.engine, vm)].group!];
    return { ...lab, group };
  };
  const amount = (name: string) => screen.findByRole<HTMLInputElement>('textbox', { name });
  const write = async (name: string, value: string) =>
    fireEvent.change(await amount(name), { target: { value } });

  it('given a group, then the form begins with what is set, and only what was changed is sent', async () => {
    const lab = openedOn('VM01');
    expect((await amount('Period')).value).toBe('6 h');
    expect(field('Offline action').selectedOptions[0]!.textContent).toBe('Save');
    expect(screen.getByRole<HTMLInputElement>('checkbox', { name: 'Auto start' }).checked).toBe(true);
    await write('Period', '2 h');
    expect(screen.getByText(/^POST/).textContent).toMatch(
      /configure\n\{\n {2}"failoverPeriodMs": 7200000\n\}$/,
    );
    send();
    await waitFor(() => expect(lab.onClose).toHaveBeenCalledTimes(1));
    expect(lab.group()).toMatchObject({ failoverPeriodMs: 7_200_000, autoStart: true });
  });

  it('given groups without a virtual machine, then they are not among those that can be configured', async () => {
    const lab = openedOn('VM01');
    const names = () =>
      within(field('Service or application'))
        .getAllByRole('option')
        .map(({ textContent }) => textContent);
    const listed = () => Object.values(lab.engine.world.groups).filter(({ name }) => names().includes(name));
    await waitFor(() => expect(listed().map(({ kind }) => kind)).toEqual(Array(8).fill('vm')));
  });

  it('given nothing was changed, then it says so, and nothing is requested', async () => {
    const lab = openedOn('VM01');
    await amount('Period');
    send();
    expect(screen.getByRole('alert').textContent).toMatch(/^ ?No settings were changed/);
    expect(Object.keys(lab.engine.world.jobs)).toEqual([]);
  });

  it('given another group is chosen, then the form has its settings, not what was filled in for the first', async () => {
    const lab = openedOn('VM01');
    await write('Period', '2 h');
    pick('Service or application', 'VM02');
    await waitFor(async () => expect((await amount('Period')).value).toBe('6 h'));
    expect(lab.onClose).not.toHaveBeenCalled();
  });

  it('given somebody else changed them meanwhile, then it says what, keeps what was filled in, and can continue', async () => {
    const lab = openedOn('VM01');
    await write('Period', '2 h');
    const { id } = lab.group();
    act(() => void lab.engine.order('configureGroup', { group: id, autoStart: false }));
    send();
    const problem = await screen.findByRole('alert');
    expect(problem.textContent).toMatch(/Settings changed.*since you opened them: Auto start\./);
    expect(lab.group().failoverPeriodMs).toBe(21_600_000);
    expect((await amount('Period')).value).toBe('2 h');
    expect(screen.getByRole<HTMLInputElement>('checkbox', { name: 'Auto start' }).checked).toBe(false);
    send();
    await waitFor(() => expect(lab.onClose).toHaveBeenCalledTimes(1));
    expect(lab.group()).toMatchObject({ failoverPeriodMs: 7_200_000, autoStart: false });
  });

  it('given a quorum configuration without a witness, then none is asked for', async () => {
    const lab = opened({ command: 'changeQuorum', on: () => 'cluster:1' });
    await screen.findByRole('combobox', { name: 'Witness disk' });
    pick('Model', 'Node Majority');
    expect(screen.queryByRole('combobox', { name: 'Witness disk' })).toBeNull();
    send();
    await waitFor(() => expect(lab.onClose).toHaveBeenCalledTimes(1));
    expect(lab.engine.world.clusters['cluster:1']).toMatchObject({ quorumModel: 'NM', witness: null });
  });
});

describe('a choice that is gone while its form is open', () => {
  const problem = () => screen.getByRole('alert').textContent;
  const fault = () => field('Active fault');

  it('given a fault that is healed elsewhere, then it stays chosen, and nothing is sent until another one is', async () => {
    const lab = opened();
    for (const node of ['NODE2', 'NODE3']) kill(lab.engine, node);
    lab.show();
    choose('heal fault');
    pick('Active fault', 'Node power loss: NODE2');
    const [first, second] = Object.keys(lab.engine.world.faults);
    accepted(lab.engine, 'healFault', { fault: first as 'fault:1' });
    lab.show();
    expect(fault().selectedOptions[0]!.textContent).toBe('Node power loss: NODE2 (no longer available)');
    expect(problem()).toMatch(/no longer available\. Choose another item\.$/);
    send();
    expect(Object.keys(lab.engine.world.faults)).toEqual([second]);
    fireEvent.change(fault(), { target: { value: second } });
    send();
    await waitFor(() => expect(lab.engine.world.faults).toEqual({}));
  });

  it('given the only checkpoint was proposed, when another one takes its place, then that one is not restored', () => {
    const lab = opened({
      on: ({ engine, runUntil }) => {
        const vm = vmNamed(engine, 'VM01');
        accepted(engine, 'createCheckpoint', { vm, checkpoint: 'Before', description: '' });
        runUntil(300_000);
        return vm;
      },
      command: 'restoreCheckpoint',
    });
    const vm = vmNamed(lab.engine, 'VM01');
    expect(field('Checkpoint').value).toBe('Before');
    accepted(lab.engine, 'deleteCheckpoint', { vm, checkpoint: 'Before' });
    accepted(lab.engine, 'createCheckpoint', { vm, checkpoint: 'After', description: '' });
    lab.runUntil(600_000);
    expect(field('Checkpoint').value).toBe('Before');
    const jobs = Object.keys(lab.engine.world.jobs).length;
    send();
    expect(problem()).toMatch(/Choose another item\.$/);
    expect(Object.keys(lab.engine.world.jobs)).toHaveLength(jobs);
  });
});

it('given one array, when it is to be turned off, then it is chosen already, and the forecast names what goes down', async () => {
  opened();
  choose('turn the array off');
  expect(field('Array').value).toBe('array:1');
  await within(screen.getByRole('region', { name: 'Forecast' })).findByText(/^8 virtual machines/);
});

it('given "connect" and a name, then the search offers to connect to that virtual machine', () => {
  opened();
  fireEvent.change(search(), { target: { value: 'connect vm02' } });
  expect(options()[0]).toBe('Connect to VM02');
});
