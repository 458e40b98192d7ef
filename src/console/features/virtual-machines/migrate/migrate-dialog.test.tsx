import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { accepted, hostNamed, inject, kill, vmNamed } from '../../../../simulation/engine/testing/run.ts';
import type { HostId } from '../../../../simulation/domain/ids.ts';
import type { Engine } from '../../../../simulation/engine/engine.ts';
import type { Shape } from '../../../../simulation/engine/testing/datacenters.ts';
import { applyStatus } from '../../../store/datacenter-store.ts';
import { vmRows } from '../../../store/selectors/vms/vm-rows.ts';
import { openConsole } from '../../faults/testing/console.tsx';
import { MigrateDialog } from './migrate-dialog.tsx';

afterEach(cleanup);

const opened = async (
  names: string[],
  shape: Partial<Shape> = {},
  prepare: (engine: Engine) => void = () => undefined,
  to?: string,
) => {
  const console = openConsole({ nodes: 4, vmsPerNode: 1, ...shape });
  const { engine } = console;
  accepted(engine, 'pauseNode', { host: hostNamed(engine, 'NODE4') });
  prepare(engine);
  console.show();
  const onClose = vi.fn<() => void>();
  const vms = names.map((name) => vmNamed(engine, name));
  console.render(<MigrateDialog vms={vms} to={to ? hostNamed(engine, to) : undefined} onClose={onClose} />);
  await screen.findByRole('table', { name: 'Target' });
  await console.answered();
  return { ...console, onClose, host: (name: string) => hostNamed(engine, name), vms };
};

const cutStorage = (engine: Engine, host: HostId): void => {
  inject(engine, { kind: 'storagePathLoss', host, path: 'active' });
  engine.runUntil(5 * 60_000);
};
const loseNetwork = (engine: Engine, host: HostId): void =>
  void inject(engine, { kind: 'virtualNetworkMissing', host });

const dialog = () => within(screen.getByRole('dialog'));
const radio = (name: string) => dialog().getByRole<HTMLInputElement>('radio', { name });
const lineOf = (name: string) => radio(name).closest('tr')!.textContent;
const button = () => dialog().getByRole('button', { name: /^(Live m|M)igrate/ });

