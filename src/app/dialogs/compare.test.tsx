/** Why? and Compare over the real engine. Without workers, comparisons run in the page. */
import { cleanup, fireEvent, screen, within } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { ClientProvider } from '../../console/api-hooks/client.tsx';
import type { TimedAction } from '../../simulation/domain/scenario.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { datacenter, type Shape } from '../../simulation/engine/testing/datacenters.ts';
import { CompareDialog } from '../../console/features/compare/compare-dialog.tsx';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import { WhyPane } from '../../console/features/why/why-pane.tsx';
import { LIVE } from '../../simulation/protocol/frames.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { startWhatIf } from '../../simulation/what-if/client.ts';
import { historyOf } from '../../simulation/what-if/testing/histories.ts';
import { ProvedAdvice } from './compare.tsx';

afterEach(cleanup);

const kill = (host: string) => ({ at: 0, do: 'injectFault', fault: 'nodePowerLoss', host }) as const;

/** Five minutes after the first action. */
const show = (shape: Shape, orders: TimedAction[], view: React.ReactNode) => {
  const lab = openConsole(shape);
  for (const order of orders) {
    lab.runUntil(order.at);
    runTimedAction(lab.engine, order);
  }
  lab.runUntil(300_000);
  const { scenario, ...past } = historyOf(datacenter(shape), orders, 300_000);
  const apiFetch: typeof lab.apiFetch = async (path, init) =>
    path.includes('/datacenter/saved')
      ? Response.json({ datacenter: toFile(scenario), ...past })
      : lab.apiFetch(path, init);
  lab.render(<ClientProvider client={{ apiFetch, view: LIVE, run: 1 }}>{view}</ClientProvider>);
};

const proved = async (shape: Shape, orders: TimedAction[]) => {
  const why = (
    <WhyPane
      vm="vm:1"
      proofs={(examined, changes) => (
        <ProvedAdvice examined={examined} changes={changes} onCompare={vi.fn<() => void>()} />
      )}
    />
  );
  show(shape, orders, why);
  const advice = within(await screen.findByRole('region', { name: 'What would have helped' }));
  return (await advice.findAllByRole('listitem')).map(({ textContent }) => textContent);
};

describe('what would have helped', () => {
  it('given quorum that is still lost, then a witness prevents the outage, which has no duration', async () => {
    const lines = await proved({ nodes: 2, vmsPerNode: 1, quorumModel: 'NM' }, [kill('NODE2')]);
    expect(lines).toContainEqual(
      expect.stringMatching(
        /^Prevents it.*a witness for CLUSTER1: the virtual machine does not stay down; it is never down\./,
      ),
    );
  });

  it('given a node that is cut off from all networks, then one more network saves nothing', async () => {
    const lines = await proved({ nodes: 4, vmsPerNode: 1 }, [{ ...kill('NODE1'), fault: 'partition' }]);
    expect(lines).toContainEqual(expect.stringMatching(/^Saves nothing.*one more cluster network/));
  });

  it('given a node that lost power, then a planned evacuation saves downtime and one more node does not', async () => {
    expect(await proved({ nodes: 4, vmsPerNode: 1 }, [kill('NODE1')])).toEqual([
      expect.stringMatching(/^Saves \d.*planned evacuation/),
      expect.stringMatching(/^Saves \d.*Server Core/),
      expect.stringMatching(/^Saves nothing.*one more node/),
    ]);
  });

  it('given a quick migration, then live migration saves the most and comes first', async () => {
    const [first] = await proved({ nodes: 2, vmsPerNode: 1 }, [
      { at: 0, do: 'quickMigrate', vm: 'VM01', to: 'NODE2' },
    ]);
    expect(first).toMatch(/^Saves \d.*With live migration/);
  });
});

describe('other causes', () => {
  it('given two lost nodes, then Why? has the root at once, and the other loss after a test that can be canceled', async () => {
    const orders = [kill('NODE2'), { ...kill('NODE3'), at: 120_000 }];
    let isHeld = true;
    const start = () =>
      isHeld ? { ask: () => new Promise<never>(() => {}), close: () => {} } : startWhatIf();
    show({ nodes: 3, vmsPerNode: 1, quorumModel: 'NM' }, orders, <WhyPane vm="vm:1" start={start} />);
    await screen.findByText(/because NODE3 lost power\. The cluster then lost quorum/);
    expect(screen.getByRole('progressbar', { name: 'Testing other causes…' })).toBeTruthy();
    fireEvent.click(screen.getByRole('button', { name: 'Cancel' }));
    expect(screen.getByRole('alert').textContent).toContain('Other causes were not tested.');

    isHeld = false;
    fireEvent.click(screen.getByRole('button', { name: 'Test again' }));
    expect((await screen.findByText('Also a cause:')).parentElement!.textContent).toBe(
      'Also a cause: 08:00:00 NODE2 lost power. Without that, there would be no downtime.',
    );
  });
});

describe('Compare', () => {
  it('given a change that costs quorum, then the refused action is listed; given one that does not apply, why', async () => {
    const request = { change: { kind: 'noWitness', name: 'CLUSTER1' } } as const;
    const dialog = (
      <CompareDialog request={request} start={startWhatIf} map={null} onClose={vi.fn<() => void>()} />
    );
    show({ nodes: 2, vmsPerNode: 1 }, [kill('NODE2'), { at: 200_000, do: 'saveVm', vm: 'VM01' }], dialog);
    fireEvent.click(await screen.findByRole('button', { name: '2 machines differ' }));
    const refused = screen.getByRole('table', { name: 'Actions refused on the right: 1' });
    expect(refused.textContent).toMatch(/08:03:20.*VM01.*no quorum/);
    expect(screen.getByRole('status', { name: 'Result' }).textContent).toMatch(
      /1 more virtual machine is still down at the end\..*1 action of the history was refused/,
    );

    fireEvent.click(screen.getByRole('button', { name: 'More changes' }));
    fireEvent.change(screen.getByLabelText('Change'), { target: { value: 'separateLun' } });
    expect(screen.queryByRole('table')).toBeNull();
    expect(screen.getByRole('progressbar')).toBeTruthy();
    await screen.findByText('VM01 does not share a LUN with another virtual machine.');
  });
});
