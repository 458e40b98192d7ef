import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { actionForms } from '../../../api-hooks/action-forms.ts';
import { DATACENTERS } from '../../../datacenters/datacenters.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import type { Engine } from '../../../../simulation/engine/engine.ts';
import { datacenter } from '../../../../simulation/engine/testing/datacenters.ts';
import { diceOf } from '../../../../simulation/engine/testing/dice.ts';
import { hostNamed, kill, vmNamed } from '../../../../simulation/engine/testing/run.ts';
import { applyStatus } from '../../../store/datacenter-store.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { IS_THOROUGH } from '../../../../testing/sample-size.ts';
import { NoticesProvider } from '../../../ui/layout/notices.tsx';
import { verdictOf } from '../../../view-models/testing/answered.ts';
import { openConsole } from '../../faults/testing/console.tsx';
import { faultQuery } from '../applicable-faults.ts';
import { BreakDialog } from './break-dialog.tsx';
import { DISASTERS } from './fault-list.ts';

afterEach(cleanup);

const FAULTS = actionForms().filter(({ fault }) => fault !== null);

/** `prepare` may change the datacenter, and returns the object that the dialog opens on. */
const opened = (
  prepare: (engine: Engine) => string | null = () => null,
  scenario: Scenario = datacenter({ nodes: 4, vmsPerNode: 2 }),
) => {
  const lab = openConsole(scenario);
  const on = prepare(lab.engine);
  lab.show();
  const onClose = vi.fn<() => void>();
  lab.render(
    <NoticesProvider>
      <BreakDialog on={on} onClose={onClose} />
    </NoticesProvider>,
  );
  return { ...lab, onClose };
};

const textsOf = (selector: string) => Array.from(document.querySelectorAll(selector), (it) => it.textContent);
const pictures = () => textsOf('.break-common b');
const names = () => textsOf('.break-list label > span > span');
const box = () => screen.getByLabelText('Search for a fault');
const type = (value: string) => fireEvent.change(box(), { target: { value } });
const button = () => document.querySelector<HTMLButtonElement>('[type=submit]')!;
const outcome = () => screen.getByLabelText('Outcome').textContent.replaceAll(/\s/g, ' ');
const submit = () => fireEvent.submit(screen.getByRole('form'));

it('given the reference, then a host is selected, with the time that people wait, and one press cuts its power', async () => {
  const { engine, onClose } = opened(undefined, productDatacenter('reference'));
  expect(pictures()).toEqual([
    'A host loses power',
    'A switch fails',
    'The array fails',
    'A guest crashes',
    'A storage path is cut',
    'Everything loses power',
  ]);
  await waitFor(() => expect(outcome()).toMatch(/^4 machines restart\. People wait about 2 min \d+ s\.$/));
  expect(button().textContent).toBe('Cut the power to HVNODE02');
  submit();
  await waitFor(() => expect(onClose).toHaveBeenCalledTimes(1));
  expect(engine.world.hosts[hostNamed(engine, 'HVNODE02')].power.kind).toBe('off');
});

it.each([
  ['hyperconverged', 'A drive fails', 'The array fails'],
  ['four-in-two-sites', 'A site loses power', 'A drive fails'],
])('given %s, then one of six pictures is "%s", and none is "%s"', (name, shown, missing) => {
  opened(undefined, productDatacenter(name));
  expect([pictures().length, pictures().includes(shown), pictures().includes(missing)]).toEqual([
    6,
    true,
    false,
  ]);
});

it('given other pictures, then each has its forecast with details, or else its description', async () => {
  opened();
  fireEvent.click(screen.getByLabelText('A guest crashes'));
  expect(outcome()).toBe(
    'The guest crashes with a stop error and restarts, unless automatic restart is turned off. The cluster does not notice the restart.',
  );
  fireEvent.click(screen.getByLabelText('The array fails'));
  await waitFor(() => expect(outcome()).toMatch(/8 machines stay down\./));
  fireEvent.click(screen.getByText('Details'));
  await within(screen.getByLabelText('Forecast')).findByText(/^8 virtual machines/);
});

