import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { accepted } from '../../../simulation/engine/testing/run.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { WaysOut } from './ways-out.tsx';
import { WhatToDo } from './what-to-do.tsx';

afterEach(cleanup);

const nothing = () => {};

const after = (sample: string, fault: Fault, ms: number) => {
  const console = openConsole(productDatacenter(sample));
  accepted(console.engine, 'injectFault', { fault });
  console.runUntil(ms);
  console.render(
    <>
      <WaysOut />
      <WhatToDo goTo={nothing} onFaults={nothing} onResume={nothing} isQuiet={false} />
    </>,
  );
  return console;
};

const textsOf = (selector: string) =>
  Array.from(document.querySelectorAll(selector), (it) => it.textContent.replaceAll(/\s/g, ' '));
const pane = () => within(screen.getByRole('region', { name: 'What to do' }));

it('given a site that only an administrator fails over, then each way out has its length, and the pane no button', async () => {
  after('two-sites', { kind: 'siteLoss', site: 'site:1' }, MINUTE);
  await screen.findByRole('region', { name: 'Ways out' });
  expect(textsOf('.ui-button')).toEqual(['Fail over to Site B…', 'Return to normal']);
  expect(textsOf('.ui-primary')).toEqual(['Fail over to Site B…']);
  expect(textsOf('.ways-out p > b')).toEqual(Array(2).fill(expect.stringMatching(/^about 1\d min more$/)));
  expect(pane().getByText(/^Each hour costs \$2,/)).toBeTruthy();
});

it('given a lost array, then Return to normal is the one way out, and blue', async () => {
  after('reference', { kind: 'arrayDown', array: 'array:1' }, 5 * MINUTE);
  await screen.findByRole('region', { name: 'Ways out' });
  expect([textsOf('.ui-button'), textsOf('.ui-primary')]).toEqual([
    ['Return to normal'],
    ['Return to normal'],
  ]);
});

it('given the wait for a silent host, then the pane explains it while it lasts and afterward', async () => {
  const { runUntil } = after('cloud-witness', { kind: 'nodePowerLoss', host: 'host:2' }, MINUTE);
  await screen.findByText(
    /^Without action, the wait ends in about .+\. The cluster gives silent hosts 4\smin to return\.$/,
  );
  expect(textsOf('.ui-primary')).toEqual([]);
  runUntil(10 * MINUTE);
  await screen.findByText(/^The cluster waited 4\smin for HVNODE02 to return\.$/);
  expect(pane().getByRole('button', { name: 'Shorten this wait…' })).toBeTruthy();
});

it('given roles near their failover threshold, then that note is folded', async () => {
  const { engine, runUntil } = after('reference', { kind: 'arrayDown', array: 'array:1' }, 5 * MINUTE);
  accepted(engine, 'healEverything', {});
  accepted(engine, 'bringWitnessOnline', { cluster: 'cluster:1' });
  for (const { id } of Object.values(engine.world.vms)) engine.order('startVm', { vm: id });
  runUntil(20 * MINUTE);
  await waitFor(() => pane().getByRole('button', { name: '1 note' }));
  expect(pane().queryByText(/few failovers/)).toBeNull();
  fireEvent.click(pane().getByRole('button', { name: '1 note' }));
  expect(pane().getByText(/few failovers/)).toBeTruthy();
});
