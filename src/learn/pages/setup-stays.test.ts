/** What a user has set up stays, whatever they do with the datacenter. Uses the real worker and My datacenters. */
import { afterEach, expect, it, vi } from 'vitest';
import { valueOrThrow } from '../../console/datacenters/my-datacenters.ts';
import { createProfile, openTab, sample, type Tab } from '../../console/datacenters/testing/browser.ts';
import { HOUR } from '../../simulation/domain/units.ts';
import { beginNight, OWN_DATACENTER } from './nights.ts';

afterEach(() => vi.unstubAllGlobals());

const ok = (reply: { ok: boolean }) => expect(reply).toMatchObject({ ok: true });

/** Reads the running datacenter, not its file. */
const essentialsOf = async ({ link }: Tab) => {
  const records = async (kind: 'vms' | 'hosts') =>
    valueOrThrow(await link.ask('entities', { kind })) as { name: string; replica?: object }[];
  const vms = await records('vms');
  return {
    names: [...(await records('hosts')), ...vms].map(({ name }) => name),
    replicas: vms.flatMap(({ name, replica }) => (replica ? name : [])),
    services: valueOrThrow(await link.ask('services', {})).items.map(({ name }) => name),
    currency: valueOrThrow(await link.ask('money', {})).currency,
  };
};

/** Opens the sample with replicas, and changes a name, the services, the replicas and the currency in the console. */
const setUp = async () => {
  const profile = createProfile();
  vi.stubGlobal('location', { hash: '' });
  const tab = await openTab(await profile.start());
  ok(await tab.files.openFile(sample('replica.json'), true));
  const stock = await essentialsOf(tab);
  const replicated = (await tab.saved()).scenario.vms.findLastIndex(({ replica }) => replica) + 1;
  ok(await tab.link.send('configureVm', { vm: 'vm:1', name: 'ERP' }));
  ok(await tab.link.send('addService', { name: 'Picking', vms: ['vm:1'] }));
  ok(await tab.link.send('removeVmReplication', { vm: `vm:${replicated}` }));
  ok(await tab.link.send('configureMoney', { currency: '€' }));
  const own = await essentialsOf(tab);
  expect(own).toMatchObject({ services: [...stock.services, 'Picking'], currency: '€' });
  expect([own.names.includes('ERP'), own.replicas.length]).toEqual([true, stock.replicas.length - 1]);
  return { profile, tab, stock, own };
};

it('given an own setup, then a failure, Start over, another version, a night on call, a reload, and Save and Open keep it', async () => {
  const { profile, tab, own } = await setUp();
  ok(await tab.link.send('injectFault', { fault: { kind: 'siteLoss', site: 'site:1' } }));
  await tab.advance(HOUR);
  const failsOver = (await tab.saved()).scenario.vms.findIndex(({ replica }) => replica) + 1;
  ok(await tab.link.send('failOverVm', { vm: `vm:${failsOver}`, point: 0 }));
  await tab.advance(HOUR);
  expect(await essentialsOf(tab)).toEqual(own);

  ok(await tab.until(tab.link.startAgain(true)));
  expect([await essentialsOf(tab), (await tab.saved()).past.actions]).toEqual([own, []]);

  ok(await tab.until(tab.files.versions.open({ version: '2025' }, true)));
  expect(await essentialsOf(tab)).toEqual(own);

  ok(await tab.until(beginNight(tab.files.exercises, { datacenter: OWN_DATACENTER, night: 1 }, true)));
  expect(await essentialsOf(tab)).toEqual(own);
  expect(await tab.link.ask('setup', {})).toMatchObject({ ok: false, error: 'hidden' });
  ok(await tab.until(tab.files.exercises.leave()));

  const reloaded = await openTab(await profile.start());
  expect(await essentialsOf(reloaded)).toEqual(own);

  const { file } = (await reloaded.files.fileExportRequest().real()) as { file: Blob };
  const elsewhere = await openTab(await createProfile().start());
  ok(await elsewhere.files.openFile(file, true));
  expect(await essentialsOf(elsewhere)).toEqual(own);
});

it('given a setup that exists only as actions, when one night follows another, then both have it', async () => {
  const { tab, own } = await setUp();
  for (const night of [1, 2]) {
    ok(await tab.until(beginNight(tab.files.exercises, { datacenter: OWN_DATACENTER, night }, true)));
    expect(await essentialsOf(tab)).toEqual(own);
  }
});

it('given an own setup, when it starts over without keepSetup, then it is the original file', async () => {
  const { tab, stock } = await setUp();
  ok(await tab.until(tab.link.startAgain()));
  expect(await essentialsOf(tab)).toEqual(stock);
});

it('given two saved edits and a night on call, when both are undone, then the history is back, and each edit is kept as a copy', async () => {
  const { tab, own } = await setUp();
  await tab.advance(HOUR);
  const before = await tab.saved();
  for (const name of ['First', 'Second'])
    await tab.until(tab.files.saveSetup({ ...(await tab.files.setup()), name }));
  expect([await essentialsOf(tab), (await tab.saved()).past.actions]).toEqual([own, []]);
  expect((await tab.files.mine.list()).map(({ name }) => name)).toEqual(['Second']);
  ok(await tab.until(beginNight(tab.files.exercises, { datacenter: OWN_DATACENTER, night: 1 }, true)));
  expect(await tab.files.designs.undo()).toBeNull();
  ok(await tab.until(tab.files.exercises.leave()));

  await tab.until(tab.files.designs.undo());
  await tab.until(tab.files.designs.undo());
  const { scenario, past } = await tab.saved();
  expect([scenario, past.actions, past.at]).toEqual([before.scenario, before.past.actions, before.past.at]);
  expect((await tab.files.mine.list()).map(({ name }) => name).toSorted()).toEqual([
    'First (copy)',
    scenario.name,
    'Second (copy)',
  ]);
  expect(await tab.files.designs.undo()).toBeNull();
});

it('given an edit and a later change that Start over has kept, when Undo is chosen, then it does not discard that change', async () => {
  const { tab } = await setUp();
  await tab.until(tab.files.saveSetup(await tab.files.setup()));
  ok(await tab.link.send('configureMoney', { currency: '£' }));
  ok(await tab.until(tab.link.startAgain(true)));
  expect(await tab.files.designs.undo()).toBeNull();
});
