/** Options and the proposal, as a user works with them. */
import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { withPreset } from '../worker/testing/exports.ts';
import { openOptions } from './testing/opened.tsx';
import { withOption } from '../../../simulation/domain/targets/options.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { checked } from '../../../testing/datacenters/own-company.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';

afterEach(cleanup);

const SMALL = checked(
  toFile({
    ...datacenter({ nodes: 2, vmsPerNode: 2, vm: () => ({ app: 'file-server' }) }),
    backupStores: [{ name: 'Backup', outside: true }],
  }),
);

const type = (field: HTMLElement, value: string) => fireEvent.change(field, { target: { value } });

const enter = (field: HTMLElement, value: string) => {
  type(field, value);
  fireEvent.blur(field);
};

const amountIn = ({ textContent }: Element): number => Number(textContent.replaceAll(/\D/g, ''));

const opened = async (scenario = withPreset(SMALL)) => {
  const shown = openOptions(scenario);
  await screen.findByRole('heading', {
    name: scenario.targets ? /^Meeting all targets costs/ : 'How long may your services be down?',
  });
  return shown;
};

const billOfOption = async (name: string) => {
  fireEvent.click(screen.getByRole('button', { name }));
  const dialog = within(await screen.findByRole('dialog'));
  return {
    dialog,
    total: () => amountIn(dialog.getByRole('row', { name: /^In three years/ }).lastElementChild!),
  };
};

it('given no targets, when a preset is chosen, then the table takes its place, and the headline has the price of the recommended column', async () => {
  await opened(SMALL);
  expect(screen.queryByRole('table')).toBeNull();
  fireEvent.click(screen.getByRole('button', { name: /^Standard/ }));
  const { textContent } = await screen.findByRole('heading', { name: /^Meeting all targets costs/ });
  expect(textContent).toContain(document.querySelector('[data-best] .option-total')!.textContent);
  screen.getByRole('columnheader', { name: /^Recommended All targets/ });
});

it('given a bill, when a price is typed over, then the total follows at once; a bad one changes nothing, and an empty field restores ours', async () => {
  const { world } = await opened();
  const { dialog, total } = await billOfOption('All targets');
  const [before, field] = [total(), dialog.getByLabelText('Unit price: Rack unit')];
  const units = amountIn(field.closest('tr')!.children[1]);
  enter(field, '48.000');
  expect([dialog.getByRole('alert').textContent, total()]).toEqual([
    expect.stringContaining('can be read in two ways'),
    before,
  ]);
  enter(field, '$400');
  await waitFor(() => expect(total()).toBe(before + 3 * units * 100));
  await waitFor(() =>
    expect(world.proposal).toEqual({ unitPrices: [{ item: 'Rack unit', unitPrice: 400 }] }),
  );
  enter(dialog.getByLabelText('Unit price: Rack unit'), '');
  await waitFor(() => expect([total(), world.proposal]).toEqual([before, undefined]));
});

it('given an own line that is typed without a pause, then all of it is kept, and nothing is played again', async () => {
  const { world, source } = await opened();
  const { dialog, total } = await billOfOption('All targets');
  const before = total();
  fireEvent.click(dialog.getByRole('button', { name: 'Add a line' }));
  enter(dialog.getByLabelText('Own line'), 'Client licenses');
  enter(dialog.getByLabelText('Quantity: Client licenses'), '260');
  enter(dialog.getByLabelText('Unit price: Client licenses'), '45');
  await waitFor(() =>
    expect(world.proposal?.ownLines).toMatchObject([
      { item: 'Client licenses', quantity: 260, unitPrice: 45 },
    ]),
  );
  expect([total(), source.suggest.mock.calls.length]).toEqual([before + 11_700, 1]);
});

