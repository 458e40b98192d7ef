import { cleanup, fireEvent, screen, within } from '@testing-library/react';
import { afterEach, describe, expect, it } from 'vitest';
import { hostNamed, kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { EntityCharts } from './entity-charts.tsx';
import { OverviewCharts } from './overview-charts.tsx';

afterEach(cleanup);

const figure = async (name: RegExp) => screen.findByRole('figure', { name });
const tableOf = async (name: RegExp) => {
  const card = await figure(name);
  fireEvent.click(within(card).getByRole('button', { name: 'Table' }));
  return within(card)
    .getAllByRole('row')
    .map((row) => [...row.children].map((cell) => cell.textContent));
};

describe('charts of the overview', () => {
  it('given a killed node, then the table shows what ran, before and after', async () => {
    const { engine, runUntil, render } = openConsole({ nodes: 4, vmsPerNode: 1 });
    runUntil(290_000);
    kill(engine, 'NODE2');
    runUntil(301_000);
    render(<OverviewCharts />);
    const rows = await tableOf(/virtual machines by state/i);
    expect(rows[0]).toEqual(
      expect.arrayContaining(['Time', 'Running', 'Starting', 'Saved State', 'Paused', 'Stopped']),
    );
    const running = rows[0].indexOf('Running');
    expect(rows[1][0]).toBe('08:05:01');
    expect(rows[1][running]).toBe('3 VMs');
    expect(rows.at(-1)?.[running]).toBe('4 VMs');
  });

  it('given a running datacenter, then each legend says what is there now, with its unit', async () => {
    const { runUntil, render } = openConsole({ nodes: 2, vmsPerNode: 2 });
    runUntil(10_000);
    render(<OverviewCharts />);
    expect((await figure(/memory of virtual machines/i)).textContent).toMatch(
      /In use: 8\.\d GB.*Installed: 64 GB/,
    );
    expect((await figure(/storage link/i)).textContent).toMatch(/Saving: 0 MB\/s.*Restoring: 0 MB\/s/);
  });

  it('given more hosts than can be asked for one by one, then the charts are of all of them', async () => {
    const { engine, runUntil, render } = openConsole({ nodes: 40, vmsPerNode: 1 });
    engine.order('quickMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    runUntil(6_000);
    render(<OverviewCharts />);
    expect((await figure(/memory of virtual machines/i)).textContent).toMatch(/In use: 8\d\.?\d* GB/);
    expect((await figure(/storage link/i)).textContent).toMatch(/Saving: [1-9]\d* MB\/s/);
  });
});

describe('charts of one thing', () => {
  it('given a quick migration under way, then the source saves and its link says how fast', async () => {
    const { engine, runUntil, render } = openConsole({ nodes: 2, vmsPerNode: 1 });
    engine.order('quickMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    runUntil(6_000);
    render(<EntityCharts of={vmNamed(engine, 'VM01')} />);
    const card = await figure(/storage link of NODE1/i);
    const [flow] = Object.values(engine.world.flows);
    expect(flow.rate).toBeGreaterThan(0);
    expect(card.textContent).toContain(`Saving: ${Math.round(flow.rate * 1_000)}`);
  });

  it('given something that nothing is measured of, then it says so', async () => {
    const { render } = openConsole({ nodes: 2, vmsPerNode: 1 });
    render(<EntityCharts of="job:1" />);
    expect(await screen.findByText('No performance data')).toBeTruthy();
  });
});

describe('charts of load', () => {
  it('given a virtual machine that was turned off, then its table and the text say so, for any period', async () => {
    const { engine, runUntil, render } = openConsole({ nodes: 2, vmsPerNode: 1, vm: () => ({ app: 'dns' }) });
    runUntil(120_000);
    engine.order('turnOffVm', { vm: 'vm:1' });
    runUntil(300_000);
    render(<EntityCharts of="vm:1" />);
    const rows = await tableOf(/^CPU$/);
    expect([rows[1], rows[4]]).toEqual([
      ['08:04', '0 %'],
      ['08:01', '5 %'],
    ]);
    expect(
      screen.getByText(/^VM01 was on NODE1 from 08:00:00; not running from 08:02:0\d\./).textContent,
    ).toContain('The pale part before 08:00:00, when the simulation started,');
    fireEvent.click(screen.getByRole('button', { name: 'Year' }));
    expect(await screen.findByRole('rowheader', { name: 'Mar 1, 2008' })).toBeTruthy();
    fireEvent.click(screen.getByRole('button', { name: 'Hour' }));
  });
});

it('given a host that is compared with one that is off, then each chart has the load of both', async () => {
  const { engine, runUntil, render } = openConsole({ nodes: 3, vmsPerNode: 1 });
  kill(engine, 'NODE2');
  runUntil(600_000);
  render(<EntityCharts of="host:1" />);
  fireEvent.change(screen.getByLabelText(/^Compare with/), { target: { value: 'host:2' } });
  await screen.findAllByText(/^NODE2, average/);
  const [titles, newest] = await tableOf(/^CPU$/);
  expect(titles).toEqual(['Time', 'NODE1', 'NODE2']);
  expect(newest.slice(1).map((cell) => Number.parseFloat(cell) > 0)).toEqual([true, false]);
  await figure(/Memory of virtual machines on NODE2/);
});
