/** The search with the real menus of the window, and the dialogs to which it leads. */
import { readFileSync } from 'node:fs';
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/react';
import { useState } from 'react';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { actionForms } from '../../console/api-hooks/action-forms.ts';
import type { VmId } from '../../simulation/domain/ids.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { accepted, kill, vmNamed } from '../../simulation/engine/testing/run.ts';
import { allEntries, type SearchEntry } from '../../console/features/commands/search/entries.ts';
import { ALL_KINDS, findObjects } from '../../console/features/commands/search/objects.ts';
import { MAX_RESULTS, search } from '../../console/features/commands/search/search.ts';
import { WINDOW_SYNONYMS } from '../../console/features/commands/search/window-synonyms.ts';
import { QUERIES } from '../../console/features/commands/testing/queries.ts';
import { actionPhraseOf } from '../../console/features/commands/vocabulary.ts';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import { tablesOf } from '../../powershell/view-script/testing/tables-of.ts';
import { parseScenarioText } from '../../simulation/scenario/parse.ts';
import type { Tables } from '../../console/store/datacenter-store.ts';
import { Table } from '../../console/store/table.ts';
import { eachNth } from '../../testing/sample-size.ts';
import type { Action } from '../../console/ui/menus/action.ts';
import { NoticesProvider } from '../../console/ui/layout/notices.tsx';
import type { ViewProps } from '../../console/ui/layout/view-props.ts';
import { Dialogs } from './dialogs.tsx';
import type { OpenedDialog } from '../parts.tsx';
import { useMenus } from '../window/use-menus.ts';
import { useOtherActions } from '../window/use-other-actions.ts';

afterEach(cleanup);

const onPresent = () => {};

type WindowProps = Pick<ViewProps, 'goTo'> & { onActions: (actions: Action[]) => void };

function SearchWindow({ goTo, onActions }: WindowProps) {
  const [opened, onOpen] = useState<OpenedDialog | null>({ kind: 'orders', on: null });
  const menus = useMenus({ onOpen, onSave: () => {}, panes: [] });
  const actions = menus.map(({ id, label, actions: items }) => ({ id, label, items }));
  onActions([...actions, ...useOtherActions({ goTo, onOpen, onPresent })]);
  const files = () => Promise.reject(new Error('not part of these tests'));
  return (
    opened && <Dialogs {...{ opened, onOpen, goTo, onPresent, actions, files }} apiMode={() => 'page'} />
  );
}

const opened = () => {
  const lab = openConsole({ nodes: 3, vmsPerNode: 1, guests: {} });
  const goTo = vi.fn<ViewProps['goTo']>();
  const onActions = vi.fn<WindowProps['onActions']>();
  lab.render(
    <NoticesProvider>
      <SearchWindow goTo={goTo} onActions={onActions} />
    </NoticesProvider>,
  );
  return { ...lab, goTo, actions: onActions.mock.calls[0][0] };
};

const reference = (): Tables => {
  const read = parseScenarioText(readFileSync('public/datacenters/reference.json', 'utf8'));
  if (!read.ok) throw new Error(read.problems[0].reason);
  const engine = createEngine(read.scenario);
  accepted(engine, 'saveVm', { vm: vmNamed(engine, 'VM-DC01') });
  kill(engine, 'HVNODE04');
  return tablesOf(engine.world);
};