describe('migrating one machine', () => {
  it('given a cluster, then every node is there: with its figures, or with the reason why not', async () => {
    const { engine } = await opened(['VM01']);
    expect(screen.getByRole('dialog', { name: 'Migrate VM01' })).toBeTruthy();
    expect(within(screen.getByRole('table', { name: 'Target' })).getAllByRole('radio')).toHaveLength(4);
    expect(lineOf('NODE1')).toBe('NODE1VM01 is already on NODE1.');
    expect(lineOf('NODE4')).toBe('NODE4NODE4 is Paused, so nothing can be moved to it or started on it.');
    expect(radio('NODE4').disabled).toBe(true);
    expect(lineOf('NODE2')).toMatch(/^NODE2\d+\.\d s\d/);
    expect(
      dialog().getByRole('img', { name: /^Migration of VM01: Save memory .*, Disk .*, Restore memory / }),
    ).toBeTruthy();
    expect(engine.world.migrations).toEqual({});
  });

  it('given a preselected node, then the gap that users notice is shown', async () => {
    await opened(['VM01']);
    expect(radio('NODE2').checked).toBe(true);
    expect(dialog().getByRole('status').textContent).toMatch(/^VM01 will be unavailable for \d+\.\d\ss\./);
  });

  it('given a cluster file system, then no LUN is said to move', async () => {
    await opened(['VM01'], {
      quorumModel: 'NM',
      vm: () => ({ luns: ['Shared'] }),
      array: { luns: [{ name: 'Shared', sizeMB: 1_024_000, letter: null, kind: 'cluster-file-system' }] },
    });
    expect(dialog().getByRole('status').textContent).toContain('Memory is saved to the shared volume');
  });

  it('given a node with what it is to be kept apart from, then another one is preselected, and that one warns', async () => {
    await opened(['VM01'], { vm: (i) => ({ antiAffinity: i < 2 ? ['Pair'] : [] }) });
    expect(radio('NODE3').checked).toBe(true);
    expect(dialog().getByRole('status').textContent).not.toContain('kept apart');
    fireEvent.click(radio('NODE2'));
    expect(dialog().getByRole('status').textContent).toContain(
      'VM02 on NODE2 has the same anti-affinity class as this virtual machine. If that node is lost, they go down together.',
    );
  });

  it('given a node whose processors can’t run its memory, then another one is preselected, and that one warns', async () => {
    await opened(['VM01'], {}, (engine) => {
      engine.world.hosts[hostNamed(engine, 'NODE2')].cpu.vendor = 'AMD';
    });
    expect(radio('NODE3').checked).toBe(true);
    fireEvent.click(radio('NODE2'));
    expect(dialog().getByRole('status').textContent).toContain(
      'The processors of NODE2 lack features that the saved state of VM01 requires.',
    );
  });

  it('given processors whose name does not reveal their generation, then that node can be chosen, and the dialog says what is not known', async () => {
    await opened(['VM01'], {}, (engine) => {
      engine.world.hosts[hostNamed(engine, 'NODE2')].cpu.family = 'Core i9';
    });
    fireEvent.click(radio('NODE3'));
    expect(dialog().getByRole('status').textContent).not.toContain('not known');
    fireEvent.click(radio('NODE2'));
    expect(dialog().getByRole('status').textContent).toContain(
      'It is not known whether the processors of NODE2 (Core i9) have all features of Xeon 7300.',
    );
  });

  it('given the button, then it goes to the chosen node with the gap that was predicted', async () => {
    const { engine, onClose, host, runUntil } = await opened(['VM01']);
    fireEvent.click(radio('NODE3'));
    const forecastText = dialog()
      .getByRole('status')
      .textContent?.match(/(\d+\.\d)\ss/)?.[1];
    fireEvent.click(button());
    await waitFor(() => expect(onClose).toHaveBeenCalledOnce());
    const migration = Object.values(engine.world.migrations)[0]!;
    expect(migration.to).toBe(host('NODE3'));
    runUntil(120_000);
    const ended = Object.values(engine.world.migrations)[0]!;
    expect(((ended.endedAt! - ended.startedAt) / 1_000).toFixed(1)).toBe(forecastText);
  });

  it('given Enter on the choice, then it migrates', async () => {
    const { engine, onClose } = await opened(['VM01']);
    await waitFor(() => expect(document.activeElement).toBe(radio('NODE2')));
    fireEvent.keyDown(radio('NODE2'), { key: 'Enter' });
    await waitFor(() => expect(onClose).toHaveBeenCalledOnce());
    expect(Object.keys(engine.world.migrations)).toHaveLength(1);
  });

  it.each([
    ['a person has chosen', true],
    ['the dialog has proposed', false],
  ])(
    'given a node that %s, when it dies, then it stays chosen and nothing is sent until another one is',
    async (_, isClicked) => {
      const { engine, show, onClose, host } = await opened(['VM01']);
      if (isClicked) fireEvent.click(radio('NODE2'));
      expect(button().textContent).toBe('Migrate to NODE2');
      kill(engine, 'NODE2');
      // The others have missed it and removed it.
      engine.runUntil(7_000);
      show();
      await waitFor(() => expect(lineOf('NODE2')).toBe('NODE2NODE2 is Down.'));
      expect(radio('NODE2').checked).toBe(true);
      expect(button().textContent).toBe('Migrate to NODE2');
      expect(dialog().getByRole('alert').textContent).toBe('NODE2 is Down. Choose another node.');
      fireEvent.click(button());
      fireEvent.keyDown(radio('NODE2'), { key: 'Enter' });
      expect(engine.world.migrations).toEqual({});
      fireEvent.click(radio('NODE3'));
      expect(button().textContent).toBe('Migrate to NODE3');
      fireEvent.click(button());
      await waitFor(() => expect(onClose).toHaveBeenCalledOnce());
      expect(Object.values(engine.world.migrations).map(({ to }) => to)).toEqual([host('NODE3')]);
    },
  );

  it('given a node that has just died, then it can be chosen, as its cluster has it, but does not answer', async () => {
    const { engine, show } = await opened(['VM01']);
    kill(engine, 'NODE2');
    engine.runUntil(1_000);
    show();
    await waitFor(() => expect(lineOf('NODE2')).toMatch(/does not respond/));
    expect(radio('NODE2').checked).toBe(true);
    expect(
      dialog().getByText(/^NODE2 is not responding, although the cluster still shows it as Up/),
    ).toBeTruthy();
  });

  it('given a machine that stops meanwhile, then no node can take it and the button is out of reach', async () => {
    const { engine, show, vms, onClose } = await opened(['VM01']);
    accepted(engine, 'turnOffVm', { vm: vms[0]! });
    show();
    await waitFor(() => expect(dialog().getByRole('alert').textContent).toMatch(/^VM01 is Stopped\./));
    expect(lineOf('NODE3')).toBe('NODE3VM01 is Stopped. This requires a running virtual machine.');
    fireEvent.click(button());
    expect(onClose).not.toHaveBeenCalled();
    expect(engine.world.migrations).toEqual({});
  });

  it('given an action that is refused, then the dialog stays and the refusal is shown', async () => {
    const { engine, onClose, problems } = await opened(['VM01']);
    // The frame that tells this window has not come yet.
    kill(engine, 'NODE2');
    engine.runUntil(7_000);
    fireEvent.click(button());
    await waitFor(() => expect(problems.map(({ title }) => title)).toEqual(['The node is not Up']));
    expect(onClose).not.toHaveBeenCalled();
  });

  it.each<[string, (engine: Engine, host: HostId) => void, RegExp]>([
    ['is paused', (engine, host) => accepted(engine, 'pauseNode', { host }), /^NODE2NODE2 is Paused/],
    ['has no way to storage', cutStorage, /^NODE2NODE2 cannot reach LUN01, which holds files of VM01\.$/],
    ['lacks the virtual network', loseNetwork, /^NODE2NODE2 has no virtual network for VM01\.$/],
    [
      'is in maintenance mode',
      (engine, host) => {
        accepted(engine, 'startMaintenanceMode', { host, machines: 'save' });
        engine.runUntil(10 * 60_000);
      },
      /^NODE2NODE2 is in maintenance mode/,
    ],
  ])(
    'given a node that %s, then it is no target, and the reason is beside it',
    async (_, prepare, reason) => {
      await opened(['VM01'], {}, (engine) => prepare(engine, hostNamed(engine, 'NODE2')));
      expect(lineOf('NODE2')).toMatch(reason);
      expect(radio('NODE2').disabled).toBe(true);
      expect(radio('NODE3').checked).toBe(true);
    },
  );

  it('given a node without the memory, then it warns', async () => {
    await opened(['VM01'], { nodes: 4, hostRamMB: 6_144, ramMB: 3_072 });
    // 6,144 MB, less 2,048 for the parent partition, 3,120 for its own machine and a reserve of 256.
    expect(dialog().getAllByText('NODE2 has 720 MB of memory available; VM01 needs 3,120 MB.')).not.toEqual(
      [],
    );
  });

  it('given a window that may only watch, then it says so and nothing can be done', async () => {
    const { store } = await opened(['VM01']);
    act(() => applyStatus(store, { kind: 'read-only', reason: 'Another window has it.' }));
    expect(dialog().getByText(/Another window has it/)).toBeTruthy();
    expect(button().getAttribute('aria-disabled')).toBe('true');
  });
});

