import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { accepted, kill } from '../../../simulation/engine/testing/run.ts';
import { applyStatus } from '../../store/datacenter-store.ts';
import { entryIn, reasonAt } from '../../ui/testing/menus.ts';
import { cell, click, details, entry, grid, line, names, opened, pane, titles } from './testing/opened.tsx';

beforeEach(() => localStorage.clear());
afterEach(cleanup);

describe('the grid', () => {
  it('given a datacenter, then the columns are the console’s, and each machine is a row', () => {
    opened();
    expect(titles()).toEqual([
      'Name',
      'Status',
      'Host',
      'CPU',
      'Memory',
      'Application',
      'Activity',
      'Operating System',
      'Job Status',
      'Down Since',
      'Owner Node',
      'Processors',
      'LUN',
      expect.stringMatching(/^Outages/),
      'Downtime',
    ]);
    expect(names()).toEqual(['VM01', 'VM02', 'VM03', 'VM04']);
    expect(line('VM02').textContent).toBe(
      'VM02RunningNODE26 %2 GBFile serverWindows Server 2008 (Full)NODE22LUN02',
    );
  });

  it('given words to look for, then only rows that have all of them are there, and the count says so', () => {
    opened();
    fireEvent.change(screen.getByRole('searchbox', { name: 'Filter' }), {
      target: { value: 'node2 vm04' },
    });
    expect(names()).toEqual(['VM04']);
    expect(screen.getByText('1 of 4')).toBeTruthy();
  });

  it('given machines that are stopped and saved, then Not running lists both, and no other', async () => {
    opened({ vm: (i) => (i === 1 ? { state: 'off' } : i === 3 ? { state: 'saved' } : {}) });
    fireEvent.click(screen.getByRole('button', { name: 'Filters' }));
    fireEvent.click(await screen.findByText('Not running'));
    fireEvent.click(screen.getByRole('button', { name: 'Close' }));
    await screen.findByRole('grid');
    expect(names()).toEqual(['VM02', 'VM04']);
    expect(screen.getByText('2 of 4')).toBeTruthy();
  });

  it('given a filter without a match, when it is cleared with the button, then all rows are back', () => {
    opened();
    fireEvent.change(screen.getByRole('searchbox'), { target: { value: 'exchnage' } });
    expect(grid().textContent).toContain('No virtual machine matches “exchnage”');
    fireEvent.click(screen.getByRole('button', { name: 'Clear filter' }));
    expect(names()).toHaveLength(4);
    expect(document.activeElement).toBe(grid());
  });

  it('given a host chosen in the tree, then its machines are there, a stopped one too', () => {
    const { host } = opened({ vm: (i) => (i === 3 ? { state: 'off' } : {}) }, { within: 'host:2' });
    expect(host('NODE2')).toBe('host:2');
    expect(names()).toEqual(['VM02', 'VM04']);
    expect(cell('VM04', 'Host')).toBe('NODE2');
    expect(screen.getByText('NODE2: 2')).toBeTruthy();
  });

  it.each([
    ['cluster:1', 4],
    ['array:1', 4],
    ['cluster:9', 0],
  ])('given %s chosen in the tree, then %i rows are there', (within, count) => {
    opened({}, { within });
    expect(names().filter((name) => name?.startsWith('VM'))).toHaveLength(count);
  });

  it('given a quick migration, then status, job and progress with its rate stand in the row', () => {
    const { engine, runUntil, vm, host } = opened();
    accepted(engine, 'quickMigrate', { vm: vm('VM01'), to: host('NODE2') });
    runUntil(8_000);
    expect(cell('VM01', 'Status')).toBe('Migrating');
    expect(cell('VM01', 'Job Status')).toBe('Step 1 of 4');
    expect(cell('VM01', 'Activity')).toMatch(/^Saving \d+ %, \d+ MB\/s$/);
    expect(cell('VM01', 'Down Since')).toBe('08:00:00');
    runUntil(90_000);
    expect(cell('VM01', 'Status')).toBe('Running');
    expect(cell('VM01', 'Job Status')).toBe('Completed');
    expect(cell('VM01', 'Host')).toBe('NODE2');
  });

  it('given a dead node, then its machines boot elsewhere, and carry the mark of a cold boot', () => {
    const { engine, runUntil } = opened();
    kill(engine, 'NODE2');
    runUntil(1_000);
    expect(cell('VM02', 'Status')).toBe('Host Not Responding');
    runUntil(45_000);
    expect(cell('VM02', 'Host')).toBe('NODE1');
    expect(cell('VM02', 'Activity')).toMatch(/^Booting \d+ %/);
    expect(cell('VM02', 'Status')).toBe('Booting');
    runUntil(300_000);
    expect(cell('VM02', 'Activity')).toBe('cold boot, memory lost');
  });
});

