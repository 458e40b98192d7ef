import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { HostId } from '../../domain/ids.ts';
import type { Shape } from '../../engine/testing/datacenters.ts';
import { accepted, hostNamed, kill, vmNamed } from '../../engine/testing/run.ts';
import { applyStatus } from '../../store/datacenter-store.ts';
import type { ViewProps } from '../../ui/view-props.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { OverviewView } from './overview-view.tsx';

afterEach(cleanup);

const opened = (shape: Shape = { nodes: 4, vmsPerNode: 2 }) => {
  const console = openConsole(shape);
  const goTo = vi.fn<ViewProps['goTo']>();
  const onKill = vi.fn<(host: HostId | null) => void>();
  const props: ViewProps = {
    selected: null,
    onSelect: vi.fn<ViewProps['onSelect']>(),
    tab: null,
    onTab: vi.fn<ViewProps['onTab']>(),
    query: '',
    onQuery: vi.fn<ViewProps['onQuery']>(),
    within: null,
    goTo,
  };
  const onInject = vi.fn<(on: string | null) => void>();
  const onFaults = vi.fn<() => void>();
  const onImport = vi.fn<() => void>();
  const doors = { onKill, onInject, onFaults, onImport, onResume: vi.fn<(host: HostId) => void>() };
  console.render(<OverviewView {...props} {...doors} map={<p>map</p>} charts={<p>charts</p>} />);
  const killNode = (name: string) => {
    kill(console.engine, name);
    console.show();
  };
  return { ...console, ...doors, killNode, goTo };
};

const region = (name: string) => within(screen.getByRole('region', { name }));
const voters = () =>
  within(screen.getByRole('group', { name: 'Quorum of CLUSTER1' }))
    .queryAllByRole('listitem')
    .map((voter) => voter.textContent);
const figures = () =>
  screen.getAllByRole('definition').map((figure) => figure.textContent?.replace(/ +/g, ' '));

describe('before anything happened', () => {
  it('given a first visit, when the one button is pressed, then its server loses power and the news has the focus', async () => {
    const { engine, runUntil } = opened();
    expect(region('What is happening').getByRole('heading').textContent).toBe(
      'A simulated Hyper-V cluster. Break it.',
    );
    fireEvent.click(region('What is happening').getByRole('button', { name: 'Cut the power to NODE2' }));
    await waitFor(() => expect(engine.world.hosts[hostNamed(engine, 'NODE2')].power.kind).toBe('off'));
    runUntil(3_900);
    expect(document.activeElement?.textContent).toBe('NODE2 lost power. 2 virtual machines are unavailable.');
    expect(figures()).toEqual([
      '6 of 8 2 down',
      '3 s since 08:00:00',
      expect.any(String),
      '1 more node and keep quorum',
    ]);
  });

  it('given a machine that is off from the start, then it is no problem, and no part of an outage', () => {
    const { killNode, runUntil } = opened({
      nodes: 4,
      vmsPerNode: 2,
      vm: (i) => (i === 0 ? { state: 'off' } : {}),
    });
    expect(figures()[0]).toBe('7 of 7 1 more not started');
    expect(region('Current problems').getByText('None')).toBeTruthy();
    killNode('NODE2');
    runUntil(3_900);
    expect(region('What is happening').getByRole('heading').textContent).toBe(
      'NODE2 lost power. 2 virtual machines are unavailable.',
    );
  });

  it('given that all is well, then nothing is wrong and every voter votes', () => {
    opened();
    expect(region('Current problems').getByText('None')).toBeTruthy();
    expect(region('Quorum').getByText('5 of 5 votes, 3 needed')).toBeTruthy();
    expect(
      region('Quorum').getByText('4 of 4 nodes and the witness disk; 8 of 8 VMs available'),
    ).toBeTruthy();
    expect(figures()[3]).toBe('2 nodes and keep quorum');
  });

  it('given a window that may only watch, then a node can’t be killed from here', () => {
    const { store } = opened();
    act(() => applyStatus(store, { kind: 'read-only', reason: 'Another window has it.' }));
    const button = region('What is happening').getByRole('button', { name: 'Cut the power to NODE2' });
    expect((button as HTMLButtonElement).disabled).toBe(true);
  });
});

