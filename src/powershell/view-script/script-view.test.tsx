import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import type { ReactNode } from 'react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { ScriptProvider, type ScriptProps } from '../../console/api-hooks/view-script.tsx';
import { allEntities } from '../../simulation/engine/engine.ts';
import type { Shape } from '../../simulation/engine/testing/datacenters.ts';
import { accepted, hostNamed, kill, vmNamed } from '../../simulation/engine/testing/run.ts';
import { hostRows } from '../../console/store/selectors/hosts/host-rows.ts';
import { ActionsDialog } from '../../console/features/commands/actions-dialog.tsx';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import { EvacuateDialog } from '../../console/features/hosts/actions/evacuate-dialog.tsx';
import { JobDetails } from '../../console/features/jobs/job-details.tsx';
import { jobRows } from '../../console/store/selectors/job-rows.ts';
import { Script } from './script-view.tsx';

const show = (props: ScriptProps) => <Script {...props} />;

const withClipboard = (clipboard: Pick<Clipboard, 'writeText'> | undefined) =>
  vi.spyOn(navigator, 'clipboard', 'get').mockReturnValue(clipboard as Clipboard);

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

const opened = (shape: Partial<Shape> = {}) => {
  const console = openConsole({ nodes: 3, vmsPerNode: 1, jitter: false, ...shape });
  const render = (view: ReactNode) => console.render(<ScriptProvider value={show}>{view}</ScriptProvider>);
  return { ...console, render };
};

const open = () => fireEvent.click(screen.getByRole('button', { name: 'View Script' }));
const part = (name: string) => within(screen.getByRole('region', { name }));
const text = () => document.querySelector('.script-part pre')?.textContent;

const nothing = () => {};
const WINDOW = { actions: [], goTo: nothing, forecast: () => null };

