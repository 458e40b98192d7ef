import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { planCost } from '../../runs/cost/start.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { CostSection } from './cost-paper.tsx';
import { CostView } from './cost-view.tsx';

afterEach(cleanup);

const opened = async () => {
  const console = openConsole({ nodes: 2, vmsPerNode: 2, vm: () => ({ app: 'file-server' }) });
  console.render(<CostView planCost={planCost} goTo={() => {}} onReport={() => {}} />);
  await screen.findByRole('heading', { name: /^Your two hosts cost \$/ });
  return console.engine.world;
};

const type = (field: HTMLElement, value: string) => fireEvent.change(field, { target: { value } });

it('given an ambiguous amount, then its field says so and nothing changes; a clear one brings a verdict', async () => {
  const world = await opened();
  const field = screen.getByLabelText('Cost of a working hour of downtime ($)');
  expect(field).toHaveProperty('value', '');
  type(field, '48.000');
  fireEvent.keyDown(field, { key: 'Enter' });
  expect(screen.getByRole('alert').textContent).toBe(
    '48.000 can be read in two ways. Enter 48000 or 48. The result is unchanged.',
  );
  expect(world.money).toBeUndefined();
  type(field, '$480k');
  fireEvent.blur(field);
  await screen.findByRole('heading', { name: /^The cluster pays/ });
  expect(world.money).toEqual({ costOfWorkingHour: 480_000 });
  await waitFor(() => expect(field).toHaveProperty('value', '480,000'));
  type(field, '');
  fireEvent.blur(field);
  await screen.findByRole('heading', { name: /^Your two hosts cost/ });
  expect(world.money).toEqual({});
});

it('given all figures, when the currency and a price change, then defaults are converted and one action keeps both', async () => {
  const world = await opened();
  fireEvent.click(screen.getByRole('button', { name: 'Your figures' }));
  fireEvent.click(await screen.findByRole('button', { name: 'Change all figures…' }));
  const dialog = within(await screen.findByRole('dialog'));
  type(dialog.getByRole('textbox', { name: 'Currency' }), '€');
  fireEvent.click(dialog.getByText('Use these figures'));
  expect(dialog.getByLabelText('Value of one US dollar (€)').getAttribute('aria-invalid')).toBe('true');
  type(dialog.getByLabelText('Value of one US dollar (€)'), '0,5');
  expect(dialog.getByLabelText('iSCSI switch (€)')).toHaveProperty('value', '225');
  expect(dialog.getByLabelText('Cost of an employee’s hour (€)')).toHaveProperty('value', '13.54');
  type(dialog.getByLabelText('iSCSI switch (€)'), '-1');
  fireEvent.click(dialog.getByText('Use these figures'));
  expect(dialog.getByRole('alert').textContent).toContain('cannot be negative');
  type(dialog.getByLabelText('iSCSI switch (€)'), '1.200,50');
  fireEvent.click(dialog.getByText('Use these figures'));
  await screen.findByText(/^Your two hosts cost €[\d,]+ over/);
  expect(world.money).toEqual({ currency: '€', exchangeRate: 0.5, ethernetSwitch: 1_200.5 });
});

it('given 2025, then the section of the Report has the costs, only the prices in use with their origin and rates, and no control', async () => {
  const console = openConsole({ nodes: 2, vmsPerNode: 1, os: '2025' });
  console.render(<CostSection planCost={planCost} goTo={() => {}} onReady={() => {}} />);
  const paper = await screen.findByRole('article');
  const parts = [
    /Equipment2 hosts with 32 GB, 1 array/,
    /Datacenter, 16 cores\$6,771At second hand from Microsoft’s price list, 2025/,
    /Server failure0\.05 per host9 hOur estimate/,
    /Unplanned downtime a year, per service.*Planned restarts a year, per virtual machineNone2 h/,
    /four-hour contract costs 10 %/,
  ];
  expect(parts.filter((part) => !part.test(paper.textContent))).toEqual([]);
  // No design has a single controller, or hard disks in a pool.
  expect(paper.textContent).not.toMatch(/only controller|Hard disk failure/);
  expect(paper.querySelector('input, button')).toBeNull();
});