describe('actions', () => {
  it('given nothing in the address, then the first row is selected', () => {
    opened();
    expect(pane().getByRole('button', { name: 'VM01' })).toBeTruthy();
  });

  const disabled = () =>
    pane()
      .getAllByRole('button')
      .filter((button) => button.getAttribute('aria-disabled') === 'true')
      .map((button) => button.textContent);

  it('given a running machine, then what needs another state says so', async () => {
    opened();
    click('VM01');
    expect(pane().getByRole('button', { name: 'VM01' })).toBeTruthy();
    await expect
      .poll(() => reasonAt(entryIn('Power', 'Start')))
      .toMatch(/^VM01 is Running\. Only a stopped virtual machine can be started/);
    expect(disabled()).toEqual([]);
    expect(reasonAt(entryIn('More actions', 'Live migrate…'))).toMatch(/Live migration requires 2008 R2/);
    expect(reasonAt(entryIn('Settings', 'Add virtual hard disk…'))).toMatch(
      /^VM01 is running\. On Windows Server 2008, /,
    );
  });

  it('given a new checkpoint, then the machine that is still selected can go back to it', () => {
    const { engine, show, runUntil, vm } = opened();
    click('VM01');
    expect(pane().queryByRole('button', { name: 'Checkpoints' })).toBeNull();
    accepted(engine, 'createCheckpoint', { vm: vm('VM01'), checkpoint: 'Before', description: '' });
    show();
    runUntil(10 * 60_000);
    expect(reasonAt(entryIn('Checkpoints', 'Restore checkpoint…'))).toBeNull();
  });

  it('given a paused machine, then starting points to resuming', async () => {
    const { engine, show, vm } = opened();
    accepted(engine, 'pauseVm', { vm: vm('VM01') });
    show();
    click('VM01');
    await waitFor(() =>
      expect(reasonAt(entryIn('Power', 'Start'))).toMatch(
        /^VM01 is Paused\. .* If VM01 is paused, resume it/,
      ),
    );
    expect(entry('Resume').getAttribute('aria-disabled')).toBe('false');
    expect(reasonAt(entryIn('Power', 'Shut down'))).toMatch(/^VM01 is Paused\. This requires a running/);
  });

  it('given a guest without integration components, then it can’t be shut down from outside', async () => {
    opened({ vm: () => ({ integrationServices: false }) });
    click('VM01');
    await waitFor(() =>
      expect(reasonAt(entryIn('Power', 'Shut down'))).toMatch(/has no integration components/),
    );
    expect(reasonAt(entryIn('Power', 'Turn off'))).toBeNull();
  });

  it('given a window that may only watch, then every action says why it can’t be run', () => {
    const { store } = opened();
    act(() => applyStatus(store, { kind: 'read-only', reason: 'Another window has it.' }));
    click('VM01');
    expect(disabled()).toHaveLength(3);
    expect(reasonAt(entryIn('Power', 'Shut down'))).toBe('Another window has it.');
    expect(entry('Show in Overview').getAttribute('aria-disabled')).toBe('false');
  });

  it('given a context menu, then it has the entries of the pane, reasons and all', async () => {
    opened();
    click('VM01');
    await waitFor(() => entry('Power'));
    const inPane = within(pane().getByRole('region', { name: 'VM01' }))
      .getAllByRole('button')
      .slice(1)
      .map((button) => button.textContent);
    fireEvent.contextMenu(line('VM01').firstElementChild!);
    expect(screen.getAllByRole('menuitem').map((item) => item.textContent)).toEqual(
      inPane.with(1, 'Migrate'),
    );
  });

  it('given a right click on another row, then the menu is that row’s', () => {
    const { goTo, vm } = opened();
    click('VM01');
    fireEvent.contextMenu(line('VM02').firstElementChild!);
    fireEvent.click(screen.getByRole('menuitem', { name: 'Show in Overview' }));
    expect(goTo).toHaveBeenCalledWith('overview', vm('VM02'));
  });

  it('given an action, then the datacenter executes it', async () => {
    const { engine, vm } = opened();
    click('VM01');
    fireEvent.click(entryIn('Power', 'Pause'));
    await waitFor(() => expect(engine.world.vms[vm('VM01')].phase.kind).toBe('paused'));
    await waitFor(() => expect(cell('VM01', 'Status')).toBe('Paused'));
  });

  it('given an action that comes too late, then the refusal is shown', async () => {
    const { engine, problems, vm } = opened();
    click('VM01');
    // The frame that tells this window has not come yet.
    accepted(engine, 'turnOffVm', { vm: vm('VM01') });
    fireEvent.click(entryIn('Power', 'Shut down'));
    await waitFor(() => expect(problems.map(({ title }) => title)).toEqual(['Not running']));
  });

  it('given a machine, then only after an outage it offers the tab with its causes', () => {
    const { vm, engine, show } = opened();
    click('VM01');
    expect(pane().queryByText(/^Why/)).toBeNull();
    accepted(engine, 'turnOffVm', { vm: vm('VM01') });
    show();
    fireEvent.click(entry('Why is it down?'));
    expect(details().getByText(`causes of ${vm('VM01')}`)).toBeTruthy();
  });
});

