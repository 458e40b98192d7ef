import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { Shape } from '../../../simulation/engine/testing/datacenters.ts';
import { accepted, hostNamed, kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { applyStatus } from '../../store/datacenter-store.ts';
import { hostRows } from '../../store/selectors/hosts/host-rows.ts';
import { writeStored } from '../../ui/stored.ts';
import { entryIn, menuFaults, reasonAt } from '../../ui/testing/menus.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { hostActions } from './actions/host-actions.ts';
import { HostsView } from './hosts-view.tsx';

beforeEach(() => writeStored('failover-lab.grid.hosts', null));
afterEach(cleanup);

type Place = { selected?: string; tab?: string; query?: string; within?: string };

const opened = (shape: Shape = { nodes: 4, vmsPerNode: 2 }) => {
  const console = openConsole(shape);
  const callbacks = {
    goTo: vi.fn<ViewProps['goTo']>(),
    onSelect: vi.fn<ViewProps['onSelect']>(),
    onTab: vi.fn<ViewProps['onTab']>(),
    onQuery: vi.fn<ViewProps['onQuery']>(),
    onKill: vi.fn<(host: HostId | null) => void>(),
    onHeal: vi.fn<(host: HostId) => void>(),
    onInject: vi.fn<(on: string | null) => void>(),
    onCommand: vi.fn<(name: string, on: string | null) => void>(),
  };
  const slots = {
    charts: () => null,
    performance: (of: string) => <p>charts of {of}</p>,
    events: (about: string) => <p>events of {about}</p>,
    migrate: (vms: readonly string[], to: string) => (
      <p>
        {vms.join()} back to {to}
      </p>
    ),
  };
  const look = ({ selected, tab, query, within: chosen }: Place = {}) => {
    cleanup();
    console.render(
      <HostsView
        {...callbacks}
        slots={{ ...slots, validation: (cluster) => <p>Validation of {cluster}</p> }}
        selected={selected ?? null}
        tab={tab ?? 'overview'}
        query={query ?? ''}
        within={chosen ?? null}
      />,
    );
  };
  const host = (name: string) => hostNamed(console.engine, name);
  const killNode = (name: string) => {
    kill(console.engine, name);
    console.show();
  };
  return { ...console, ...callbacks, look, host, killNode };
};

const grid = () => screen.getByRole('grid', { name: 'Hosts' });
const titles = () =>
  within(grid())
    .getAllByRole('columnheader')
    .map((header) => header.textContent);
const rowOf = (name: string) => screen.getByRole('gridcell', { name }).closest<HTMLElement>('[role=row]')!;
const cells = (name: string) =>
  within(rowOf(name))
    .getAllByRole('gridcell')
    .map((cell) => cell.textContent);
const pane = () => within(screen.getByRole('complementary', { name: 'Actions' }));
const details = () => within(screen.getByRole('region', { name: 'Details' }));
const action = (label: string) =>
  pane().queryByRole('button', { name: label }) ??
  entryIn(
    /^(Evict|Force)/.test(label)
      ? 'More actions'
      : /^(Validate|Configure|Add node)/.test(label)
        ? 'CLUSTER1'
        : 'Power',
    label,
  );
const reasonOf = (label: string) => reasonAt(action(label));
const valueOf = (name: string) =>
  details().getByText(name, { selector: 'dt, dt *' }).closest('dt')?.nextElementSibling?.textContent;
const table = (name: string) =>
  within(details().getByRole('table', { name }))
    .getAllByRole('row')
    .slice(1)
    .map((row) => [...row.children].map((cell) => cell.textContent));

describe('the grid', () => {
  it('given a first visit, then it has the console’s columns and words', () => {
    const { look } = opened();
    look({ within: 'cluster:1' });
    expect(titles()).toEqual([
      'Name',
      'Status',
      'Node State',
      'Job Status',
      'Host Cluster',
      'VMs',
      'CPU',
      'Used Memory',
      'Available Memory',
      'Total Memory',
      'Processors',
      'Installation',
      expect.stringMatching(/^Memory/),
    ]);
    expect(cells('NODE1')).toEqual([
      'NODE1',
      'OK',
      'Up',
      '',
      'CLUSTER1',
      '2',
      '3 %',
      '6.1 GB',
      '25.9 GB',
      '32 GB',
      '16',
      'Full installation',
      expect.stringContaining('25.9 GB free'),
    ]);
  });

  it('given hosts in every state, then status, node and last job say so', () => {
    const { engine, look, host, killNode, runUntil, show } = opened();
    killNode('NODE2');
    accepted(engine, 'pauseNode', { host: host('NODE3') });
    show();
    runUntil(20_000);
    look({ within: 'cluster:1' });
    expect(cells('NODE2').slice(1, 3)).toEqual(['Not Responding', 'Down']);
    expect(cells('NODE3').slice(1, 4)).toEqual(['Node Paused', 'Paused', 'Completed']);
  });

  it('given a cluster whose quorum is lost, then the status of its powered hosts is that of their nodes', () => {
    const { look, killNode, runUntil } = opened({ nodes: 2, vmsPerNode: 1, quorumModel: 'NM' });
    killNode('NODE2');
    runUntil(10_000);
    look({ within: 'cluster:1' });
    expect(cells('NODE1').slice(1, 3)).toEqual(['Node Down', 'Down']);
  });

  it('given a choice in the tree, then the rows are those of that cluster or that host', () => {
    const { look, host, engine } = opened();
    look({ within: Object.keys(engine.world.clusters)[0] });
    expect(within(grid()).getAllByRole('row')).toHaveLength(5);
    look({ within: host('NODE2') });
    expect(within(grid()).getAllByRole('row')).toHaveLength(2);
    expect(details().getByRole('tablist', { name: 'Details of NODE2' })).toBeTruthy();
  });

  it('given a text to look for, then only hosts that have it are there, and typing is reported', () => {
    const { look, onQuery } = opened();
    look({ query: 'NODE3' });
    expect(within(grid()).getAllByRole('row')).toHaveLength(2);
    fireEvent.change(screen.getByRole('searchbox', { name: 'Filter' }), { target: { value: 'x' } });
    expect(onQuery).toHaveBeenCalledWith('x');
  });

  it('given a click on a row, then that host goes into the address', () => {
    const { look, host, onSelect } = opened();
    look({ within: 'cluster:1' });
    fireEvent.click(rowOf('NODE2'));
    expect(onSelect).toHaveBeenCalledWith(host('NODE2'));
  });
});

describe('actions', () => {
  it('given all hosts, then the first is selected, and a double click shows the virtual machines of a host', () => {
    const { look, host, onSelect, goTo } = opened();
    look();
    expect(onSelect).toHaveBeenCalledExactlyOnceWith(host('NODE1'));
    fireEvent.doubleClick(rowOf('NODE2'));
    expect(goTo).toHaveBeenCalledWith('virtual-machines', null, null, host('NODE2'));
  });

  it('given any state of power, node and maintenance, then no menu has more than 12 entries, each with an icon', () => {
    const { store, ...rest } = opened();
    const callback = vi.fn<() => Promise<boolean>>();
    const callbacks = {
      ...rest,
      onPause: callback,
      onBringBack: callback,
      onEvacuate: callback,
      onMaintain: callback,
    };
    const { tables } = store.getState();
    const context = {
      clusters: [...tables.clusters.values()],
      faults: [],
      state: store.getState(),
      order: callback,
      callbacks,
      readOnly: undefined,
    };
    for (const power of ['on', 'off', 'booting'] as const)
      for (const node of ['Up', 'Down', 'Paused', 'Joining', null] as const)
        for (const maintenance of ['starting', 'on', null] as const)
          expect(
            menuFaults(hostActions({ ...hostRows(store)[0], power, node, maintenance }, context)),
          ).toEqual([]);
  });

  it('given a node that is Up, then it can be paused and killed, and has no power to restore', () => {
    const { look, host, onKill } = opened();
    look({ selected: host('NODE1') });
    expect(reasonOf('Pause node…')).toBeNull();
    expect(pane().queryByText('Restore power')).toBeNull();
    fireEvent.click(action('Kill (power loss)…'));
    expect(onKill).toHaveBeenCalledWith(host('NODE1'));
  });

  it('given a dead node, then only its power can be restored', async () => {
    const { look, host, killNode, runUntil, onHeal } = opened();
    killNode('NODE2');
    runUntil(20_000);
    look({ selected: host('NODE2') });
    await expect
      .poll(() => reasonOf('Pause node…'))
      .toMatch(/^NODE2 is Down\. Only a node that is Up can be paused\./);
    expect(pane().queryByText('Kill (power loss)…')).toBeNull();
    fireEvent.click(action('Restore power'));
    expect(onHeal).toHaveBeenCalledWith(host('NODE2'));
  });

  it('given a cluster with quorum, then a node can be evicted and nothing needs to be forced; without, the other way', async () => {
    const { look, host, onCommand, goTo, killNode, runUntil } = opened();
    look({ selected: host('NODE1') });
    fireEvent.click(action('Validate This Cluster'));
    expect(goTo).toHaveBeenCalledWith('hosts', null, 'validation', 'cluster:1');
    fireEvent.click(action('Evict node…'));
    expect(onCommand).toHaveBeenCalledWith('evictNode', host('NODE1'));
    await expect
      .poll(() => reasonOf('Force quorum…'))
      .toMatch(/^The cluster service on NODE1 is already running/);
    fireEvent.click(action('Configure cluster quorum settings…'));
    expect(onCommand).toHaveBeenCalledWith('changeQuorum', 'cluster:1');
    expect(reasonOf('Add node…')).toBe('Every host is already a node of a cluster. Add a host first.');
    for (const name of ['NODE2', 'NODE3', 'NODE4']) killNode(name);
    runUntil(60_000);
    await expect.poll(() => reasonOf('Force quorum…')).toBeNull();
    fireEvent.click(action('Force quorum…'));
    expect(onCommand).toHaveBeenCalledWith('forceQuorum', host('NODE1'));
    expect(reasonOf('Evict node…')).toMatch(/^CLUSTER1 has no quorum/);
    expect(reasonOf('Configure cluster quorum settings…')).toMatch(/^CLUSTER1 has no quorum/);
  });

  it('given a window that may only watch, then every action says so', () => {
    const { look, store, host } = opened();
    act(() => applyStatus(store, { kind: 'read-only', reason: 'Another window has it.' }));
    look({ selected: host('NODE1') });
    for (const label of ['Pause node…', 'Start host', 'Kill (power loss)…'])
      expect(reasonOf(label)).toBe('Another window has it.');
    expect(reasonOf('Show in Overview')).toBeNull();
  });

  it('given a right click, then the menu offers what the actions pane offers', () => {
    const { look, host } = opened();
    look({ selected: host('NODE2') });
    const listed = within(screen.getByRole('region', { name: 'NODE2' }))
      .getAllByRole('button')
      .slice(1)
      .map((button) => button.textContent);
    fireEvent.contextMenu(rowOf('NODE2'));
    expect(screen.getAllByRole('menuitem').map((entry) => entry.textContent)).toEqual(listed);
  });

  it('given Pause, then the dialog says what it means and costs, and the node is paused on the second click', async () => {
    const { look, host, show, engine } = opened({ nodes: 2, vmsPerNode: 2 });
    look({ selected: host('NODE2') });
    fireEvent.click(action('Pause node…'));
    const dialog = within(screen.getByRole('dialog', { name: 'Pause NODE2' }));
    expect(dialog.getByText(/keeps its vote and its groups, which continue to run/)).toBeTruthy();
    expect(
      await dialog.findByText(/There is not enough memory to tolerate the loss of a node\. If NODE1 is lost/),
    ).toBeTruthy();
    fireEvent.click(dialog.getByRole('button', { name: 'Pause NODE2' }));
    await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
    show();
    expect(engine.world.nodes['node:2'].paused).toBe(true);
    expect(cells('NODE2')[2]).toBe('Paused');
  });

  it('given a 2008 cluster, then maintenance mode says what is saved, starts on the second click, and can be stopped', async () => {
    const { look, host, runUntil } = opened({ nodes: 2, vmsPerNode: 2, jitter: false });
    look({ selected: host('NODE2') });
    fireEvent.click(action('Start maintenance mode…'));
    const dialog = within(await screen.findByRole('dialog', { name: 'Start maintenance mode on NODE2' }));
    const rows = within(await dialog.findByRole('table', { name: 'Virtual machines running on NODE2' }));
    expect(
      rows.getByRole('row', { name: /^VM02 State is saved .* Until it is started again$/ }),
    ).toBeTruthy();
    fireEvent.click(dialog.getByRole('button', { name: 'Start maintenance mode on NODE2' }));
    await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
    await expect.poll(() => reasonOf('Stop maintenance mode')).toMatch(/^NODE2 is entering maintenance mode/);
    runUntil(120_000);
    expect(cells('NODE2').slice(1, 4)).toEqual(['In Maintenance Mode', 'Up', 'Completed']);
    expect(valueOf('Maintenance mode')).toMatch(
      /^Since 08:00:\d\d: no virtual machines are placed on the host$/,
    );
    await expect.poll(() => reasonOf('Stop maintenance mode')).toBeNull();
    fireEvent.click(action('Stop maintenance mode'));
    await waitFor(() => expect(cells('NODE2')[1]).toBe('OK'));
  });

  it('given a node of R2, when it is emptied, then it parks all but two of its processors and draws less', async () => {
    const { engine, look, host, runUntil, show, onCommand } = opened({
      nodes: 2,
      vmsPerNode: 3,
      os: '2008R2',
      vm: () => ({ app: 'sql-server', vcpus: 4 }),
    });
    const watts = () => Number(/^\d+/.exec(valueOf('Power consumption')!)![0]);
    look({ selected: host('NODE1') });
    await waitFor(() => expect(valueOf('Power plan')).toBe('Balanced'));
    const [before, parked] = [watts(), valueOf('Parked')];
    accepted(engine, 'evacuateNode', { host: host('NODE1') });
    runUntil(900_000);
    expect(parked).not.toBe('14 of 16');
    expect(valueOf('Parked')).toBe('14 of 16');
    expect(watts()).toBeLessThan(before);
    accepted(engine, 'changePowerPlan', { host: host('NODE1'), plan: 'highPerformance' });
    show();
    expect([valueOf('Power plan'), valueOf('Parked')]).toEqual(['High performance', '0 of 16']);
    fireEvent.click(action('Change power plan…'));
    expect(onCommand).toHaveBeenCalledWith('changePowerPlan', host('NODE1'));
  });

  it('given a node of 2008, then it parks nothing, and the action says why', async () => {
    const { look, host } = opened({ nodes: 2, vmsPerNode: 1 });
    look({ selected: host('NODE1') });
    await waitFor(() =>
      expect(valueOf('Parked')).toBe('None: Core Parking requires Windows Server 2008 R2 or later'),
    );
    await expect
      .poll(() => reasonOf('Change power plan…'))
      .toMatch(/^NODE1 runs Windows Server 2008, so its power plan has no effect/);
  });

  it('given a cluster, then what its nodes draw is one sum', async () => {
    const { look } = opened({ nodes: 2, vmsPerNode: 1, os: '2008R2' });
    look({ within: 'cluster:1' });
    await waitFor(() => expect(valueOf('Parked')).toBe('28 of 32 logical processors'));
    expect(valueOf('Power consumption')).toMatch(/^5\d\d W for all nodes together$/);
  });

  it('given a machine that is not highly available, then the forecast of an evacuation says that it stays', async () => {
    const vm = (i: number) => (i === 0 ? { highlyAvailable: false } : {});
    const { look, host } = opened({ nodes: 2, vmsPerNode: 2, jitter: false, vm });
    look({ selected: host('NODE1') });
    fireEvent.click(action('Evacuate node…'));
    const dialog = within(await screen.findByRole('dialog', { name: 'Evacuate NODE1' }));
    expect(await dialog.findByText(/will run no highly available virtual machines after/)).toBeTruthy();
    expect(dialog.getByText(/^VM01 is not highly available and stays on NODE1\./)).toBeTruthy();
  });

  it('given the dialog of an evacuation, when that would be refused, then it says so and predicts no job', async () => {
    const { look, host, engine, runUntil } = opened({ nodes: 3, vmsPerNode: 1, jitter: false });
    look({ selected: host('NODE2') });
    fireEvent.click(action('Evacuate node…'));
    const dialog = within(await screen.findByRole('dialog', { name: 'Evacuate NODE2' }));
    accepted(engine, 'evacuateNode', { host: host('NODE2') });
    runUntil(1_000);
    expect(await dialog.findByText(/^NODE2 cannot be evacuated now\. /)).toBeTruthy();
    expect(dialog.queryByText(/This job will fail/)).toBeNull();
  });

  it('given a stopped machine and a cluster that needs every vote, then the dialog of an evacuation says both', async () => {
    const vm = (i: number) => (i === 0 ? { state: 'off' as const } : {});
    const { look, host } = opened({ nodes: 2, vmsPerNode: 2, quorumModel: 'NM', jitter: false, vm });
    look({ selected: host('NODE1') });
    fireEvent.click(action('Evacuate node…'));
    expect(await screen.findByText(/^CLUSTER1 needs NODE1 for quorum now/)).toBeTruthy();
    expect(screen.getByText(/^NODE1 will run no virtual machines after/)).toBeTruthy();
    expect(screen.getByText('The evacuation does not move VM01, which is not running.')).toBeTruthy();
  });

  it('given a machine that users cannot reach, then an evacuation promises no short downtime', async () => {
    const { look, host, engine, runUntil } = opened({ nodes: 2, vmsPerNode: 1, jitter: false });
    accepted(engine, 'injectFault', { fault: { kind: 'appCrash', vm: 'vm:1' } });
    runUntil(1_000);
    look({ selected: host('NODE1') });
    fireEvent.click(action('Evacuate node…'));
    expect(await screen.findByRole('row', { name: /^VM01 Quick .* Already unavailable$/ })).toBeTruthy();
  });

  it('given a node that is being evicted, then an evacuation skips its machines, and none fails', async () => {
    const { look, host, engine, runUntil } = opened({ nodes: 3, vmsPerNode: 3, jitter: false });
    look({ selected: host('NODE1') });
    fireEvent.click(action('Evacuate node…'));
    accepted(engine, 'evictNode', { host: host('NODE1') });
    runUntil(1_000);
    await screen.findAllByText(/^Skipped: /);
    expect(screen.queryByText(/^Fails: /)).toBeNull();
  });

  it('given a migration in progress on the target, then the wait for it is a phase of its own', async () => {
    const { look, host, engine, runUntil } = opened({ nodes: 3, vmsPerNode: 1, os: '2008R2', jitter: false });
    accepted(engine, 'liveMigrate', { vm: 'vm:1', to: host('NODE3') });
    runUntil(1_000);
    look({ selected: host('NODE2') });
    fireEvent.click(action('Evacuate node…'));
    expect(await screen.findByRole('img', { name: /^Course of the job: Waiting .*, VM02 / })).toBeTruthy();
  });

  it('given a paused node without machines, then the dialog of an evacuation says both', async () => {
    const { look, host, engine, runUntil } = opened({ nodes: 2, vmsPerNode: 0 });
    accepted(engine, 'pauseNode', { host: host('NODE2') });
    runUntil(1_000);
    look({ selected: host('NODE2') });
    fireEvent.click(action('Evacuate node…'));
    expect(
      await screen.findByText(/^NODE2 is already paused\. No virtual machine is running on it\.$/),
    ).toBeTruthy();
    expect(await screen.findByText(/until you resume it/)).toBeTruthy();
  });

  it('given an update, which resumes nodes by itself, then no lasting pause is promised', async () => {
    const { look, host, engine, runUntil } = opened({ nodes: 2, vmsPerNode: 1 });
    accepted(engine, 'updateCluster', { cluster: 'cluster:1', updates: 'next', afterward: 'spread' });
    runUntil(240_000);
    look({ selected: host('NODE1') });
    fireEvent.click(action('Evacuate node…'));
    expect(await screen.findByText(/^NODE1 is already paused\. /)).toBeTruthy();
    await waitFor(() => expect(screen.queryByText('Calculating the forecast…')).toBeNull());
    expect(screen.queryByText(/until you resume it/)).toBeNull();
  });

  it('given a node of 2008, then it is evacuated on the second click, and paused', async () => {
    const { look, host, runUntil } = opened({ nodes: 3, vmsPerNode: 1, jitter: false });
    look({ selected: host('NODE2') });
    fireEvent.click(action('Evacuate node…'));
    const dialog = within(await screen.findByRole('dialog', { name: 'Evacuate NODE2' }));
    expect(
      await dialog.findByRole('row', { name: /^VM02 Quick migration to NODE1 4\.5 of 5 stars (\d+ s) \1$/ }),
    ).toBeTruthy();
    fireEvent.click(dialog.getByRole('button', { name: 'Evacuate NODE2' }));
    await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
    await expect
      .poll(() => reasonOf('Evacuate node…'))
      .toMatch(/^The virtual machines of NODE2 are moving to other nodes\./);
    expect(cells('NODE2')[1]).toBe('Evacuating');
    runUntil(5_000);
    expect(table('Leaving NODE2')).toEqual([['VM02', 'NODE1', 'Migrating', '5 s']]);
    runUntil(180_000);
    expect(cells('NODE2').slice(1, 6)).toEqual(['Node Paused', 'Paused', 'Completed', 'CLUSTER1', '0']);
    await expect.poll(() => reasonOf('Bring machines back…')).toMatch(/^NODE2 is Paused.*[Rr]esume/);
    fireEvent.click(action('Resume node'));
    expect(await screen.findByText(`vm:2 back to ${host('NODE2')}`)).toBeTruthy();
  });

  it('given a 2008 cluster, then the dialog of maintenance mode leads to the evacuation', async () => {
    const { look, host } = opened({ nodes: 2, vmsPerNode: 1 });
    look({ selected: host('NODE2') });
    fireEvent.click(action('Start maintenance mode…'));
    fireEvent.click(await screen.findByRole('button', { name: 'Evacuate instead…' }));
    expect(await screen.findByRole('dialog', { name: 'Evacuate NODE2' })).toBeTruthy();
  });

  it('given a host to be worked on, then it is shut down, restarted and started from its actions', async () => {
    const { look, host, onCommand, engine, runUntil } = opened({ nodes: 3, vmsPerNode: 1 });
    look({ selected: host('NODE2') });
    await expect.poll(() => reasonOf('Start host')).toMatch(/^NODE2 is on/);
    fireEvent.click(action('Shut down host…'));
    fireEvent.click(action('Restart host…'));
    expect(onCommand.mock.calls).toEqual([
      ['shutDownHost', host('NODE2')],
      ['restartHost', host('NODE2')],
    ]);
    accepted(engine, 'shutDownHost', { host: host('NODE2') });
    runUntil(300_000);
    await expect.poll(() => reasonOf('Start host')).toBeNull();
    fireEvent.click(action('Start host'));
    await waitFor(() => expect(engine.world.hosts[host('NODE2')].power.kind).toBe('booting'));
  });

  it('given an R2 cluster without room elsewhere, then the dialog says who stays, why, and that the job will fail', async () => {
    const { look, host } = opened({ nodes: 2, vmsPerNode: 2, os: '2008R2', ramMB: 10_240 });
    look({ selected: host('NODE2') });
    fireEvent.click(action('Start maintenance mode…'));
    const dialog = within(await screen.findByRole('dialog', { name: 'Start maintenance mode on NODE2' }));
    expect(await dialog.findAllByText('Stays: NODE1 does not have enough memory')).toHaveLength(2);
    expect(
      dialog.getByText(
        /^This job will fail, and report that .+ could not be moved\. NODE2 will stay in service/,
      ),
    ).toBeTruthy();
  });

  it('given machines are to be migrated, when the node is evicted meanwhile, then they are not saved instead without a choice', async () => {
    const { look, host, engine, runUntil, problems } = opened({ nodes: 4, vmsPerNode: 1, os: '2008R2' });
    look({ selected: host('NODE2') });
    fireEvent.click(action('Start maintenance mode…'));
    const dialog = within(await screen.findByRole('dialog', { name: 'Start maintenance mode on NODE2' }));
    const way = (name: RegExp) => dialog.getByRole<HTMLInputElement>('radio', { name });
    const start = () =>
      fireEvent.click(dialog.getByRole('button', { name: 'Start maintenance mode on NODE2' }));
    expect(way(/^Live migrate/).checked).toBe(true);
    accepted(engine, 'evictNode', { host: host('NODE2') });
    runUntil(60_000);
    expect(way(/^Live migrate/).checked).toBe(true);
    start();
    await waitFor(() =>
      expect(problems).toMatchObject([{ message: expect.stringMatching(/NODE2 is not a node/) }]),
    );
    expect(engine.world.hosts[host('NODE2')].maintenance).toBeNull();
    fireEvent.click(way(/^Save/));
    start();
    await waitFor(() => expect(engine.world.hosts[host('NODE2')].maintenance).not.toBeNull());
  });

  it('given a paused node, when it is resumed, then it is Up again', async () => {
    const { look, host, engine, show } = opened();
    accepted(engine, 'pauseNode', { host: host('NODE3') });
    show();
    look({ selected: host('NODE3') });
    fireEvent.click(action('Resume node'));
    await waitFor(() => expect(cells('NODE3')[2]).toBe('Up'));
  });
});

describe('host groups', () => {
  it('given a cluster in a group below the chosen one, then its nodes are listed; a deleted group is left', () => {
    const { look, engine, show, goTo, onCommand } = opened();
    accepted(engine, 'createHostGroup', { name: 'Berlin', parent: null });
    accepted(engine, 'createHostGroup', { name: 'Rack 1', parent: 'hostGroup:1' });
    accepted(engine, 'createHostGroup', { name: 'Paris', parent: null });
    accepted(engine, 'moveCluster', { cluster: 'cluster:1', to: 'hostGroup:2' });
    show();
    look({ within: 'hostGroup:1' });
    expect(rowOf('NODE4')).toBeTruthy();
    expect([valueOf('Host groups'), valueOf('Clusters'), valueOf('Hosts')]).toEqual([
      'Rack 1',
      'CLUSTER1',
      '4',
    ]);
    expect(reasonOf('Create cluster…')).toBe('Every host is already a node of a cluster. Add hosts first.');
    look({ within: 'hostGroup:3' });
    expect(screen.getByText('Paris has no hosts')).toBeTruthy();
    fireEvent.click(action('Add host…'));
    expect(onCommand).toHaveBeenCalledWith('addHost', 'hostGroup:3');
    accepted(engine, 'deleteHostGroup', { hostGroup: 'hostGroup:3' });
    show();
    expect(goTo).toHaveBeenCalledWith('hosts');
  });
});

describe('the details of a cluster', () => {
  it('given a cluster in the tree, then its quorum is shown vote by vote', () => {
    const { look } = opened();
    look({ within: 'cluster:1' });
    expect(details().getByText('CLUSTER1 has 2 votes to spare')).toBeTruthy();
    expect(valueOf('Model')).toBe('Node and Disk Majority');
    expect(valueOf('Votes')).toBe('5 of 5');
    expect(valueOf('Fault tolerance')).toBe('Can lose 2 more votes');
    expect(valueOf('Core group')).toMatch(/^On NODE\d$/);
    expect(valueOf('Heartbeat')).toMatch(/^every 1 s; a node counts as lost after 5/);
    expect(valueOf('Witness')).toBe('Witness, owned by NODE1, 1 vote');
    expect(table('Votes of CLUSTER1')).toEqual([
      ['NODE1', 'Up', 'Yes'],
      ['NODE2', 'Up', 'Yes'],
      ['NODE3', 'Up', 'Yes'],
      ['NODE4', 'Up', 'Yes'],
      ['Witness disk', 'Online', 'Yes'],
    ]);
  });

  it('given a lost node, then its vote is missing and the sentence counts on', () => {
    const { look, killNode, runUntil } = opened();
    killNode('NODE4');
    runUntil(20_000);
    look({ within: 'cluster:1' });
    expect(valueOf('Votes')).toBe('4 of 5');
    expect(table('Votes of CLUSTER1')[3]).toEqual(['NODE4', 'Down', 'No']);
    expect(details().getByText('CLUSTER1 has 1 vote to spare')).toBeTruthy();
  });

  it('given hosts with room, then the reserve is OK; given full ones, then it is over-committed', async () => {
    opened({ nodes: 4, vmsPerNode: 2 }).look({ within: 'cluster:1' });
    await waitFor(() => expect(valueOf('Cluster reserve')).toBe('OK (reserve: 1 node)'));
    cleanup();
    opened({ nodes: 2, vmsPerNode: 3, ramMB: 8_192 }).look({ within: 'cluster:1' });
    await waitFor(() => expect(valueOf('Cluster reserve')).toBe('Over-committed (reserve: 1 node)'));
    expect(valueOf('Node failures')).toMatch(
      /^There is not enough memory to tolerate the loss of a node\. If NODE1 is lost/,
    );
  });

  it('given a failover under way, then VMs that are not yet back need their room too', async () => {
    const { look, killNode, runUntil } = opened({ nodes: 3, vmsPerNode: 2, ramMB: 8_192 });
    killNode('NODE3');
    runUntil(6_000);
    look({ within: 'cluster:1' });
    await waitFor(() => expect(valueOf('Cluster reserve')).toBe('Over-committed (reserve: 1 node)'));
    runUntil(300_000);
    await waitFor(() => expect(valueOf('Cluster reserve')).toBe('Over-committed (reserve: 1 node)'));
  });

  it('given Networks, then each has its role, and which carry heartbeats', () => {
    const { look, onCommand } = opened();
    look({ within: 'cluster:1', tab: 'networks' });
    expect(table('Networks of CLUSTER1')).toEqual([
      [
        'Public',
        'Up',
        'Cluster and clients Change the role of Public…',
        'Yes',
        'Management',
        '10.0.0.0/24',
        '4 of 4',
      ],
      [
        'Private',
        'Up',
        'Cluster only Change the role of Private…',
        'Yes',
        'Heartbeat',
        '10.0.1.0/24',
        '4 of 4',
      ],
    ]);
    expect(
      details().getByText(
        /every 1 s over every network that the cluster uses\. A node counts as lost when 5 heartbeats in a row/,
      ),
    ).toBeTruthy();
    fireEvent.click(details().getByRole('button', { name: /role of Private/ }));
    fireEvent.click(details().getByRole('button', { name: 'Change heartbeat settings…' }));
    expect(onCommand.mock.calls).toEqual([
      ['changeNetworkRole', 'network:2'],
      ['configureHeartbeat', 'cluster:1'],
    ]);
  });

  it('given an adapter that has failed for five heartbeats, then its network names the interface', () => {
    const { look, engine, show } = opened();
    accepted(engine, 'injectFault', {
      fault: { kind: 'nicFailure', host: 'host:2', network: 'network:2', adapter: 'all' },
    });
    engine.runUntil(5_000);
    show();
    look({ within: 'cluster:1', tab: 'networks' });
    expect(table('Networks of CLUSTER1').map((row) => row[1])).toEqual(['Up', 'UpNODE2 failed']);
  });

  it('given Services and Applications, then the resources of a group stand above what they depend on, with its actions', async () => {
    const { look, onCommand } = opened();
    look({ within: 'cluster:1', tab: 'services' });
    expect(table('Resources of VM01').map((row) => row.slice(1, 3))).toEqual([
      ['Online', 'Configuration VM01Disk LUN01'],
      ['Online', 'Disk LUN01'],
      ['Online', 'Nothing'],
    ]);
    await waitFor(() =>
      expect(reasonAt(details().getByRole('button', { name: 'Bring online…' }))).toMatch(
        /^VM01 is already Online\./,
      ),
    );
    fireEvent.click(details().getByRole('button', { name: 'Move…' }));
    expect(onCommand).toHaveBeenCalledWith('moveGroup', 'group:2');
  });

  it('given the witness, then its disk is one click away', () => {
    const { look, engine, goTo } = opened();
    look({ within: 'cluster:1' });
    fireEvent.click(details().getByText('Witness', { selector: '.ui-link' }));
    const lun = Object.values(engine.world.luns).find(({ witness }) => witness);
    expect(goTo).toHaveBeenCalledWith('storage', lun!.id);
  });
});

describe('since when a node is in its state', () => {
  type Opened = ReturnType<typeof opened>;
  const pauseAt10 = ({ engine, host, runUntil }: Opened) => {
    runUntil(10_000);
    accepted(engine, 'pauseNode', { host: host('NODE2') });
  };
  it.each<[string, (it: Opened) => void, string]>([
    ['paused', pauseAt10, 'Paused since 08:00:10'],
    [
      'paused, then without power for a while',
      (it) => {
        pauseAt10(it);
        it.runUntil(20_000);
        const { fault } = kill(it.engine, 'NODE2');
        it.runUntil(60_000);
        accepted(it.engine, 'healFault', { fault });
      },
      'Paused since 08:00:10',
    ],
    [
      'paused and resumed',
      (it) => {
        pauseAt10(it);
        it.runUntil(20_000);
        accepted(it.engine, 'resumeNode', { host: it.host('NODE2') });
      },
      'Up since 08:00:00',
    ],
    [
      'down',
      (it) => {
        it.runUntil(30_000);
        accepted(it.engine, 'injectFault', { fault: { kind: 'clusterServiceKill', host: it.host('NODE2') } });
        it.runUntil(45_000);
      },
      'Down since 08:00:30',
    ],
  ])('given one that is %s, then the details say when that began', (_, change, says) => {
    const it = opened();
    change(it);
    if (!says.startsWith('Down')) it.runUntil(900_000);
    it.look({ selected: it.host('NODE2') });
    expect(valueOf('Node state')).toBe(says);
  });
});

describe('the details of a host', () => {
  it('given a host, then power, memory, processor, node and adapters are shown', () => {
    const { look, host } = opened();
    look({ selected: host('NODE2') });
    expect(valueOf('Power')).toMatch(/^On since 08:00:00/);
    expect(valueOf('Memory')).toMatch(/^6\.1 GB of 32 GB25\.9 GB available/);
    expect(valueOf('Processor')).toBe('Intel Xeon 7300, 16 logical processors');
    expect(valueOf('Node state')).toBe('Up since 08:00:00');
    expect(valueOf('Fabric')).toBe('iSCSI, 1 Gbit/s');
    expect(table('Network adapters')).toEqual([
      ['Public', 'Management', 'Public', 'Up'],
      ['Private', 'Heartbeat', 'Private', 'Up'],
    ]);
  });

  it('given a host without power, then its adapters and its memory say so', () => {
    const { look, host, killNode } = opened();
    killNode('NODE2');
    look({ selected: host('NODE2') });
    expect(valueOf('Power')).toMatch(/^Off since 08:00:00/);
    expect(valueOf('Memory')).toBe('32 GB, none in use');
    expect(table('Network adapters')[0]?.[3]).toBe('No link');
  });

  it('given its virtual machines, then each leads to its own view', () => {
    const { look, host, engine, goTo } = opened();
    look({ selected: host('NODE2'), tab: 'vms' });
    expect(table('Virtual machines on NODE2').map(([name, status]) => [name, status])).toEqual([
      ['VM02', 'Running'],
      ['VM06', 'Running'],
    ]);
    fireEvent.click(details().getByRole('button', { name: 'VM06' }));
    expect(goTo).toHaveBeenCalledWith('virtual-machines', vmNamed(engine, 'VM06'));
  });

  it('given its storage, then the LUNs that it owns are shown, the witness too', () => {
    const { look, host } = opened();
    look({ selected: host('NODE1'), tab: 'storage' });
    expect(table('LUNs of NODE1').map(([name, owned]) => [name, owned])).toEqual([
      ['Witness', 'Yes'],
      ['LUN01', 'Yes'],
      ['LUN05', 'Yes'],
    ]);
  });

  it('given the last tabs, then the charts and events are those of that host', () => {
    const { look, host } = opened();
    look({ selected: host('NODE1'), tab: 'performance' });
    expect(details().getByText(`charts of ${host('NODE1')}`)).toBeTruthy();
    look({ selected: host('NODE1'), tab: 'events' });
    expect(details().getByText(`events of ${host('NODE1')}`)).toBeTruthy();
  });
});
