/** Each kind of object has one menu: the Overview lists the same actions as the object's view, also in a drill. */
import { fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { openTab } from '../../console/datacenters/testing/browser.ts';
import { newDrillSession } from '../../learn/model/drill-session.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { bundledDrill } from '../../learn/drill/testing/drills.ts';
import type { Tables } from '../../console/store/datacenter-store.ts';
import { routeOf } from '../../console/ui/layout/route-of.ts';
import { createLab } from '../../simulation/worker/testing/lab.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { beginHistory } from './history.ts';
import { openWindow, setUpPage, type OpenWindow } from './window.tsx';
import { IS_THOROUGH } from '../sample-size.ts';

setUpPage();

const KINDS = ['hosts', 'vms', 'luns', 'arrays', 'clusters', 'sites', 'siteLinks'] as const;

/** The entry that leads from one place to the other is the only one that may differ. */
const isWayAcross = (text: string): boolean => text.startsWith('Show in ');

const textsOf = (entries: Iterable<Element>): string[] =>
  Array.from(entries, ({ textContent }) => textContent).filter((text) => !isWayAcross(text));

/** Returns the entries of an object in the Actions pane, each with the reason why it is disabled. */
const entriesOf = (name: string): string[] => {
  const pane = within(screen.getByRole('complementary', { name: 'Actions' }));
  return textsOf(pane.queryByRole('region', { name })?.querySelectorAll('.ui-action') ?? []);
};

/** Compares the last object of each kind, and returns the entries that it saw. */
const compareMenus = async (window: OpenWindow, tables: Tables): Promise<string[]> => {
  const seen: string[] = [];
  for (const { id, name } of KINDS.flatMap((kind) => [...tables[kind].values()].slice(-1))) {
    await window.go(`#/${routeOf(id)[0]}?selected=${id}`);
    const inView = entriesOf(name);
    await window.go(`#/overview?selected=${id}`);
    expect([name, entriesOf(name)]).toEqual([name, inView]);
    seen.push(...inView);
  }
  return seen;
};

/** The fixed sample leaves an ordinary cluster to `two-sites`, and replicas to the drill below. */
const SAMPLES = [
  'two-sites',
  'hyperconverged',
  'vmware-beside-hyper-v',
  'bare-hosts',
  ...(IS_THOROUGH ? ['reference', 'replica'] : []),
];

it.each(SAMPLES)(
  'given %s, then each kind of object has the same actions on the Overview as in its view',
  async (sample) => {
    const { worker } = await beginHistory(productDatacenter(sample), 'one menu');
    const { tables } = (await openTab(worker)).store.getState();
    const window = await openWindow(worker, '#/library');
    expect(await compareMenus(window, tables)).toEqual(expect.arrayContaining(['Power', 'Inject a fault…']));
    window.close();
  },
);

it('given a drill, then the menus are the same, offer no fault, and lead from the picture to a restore and a failover', async () => {
  const worker = await createLab();
  const { link, until, advance, store } = await openTab(worker);
  const { scenario, exercise } = newDrillSession(bundledDrill('the-replica-is-encrypted'), 'id', 0);
  await until(link.open(scenario, null, null, { exercise }));
  await until(link.timeline('exercise', { kind: 'start' }));
  await until(link.transport({ kind: 'pause' }));
  await advance(MINUTE);
  const window = await openWindow(worker, '#/library');
  const unfold = screen.queryByRole('button', { name: 'Expand the Actions pane' });
  if (unfold) fireEvent.click(unfold);
  const seen = await compareMenus(window, store.getState().tables);
  expect(seen).toContain('Power');
  expect(seen.filter((text) => /^(Kill|Inject|Take down|Cut)/.test(text))).toEqual([]);

  const map = within(screen.getByRole('toolbar', { name: 'Map of the datacenter' }));
  fireEvent.contextMenu(map.getAllByRole('button', { name: /^VM-FS01/ })[0]);
  for (const name of ['More actions', 'Backup and replication'])
    fireEvent.click(await screen.findByRole('menuitem', { name }));
  await screen.findByRole('menuitem', { name: /^Restore from backup…/ });
  fireEvent.click(screen.getByRole('menuitem', { name: /^Unplanned failover…/ }));
  expect(await screen.findByRole('dialog', { name: /VM-FS01/ })).toBeTruthy();
  window.close();
});
