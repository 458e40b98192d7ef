import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react';
import { readFileSync } from 'node:fs';
import { useState } from 'react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { startDraft } from '../../../console/datacenters/drafts.ts';
import { stubDatabases } from '../../../simulation/replay/files/testing/databases.ts';
import { openConsole } from '../../../console/features/faults/testing/console.tsx';
import type { SetupStart } from '../../../console/features/setup/editor.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { setupOf } from '../../../simulation/replay/setup/setup-of.ts';
import { parseScenarioText } from '../../../simulation/scenario/parse.ts';
import { once } from '../../../testing/once.ts';
import { tableOf } from '../../risks/worker/table/testing/tables.ts';
import type { TableSource } from '../../risks/views/table/use-table.ts';
import { RunbookView } from './runbook-view.tsx';
import type { FixCallbacks } from '../../risks/views/applying.tsx';

beforeEach(() => void stubDatabases());
afterEach(cleanup);

const read = parseScenarioText(readFileSync('public/datacenters/wholesaler.json', 'utf8'));
if (!read.ok) throw new Error(read.problems[0].reason);
const WHOLESALER = read.scenario;

const nothing = () => null;
const playWholesaler: TableSource['play'] = async () =>
  once('continuity of the view', () => tableOf(WHOLESALER));

const opened = (scenario: Scenario, playOnce = playWholesaler, firstTab: string | null = null) => {
  const console = openConsole(scenario);
  const setup = () => setupOf(console.engine.world, scenario);
  const [play, onSetup] = [vi.fn<TableSource['play']>(playOnce), vi.fn<(start: SetupStart) => void>()];
  const source = { readSetup: async () => setup(), play, startDraft };
  const changes = {
    apply: async () => {},
    saveOption: vi.fn<FixCallbacks['saveOption']>(async () => {}),
    takeBack: async () => {},
    canTakeBack: async () => false,
  };
  function Page() {
    const [tab, onTab] = useState(firstTab);
    const props = {
      tab,
      onTab,
      source,
      changes,
      onSetup,
      drawWatched: nothing,
      drawFigures: nothing,
      onReport: nothing,
    };
    return <RunbookView {...props} goTo={nothing} />;
  }
  console.render(<Page />);
  return { setup, play, changes, engine: console.engine };
};

const enter = (field: HTMLElement, value: string) => {
  fireEvent.change(field, { target: { value } });
  if (field === document.activeElement) act(() => field.blur());
  else fireEvent.blur(field);
};

it('given an owner and a number typed without a pause, then both are kept, a purchase opens as an option, and nothing is played again', async () => {
  const { setup, play, changes } = opened(WHOLESALER, playWholesaler, 'site');
  enter((await screen.findAllByRole('textbox', { name: /^Owner/ }))[0], 'Night shift');
  enter(screen.getAllByRole('textbox', { name: /^Phone/ })[0], '555-0110');
  const contacts = [{ name: 'Night shift', phone: '555-0110' }];
  await waitFor(() => expect(setup().runbook).toMatchObject({ contacts }));

  fireEvent.click(screen.getByRole('button', { name: /an immutable cloud backup/ }));
  await waitFor(() =>
    expect(changes.saveOption.mock.lastCall![0].setup.backupStores).toHaveLength(
      WHOLESALER.backupStores!.length + 1,
    ),
  );
  expect(play).toHaveBeenCalledOnce();
});

it('given a step without a text, then the dialog says so; a blocking one is stored, and the table is played again', async () => {
  const { setup, play } = opened(WHOLESALER, playWholesaler, 'site');
  fireEvent.click(await screen.findByRole('button', { name: /Add a step/ }));
  const text = await screen.findByLabelText('Step');
  fireEvent.submit(text);
  expect(screen.getByRole('alert').textContent).toBe('Enter what must be done.');
  enter(text, 'Evacuate');
  enter(screen.getByLabelText('When'), 'blocking');
  fireEvent.submit(text);
  await waitFor(() => expect(play).toHaveBeenCalledTimes(2));
  expect(setup().runbook?.steps).toEqual([
    { text: 'Evacuate', minutes: 15, timing: 'blocking', failures: ['site'] },
  ]);
});

it('given a run that fails, then its reason is shown, and Try again opens the worst runbook', async () => {
  const { play } = opened(WHOLESALER, () => Promise.reject(new Error('The calculation stopped.')));
  expect((await screen.findByRole('alert')).textContent).toContain('The calculation stopped.');
  play.mockImplementation(playWholesaler);
  fireEvent.click(screen.getByRole('button', { name: 'Try again' }));
  await screen.findByRole('heading', { name: 'After ransomware, no service comes back.' });
});

const STAFFED: Scenario = {
  ...WHOLESALER,
  runbook: {
    steps: [{ text: 'Call the insurer', owner: 'Kmi', failures: ['site'], minutes: 5, timing: 'alongside' }],
    contacts: [{ name: 'Kmi', phone: '555-0120', roles: ['administrator'] }],
  },
};

const answer = async (name: string | RegExp) => fireEvent.click(await screen.findByRole('button', { name }));

it.each([
  ['Correct the name', 'Kim', [{ name: 'Kim', phone: '555-0120', roles: ['administrator'] }]],
  [
    "Give all the administrator's steps to Kim",
    'Kmi',
    [
      { name: 'Kmi', phone: '555-0120', roles: [] },
      { name: 'Kim', roles: ['administrator'] },
    ],
  ],
])(
  'given a name typed over an owner of several steps, then nothing changes until "%s"',
  async (label, owner, contacts) => {
    const { setup } = opened(STAFFED, playWholesaler, 'site');
    enter((await screen.findAllByDisplayValue('Kmi')).at(-1)!, 'Kim');
    await screen.findByText(/^Kmi takes the administrator's steps and 1 own step\./);
    expect(setup().runbook).toEqual(STAFFED.runbook);
    await answer(label);
    await waitFor(() => expect(setup().runbook).toMatchObject({ steps: [{ owner }], contacts }));
  },
);

it('given the list of contacts, when one is corrected, one added and one removed, then the runbook has just that', async () => {
  const { setup } = opened(STAFFED, playWholesaler, 'site');
  await answer('Contacts and notes');
  enter(await screen.findByLabelText('Name of Kmi'), 'Kim');
  enter(screen.getByLabelText('Add a contact'), 'Insurer');
  enter(await screen.findByLabelText('Phone of Insurer'), '555-0170');
  enter(screen.getByLabelText('Notes'), 'Meet at the dock.');
  expect(await screen.findByLabelText('Phone of Kim')).toHaveProperty('value', '555-0120');
  await answer('Remove Kim');
  await answer('Remove contact');
  const { owner: _, ...step } = STAFFED.runbook!.steps[0];
  const contacts = [{ name: 'Insurer', phone: '555-0170' }];
  await waitFor(() =>
    expect(setup().runbook).toEqual({ steps: [step], contacts, notes: 'Meet at the dock.' }),
  );
});

it('given an owner that another window has entered but this one does not show yet, then it is replaced only after a question', async () => {
  const { setup, engine } = opened(WHOLESALER, playWholesaler, 'site');
  const field = (await screen.findAllByRole('textbox', { name: /^Owner/ })).at(-1)!;
  fireEvent.change(field, { target: { value: 'Kim' } });
  engine.order('setRunbook', { steps: [], contacts: [{ name: 'Lee', roles: ['administrator'] }] });
  fireEvent.blur(field);
  await screen.findByText('Replace Lee with Kim?');
  await answer('Cancel');
  expect(setup().runbook?.contacts).toMatchObject([{ name: 'Lee' }]);
});
