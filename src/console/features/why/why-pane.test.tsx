import { cleanup, screen, within } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Shape } from '../../../simulation/engine/testing/datacenters.ts';
import { accepted, hostNamed, kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { WhyPane } from './why-pane.tsx';

afterEach(cleanup);

const opened = (shape: Shape) => {
  const console = openConsole(shape);
  const { engine, render } = console;
  return {
    ...console,
    kill: (name: string) => kill(engine, name),
    ask: (name: string, goTo?: ViewProps['goTo']) =>
      render(<WhyPane vm={vmNamed(engine, name)} goTo={goTo} />),
  };
};

const lines = async (title: string) =>
  within(await screen.findByRole('region', { name: title }))
    .getAllByRole('listitem')
    .map((line) => line.textContent ?? '');

describe('why a VM was down', () => {
  it('given a way back that begins with an older fault, then that is not what happened next', async () => {
    const { engine, kill: killNode, runUntil, ask } = opened({ nodes: 2, vmsPerNode: 1 });
    accepted(engine, 'injectFault', {
      fault: { kind: 'clusterServiceKill', host: hostNamed(engine, 'NODE1') },
    });
    runUntil(1_000);
    killNode('NODE2');
    runUntil(600_000);
    ask('VM02');
    expect((await lines('What happened next')).filter((line) => line.startsWith('08:00:00'))).toEqual([]);
  });

  it('given a node whose loss costs quorum, then that is what happened next', async () => {
    const { kill: killNode, runUntil, ask } = opened({ nodes: 3, vmsPerNode: 1 });
    killNode('NODE1');
    runUntil(300_000);
    killNode('NODE2');
    runUntil(400_000);
    ask('VM02');
    expect((await lines('What happened next')).join()).toContain('lost quorum');
  });

  it('given a save whose host loses power, then the summary names both', async () => {
    const { engine, kill: killNode, runUntil, ask } = opened({ nodes: 3, vmsPerNode: 1 });
    accepted(engine, 'saveVm', { vm: vmNamed(engine, 'VM02') });
    runUntil(2_000);
    killNode('NODE2');
    runUntil(5_000);
    ask('VM02');
    expect((await screen.findByText(/It began as planned/)).textContent).toMatch(
      /planned \(.*Save.*\), and became a failure because NODE2 lost power/,
    );
  });

  it('given a failover that is over, then the whole chain is shown, with times between and event ids', async () => {
    const { kill: killNode, runUntil, ask } = opened({ nodes: 4, vmsPerNode: 1 });
    killNode('NODE2');
    runUntil(300_000);
    ask('VM02');
    expect(
      await screen.findByText(
        'VM02 was unavailable from 08:00:00 to 08:01:42 (1 min 43 s), because NODE2 lost power.',
      ),
    ).toBeTruthy();
    const down = await lines('What took it down');
    expect(down.at(0)).toContain('A fault was injected on NODE2: Node power loss');
    expect(down.at(-1)).toContain('VM02 on NODE2 went down');
    const back = await lines('What happened next');
    expect(back.find((line) => line.includes('NODE2 missed 5 heartbeats in a row'))).toContain('5 s later');
    expect(back.find((line) => line.includes('NODE2 was removed'))).toContain('(event 1135)');
    expect(
      screen.getByRole('img', {
        name: 'Downtime of VM02: Detection 6 s, Disk 5 s, Boot 1 min 2 s, App 30 s',
      }),
    ).toBeTruthy();
    expect(back.at(-1)).toContain('VM02 is available');
    expect(await lines('Good to know')).toEqual([expect.stringContaining('use quick migration')]);
  });

  it('given a challenge for the witness, then its seconds are named', async () => {
    const { kill: killNode, runUntil, ask } = opened({ nodes: 2, vmsPerNode: 1 });
    killNode('NODE1');
    runUntil(300_000);
    ask('VM01');
    expect(await lines('Good to know')).toContainEqual(
      expect.stringMatching(/took 7 s: the node that owned it was lost/),
    );
  });

  it('given quorum that was lost by one vote in an even cluster, then a witness is advised', async () => {
    const { kill: killNode, runUntil, ask } = opened({ nodes: 4, vmsPerNode: 1, quorumModel: 'NM' });
    killNode('NODE2');
    killNode('NODE3');
    runUntil(30_000);
    ask('VM01');
    expect(
      await screen.findByText(
        /NODE2 lost power\. The cluster then lost quorum: it no longer had the 3 of 4 votes that it needed\.$/,
      ),
    ).toBeTruthy();
    expect(
      screen.getByText(/CLUSTER1 has only 2 of 4 votes, and 3 are needed: NODE2 and NODE3 have no power/),
    ).toBeTruthy();
    const helped = await lines('Good to know');
    expect(helped).toEqual([
      expect.stringContaining('a witness adds a vote'),
      expect.stringContaining('separate circuits'),
    ]);
  });

  it('given a VM that is down, then what it waits for advances with the clock', async () => {
    const { kill: killNode, runUntil, show, ask } = opened({ nodes: 4, vmsPerNode: 1 });
    killNode('NODE2');
    show();
    ask('VM02');
    expect(await screen.findByText(/NODE2 will be considered down at 08:00:05/)).toBeTruthy();
    runUntil(5_200);
    expect(screen.getByText(/no longer receive heartbeats/)).toBeTruthy();
    runUntil(6_200);
    expect(screen.getByText(/NODE\d is taking over VM02/)).toBeTruthy();
    runUntil(9_000);
    expect(screen.getByText(/trying to restart VM02 on NODE\d/)).toBeTruthy();
    runUntil(42_500);
    expect(screen.getByText(/Booting \d+ %/)).toBeTruthy();
  });

  it('given no node that may own it, then it says so and what to do', async () => {
    const {
      kill: killNode,
      runUntil,
      ask,
    } = opened({
      nodes: 2,
      vmsPerNode: 1,
      vm: (index) => (index === 1 ? { possibleOwners: ['NODE2'] } : {}),
    });
    killNode('NODE2');
    runUntil(60_000);
    ask('VM02');
    expect(
      await screen.findByText(
        /VM02 cannot start because none of its possible owners is available: NODE2 has no power/,
      ),
    ).toBeTruthy();
  });

  it('given a quick migration, then the gap was planned and the action that made it is the first cause', async () => {
    const { engine, runUntil, ask } = opened({ nodes: 2, vmsPerNode: 1 });
    accepted(engine, 'quickMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    runUntil(300_000);
    ask('VM01');
    expect(await screen.findByText('Planned downtime')).toBeTruthy();
    expect(
      screen.getByText(/This downtime was planned \(Quick migrate virtual machine: .*\)\./),
    ).toBeTruthy();
  });

  it('given a migration after a failure, then the failure is listed with its cause and one click away', async () => {
    const { engine, kill: killNode, runUntil, ask } = opened({ nodes: 4, vmsPerNode: 1 });
    const vm = vmNamed(engine, 'VM02');
    killNode('NODE2');
    runUntil(300_000);
    const to = engine.world.vms[vm].lastHost === hostNamed(engine, 'NODE1') ? 'NODE3' : 'NODE1';
    accepted(engine, 'quickMigrate', { vm, to: hostNamed(engine, to) });
    runUntil(600_000);
    const goTo = vi.fn<ViewProps['goTo']>();
    const { rerender } = ask('VM02', goTo);
    expect(await screen.findByText('Planned downtime')).toBeTruthy();
    expect(await lines('Other outages')).toEqual([
      expect.stringMatching(/1 min 43 sUnplannedNODE2 lost power/),
    ]);
    screen.getByRole('button', { name: '08:00:00' }).click();
    expect(goTo).toHaveBeenCalledWith('virtual-machines', vm, 'why-0');
    rerender(<WhyPane vm={vm} from={0} goTo={goTo} />);
    expect(await screen.findByText(/VM02 was unavailable from 08:00:00 to 08:01:42/)).toBeTruthy();
  });

  it('given a VM that was never down, then there is nothing to explain', async () => {
    const { ask } = opened({ nodes: 2, vmsPerNode: 1 });
    ask('VM01');
    expect(await screen.findByText('VM01 has never been down.')).toBeTruthy();
  });

  it('given another VM chosen, then the first one’s causes are never shown as its own', async () => {
    const { engine, kill: killNode, runUntil, ask } = opened({ nodes: 4, vmsPerNode: 1 });
    killNode('NODE2');
    runUntil(300_000);
    const { rerender } = ask('VM02');
    await screen.findByText(/VM02 was unavailable/);
    rerender(<WhyPane vm={vmNamed(engine, 'VM01')} />);
    expect(screen.queryByText(/was unavailable/)).toBeNull();
    expect(await screen.findByText('VM01 has never been down.')).toBeTruthy();
  });

  it('given the host that failed, then its button leads there', async () => {
    const { engine, kill: killNode, runUntil, ask } = opened({ nodes: 4, vmsPerNode: 1 });
    const goTo = vi.fn<ViewProps['goTo']>();
    killNode('NODE2');
    runUntil(300_000);
    ask('VM02', goTo);
    (await screen.findByRole('button', { name: 'Go to NODE2' })).click();
    expect(goTo).toHaveBeenCalledWith('hosts', hostNamed(engine, 'NODE2'));
  });
});