it.each<[string, (engine: Engine) => string, RegExp]>([
  ['a host', (engine) => hostNamed(engine, 'NODE3'), /^Cut the power to NODE3$/],
  ['a virtual machine', (engine) => vmNamed(engine, 'VM03'), /^Crash the guest of VM03$/],
  ['a LUN', () => 'lun:3', /^Remove LUN02 from all hosts$/],
])('given it is opened on %s, then a fault of that object is selected', (_, on, label) => {
  opened(on);
  expect(button().textContent).toMatch(label);
});

it('given "Then add another", then the dialog stays, and refuses the same fault at its field', async () => {
  const { engine, onClose } = opened();
  await waitFor(() => expect(outcome()).toMatch(/^2 machines restart/));
  fireEvent.click(screen.getByLabelText('Then add another'));
  submit();
  await screen.findByText('Node power loss: NODE2. Choose the next fault.');
  submit();
  expect((await screen.findByRole('alert')).textContent).toMatch(/^Already/);
  type('unplug node3');
  fireEvent.keyDown(box(), { key: 'Enter' });
  expect(document.activeElement).toBe(button());
  submit();
  await waitFor(() => expect(Object.keys(engine.world.faults)).toHaveLength(2));
  expect(onClose).not.toHaveBeenCalled();
});

it('given a fault that needs a host without power, then that host is proposed', async () => {
  opened((engine) => {
    kill(engine, 'NODE4');
    return null;
  });
  type('wrong version');
  await waitFor(() => expect(button().textContent).toBe('Install the wrong version on NODE4'));
});

it('given more than 12 targets, when a name is typed, then its first match is the target', () => {
  opened(undefined, productDatacenter('reference'));
  fireEvent.click(screen.getByLabelText('A guest crashes'));
  fireEvent.change(screen.getByLabelText('Search: Virtual machine'), { target: { value: 'ex01' } });
  expect(button().textContent).toBe('Crash the guest of VM-EX01');
});

it('given a window that may only watch, then nothing can be broken, and it says why', () => {
  const { store } = opened();
  act(() => applyStatus(store, { kind: 'read-only', reason: 'Another window has it.' }));
  expect([button().disabled, outcome()]).toEqual([true, 'This window is read-only: Another window has it.']);
});

it.each(IS_THOROUGH ? DATACENTERS.map(({ file }) => file.replace('.json', '')) : ['hyperconverged'])(
  'given %s after a seeded power loss, then the tabs list the faults that apply, and the search finds all, with the reason',
  async (name) => {
    const { engine } = opened((it) => {
      kill(it, diceOf(name).pick(Object.values(it.world.hosts)).name);
      it.runUntil(MINUTE);
      return null;
    }, productDatacenter(name));
    const applicable = FAULTS.filter(
      (it) => it.fields.length === 0 || verdictOf(engine, faultQuery(it)!).count > 0,
    );
    const counted = () => textsOf('.ui-tab > small').reduce((sum, text) => sum + Number(text), 0);
    await waitFor(() => expect(counted()).toBe(applicable.length));
    const listed = screen.getAllByRole('tab').flatMap((tab) => {
      fireEvent.click(tab);
      return names();
    });
    // The disasters are pictures.
    const named = applicable.filter(({ fault }) => !(fault! in DISASTERS));
    expect(listed.toSorted()).toEqual(named.map(({ title }) => title).toSorted());
    const found = FAULTS.map(({ title }) => {
      type(title);
      const row = document.querySelectorAll('.break-list label').item(names().indexOf(title));
      return [title, row && (row.querySelector('small') ? 'says why not' : 'applies')];
    });
    expect(found).toEqual(
      FAULTS.map((it) => [it.title, applicable.includes(it) ? 'applies' : 'says why not']),
    );
  },
);