describe('View Script', () => {
  it('given a form, then it says what is filled in, and what was copied is no longer said to be when that changes', async () => {
    const { render, engine } = opened();
    const writeText = vi.fn<Clipboard['writeText']>(async () => {});
    withClipboard({ writeText });
    render(
      <ActionsDialog
        {...WINDOW}

        on={hostNamed(engine, 'NODE2')}
        command="stopClusterService"
        onClose={nothing}
      />,
    );
    open();
    expect(text()).toBe('cluster /cluster:CLUSTER1 node NODE2 /stop');
    fireEvent.click(part('Command prompt').getByRole('button', { name: 'Copy' }));
    await waitFor(() => expect(part('Command prompt').getByRole('status').textContent).toBe('Copied'));
    expect(writeText).toHaveBeenCalledWith('cluster /cluster:CLUSTER1 node NODE2 /stop');
    fireEvent.change(screen.getByRole('combobox', { name: 'Host' }), {
      target: { value: hostNamed(engine, 'NODE3') },
    });
    expect(text()).toBe('cluster /cluster:CLUSTER1 node NODE3 /stop');
    expect(part('Command prompt').getByRole('status').textContent).toBe('');
  });

  it('given no clipboard, as on plain http, then the lines are selected for the keyboard', async () => {
    const { render, engine } = opened();
    withClipboard(undefined);
    render(
      <ActionsDialog
        {...WINDOW}

        on={vmNamed(engine, 'VM01')}
        command="turnOffVm"
        onClose={nothing}
      />,
    );
    open();
    fireEvent.click(screen.getByRole('button', { name: 'Copy' }));
    await waitFor(() => expect(screen.getByText('Selected. Press Ctrl+C to copy.')).toBeTruthy());
    expect(getSelection()?.toString()).toContain('Stop-VM -VM $VM');
  });

  it('given a form with something missing, then it says so; given what no command line does, why', () => {
    const { render, engine } = opened();
    render(<ActionsDialog {...WINDOW} on={null} command="resumeNode" onClose={nothing} />);
    open();
    expect(screen.getByText(/^To see the script, complete the form/)).toBeTruthy();
    cleanup();
    render(
      <ActionsDialog
        {...WINDOW}

        on={hostNamed(engine, 'NODE1')}
        command="startHost"
        onClose={nothing}
      />,
    );
    open();
    expect(screen.getByText(/^A host that is off cannot run commands/)).toBeTruthy();
  });

  it('given a cluster that goes down while somebody looks, then its service is started on the node itself', () => {
    const { render, engine, runUntil } = opened({ quorumModel: 'NM' });
    const node = hostNamed(engine, 'NODE1');
    render(
      <ActionsDialog
        {...WINDOW}

        on={node}
        command="startClusterService"
        onClose={nothing}
      />,
    );
    open();
    expect(text()).toBe('cluster /cluster:CLUSTER1 node NODE1 /start');
    kill(engine, 'NODE2');
    kill(engine, 'NODE3');
    runUntil(60_000);
    expect(text()).toMatch(/\nif \/i "%COMPUTERNAME%"=="NODE1" net start clussvc$/);
    expect(part('Command prompt on NODE1')).toBeTruthy();
  });

  it('given an import that made up the name of a host, then the dialog says so instead of a script', () => {
    const { render, engine, show: showFrame } = opened();
    const namesInFiles = { clusters: ['CLUSTER1'], hosts: ['NODE1'], vms: [], groups: [], networks: [] };
    const timing = { profile: 'reference', jitter: false } as const;
    const info = {
      name: 'Import',
      description: '',
      startsAt: '2025-01-01T09:00:00',
      seed: '1',
      timing,
      run: 1,
    };
    showFrame({ full: true, changed: allEntities(engine.world), datacenter: { ...info, namesInFiles } });
    render(
      <ActionsDialog
        {...WINDOW}
        on={hostNamed(engine, 'NODE1')}
        command="stopClusterService"
        onClose={nothing}
      />,
    );
    open();
    expect(text()).toBe('cluster /cluster:CLUSTER1 node NODE1 /stop');
    fireEvent.change(screen.getByRole('combobox', { name: 'Host' }), {
      target: { value: hostNamed(engine, 'NODE2') },
    });
    expect(screen.queryByRole('region', { name: 'Command prompt' })).toBeNull();
    expect(screen.getByText(/do not say what a real server calls the host NODE2\.$/)).toBeTruthy();
  });

  it('given a fault, then no script is offered: nobody types one', () => {
    const { render } = opened();
    render(<ActionsDialog {...WINDOW} on={null} command="healFault" onClose={nothing} />);
    open();
    expect(screen.getByRole('group', { name: 'Script' }).textContent).not.toContain('To see the script');
    expect(screen.queryByRole('region', { name: /PowerShell/ })).toBeNull();
  });

  it('given a node to be emptied, then its machines go where the table beside it says', async () => {
    const { render, store } = opened({ os: '2008R2' });
    render(<EvacuateDialog host={hostRows(store)[0]!} onClose={nothing} />);
    const row = await screen.findByRole('row', { name: /^VM01 Live migration to/ });
    const [, to] = /to (NODE\d)/.exec(row.textContent!)!;
    open();
    await waitFor(() => expect(text()).toContain('Suspend-ClusterNode'));
    expect(text()).toContain(`Move-ClusterVirtualMachineRole -Name 'VM01' -Node '${to}'`);
  });

  it('given a job that is over, then its details say what could have been typed, where the job knows it all', () => {
    const { render, store, engine, runUntil } = opened();
    accepted(engine, 'quickMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    accepted(engine, 'createCheckpoint', {
      vm: vmNamed(engine, 'VM03'),
      checkpoint: 'Before',
      description: '',
    });
    runUntil(300_000);
    const [checkpoint, migration] = jobRows(store);
    render(<JobDetails job={migration!} goTo={nothing} />);
    open();
    expect(text()).toMatch(/'VM01'[\s\S]*'NODE2'[\s\S]*Move-VM/);
    cleanup();
    render(<JobDetails job={checkpoint!} goTo={nothing} />);
    expect(screen.queryByText('View Script')).toBeNull();
  });
});
