import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { accepted, inject } from '../../../simulation/engine/testing/run.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { ValidationSection, ValidationTab } from './validation.tsx';

afterEach(cleanup);

const opened = (...faults: Fault[]) => {
  const console = openConsole({ nodes: 2, vmsPerNode: 1, install: 'Core' });
  const ids = faults.map((fault) => inject(console.engine, fault));
  console.show();
  const goTo = vi.fn<ViewProps['goTo']>();
  const onTab = vi.fn<ViewProps['onTab']>();
  const onShow = vi.fn<(practice: string) => void>();
  const look = ({ tab = 'validation' } = {}) =>
    console.render(
      <ValidationTab {...{ goTo, onTab, onShow, tab }} cluster="cluster:1" onReport={() => {}} />,
    );
  return { ...console, ids, goTo, onTab, onShow, look };
};

const LOST_NETWORK: Fault = { kind: 'virtualNetworkMissing', host: 'host:2' };

const report = () => screen.findByRole('article', { name: 'Validation report of CLUSTER1' });
const verdict = async () => within(await report()).getByRole('status').textContent;
const headings = (level: number) =>
  screen.getAllByRole('heading', { level }).map(({ textContent }) => textContent);
const test = (name: string) => screen.getByRole('heading', { level: 5, name }).closest('li')!;
const act = (name: string) => fireEvent.click(screen.getByRole('button', { name }));

describe('the report', () => {
  it('given nodes with too few ports, then it warns in our own words, category by category', async () => {
    opened().look();
    expect(await verdict()).toMatch(
      /^WarningTesting has completed. The tests of Windows found no problem, but the best practices of Failover Lab did./,
    );
    expect(headings(4)).toEqual([
      'Best practices',
      'Inventory',
      'Network',
      'Storage',
      'System Configuration',
    ]);
    expect(test('Number of nodes').textContent).toBe(
      'SuccessNumber of nodesOnly in Failover Lab, all versionsCLUSTER1 has 2 nodes.A Hyper-V cluster has 2 to 64 nodes (up to 16 before Windows Server 2012). A single node has nowhere to fail over to.Show me',
    );
  });

  it('given nodes that lack updates, then that test is shown as a note, and not as a success', async () => {
    opened().look();
    await report();
    expect(test('Latest updates').textContent).toMatch(/^NoteLatest updates.*WSUS offers updates/);
  });

  it('given a best practice, then its line plays the failure that it guards against, or says why there is none', async () => {
    const { look, onShow } = opened();
    look();
    await report();
    act('Show me: Server Core');
    expect(onShow).toHaveBeenCalledWith('Server Core');
    expect(within(test('Certified servers')).queryByRole('button')).toBeNull();
    expect(test('Certified servers').textContent).toContain('No failure to show. A server without the logo');
    expect(within(test('Validate Network Communication')).queryByText(/Show me/)).toBeNull();
  });

  it('given a fault, then its category stands on top, with why, what to do, and the way there', async () => {
    const { look, goTo } = opened(LOST_NETWORK);
    look();
    expect(await verdict()).toMatch(/^Warning/);
    expect(headings(4)[0]).toBe('Best practices');
    const found = test('Virtual networks on all nodes');
    expect(found.textContent).toContain('Why it matters: On a node without the virtual network');
    expect(found.textContent).toContain('NODE2 does not have the virtual network that virtual machines use');
    expect(found.textContent).toContain('What to do: Create a virtual network with the same name on NODE2.');
    fireEvent.click(within(found).getByRole('button', { name: 'NODE2' }));
    expect(goTo).toHaveBeenCalledWith('hosts', 'host:2', undefined);
  });

  it('given a finding about a network, then the way leads to the networks of the cluster', async () => {
    const { look, goTo } = opened({ kind: 'networkDown', network: 'network:2' });
    look();
    expect(await verdict()).toMatch(/^FailedTesting has completed. The configuration is not suitable/);
    expect(headings(5)[0]).toBe('Validate Network Communication');
    expect(test('Validate Network Communication').textContent).toContain('Test of Windows, all versions');
    fireEvent.click(
      within(test('Validate Network Communication')).getAllByRole('button', { name: 'Private' })[0]!,
    );
    expect(goTo).toHaveBeenCalledWith('hosts', 'cluster:1', 'networks');
  });

  it('given what was put right, when it is validated again, then the finding is gone, and not before', async () => {
    const { engine, look, ids, show } = opened({ kind: 'networkDown', network: 'network:2' });
    look();
    expect(await verdict()).toMatch(/^Failed/);
    accepted(engine, 'healFault', { fault: ids[0]! });
    show();
    expect(await verdict()).toMatch(/^Failed/);
    act('Validate again');
    await waitFor(async () => expect(await verdict()).toMatch(/^Warning/));
  });

  it('given a category in the overview, when it is chosen, then its heading has the focus', async () => {
    opened().look();
    await report();
    act('Storage');
    expect(document.activeElement).toBe(screen.getByRole('heading', { name: 'Storage' }));
  });

  it('given that only findings are wanted, then what passed is left out, but not out of the overview', async () => {
    const { look, onTab } = opened(LOST_NETWORK);
    look();
    await report();
    fireEvent.click(screen.getByRole('checkbox', { name: 'Show only findings' }));
    expect(onTab).toHaveBeenCalledWith('findings');
    cleanup();
    look({ tab: 'findings' });
    await report();
    expect(headings(4)).toEqual(['Best practices']);
    expect(headings(5)).toContain('Virtual networks on all nodes');
    expect(headings(5)).not.toContain('Number of nodes');
    expect(screen.getByRole('table', { name: 'Results by category' }).textContent).toContain('Inventory');
  });
});

describe('the section of the Report', () => {
  const shown = (lab: ReturnType<typeof opened>) => {
    const onReady = vi.fn<(isReady: boolean) => void>();
    lab.render(<ValidationSection goTo={lab.goTo} onShow={lab.onShow} onReady={onReady} />);
    return onReady;
  };

  it('given no cluster, then it says so, and has nothing to print', () => {
    const lab = opened();
    lab.show({ removed: { clusters: ['cluster:1'] } });
    expect(shown(lab)).toHaveBeenLastCalledWith(false);
    expect(screen.getByText('No cluster to validate')).toBeTruthy();
  });

  it('given two clusters of which one is gone by now, then the refusal is shown, and half a report is not printed', async () => {
    const lab = opened();
    const other = { ...lab.engine.world.clusters['cluster:1'], id: 'cluster:2', name: 'OTHER' } as const;
    lab.show({ changed: { clusters: [other] } });
    const onReady = shown(lab);
    await report();
    expect(await screen.findByText('OTHER could not be validated')).toBeTruthy();
    expect(screen.getByText(/There is no failover cluster cluster:2/)).toBeTruthy();
    expect(onReady).toHaveBeenLastCalledWith(false);
  });
});
