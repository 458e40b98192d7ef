import { withBackupOutside } from '../../../testing/datacenters/backup-outside.ts';
import { expect, it } from 'vitest';
import { newDatacenterFileOf } from '../../../simulation/domain/new-datacenter/file.ts';
import { typicalMix } from '../../../simulation/domain/new-datacenter/mix.ts';
import { withAnswer, INITIAL_ANSWERS } from '../../../simulation/domain/new-datacenter/sizing.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { recommend } from '../model/recommend.ts';
import { FAILURES } from '../model/table.ts';
import { orderSteps } from '../model/order.ts';
import { setbacksOf, retainingText } from '../model/replacing.ts';
import { PRESETS, type PresetName } from '../../../simulation/domain/targets/targets.ts';
import { upgradeIn } from '../model/upgrade.ts';
import { onVersion } from '../../../simulation/scenario/move-to-version.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { savedAtStart } from '../../risks/worker/job.ts';
import { openForAnalysis } from '../../risks/worker/open.ts';
import { designOf } from '../../risks/worker/testing/inventories.ts';
import { alike, measured } from '../../risks/worker/testing/measured.ts';
import { applyChange } from '../../../simulation/what-if/changes/apply.ts';
import { jobOf } from './open.ts';
import { DesignComparison, designTableIn } from './table.ts';
import { pricedIn, decidedIn, withOneSwitch } from './testing/tables.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { amountOf } from '../model/bill-items.ts';
import { orderIn, proposalFor } from './testing/exports.ts';
import { phraseOf } from '../../risks/model/table/text.ts';

const read = (file: unknown): Scenario => {
  const result = parseScenario(file);
  if (!result.ok) throw new Error(result.problems[0].reason);
  return withBackupOutside(result.scenario);
};

const FOUR = read({
  ...withOneSwitch(
    newDatacenterFileOf(withAnswer(INITIAL_ANSWERS, { hosts: 4, machines: typicalMix(3) }).values),
  ),
  alreadyOwned: true,
});
const table = designTableIn(FOUR)!;
const choice = (name: PresetName, alreadyOwned = true) =>
  recommend(table, { targets: PRESETS[name].targets, alreadyOwned });

it.each([
  ['standard', 'Keep: 2 of our 4 hosts'],
  ['critical', 'Keep: 3 of our 4 hosts'],
] as const)('given four owned hosts for three machines and %s targets, then none is bought', (name, kept) => {
  expect(orderIn(choice(name)).join('\n')).toMatch(new RegExp(`^${kept}\n.*Change: a second switch`, 's'));
  expect(orderIn(choice(name)).join()).not.toMatch(/Buy: \d+ host/);
  expect(choice(name, false).all.filter(({ design }) => design.keeps)).toEqual([]);
});

it.each([true, false])(
  'given any design (owned: %s), then its order names all that is paid for, except work',
  (isOwned) => {
    const result = choice('critical', isOwned);
    for (const column of result.all) {
      const ordered = orderSteps(column, result).flatMap(({ items }) => items);
      const paid = column.bill.lines.filter(
        ({ key, now }) => now > 0 && key !== 'setup' && key !== 'retiring',
      );
      expect(paid.filter(({ label }) => label === '' || !ordered.includes(label))).toEqual([]);
    }
  },
);

it('given any design that loses more work than today, then the paper names the failure of both figures', () => {
  const result = choice('critical');
  const losses = result.all.flatMap((column) =>
    setbacksOf(column, result).flatMap((text) => (text.startsWith('lost work') ? { text, column } : [])),
  );
  expect(losses.some(({ text }) => /\(30.s, now none\)/.test(text))).toBe(true);
  for (const { text, column } of losses) {
    const kind = FAILURES.find((it) => text.startsWith(`lost work after ${phraseOf({ failure: it })} (`))!;
    const [then, now] = [column, result.yours].map(({ design }) => design.outcomes[kind]!.lostWorkMs);
    expect([then > now, text.endsWith('now none)')]).toEqual([true, now === 0]);
  }
});

