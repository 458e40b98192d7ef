import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import type { ApiFetch } from '../../../api/client/call.ts';
import { ClientProvider } from '../../../console/api-hooks/client.tsx';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { LIVE } from '../../../simulation/protocol/frames.ts';
import { findQuestions, playDesigns, jobOfDesign } from '../worker/client.ts';
import { savedOf } from '../../risks/worker/job.ts';
import { openConsole } from '../../../console/features/faults/testing/console.tsx';
import { CostView } from './cost-view.tsx';
import { planCost } from '../../years/worker/averages/client.ts';

afterEach(cleanup);

const opened = async () => {
  const scenario = {
    ...datacenter({ nodes: 2, vmsPerNode: 2, vm: () => ({ app: 'file-server' }) }),
    backupStores: [{ name: 'Backup', outside: true }],
  };
  const console = openConsole(scenario);
  const { world } = console.engine;
  const actionSpy = vi.spyOn(console.engine, 'order');
  // The console of the tests keeps no history.
  const saved = () =>
    savedOf(
      scenario,
      world,
      actionSpy.mock.calls.map(([name, args]) => ({ at: 0, name, args })),
    );
  const apiFetch: ApiFetch = async (path, init) =>
    path.includes('state=with') ? Response.json(saved()) : console.apiFetch(path, init);
  const play = vi.fn<typeof playDesigns>(playDesigns);
  const nothing = () => null;
  console.render(
    <ClientProvider client={{ apiFetch, view: LIVE, run: 1 }}>
      <CostView
        onPresent={() => {}}
        playDesigns={play}
        findQuestions={findQuestions}
        giveAnswers={() => Promise.resolve({ run: 1 })}
        playAverages={async (job, source, watch) =>
          planCost((source ? await jobOfDesign(job, source) : job).saved.state, watch)
        }
        years={null}
        drawFailure={nothing}
        openDesign={() => Promise.resolve()}
        goTo={nothing}
        onReport={nothing}
        onImportAgain={nothing}
      />
    </ClientProvider>,
  );
  await screen.findByRole('heading', { name: 'How long may your machines be down?' });
  return { world, play };
};

const type = (field: HTMLElement, value: string) => fireEvent.change(field, { target: { value } });

it('given an ambiguous amount, then its field says so and nothing changes; a clear one replaces our assumption', async () => {
  const { world } = await opened();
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
  await screen.findByText(/a working hour, a fire costs/);
  expect(world.money).toEqual({ costOfWorkingHour: 480_000 });
  await waitFor(() => expect(field).toHaveProperty('value', '480,000'));
  type(field, '');
  fireEvent.blur(field);
  await screen.findByText(/a working hour \(our assumption\)/);
  expect(world.money).toEqual({});
});

it('given all figures, when the currency and a price change, then defaults are converted and one action keeps both', async () => {
  const { world } = await opened();
  fireEvent.click(screen.getByRole('button', { name: 'Conditions' }));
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
  await screen.findAllByText(/^€[\d,]+$/);
  expect(world.money).toEqual({ currency: '€', exchangeRate: 0.5, ethernetSwitch: 1_200.5 });
});

it('given a recommendation, when a target, the ownership and the cost of an hour change, then nothing is played again', async () => {
  const { world, play } = await opened();
  expect(screen.queryByText('Recommended')).toBeNull();
  fireEvent.click(screen.getByText('Basic'));
  await screen.findByText('Recommended');
  type(screen.getByLabelText('Downtime allowed if a host or switch fails'), '0');
  await screen.findByRole('heading', { name: /^No design/ });
  expect(screen.queryByText(/Recommended|Use this design/)).toBeNull();
  fireEvent.click(screen.getByLabelText('Already owned'));
  await screen.findByText('Yours, unchanged');
  const hour = screen.getByLabelText('Cost of a working hour of downtime ($)');
  type(hour, '5000');
  fireEvent.blur(hour);
  await screen.findByText(/a working hour, /);
  fireEvent.click(screen.getByText(/^Allow /));
  await screen.findByText('Recommended');
  expect(world.targets).toMatchObject({ storageMinutes: 1_440, siteMinutes: null });
  expect(play).toHaveBeenCalledOnce();
});

it('given the fold Averages, then its break-even follows from the prices of the table and the hours that it names', async () => {
  await opened();
  fireEvent.click(screen.getByText('Averages'));
  const { textContent } = await screen.findByText(/Break-even:/);
  const [extra, hours, even] = textContent
    .replaceAll(',', '')
    .match(/\d[\d.]*/g)!
    .map(Number);
  const [host, , , yours] = Array.from(document.querySelectorAll('.design-price > b'), (it) =>
    Number(it.textContent.replaceAll(/\D/g, '')),
  );
  expect((yours - host) / 3 / extra).toBeCloseTo(1, 1);
  expect(extra / hours / even).toBeCloseTo(1, 1);
});