it('given an own option, then it can be renamed, and a name that is taken is refused', async () => {
  const { tools } = await opened(withOption(withPreset(SMALL), { name: 'Offer', setup: SMALL }));
  const { dialog } = await billOfOption('Offer');
  enter(dialog.getByLabelText('Name of the option'), 'Today');
  expect(tools.store).not.toHaveBeenCalled();
  enter(dialog.getByLabelText('Name of the option'), 'Vendor');
  await waitFor(() => expect(tools.store.mock.lastCall).toMatchObject([{ name: 'Vendor' }, 'Offer']));
});

it('given a summary and a name in the preview, then page 1 has them, the one total, the price of changing nothing, and a signature', async () => {
  const { world } = await opened({ ...withPreset(SMALL), alreadyOwned: true });
  const totals = ['[data-best] .option-total', '.option-total'].map(
    (it) => document.querySelector(it)!.textContent,
  );
  fireEvent.click(screen.getByRole('button', { name: 'Print the proposal…' }));
  const page = await screen.findByRole('article', { name: 'Proposal' });
  enter(within(page).getByLabelText('Your summary'), '<b>Our contract ends.</b>');
  await waitFor(() =>
    expect(world.proposal).toEqual({ description: '<b>Our contract ends.</b>', option: 'All targets' }),
  );
  expect(page.querySelector('blockquote p')!.textContent).toBe('<b>Our contract ends.</b>');
  expect(page.textContent).toContain(`Change nothing${totals[1]}This proposal${totals[0]}`);
  expect([page.textContent.includes('Signature'), screen.getAllByRole('article').length]).toEqual([true, 4]);
});

it('given a summary about another option, then page 1 leaves it out until it is moved there', async () => {
  const proposal = { description: 'We take the offer.', option: 'Offer' };
  const { world } = await opened({ ...withPreset(SMALL), alreadyOwned: true, proposal });
  fireEvent.click(screen.getByRole('button', { name: 'Print the proposal…' }));
  const page = await screen.findByRole('article', { name: 'Proposal' });
  expect(page.textContent).not.toContain(proposal.description);
  expect(page.textContent).toMatch(/We accept:.*and up to .* of work is lost\./);
  fireEvent.click(within(page).getByRole('button', { name: 'Move it here' }));
  await waitFor(() => expect(world.proposal).toEqual({ ...proposal, option: 'All targets' }));
  expect(page.querySelector('blockquote p')!.textContent).toBe(proposal.description);
});

it('given targets that no option meets, then the proposal names what it misses, and has no signature', async () => {
  openOptions({ ...SMALL, targets: { ...PRESETS.standard.targets, attackMinutes: 60 } });
  await screen.findByRole('heading', { name: /^No option meets all targets/ });
  fireEvent.click(screen.getByRole('button', { name: 'Print the proposal…' }));
  const { textContent } = await screen.findByRole('article', { name: 'Proposal' });
  expect([
    textContent.includes('Targets that it missesRansomware would stop'),
    textContent.includes('Signature'),
  ]).toEqual([true, false]);
});

it('given all figures, when the currency and a price change, then defaults are converted and one action keeps both', async () => {
  const { world } = await opened();
  fireEvent.click(screen.getByRole('button', { name: 'More' }));
  fireEvent.click(await screen.findByRole('menuitem', { name: 'Change all figures…' }));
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
  await screen.findAllByText(/^€[\d,]+$/);
  expect(world.money).toEqual({ currency: '€', exchangeRate: 0.5, ethernetSwitch: 1_200.5 });
});

it('given the fold Averages, then its break-even follows from the price and the hours that it names', async () => {
  await opened();
  fireEvent.click(screen.getByText('Averages'));
  const { textContent } = await screen.findByText(/Break-even:/);
  const [extra, hours, even] = textContent
    .replaceAll(',', '')
    .match(/\d[\d.]*/g)!
    .map(Number);
  const [cluster, without] = [...screen.getByRole('row', { name: /^Price, bought new/ }).children]
    .slice(1)
    .map(amountIn);
  expect([(cluster - without) / extra, extra / hours / even]).toEqual([
    expect.closeTo(1, 1),
    expect.closeTo(1, 1),
  ]);
});