it('when a cluster shrinks to one host, then the paper says what keeping all would cost, and what gets worse', () => {
  const designs = table.designs.filter(({ source }) => source.kind !== 'new');
  const result = recommend({ ...table, designs }, { targets: PRESETS.basic.targets, alreadyOwned: true });
  expect(orderIn(result)).toEqual([
    'Keep: 1 of our 4 hosts',
    'Keep: our shared storage',
    'Retire: 3 hosts (HVNODE02, HVNODE03, HVNODE04)',
  ]);
  expect(retainingText(result.recommended!, result)).toContain(
    'Our present hardware meets our targets too, but costs',
  );
  expect(setbacksOf(result.recommended!, result)[0]).toMatch(/^a host failure \(9\.1 h, now \d min/);
});

it('given basic targets, then one owned host gets two drives, keeps its licenses, and the array goes', () => {
  expect(orderIn(choice('basic'))).toEqual([
    'Keep: 1 of our 4 hosts',
    'Buy: 1 set of local disks',
    'Build: 1 host with local disks',
    'Retire: 3 hosts (HVNODE02, HVNODE03, HVNODE04), 1 array (FLASH01)',
  ]);
  expect(retainingText(choice('basic').recommended!, choice('basic'))).toContain(
    'Keeping 1 of our 4 hosts meets our targets too',
  );
  // Four hours each: one host is refitted, three machines move, and three hosts and the array are retired.
  expect(choice('basic').recommended!.bill.now).toBe(2 * 1_000 + (1 + 3 + 4) * 4 * 65);
});

it('given enough owned hosts, then every family is built from them, and a new host takes their licenses', () => {
  const own = table.designs.filter(({ rebuilt }) => rebuilt?.added === 0);
  expect(new Set(own.map(({ family }) => family))).toEqual(
    new Set(['host', 'standby', 'cluster', 'replica']),
  );
  const { lines, ifTied } = table.designs.find(({ id }) => id === 'host')!.bills.owned;
  expect([lines.some(({ key }) => key === 'licenses'), ifTied]).toEqual([false, 2 * 1_176]);
});

it('when a second switch and a replica site are added, then only the first site gets the switch', () => {
  const { lines } = choice('critical').recommended!.bill;
  expect(lines.find(({ key }) => key === 'network')!.label).toContain('1 additional switch');
});

it.each([false, true])(
  'given 1 min of lost work (owned: %s), then replicas still do, at the same price',
  (alreadyOwned) => {
    const targets = { ...PRESETS.critical.targets, lostWorkMinutes: 1 };
    expect(recommend(table, { targets, alreadyOwned }).recommended!.bill).toEqual(
      choice('critical', alreadyOwned).recommended!.bill,
    );
  },
);

it('when hosts are retired, then the file remembers them, and the bill stays the same', () => {
  for (const { source, bills, keeps } of table.designs.filter((it) => it.keeps)) {
    const { scenario } = openForAnalysis(jobOf({ saved: savedAtStart(FOUR) }, source).saved).history;
    const [opened] = pricedIn(read(toFile(scenario))).designs;
    expect([opened.bills, opened.keeps]).toEqual([bills, keeps]);
  }
});

it('given a machine that is bound to the last host, then another one leaves', () => {
  const names = FOUR.hosts.map(({ name }) => name);
  const vms = [{ ...FOUR.vms[0], on: names[3], possibleOwners: [names[3]], preferredOwners: [] }];
  const { hosts } = applyChange(
    { ...FOUR, vms, services: undefined },
    { kind: 'oneNodeLess', name: FOUR.clusters[0].name },
  ) as Scenario;
  expect(hosts.map(({ name }) => name)).toEqual(names.toSpliced(2, 1));
});

it('given four idle hosts on VMware, then two stay, for half the renewal', async () => {
  const { scenario } = await designOf(
    measured([alike({ name: 'Main', hosts: 4, each: 1, size: 8, cpu: 5, used: 10 })]),
  );
  const file = { ...scenario, money: { renewalQuote: 1_000 } };
  const { key, design, bill } = (await proposalFor(file)).recommended!;
  expect([key, design.hosts, bill.lines.find((it) => it.key === 'subscription')!.perYear]).toEqual([
    'stay',
    2,
    500,
  ]);
  expect(
    DesignComparison.of(jobOf({ saved: savedAtStart(file) }, design.source))!.table.designs[1].bills.owned,
  ).toEqual(bill);
});

it('given 50 machines on owned hosts, then no design gets a refund for licenses, and a stretch cluster is sized by the price of both sites', async () => {
  const six = read({
    ...newDatacenterFileOf(withAnswer(INITIAL_ANSWERS, { hosts: 6, machines: typicalMix(50) }).values),
    alreadyOwned: true,
  });
  const wishes = { targets: PRESETS.standard.targets, alreadyOwned: true };
  const large = await decidedIn({ saved: savedAtStart(six) }, wishes);
  const { designs } = large;
  // Fewer nodes with more memory on the array have their own column beside the pool.
  const { columns } = recommend(large, wishes);
  expect(columns.map(({ key, design }) => `${key} on ${design.shape.storage}`)).toEqual(
    expect.arrayContaining(['fewer on array', 'cluster on pool']),
  );
  // Three nodes are cheaper than two for one site, but six cost more than four.
  expect(designs.map(({ phrase }) => phrase)).toContain('four nodes in two sites');
  // A replica site for all six needs one host, like that of a new design.
  const replicated = designs.filter(({ shape, keeps, rebuilt }) => shape.replicaHosts && !keeps && !rebuilt);
  expect(new Set(replicated.map(({ shape }) => shape.replicaHosts))).toEqual(new Set([1]));
  const lines = designs.flatMap(({ bills }) => bills.owned.lines.filter(({ key }) => key === 'licenses'));
  expect(lines.length).toBeGreaterThan(3);
  for (const { now, items } of lines) {
    expect(items.filter(({ quantity }) => quantity <= 0)).toEqual([]);
    expect(Math.abs(now - sumOf(items, amountOf))).toBeLessThan(2);
  }
});

it('given owned hosts on Windows Server 2016, then every design pays all its licenses, and four hours for each server', () => {
  const { designs } = pricedIn(onVersion(FOUR, '2016') as Scenario);
  for (const { bills, hosts, shape } of designs)
    expect(upgradeIn(bills.owned)).toBe(
      bills.bought.lines.find(({ key }) => key === 'licenses')!.now + (hosts + shape.sites) * 4 * 65,
    );
  expect(table.designs.filter(({ bills }) => upgradeIn(bills.owned) > 0)).toEqual([]);
});

it('given twelve machines, then the assumed edition is the same on eight hosts as on two', () => {
  const [eight, two] = [8, 2].map((hosts) => {
    const file = read(
      newDatacenterFileOf(withAnswer(INITIAL_ANSWERS, { hosts, machines: typicalMix(12) }).values),
    );
    return pricedIn(file);
  });
  expect([eight.licenses, two.licenses]).toEqual(
    [16, 4].map((packs) => `Windows Server and System Center Datacenter, ${packs}×16 cores`),
  );
  expect(eight.designs[0].bills.owned.now).toBe(0);
});
