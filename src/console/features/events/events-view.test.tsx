import { cleanup, fireEvent, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { writeStored } from '../../ui/stored.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { EventsView } from './events-view.tsx';

beforeEach(() => writeStored('failover-lab.grid.events', null));
afterEach(cleanup);

const opened = () => {
  const console = openConsole({ nodes: 4, vmsPerNode: 1 });
  kill(console.engine, 'NODE2');
  console.runUntil(300_000);
  const goTo = vi.fn<ViewProps['goTo']>();
  const onTab = vi.fn<ViewProps['onTab']>();
  const look = (place: Partial<Pick<ViewProps, 'selected' | 'tab' | 'query' | 'within'>> = {}) =>
    console.render(
      <EventsView
        goTo={goTo}
        onKill={vi.fn<() => void>()}
        onSelect={vi.fn<ViewProps['onSelect']>()}
        onTab={onTab}
        onQuery={vi.fn<ViewProps['onQuery']>()}
        selected={null}
        tab="all"
        query=""
        within={null}
        {...place}
      />,
    );
  return { ...console, goTo, onTab, look };
};

const texts = () =>
  within(screen.getByRole('grid', { name: 'Events' }))
    .getAllByRole('row')
    .slice(1)
    .map((row) => row.textContent ?? '');
const count = () => Number(screen.getByRole('grid', { name: 'Events' }).getAttribute('aria-rowcount')) - 1;

describe('the list of all events', () => {
  it('given a failover, then all of its events are there, the newest first, with their date', async () => {
    const { look, engine } = opened();
    look();
    await expect.poll(count).toBe(engine.world.nextFact - 1);
    expect(texts()[0]).toMatch(/^Information\d{4}-\d\d-\d\d 08:01:42\.\d{3}.*VM02/);
  });

  it('given the button for warnings and errors, then it switches the level in the address on and off', () => {
    const { look, onTab } = opened();
    for (const tab of ['all', 'warning']) {
      look({ tab });
      fireEvent.click(screen.getByRole('button', { name: 'Warnings and errors' }));
      cleanup();
    }
    expect(onTab.mock.calls).toEqual([['warning'], ['all']]);
  });

  it('given a level in the address, then only such events are listed', async () => {
    opened().look({ tab: 'critical' });
    await screen.findByText(/events? found/);
    expect(texts().filter((text) => !text.startsWith('Critical'))).toEqual([]);
  });

  it('given a text and a machine, then events have both', async () => {
    const { look, engine } = opened();
    look({ within: vmNamed(engine, 'VM02'), query: 'went down' });
    expect(await screen.findByText('1 event found')).toBeTruthy();
    cleanup();
    look({ within: vmNamed(engine, 'VM03'), query: 'went down' });
    expect(await screen.findByText('No events match the filter')).toBeTruthy();
  });

  it('given a selected event of the cluster, then its details lead to the cluster', async () => {
    const { look, store, goTo } = opened();
    look({ selected: String(store.getState().events.find(({ kind }) => kind === 'quorumKept')!.id) });
    fireEvent.click(await screen.findByRole('button', { name: 'Show CLUSTER1' }));
    expect(goTo).toHaveBeenCalledWith('hosts', 'cluster:1');
  });

  it('given an event, when it is opened, then what it is about opens', async () => {
    const { look, engine, goTo } = opened();
    look({ query: 'went down' });
    await screen.findByText('1 event found');
    fireEvent.doubleClick(screen.getByRole('gridcell', { name: /went down/ }));
    expect(goTo).toHaveBeenCalledWith('virtual-machines', vmNamed(engine, 'VM02'));
  });
});
