/** An own option has its own hardware, and today's machines, targets and prices. */
import {
  withPreset,
  optionsOf,
  optionAt,
  sheetOf,
  machineRows,
  hostRows,
  WIRING,
} from './testing/exports.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { withOption, freeOptionName } from '../../../simulation/domain/targets/options.ts';
import { ownKeyOf } from '../model/option.ts';
import { it, expect } from 'vitest';
import { shownChecksum } from '../../../simulation/engine/kernel/shown-checksum.ts';
import { worldOfSetup } from '../../bill/worker/biller.ts';
import { withoutMachines, movedToHyperV } from '../../../simulation/replay/setup/platform.ts';
import type { OwnLine } from '../../../simulation/domain/targets/proposal.ts';
import { billRowsOf } from '../../bill/model/entries.ts';
import { builtSetupOf } from './built.ts';
import { isEligible } from '../model/comparison.ts';
import { designOf } from '../../risks/worker/testing/inventories.ts';
import { withChanges } from '../../risks/worker/applied/reimported.ts';
import { companyChangeIn } from '../../../simulation/domain/targets/company-change.ts';
import { applyChange } from '../../../simulation/what-if/changes/apply.ts';
import { isLocalDisks } from '../../../simulation/domain/storage/local-disks.ts';
import { renamedDesign } from '../../../simulation/replay/files/neutral/renamed-design.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { checked } from '../../../testing/datacenters/own-company.ts';
import { runToCompletion } from '../../../lib/slices.ts';
import { ownOptionsOf } from './suggestions.ts';
import type { Scenario, ScenarioServer } from '../../../simulation/domain/scenario.ts';

const TODAY: Scenario = { ...withPreset(productDatacenter('three-nodes')), alreadyOwned: true };
const SUGGESTED = optionsOf(TODAY).recommended!;
const WITH_OFFER = checked(toFile(withOption(TODAY, { name: 'Offer', setup: SUGGESTED.setup })));
const offerIn = (setup: Scenario) => optionAt(optionsOf(setup, {}, true), ownKeyOf('Offer'));

it('given an option, then today’s datacenter is the same with it and without', () => {
  const [before, after] = [TODAY, WITH_OFFER].map((it) => shownChecksum(worldOfSetup(it)));
  expect(after).toBe(before);
});

it('given a machine that is added and one that is removed later, then the option has today’s machines', () => {
  const [first, ...others] = TODAY.vms;
  const vms = [...others, { ...others[0], name: 'LATER', diskMB: 1_024, disks: undefined }];
  const { setup } = offerIn({ ...withoutMachines(WITH_OFFER, [first.name]), vms });
  expect(setup.vms.map(({ name }) => name)).toEqual(vms.map(({ name }) => name));
});

it('given an own line for the suggestion alone, then the equal offer is the cheapest, and is recommended', () => {
  const ownLines = [{ item: 'Training', quantity: 2, unitPrice: 500, option: SUGGESTED.name }];
  const { recommended, options } = optionsOf(WITH_OFFER, { proposal: { ownLines } }, true);
  expect([recommended!.name, options.find(({ key }) => key === SUGGESTED.key)!.bill.total]).toEqual([
    'Offer',
    SUGGESTED.bill.total + 1_000,
  ]);
});

it('given an own line for all options, then Today is the only one without it', () => {
  const totalsWith = (ownLines: OwnLine[]) =>
    optionsOf(WITH_OFFER, { proposal: { ownLines } }, true).options.map(({ bill }) => bill.total);
  const [before, after] = [
    totalsWith([]),
    totalsWith([{ item: 'Client licenses', quantity: 20, unitPrice: 45, yearly: true }]),
  ];
  expect(after.map((total, i) => total - before[i])).toEqual(before.map((_, i) => (i === 0 ? 0 : 3 * 900)));
});

it('given a typed unit price, then every option has it, and remembers our estimate', () => {
  const { options } = optionsOf(
    WITH_OFFER,
    { proposal: { unitPrices: [{ item: 'Rack unit', unitPrice: 1 }] } },
    true,
  );
  const racks = options.map(({ bill }) => billRowsOf(bill).find(({ label }) => label === 'Rack unit'));
  expect(racks).toMatchObject(options.map(() => ({ unitPrice: 1, estimate: 300 })));
});

it('given a price of the offer alone, then no other option has it, and the offer keeps it when it is built', () => {
  const unitPrices = [
    { item: 'Rack unit', unitPrice: 2 },
    { item: 'Rack unit', unitPrice: 1, option: 'Offer' },
  ];
  const today = { ...WITH_OFFER, proposal: { unitPrices } };
  const { options } = optionsOf(today, {}, true);
  const racks = options.map(
    ({ bill }) => billRowsOf(bill).find(({ label }) => label === 'Rack unit')!.unitPrice,
  );
  const offer = options.find(({ kind }) => kind === 'own')!;
  expect(racks).toEqual(options.map((it) => (it === offer ? 1 : 2)));
  expect(optionsOf(builtSetupOf(today, offer, 'Before'), {}, true).options[0].bill.perYear).toBe(
    offer.bill.perYear,
  );
});

