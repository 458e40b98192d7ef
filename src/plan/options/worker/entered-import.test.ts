/** An import into which the user has entered what no export tells. */
import { expect, it } from 'vitest';
import { designOf } from '../../risks/worker/testing/inventories.ts';
import { withChanges } from '../../risks/worker/applied/reimported.ts';
import { hostRows, machineRows, optionsOf, sheetOf, WIRING, withPreset } from './testing/exports.ts';
import { answerableWithoutFiles, answeredWithoutFiles } from './questions/without-files.ts';
import { builtSetupOf } from './built.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { Answers } from '../../inventory-facts/model/fact.ts';
import { checked } from '../../../testing/datacenters/own-company.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { setupOfOption } from '../../../simulation/replay/setup/option.ts';
import { bestIn } from '../model/comparison.ts';
import { withOption } from '../../../simulation/domain/targets/options.ts';

const importOf = async (machines: number, answers: Answers = WIRING): Promise<Scenario> =>
  (await designOf([machineRows(machines, 2), hostRows(2)].map(sheetOf), answers)).scenario;

it('given roles, sites and stores, when more machines are imported, twice, then all entries stay', async () => {
  const first = await importOf(4);
  const inOffice = <Part>(part: Part) => ({ ...part, site: 'Office' });
  const entered = checked(
    toFile({
      ...first,
      sites: ['Office', 'Depot'].map((name) => ({ name, fileServers: [] })),
      hosts: first.hosts.map(inOffice),
      arrays: first.arrays.map(inOffice),
      vms: first.vms.with(0, {
        ...first.vms[0],
        app: 'domain-controller',
        holdsData: false,
        assumed: undefined,
      }),
      servers: [{ name: 'srv0', roles: ['directory', 'dns'], vm: 'srv0', reachableAtMs: 0 }],
      backupStores: [{ name: 'NAS', site: 'Depot' }],
      applied: [{ repairs: false, changes: [], edited: true }],
    }),
  );
  const entriesIn = ({ sites, servers, backupStores, vms }: Scenario) => [
    sites,
    servers,
    backupStores![0].site,
    vms[0].app,
    vms[0].holdsData,
  ];
  const once = checked(toFile(withChanges(await importOf(5), entered).scenario));
  const twice = checked(toFile(withChanges(await importOf(6), once).scenario));
  expect([twice.vms.length, entriesIn(twice)]).toEqual([6, entriesIn(entered)]);
});

it('given a provider, when only the invented domain controller keeps a service down after a fire, then the result is unknown', async () => {
  const setup = await importOf(4);
  const backupStores = [
    { name: 'Cloud', outside: true, protection: 'immutable' },
    { name: 'Provider', outside: true, everyHours: 0.25, runsMachines: 'atProvider' },
  ] as const;
  const [today] = optionsOf({ ...setup, backupStores: [...backupStores] }, {}, true).options;
  expect(today.results.site).toMatchObject({
    cell: { verdict: 'unknown', lastMachine: 'DC1' },
    doubt: 'Confirm in Setup which machines are domain controllers.',
  });
});

it('given no files, then no answer is a bare No, and each bare Yes stands beside what it confirms', async () => {
  const facts = answerableWithoutFiles(await importOf(4, {})).filter((it) => 'options' in it);
  expect(facts.find(({ key }) => key === 'one-array')!.options.at(-1)).toEqual([
    'no',
    'Mirrored to a second array',
  ]);
  expect(facts.filter(({ options }) => options.some(([, text]) => text === 'No'))).toEqual([]);
});

it('given an option, when the mirror of the array is answered later, then the option follows', async () => {
  const setup = withPreset(await importOf(4, {}));
  const mirrored = answeredWithoutFiles(setup, { 'one-array': 'no' }) as Scenario;
  const hasMirror = (today: Scenario, option: Scenario) =>
    (setupOfOption(today, option) as Scenario).evidence!.some(({ topic }) => topic === 'mirrored');
  expect([hasMirror(mirrored, setup), hasMirror(setup, mirrored)]).toEqual([true, false]);
});

it('given new hosts that are built, then the earlier setup has the price that Today had', async () => {
  const imported = withPreset(await importOf(4));
  const setup = {
    ...imported,
    proposal: {
      oldHosts: ['h0', 'h1'],
      ownLines: [{ item: 'Care', quantity: 1, unitPrice: 600, yearly: true }],
    },
  };
  const before = optionsOf(setup, {}, true);
  const { options } = optionsOf(builtSetupOf(setup, bestIn(before)!, 'Before'), {}, true);
  expect(options.find(({ kind }) => kind === 'former')!.bill.total).toBe(before.options[0].bill.total);
});

it('given an option with replicas and a cloud backup, when a machine is added, then its conditions name that machine and our rate', async () => {
  const [before, after] = [
    withPreset(await importOf(4), 'critical'),
    withPreset(await importOf(5), 'critical'),
  ];
  const { setup } = bestIn(optionsOf(before, {}, true))!;
  const offer = { ...setup, backupStores: [{ name: 'Vault', outside: true }] };
  const { conditions } = optionsOf(withOption(after, { name: 'Offer', setup: offer }), {}, true).options.find(
    ({ kind }) => kind === 'own',
  )!;
  expect(conditions).toEqual(
    expect.arrayContaining([
      'srv4 can do without a replica.',
      expect.stringMatching(/restore 67\sGB an hour/),
    ]),
  );
});