describe('the first result', () => {
  const tables = reference();
  let entries: SearchEntry[];
  beforeAll(() => {
    const { actions, store } = opened();
    entries = allEntries(tables, actionForms(), actions);
    // The kinds that the reference datacenter does not have.
    const { sites, siteLinks } = openConsole({ nodes: 2, vmsPerNode: 1, hasCopy: true }).store.getState()
      .tables;
    Object.assign(tables, { sites, siteLinks, guestClusters: store.getState().tables.guestClusters });
    Table.recordsOf(tables.servers).set('server:9', {
      id: 'server:9',
      name: 'ROOT9',
      roles: ['dns'],
      vm: null,
      site: null,
      reachableAt: 0,
      stopped: [],
    });
  });
  const titles = (query: string, among = tables) =>
    search({ tables: among, entries, showsObjects: true }, query).map(({ title }) => title);

  describe.each(Object.entries(QUERIES))('for %s', (_, queries) => {
    it.each(Object.entries(queries))('given "%s", then it is "%s"', (query, title) => {
      expect(titles(query)[0]).toBe(title);
    });
  });

  it('given the name of any command, fault or menu entry, then it is that action', () => {
    const names = eachNth(15, [...actionForms(), ...entries]).map(({ title }) => title.replace('…', ''));
    expect(names.map((name) => titles(name)[0].replace('…', ''))).toEqual(names);
  });

  it.each(ALL_KINDS)('given the name of any %s, then it is that object', (kind) => {
    const names = findObjects(tables, { text: '', kinds: [kind], max: 200, withTypos: false }).map(
      ({ name }) => name,
    );
    expect(names).not.toEqual([]);
    expect(names.map((name) => titles(name)[0])).toEqual(names);
  });

  it('given "move", then nothing is found for ending in it', () => {
    expect(titles('move')).not.toContain('Remove checkpoint');
  });

  it('given the number of a host that does not exist, then no other host is offered in its place', () => {
    expect(titles('kill hvnode07')).toEqual([]);
  });

  it('given an object alone, then its actions follow it', () => {
    expect(titles('hvnode02')).toEqual(
      expect.arrayContaining(['Evacuate HVNODE02', 'Cut the power to HVNODE02']),
    );
  });

  it('given 25,000 virtual machines, then the last one is found, and the list stays short', () => {
    const [model] = tables.vms.values();
    const ids = Array.from({ length: 25_000 }, (_, i): VmId => `vm:${i + 1}`);
    const large = {
      ...tables,
      vms: new Map(ids.map((id, i) => [id, { ...model, id, name: `VM-WEB${i + 1}` }])),
    };
    expect(titles('move web25000', large)[0]).toBe('Migrate VM-WEB25000');
    expect(titles('web', large)).toHaveLength(MAX_RESULTS);
  });

  it('given the vocabulary, then it names only fields and menu entries that exist', () => {
    const unknown = actionForms().flatMap((form) => {
      const phrase = actionPhraseOf(form, (name) =>
        form.fields.some(({ path }) => path.at(-1) === name) ? 'X' : '?',
      );
      return phrase?.includes('?') ? phrase : [];
    });
    expect(unknown).toEqual([]);
    expect(
      Object.keys(WINDOW_SYNONYMS).filter((id) => !entries.some((entry) => entry.id === `window-${id}`)),
    ).toEqual([]);
  });
});

describe('Enter', () => {
  const enter = async (value: string) => {
    const box = await screen.findByRole('combobox', { name: /^Search/ });
    fireEvent.change(box, { target: { value } });
    fireEvent.keyDown(box, { key: 'Enter' });
  };

  it.each([
    ['vm02', ['virtual-machines', 'vm:2']],
    ['node3', ['hosts', 'host:3']],
    ['md3000i', ['storage', 'array:1']],
    ['private', ['hosts', 'cluster:1', 'networks']],
    ['cluster group', ['hosts', 'cluster:1']],
    ['map', ['overview']],
  ])('given "%s", then the dialog closes and the view shows it', async (query, place) => {
    const { goTo } = opened();
    await enter(query);
    await waitFor(() => expect(goTo.mock.calls).toEqual([place]));
    expect(screen.queryByRole('dialog')).toBeNull();
  });

  it.each([
    [['move vm01 to node3'], /igrate .*to NODE3/],
    [['move', 'vm01'], /igrate .*to NODE/],
    [['drain node2'], /^Evacuate/],
    [['patch', 'node2'], /^Evacuate/],
    [['patch node2'], /^Evacuate/],
    [['unplug node2'], /^Kill NODE2/],
  ])('given %j, then the dialog with the forecast opens instead of a form', async (queries, name) => {
    opened();
    for (const query of queries) await enter(query);
    expect(await screen.findByRole('button', { name })).toBeTruthy();
    expect(screen.queryByRole('form')).toBeNull();
  });

  it('given an action and its object, then nothing happens until the button that names both is pressed', async () => {
    const { engine } = opened();
    await enter('reboot node2');
    const button = screen.getByRole('button', { name: 'Restart NODE2' });
    expect(document.activeElement).toBe(button);
    expect(engine.world.jobs).toEqual({});
    fireEvent.click(button);
    await waitFor(() =>
      expect(engine.world.jobs['job:1']).toMatchObject({ kind: 'restartHost', host: 'host:2' }),
    );
  });

  it('given "Inject a fault", then the list of faults takes the place of the search', async () => {
    opened();
    await enter('inject a fault');
    expect(
      (await screen.findByRole<HTMLInputElement>('searchbox', { name: 'Search for a fault' })).value,
    ).toBe('');
  });
});