describe('migrating several machines', () => {
  it('given two that must be kept apart, then each goes to a node of its own, and the result repeats the forecast', async () => {
    const { engine, onClose, runUntil } = await opened(['VM01', 'VM02'], {
      nodes: 5,
      vm: (i) => ({ antiAffinity: i < 2 ? ['Pair'] : [] }),
    });
    expect(radio('Spread over 2 nodes').checked).toBe(true);
    const all = /^All virtual machines will be available again in (\d+\.\d)\ss\./;
    await waitFor(() => expect(dialog().getByRole('status').textContent).toMatch(all));
    const [, told] = all.exec(dialog().getByRole('status').textContent)!;
    fireEvent.click(dialog().getByRole('button', { name: 'Migrate 2 of 2 to 2 nodes' }));
    await waitFor(() => expect(onClose).toHaveBeenCalledOnce());
    runUntil(120_000);
    const migrations = Object.values(engine.world.migrations);
    expect(new Set(migrations.map(({ to }) => to)).size).toBe(2);
    const took = migrations.map(({ startedAt, endedAt }) => endedAt! - startedAt);
    expect((Math.max(...took) / 1_000).toFixed(1)).toBe(told);
    expect(migrations.map(({ job }) => engine.world.jobs[job!]!.forecast!.ms)).toEqual(took);
  });

  it('given two that must be kept apart, then the dialog warns before they come to one node together', async () => {
    await opened(['VM01', 'VM02'], { vm: (i) => ({ antiAffinity: i < 2 ? ['Pair'] : [] }) });
    fireEvent.click(radio('NODE3'));
    expect(dialog().getByRole('status').textContent).toContain(
      'VM01 and VM02 have the same anti-affinity class. If NODE3 is lost, both go down.',
    );
  });

  it('given machines on two nodes, then a target shows how many can go, and who stays and why', async () => {
    await opened(['VM01', 'VM02']);
    expect(screen.getByRole('dialog', { name: 'Migrate 2 virtual machines' })).toBeTruthy();
    expect(lineOf('NODE1')).toMatch(/^NODE11 of 2/);
    expect(lineOf('NODE3')).toMatch(/^NODE32 of 2/);
    expect(lineOf('NODE4')).toBe('NODE4NODE4 is Paused, so nothing can be moved to it or started on it.');
    expect(radio('NODE3').checked).toBe(true);
    await waitFor(() => expect(dialog().getByRole('status').textContent).toMatch(/share the storage links/));
    fireEvent.click(radio('NODE1'));
    const machines = within(dialog().getByRole('table', { name: 'To NODE1' })).getAllByRole('row');
    expect(machines.map((row) => row.textContent).slice(1)).toEqual([
      expect.stringMatching(/^VM02NODE1(\d+\.\d s)?$/),
      'VM01Stays: VM01 is already on NODE1.',
    ]);
  });

  it('given the button, then all that can go are under way', async () => {
    const { engine, onClose, host } = await opened(['VM01', 'VM02', 'VM03']);
    fireEvent.click(radio('NODE3'));
    fireEvent.click(dialog().getByRole('button', { name: 'Migrate 2 of 3 to NODE3' }));
    await waitFor(() => expect(onClose).toHaveBeenCalledOnce());
    const migrations = Object.values(engine.world.migrations);
    expect(migrations.map(({ to }) => to)).toEqual([host('NODE3'), host('NODE3')]);
  });
});

