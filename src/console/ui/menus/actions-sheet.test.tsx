import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { useMemo, useState } from 'react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ActionsSheetContext } from '../layout/column.ts';
import { ViewLayout } from '../layout/view-layout.tsx';

const run = vi.fn<() => void>();
const ACTIONS = [
  { id: 'start', label: 'Start', disabled: 'Already running.', run },
  { id: 'power', label: 'Power', items: [{ id: 'restart', label: 'Restart', run }] },
];

function AnyView() {
  const [isOpen, setOpen] = useState(false);
  return (
    <ActionsSheetContext value={useMemo(() => ({ isOpen, setOpen }), [isOpen])}>
      <ViewLayout
        title="Hosts"
        main={
          <div role="row" aria-selected>
            <span>NODE1</span> <a href="#/map">Map</a>
          </div>
        }
        details={<p>Details of NODE1</p>}
        sections={[{ title: 'Host', actions: ACTIONS }]}
      />
    </ActionsSheetContext>
  );
}

const tap = (text: string) => fireEvent.click(screen.getByText(text));

beforeEach(() => {
  const wide = matchMedia;
  vi.stubGlobal('matchMedia', (query: string) => wide(query.includes('max-width') ? 'all' : query));
  run.mockClear();
  render(<AnyView />);
});
afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

it('given one column, when a row is tapped, then a sheet leads through a submenu to the action and closes', async () => {
  tap('NODE1');
  await screen.findByRole('dialog', { name: 'Actions' });
  tap('Start');
  tap('Power…');
  expect([screen.queryByText('Start'), run.mock.calls.length]).toEqual([null, 0]);
  tap('Restart');
  expect([screen.queryByRole('dialog'), run.mock.calls.length]).toEqual([null, 1]);
});

it('given one column, then details are closed until the sheet opens them, and a link in a row opens no sheet', async () => {
  tap('Map');
  expect([screen.queryByRole('dialog'), screen.queryByText('Details of NODE1')]).toEqual([null, null]);
  tap('NODE1');
  fireEvent.click(await screen.findByText('Show details'));
  expect(screen.getByText('Details of NODE1')).toBeTruthy();
});