describe('a failover', () => {
  it('given a node just killed, then host and VMs are wrong since that second, the host first', () => {
    const { killNode, runUntil } = opened();
    runUntil(60_000);
    killNode('NODE2');
    runUntil(63_000);
    const lines = region('Current problems').getAllByRole('listitem');
    expect(lines.map((line) => line.textContent)).toEqual([
      expect.stringContaining('NODE2 has no power (08:01:00)'),
      expect.stringContaining('VM02 is unavailable'),
      expect.stringContaining('VM06 is unavailable'),
    ]);
    expect(voters()[0]).toBe('NODE2No heartbeat, 1 vote');
  });

  it('given the failover under way, then it tells in a sentence how far it is, and ends', () => {
    const { killNode, runUntil } = opened();
    killNode('NODE2');
    expect(
      region('What is happening').getByText(
        /no longer receive heartbeats from NODE\d and are checking quorum/,
      ),
    ).toBeTruthy();
    runUntil(20_000);
    // The guests have booted after 72.5 s, and their applications need 30 s.
    expect(
      region('What is happening').getByText(
        /^They .* in about 1 min 23 s. CLUSTER1 kept quorum with 4 of 5 votes/,
      ),
    ).toBeTruthy();
    expect(region('Current problems').getAllByRole('listitem')[1].textContent).toMatch(
      /VM02 is booting on NODE\d1 min 23 s$/,
    );
    expect(region('Where the time goes').getAllByText('1 min 23 s left')).toHaveLength(2);
    expect(voters()[0]).toBe('NODE2Down, no vote');
    runUntil(600_000);
    expect(
      region('What is happening').getByText(/^2 virtual machines are available again after 1 min 43 s/),
    ).toBeTruthy();
  });

  it('given more machines than are listed by name, then their line has one bar', () => {
    const { killNode, runUntil } = opened({ nodes: 4, vmsPerNode: 5 });
    killNode('NODE2');
    runUntil(20_000);
    const bar = screen.getByRole('progressbar', { name: 'Recovery of 5 virtual machines' });
    expect(bar.parentElement?.textContent).toContain('5 virtual machines are restarting1 min 23 s');
  });

  it('given a VM that went down, then its name and the question why lead to its causes', () => {
    const { engine, killNode, goTo, runUntil } = opened();
    killNode('NODE2');
    fireEvent.click(region('Current problems').getByRole('button', { name: 'VM02' }));
    runUntil(200_000);
    fireEvent.click(screen.getByRole('button', { name: 'Why was VM02 down?' }));
    expect(goTo.mock.calls).toEqual([
      ['virtual-machines', vmNamed(engine, 'VM02'), 'why'],
      ['virtual-machines', vmNamed(engine, 'VM02'), 'why-0'],
    ]);
  });

  it('given a dead host, then its power can be restored from the list', async () => {
    const { engine, killNode } = opened();
    killNode('NODE3');
    fireEvent.click(screen.getByRole('button', { name: 'Restore power: NODE3' }));
    await waitFor(() => expect(engine.world.hosts[hostNamed(engine, 'NODE3')].power.kind).toBe('booting'));
  });

  it('given quorum lost, then the cluster is what is wrong first, and only the lost node has no vote', () => {
    const { killNode, runUntil } = opened({ nodes: 2, vmsPerNode: 1, quorumModel: 'NM' });
    killNode('NODE2');
    runUntil(10_000);
    const lines = region('Current problems').getAllByRole('listitem');
    expect(lines[0]?.textContent).toContain(
      'CLUSTER1 has only 1 of 2 votes, and 2 are needed: NODE2 has no power.',
    );
    expect(
      lines.some((line) =>
        line.textContent?.includes('NODE1 has no running cluster service: the service restarts in'),
      ),
    ).toBe(true);
    expect(voters().filter((voter) => voter?.endsWith('no vote'))).toEqual(['NODE2Down, no vote']);
  });

  it('given what happened, then the latest events stand newest first with their Windows ids', () => {
    const { engine, goTo, killNode, runUntil } = opened();
    killNode('NODE2');
    runUntil(6_000);
    const lines = region('Recent events')
      .getAllByRole('listitem')
      .map((line) => line.textContent);
    expect(lines.findIndex((line) => line?.includes('Quorum kept'))).toBeLessThan(
      lines.findIndex((line) => line?.includes('NODE2 was removed')),
    );
    expect(lines.find((line) => line?.includes('NODE2 was removed'))).toMatch(/1135$/);
    fireEvent.click(screen.getByRole('button', { name: /^NODE2 was removed/ }));
    expect(goTo).toHaveBeenCalledWith('hosts', hostNamed(engine, 'NODE2'));
  });
});

describe('the witness', () => {
  it('given a lost witness owner, then the disk gives no vote for a moment, but has not failed', () => {
    const { killNode, runUntil } = opened();
    killNode('NODE1');
    runUntil(7_000);
    expect(region('Current problems').queryByText(/witness/)).toBeNull();
    expect(voters().at(-1)).toBe('Witness diskComing online, no vote');
  });
});

describe('jobs', () => {
  it('given a quick migration, then it stands there with its step, and leads to the job', () => {
    const { engine, runUntil, goTo } = opened();
    const { job } = accepted(engine, 'quickMigrate', {
      vm: vmNamed(engine, 'VM01'),
      to: hostNamed(engine, 'NODE2'),
    });
    runUntil(5_000);
    expect(figures()[1]).toBe('5 s for a quick migration');
    const jobs = region('Jobs');
    expect(jobs.getByRole('img', { name: 'Running' })).toBeTruthy();
    expect(jobs.getByRole('listitem').textContent).toContain('VM01 to NODE2');
    fireEvent.click(jobs.getByRole('button', { name: 'Quick migrate virtual machine' }));
    expect(goTo).toHaveBeenCalledWith('jobs', job);
  });

  it('given a paused node, then that is only for information', () => {
    const { engine, show } = opened();
    accepted(engine, 'pauseNode', { host: hostNamed(engine, 'NODE4') });
    show();
    const [line] = region('Current problems').getAllByRole('listitem');
    expect(line?.textContent).toContain('NODE4 is paused: no virtual machine can move to it');
    expect(within(line!).getByRole('img', { name: 'Information' })).toBeTruthy();
  });
});

it('given an array that stops responding, then its machines are frozen and not available, as the headline says', () => {
  const { engine, show } = opened();
  accepted(engine, 'injectFault', { fault: { kind: 'arrayDown', array: 'array:1' } });
  show();
  expect(region('What is happening').getByRole('heading').textContent).toMatch(
    /I\/O of 8 virtual machines is frozen/,
  );
  expect(figures()[0]).toBe('0 of 8 8 frozen');
});