describe('machines that were dropped on a node', () => {
  it.each([
    [['VM01'], 'NODE1', /^VM01 is already on NODE1\. Choose another node\.$/],
    [['VM01', 'VM05'], 'NODE1', /^None of the 2 .* VM01 is already on NODE1\./],
    [['VM01', 'VM02'], 'NODE4', /^NODE4 is Paused/],
  ])(
    'given %s and %s, which cannot take them, then it stays chosen with the reason',
    async (names, to, reason) => {
      await opened(names, { vmsPerNode: 2 }, undefined, to);
      expect(radio(to).checked).toBe(true);
      expect(dialog().getByRole('alert').textContent).toMatch(reason);
      expect(button().getAttribute('aria-disabled')).toBe('true');
    },
  );
});

describe('live or quick', () => {
  const way = (name: RegExp) => dialog().getByRole<HTMLInputElement>('radio', { name });

  it('given a cluster of 2008, then live is disabled, with the reason', async () => {
    await opened(['VM01']);
    expect(way(/^Live migration CLUSTER1 /).disabled).toBe(true);
    await waitFor(() => expect(way(/^Quick migration \d+\.\d s of downtime/).checked).toBe(true));
  });

  it('given a cluster of R2, then live is preselected, and its pause and time are those that it takes', async () => {
    const { engine, onClose, runUntil } = await opened(['VM01'], { os: '2008R2' });
    const forecastPattern = /^Live migration takes (\d+\.\d)\ss, including (\d+\.\d)\ss of downtime/;
    await waitFor(() => expect(way(/^Live/).parentElement!.textContent).toMatch(forecastPattern));
    const [, whole, pause] = forecastPattern.exec(way(/^Live/).parentElement!.textContent!)!;
    expect(way(/^Live/).checked).toBe(true);
    fireEvent.click(button());
    await waitFor(() => expect(onClose).toHaveBeenCalledOnce());
    runUntil(120_000);
    const { live, startedAt, savedAt, endedAt } = Object.values(engine.world.migrations)[0]!;
    expect(live).not.toBeNull();
    expect(((endedAt! - startedAt) / 1_000).toFixed(1)).toBe(whole);
    expect(((endedAt! - savedAt!) / 1_000).toFixed(1)).toBe(pause);
  });

  it('given quick is chosen there, then it is a quick migration', async () => {
    const { engine, onClose } = await opened(['VM01'], { os: '2008R2' });
    fireEvent.click(way(/^Quick/));
    fireEvent.click(button());
    await waitFor(() => expect(onClose).toHaveBeenCalledOnce());
    expect(Object.values(engine.world.migrations)[0]!.live).toBeNull();
  });

  it('given several, then they go live one after another, and those that wait say so', async () => {
    const { engine, host, runUntil, store } = await opened(['VM01', 'VM02'], { os: '2008R2' });
    fireEvent.click(radio('NODE3'));
    const all = /All migrations will be finished in (\d+\.\d)\ss/;
    await waitFor(() => expect(dialog().getByRole('status').textContent).toMatch(all));
    const [, told] = all.exec(dialog().getByRole('status').textContent)!;
    fireEvent.click(dialog().getByRole('button', { name: 'Live migrate 2 of 2 to NODE3' }));
    await waitFor(() => expect(Object.keys(engine.world.jobs)).toHaveLength(3));
    expect(Object.keys(engine.world.migrations)).toHaveLength(1);
    const rows = () => vmRows(store).filter(({ name }) => name === 'VM01' || name === 'VM02');
    expect(rows().map(({ activity }) => activity)).toContain('Waiting for live migration');
    runUntil(180_000);
    expect(rows().map((row) => row.host)).toEqual([host('NODE3'), host('NODE3')]);
    const ends = Object.values(engine.world.migrations).map(({ endedAt }) => endedAt!);
    expect((Math.max(...ends) / 1_000).toFixed(1)).toBe(told);
  });

  it('given live was proposed, when no node can take it live any more, then it does not become quick on its own', async () => {
    const { engine, show } = await opened(['VM01'], { os: '2008R2' });
    expect(way(/^Live/).checked).toBe(true);
    for (const name of ['NODE2', 'NODE3']) accepted(engine, 'pauseNode', { host: hostNamed(engine, name) });
    show();
    await waitFor(() =>
      expect(lineOf('NODE2')).toBe('NODE2NODE2 is Paused, so nothing can be moved to it or started on it.'),
    );
    expect(way(/^Live/).checked).toBe(true);
    expect(button().getAttribute('aria-disabled')).toBe('true');
    fireEvent.click(button());
    expect(engine.world.migrations).toEqual({});
  });

  it('given a node that takes part in another one, then the dialog says what it waits for', async () => {
    const { engine, show } = await opened(['VM01'], { os: '2008R2' });
    accepted(engine, 'liveMigrate', { vm: vmNamed(engine, 'VM03'), to: hostNamed(engine, 'NODE2') });
    show();
    expect(
      await dialog().findByText(
        /^NODE2 is taking part in another live migration. The new migration will wait/,
      ),
    ).toBeTruthy();
  });
});