describe('several selected', () => {
  const three = () => {
    const console = opened({ vm: (i) => (i === 1 ? { state: 'off' } : {}) });
    click('VM01');
    click('VM02', { ctrlKey: true });
    click('VM03', { ctrlKey: true });
    return console;
  };

  it.each<[string, 'turnOffVm' | 'resetVm', string]>([
    ['Turn off 2 of 3', 'turnOffVm', 'Turn off 2 virtual machines'],
    ['Reset 2 of 3', 'resetVm', 'Reset 2 virtual machines'],
  ])('given %s, then it asks first, naming how many lose their memory', async (label, kind, button) => {
    const { engine } = three();
    const jobs = () => Object.values(engine.world.jobs).map((job) => job.kind);
    await pane().findByRole('button', { name: 'Migrate 2 of 3…' });
    fireEvent.click(entryIn('Power', label));
    const dialog = within(await screen.findByRole('dialog', { name: button }));
    expect(dialog.getByText('VM01, VM03')).toBeTruthy();
    expect(jobs()).toEqual([]);
    fireEvent.click(dialog.getByRole('button', { name: button }));
    await waitFor(() => expect(jobs()).toEqual([kind, kind]));
  });

  it('given one that is off, then an entry says to how many it applies', async () => {
    three();
    expect(pane().getByRole('button', { name: '3 virtual machines' })).toBeTruthy();
    await waitFor(() => expect(entry('Migrate 2 of 3…')).toBeTruthy());
    expect(entryIn('Power', 'Shut down 2 of 3')).toBeTruthy();
    expect(entryIn('Power', 'Start 1 of 3')).toBeTruthy();
    expect(reasonAt(entryIn('Power', 'Resume'))).toMatch(
      /^Not possible for any of the 3 selected virtual machines\. VM01 is Running/,
    );
    expect(entry('Show in Overview').getAttribute('title')).toBe('Select only one virtual machine.');
  });

  it('given an action before its entry has a count, then it goes to those that it applies to, and nothing is refused', async () => {
    const { engine, problems, vm } = three();
    fireEvent.click(entryIn('Power', 'Pause'));
    await waitFor(() => expect(entry('Resume 2 of 3')).toBeTruthy());
    expect(engine.world.vms[vm('VM03')].phase.kind).toBe('paused');
    expect(engine.world.vms[vm('VM02')].phase.kind).toBe('off');
    expect(problems).toEqual([]);
  });

  it('given the newest one added, then the details are about it', () => {
    three();
    expect(details().getByRole('tablist', { name: 'Details of VM03' })).toBeTruthy();
  });

  it('given Ctrl+A, then all are selected, and the details stay with the one they were about', () => {
    opened();
    click('VM02');
    act(() => grid().focus());
    fireEvent.keyDown(grid(), { key: 'a', ctrlKey: true });
    expect(pane().getByRole('button', { name: '4 virtual machines' })).toBeTruthy();
    expect(details().getByRole('heading', { name: 'VM02 (1 of 4)' })).toBeTruthy();
  });
});
