import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { openConsole } from '../faults/testing/console.tsx';
import { CostView } from './cost-view.tsx';

afterEach(cleanup);

const opened = async () => {
  const console = openConsole({ nodes: 2, vmsPerNode: 2, vm: () => ({ app: 'file-server' }) });
  console.render(<CostView goTo={() => {}} onReport={() => {}} />);
  await screen.findByRole('heading', { name: /^The cluster does not pay/ });
  return console.engine.world;
};

const type = (field: HTMLElement, value: string) => fireEvent.change(field, { target: { value } });

it('given an ambiguous amount, then its field says so and nothing changes; a clear one turns the verdict', async () => {
  const world = await opened();
  const field = screen.getByLabelText('Cost of an employee’s hour ($)');
  type(field, '48.000');
  fireEvent.keyDown(field, { key: 'Enter' });
  expect(screen.getByRole('alert').textContent).toBe(
    '48.000 can be read in two ways. Enter 48000 or 48. The result still uses 27.07.',
  );
  expect(world.money).toBeUndefined();
  type(field, '$48k');
  fireEvent.blur(field);
  await screen.findByRole('heading', { name: /^The cluster pays/ });
  expect(world.money).toEqual({ hourOfWork: 48_000 });
  await waitFor(() => expect(field).toHaveProperty('value', '48,000'));
});

it('given all figures, when the currency and a price change, then defaults are converted and one action keeps both', async () => {
  const world = await opened();
  fireEvent.click(screen.getAllByRole('button', { name: 'Change all figures…' })[0]);
  const dialog = within(await screen.findByRole('dialog'));
  type(dialog.getByRole('textbox', { name: 'Currency' }), '€');
  type(dialog.getByLabelText('Value of one US dollar (€)'), '0,5');
  expect(dialog.getByLabelText('iSCSI switch (€)')).toHaveProperty('value', '225');
  type(dialog.getByLabelText('iSCSI switch (€)'), '-1');
  fireEvent.click(dialog.getByText('Use these figures'));
  expect(dialog.getByRole('alert').textContent).toContain('cannot be negative');
  type(dialog.getByLabelText('iSCSI switch (€)'), '1.200,50');
  fireEvent.click(dialog.getByText('Use these figures'));
  await screen.findByText(/^The cluster does not pay: one host costs €/);
  expect(world.money).toEqual({ currency: '€', exchangeRate: 0.5, ethernetSwitch: 1_200.5 });
});