it('given an offer with a price, when it is renamed and edited, then it keeps the price without a change of the entries', () => {
  const today = {
    ...WITH_OFFER,
    proposal: { unitPrices: [{ item: 'Rack unit', unitPrice: 1, option: 'Offer' }] },
  };
  const [{ setup }] = today.options!;
  const edited = withOption(
    withOption(today, { name: 'Quote 7', setup }, 'Offer'),
    { name: 'Quote 7', setup },
    'Quote 7',
  );
  const totalIn = (one: Scenario) =>
    optionsOf(checked(toFile(one)), {}, true).options.find(({ kind }) => kind === 'own')!.bill.total;
  expect([totalIn(edited), freeOptionName('Offer', edited.options)]).toEqual([totalIn(today), 'Offer 2']);
});

it('given an offer with replicas on local disks, then a copy with neutral names has the same results and price', () => {
  const today = withOption(
    WITH_OFFER,
    { name: 'Offer', setup: applyChange(SUGGESTED.setup, { kind: 'replicaSite' }) as Scenario },
    'Offer',
  );
  const figuresOf = (one: Scenario) => {
    const { bill, results } = runToCompletion(ownOptionsOf(one)).options[0];
    return [bill.total, Object.values(results).map(({ cell }) => [cell.downtimeMs, cell.lostWorkMs])];
  };
  expect(today.options![0].setup.arrays.some(isLocalDisks)).toBe(true);
  expect(figuresOf(renamedDesign(today).scenario)).toEqual(figuresOf(today));
});

it('when the offer is built, then its lines are paid or have become upkeep, and the earlier setup is never recommended', () => {
  const ownLines = [
    { item: 'Once', quantity: 1, unitPrice: 100 },
    { item: 'Contract', quantity: 1, unitPrice: 10, yearly: true, option: 'Offer' },
  ];
  const today = { ...WITH_OFFER, proposal: { ownLines } };
  const built = builtSetupOf(today, offerIn(today), 'Before');
  expect([built.options!.map(({ name, former }) => [name, former]), built.proposal!.ownLines]).toEqual([
    [['Before', true]],
    [{ ...ownLines[1], option: 'Today' }],
  ]);
  expect(isEligible(optionAt(optionsOf(built, {}, true), ownKeyOf('Before')))).toBe(false);
});

it('given an edit of an option, then a change of a machine is named, and one of a host is not', () => {
  const { setup } = SUGGESTED;
  const larger = <Row extends { ramMB: number }>(rows: Row[]) =>
    rows.with(0, { ...rows[0], ramMB: 2 * rows[0].ramMB });
  expect(
    [{ hosts: larger(setup.hosts) }, { vms: larger(setup.vms) }].map((edit) =>
      companyChangeIn(setup, { ...setup, ...edit }),
    ),
  ).toEqual([null, `The machine ${setup.vms[0].name}`]);
});

it('given an import with an option, when it is imported again, then the option is still there', async () => {
  const { scenario } = await designOf([sheetOf(machineRows(4, 2)), sheetOf(hostRows(2))], WIRING);
  const before = withOption(scenario, { name: 'Offer', setup: movedToHyperV(scenario) });
  const again = (await designOf([sheetOf(machineRows(5, 2)), sheetOf(hostRows(2))], WIRING)).scenario;
  const { setup, isOnVmware: stays } = offerIn(withChanges(again, before).scenario);
  expect([setup.vms.length, stays]).toEqual([5, false]);
});

it('given a site that gets its name after an option was made, then the option changes nothing', () => {
  const before = { ...TODAY, backupStores: [{ name: 'NAS', outside: false }] };
  const placed = <Row>(rows: Row[]) => rows.map((it) => ({ ...it, site: 'Bremen' }));
  const named = checked({
    ...toFile({ ...before, hosts: placed(before.hosts), arrays: placed(before.arrays) }),
    sites: [{ name: 'Bremen' }],
    backupStores: placed([{ name: 'NAS' }]),
  });
  const { changes } = offerIn(withOption(named, { name: 'Offer', setup: before }));
  expect(changes.map(({ title }) => title)).toEqual([]);
});

it('given an assumed domain controller that a machine has replaced since, then the option does not buy it', () => {
  const server = {
    name: 'DC1',
    roles: ['directory', 'dns'],
    vm: null,
    reachableAtMs: 0,
  } satisfies ScenarioServer;
  const [{ name }] = TODAY.vms;
  const today = { ...TODAY, servers: [{ ...server, name, vm: name }] };
  const setup: Scenario = { ...TODAY, servers: [{ ...server, assumed: ['name'] }] };
  expect(offerIn(withOption(today, { name: 'Offer', setup })).changes).toEqual([]);
});

it('given hosts that restart all machines but cannot be patched, then more memory is recommended before new hosts', async () => {
  const sizes = [6, 6, 48, 16, 16, 24, 32, 32, 8, 4, 4, 16, 12, 4, 4];
  const [hosts, on] = [hostRows(3, { '# Memory': 131_072, 'CPU usage %': 45 }), '121232321313123'];
  const machines = machineRows(sizes.length, 3).map((row, i) => ({
    ...row,
    Memory: 1_024 * sizes[i],
    Host: hosts[Number(on[i]) - 1].Host,
  }));
  const { scenario } = await designOf([sheetOf(machines), sheetOf(hosts)], WIRING);
  const { changes } = optionAt(optionsOf(withPreset(scenario)), 'all');
  expect(changes.map(({ title }) => title).join()).toMatch(/on the same hosts,Add \d+ GB to each of 3 hosts/);
});
