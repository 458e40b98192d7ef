import { cleanup, fireEvent, screen, within } from '@testing-library/react';
import { useState } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import { tableOf } from '../../worker/table/testing/tables.ts';
import { Board } from './board.tsx';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { once } from '../../../../testing/once.ts';
import type { SetupStart } from '../../../../console/features/setup/editor.ts';
import type { Strike } from '../../../../simulation/domain/failures/strike.ts';
import { openConsole } from '../../../../console/features/faults/testing/console.tsx';
import { kill } from '../../../../simulation/engine/testing/run.ts';
import type { Purchase } from '../../model/table/table.ts';

afterEach(cleanup);

const opened = (name: string, tab: string | null = null) => {
  const setup = productDatacenter(name);
  const table = once(`continuity ${name}.json`, () => tableOf(setup));
  const [onSetup, openOption, onRunbook] = [
    vi.fn<(it: SetupStart) => void>(),
    vi.fn<(it: Purchase) => void>(),
    vi.fn<(it: Strike) => void>(),
  ];
  const rest = {
    onWatch: () => {},
    onImport: () => {},
    onDesigns: () => {},
    onList: () => {},
    map: () => null,
  };
  function Page() {
    const [chosen, onTab] = useState(tab);
    return (
      <Board
        {...{ table, setup, onTab, onSetup, onRunbook, ...rest }}
        tab={chosen}
        picture={null}
        folds={[{ id: 'all', title: 'All failures', content: null }]}
        fold={useState<string | null>(null)}
        applying={{ start: () => {}, openOption, takeBack: null, isPending: false }}
      />
    );
  }
  const console = openConsole(setup);
  console.render(<Page />);
  return { ...console, setup, openOption, onRunbook };
};

const plain = ({ textContent }: Element) => textContent.replaceAll(/\s+/g, ' ').trim();
const rowOf = (service: string) =>
  within(screen.getByRole('row', { name: new RegExp(`^${service}`) }))
    .getAllByRole('cell')
    .map(plain);
const card = () => within(screen.getByRole('region', { name: 'The chosen failure' }));

it('given the wholesaler, then the worst miss is chosen, and its fix opens as an option', () => {
  const { openOption } = opened('wholesaler');
  expect(rowOf('Files').slice(-3)).toEqual(
    ['~2.2 days', 'No copy', 'No copy'].map((it) => expect.stringContaining(it) as string),
  );
  screen.getByRole('button', { name: 'Ransomware', pressed: true });
  card().getByText('Ransomware destroys the only backup store: NAS.');
  fireEvent.click(card().getByRole('button', { name: 'Open as an option' }));
  expect(openOption.mock.lastCall![0].setup.backupStores!.at(-1)!.name).toBe('Immutable cloud');
});

it('given another failure, then Allowed follows it, and only one with a runbook offers that', () => {
  const { onRunbook } = opened('wholesaler');
  fireEvent.click(screen.getByRole('button', { name: 'Fire' }));
  expect(rowOf('Picking')[0]).toBe('4 h');
  fireEvent.click(card().getByRole('button', { name: 'Runbook' }));
  expect(onRunbook).toHaveBeenCalledExactlyOnceWith({ failure: 'site', subject: 'Server room' });
  fireEvent.click(screen.getByRole('button', { name: 'Patching' }));
  expect([rowOf('Picking')[0], card().queryByRole('button', { name: 'Runbook' })]).toEqual(['Any', null]);
});

it('given no targets, then the page opens on the host or switch, has no column Allowed, and offers a second switch', () => {
  const { openOption } = opened('two-node');
  expect(screen.queryByRole('columnheader', { name: /^Allowed/ })).toBeNull();
  fireEvent.click(card().getByRole('button', { name: 'Open as an option' }));
  expect(openOption.mock.lastCall![0].fix!.trial.changes).toEqual([
    { kind: 'secondSwitch', name: 'VM traffic' },
  ]);
});

it('given an address of one host, when a fault is injected, then its card stays, and the page says that the table leaves the fault out', () => {
  const { engine, show } = opened('two-node', 'host:NODE2');
  kill(engine, 'NODE1');
  show();
  expect(card().getAllByRole('heading')[0].textContent).toBe('NODE2 fails');
  expect(document.body.textContent).toContain('The table leaves out the active faults');
});
