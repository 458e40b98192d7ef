import { cleanup, fireEvent, screen, within, waitFor } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { accepted, hostNamed, kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { writeStored } from '../../ui/stored.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { OutagesView } from './outages-view.tsx';

beforeEach(() => writeStored('failover-lab.grid.outages', null));
afterEach(cleanup);

const opened = (given: Parameters<typeof openConsole>[0] = { nodes: 4, vmsPerNode: 1 }) => {
  const console = openConsole(given);
  const goTo = vi.fn<ViewProps['goTo']>();
  const onSelect = vi.fn<ViewProps['onSelect']>();
  const look = (place: Partial<Pick<ViewProps, 'selected' | 'query' | 'within'>> = {}) =>
    console.render(
      <OutagesView
        goTo={goTo}
        onReport={() => {}}
        onKill={vi.fn<() => void>()}
        onSelect={onSelect}
        onTab={vi.fn<ViewProps['onTab']>()}
        onQuery={vi.fn<ViewProps['onQuery']>()}
        selected={null}
        tab={null}
        query=""
        within={null}
        {...place}
        why={(vm, from) => `why ${vm} ${from}`}
      />,
    );
  return { ...console, goTo, onSelect, look };
};

/** VM02 fails over, then VM01 is quick-migrated. */
const eventful = () => {
  const console = opened();
  const { engine, runUntil } = console;
  kill(engine, 'NODE2');
  runUntil(300_000);
  accepted(engine, 'quickMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE3') });
  runUntil(600_000);
  return console;
};

const rows = async () => {
  const grid = screen.getByRole('grid', { name: 'Outages' });
  await within(grid).findAllByRole('gridcell', { name: /^VM0/ });
  return within(grid)
    .getAllByRole('row')
    .slice(1)
    .map((row) => row.textContent ?? '');
};

describe('the list of all outages', () => {
  it('given a failure and a migration, then both are there with date, downtime, type, memory and cause', async () => {
    eventful().look();
    const [moved, failed, ...others] = await rows();
    expect(others).toEqual([]);
    expect(moved).toMatch(/^VM01\d{4}-\d\d-\d\d 08:05:00.*PlannedKept.*The quick migration of VM01/);
    expect(failed).toMatch(/^VM02\d{4}-\d\d-\d\d 08:00:001 min 43 sUnplannedLost.* 08:01:42NODE2 lost power/);
    expect(screen.getByText(/^2 outages, which add up to .* of downtime, .* of it planned$/)).toBeTruthy();
  });

  it('given the only cluster, then its sums are those of the whole datacenter', async () => {
    const { look } = eventful();
    const whole = look();
    const { textContent } = await screen.findByText(/of it planned$/);
    whole.unmount();
    look({ within: 'cluster:1' });
    expect((await screen.findByText(/^2 outages/)).textContent).toBe(textContent);
  });

  it('given a type, then only outages of that are left', async () => {
    eventful().look();
    await rows();
    fireEvent.change(screen.getByRole('combobox', { name: 'Type' }), { target: { value: 'failures' } });
    expect((await rows()).map((text) => text.slice(0, 4))).toEqual(['VM02']);
    fireEvent.change(screen.getByRole('combobox', { name: 'Type' }), { target: { value: 'ongoing' } });
    expect(screen.getByText('No outages of this type')).toBeTruthy();
  });

  it('given an outage, when it is opened, then its machine explains that very outage', async () => {
    const { goTo, look, engine } = eventful();
    look();
    await rows();
    fireEvent.doubleClick(screen.getByRole('gridcell', { name: /NODE2 lost power/ }));
    expect(goTo).toHaveBeenCalledWith('virtual-machines', vmNamed(engine, 'VM02'), 'why-0');
  });

  it('given the name of a machine, when it is pressed, then the machine opens and no row is selected', async () => {
    const { goTo, onSelect, look, engine } = eventful();
    look();
    await rows();
    await waitFor(() => expect(onSelect).toHaveBeenCalled());
    onSelect.mockClear();
    fireEvent.click(screen.getByRole('button', { name: 'VM02' }));
    expect(goTo).toHaveBeenCalledWith('virtual-machines', vmNamed(engine, 'VM02'));
    // The selection would lead back to this view.
    expect(onSelect).not.toHaveBeenCalledWith(`${vmNamed(engine, 'VM02')}@0`);
  });

  it('given a selected outage, then it is explained below', async () => {
    const { look, engine } = eventful();
    const vm = vmNamed(engine, 'VM02');
    look({ selected: `${vm}@0` });
    expect(await screen.findByText(`why ${vm} 0`)).toBeTruthy();
  });

  it('given a machine or a host, then only outages there are listed, and all are one click away', async () => {
    const { look, engine, goTo } = eventful();
    look({ within: vmNamed(engine, 'VM01') });
    expect(await rows()).toEqual([expect.stringMatching(/^VM01/)]);
    cleanup();
    look({ within: engine.world.vms[vmNamed(engine, 'VM02')]!.lastHost });
    expect(await rows()).toContainEqual(expect.stringMatching(/^VM02/));
    fireEvent.click(screen.getByRole('button', { name: 'Show all outages' }));
    expect(goTo).toHaveBeenCalledWith('outages');
  });

  it('given an outage that begins and ends while the list is open, then it comes and gets its end', async () => {
    const { engine, look, runUntil } = opened();
    look();
    expect(await screen.findByText(/^No outages yet/)).toBeTruthy();
    kill(engine, 'NODE2');
    runUntil(10_000);
    expect(await screen.findByText('Ongoing', { selector: '.ui-status-text' })).toBeTruthy();
    runUntil(300_000);
    expect(await screen.findByText('1 min 43 s')).toBeTruthy();
  });

  it('given outages that began together, when they end one by one, then each row stays in its place', async () => {
    const { engine, look, runUntil } = opened(productDatacenter('reference'));
    const names = () => screen.queryAllByRole('button', { name: /^VM-/ }).map((link) => link.textContent);
    const ongoing = () => Object.values(engine.world.vms).filter((vm) => vm?.outage).length;
    kill(engine, 'HVNODE04');
    look();
    await waitFor(() => expect(names().length).toBeGreaterThan(3));
    const first = names();
    const counts = new Set<number>();
    for (let until = 30_000; until <= 300_000; until += 30_000) {
      runUntil(until);
      counts.add(ongoing());
      await waitFor(() =>
        expect(screen.queryAllByText('Ongoing', { selector: '.ui-status-text' })).toHaveLength(ongoing()),
      );
      expect(names()).toEqual(first);
    }
    expect(counts.size).toBeGreaterThan(3);
  });
});
