import { expect, it } from 'vitest';
import { fileOf } from '../../domain/new-datacenter/file.ts';
import { typicalMix } from '../../domain/new-datacenter/mix.ts';
import { answered, OPENING_ANSWERS } from '../../domain/new-datacenter/sizing.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { recommend } from '../../domain/targets/recommend.ts';
import { PRESETS, type PresetName } from '../../domain/targets/targets.ts';
import { decisionOf } from '../../domain/targets/text.ts';
import { parseScenario } from '../../scenario/parse.ts';
import { toFile } from '../../scenario/to-file.ts';
import { savedAtStart } from '../weak-points/job.ts';
import { openSaved } from '../weak-points/open.ts';
import { designOf } from '../weak-points/testing/inventories.ts';
import { alike, measured } from '../weak-points/testing/measured.ts';
import { applyChange } from '../what-if/changes/apply.ts';
import { jobOf } from './open.ts';
import { Comparison, tableIn } from './table.ts';

const read = (file: unknown): Scenario => {
  const result = parseScenario(file);
  if (!result.ok) throw new Error(result.problems[0].reason);
  return result.scenario;
};

const FOUR = read({
  ...fileOf(answered(OPENING_ANSWERS, { hosts: 4, machines: typicalMix(3) }).values),
  alreadyOwned: true,
});
const table = tableIn(FOUR)!;
const choice = (name: PresetName, alreadyOwned = true) =>
  recommend(table, { targets: PRESETS[name].targets, alreadyOwned });

it.each([
  ['basic', /^Keep 1 of our 4 hosts\.$/],
  ['standard', /^Keep 2 of our 4 hosts, and add a second switch\.$/],
  ['critical', /^Keep 3 of our 4 hosts, and add .*a replica site\.$/],
] as const)(
  'given four owned hosts for three machines and %s targets, then none is bought',
  (name, headline) => {
    expect(decisionOf(choice(name))!.headline).toMatch(headline);
    expect(choice(name, false).all.filter(({ design }) => design.keeps)).toEqual([]);
  },
);

it('when hosts are retired, then the file remembers them, and the bill stays the same', () => {
  for (const { source, bills, keeps } of table.designs.filter((it) => it.keeps)) {
    const { scenario } = openSaved(jobOf({ saved: savedAtStart(FOUR) }, source).saved).history;
    const [opened] = Comparison.of({ saved: savedAtStart(read(toFile(scenario))) })!.table.designs;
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
  const { key, design, bill } = recommend(tableIn(file)!, {
    targets: PRESETS.standard.targets,
    alreadyOwned: true,
  }).recommended!;
  expect([key, design.hosts, bill.lines.find((it) => it.key === 'subscription')!.perYear]).toEqual([
    'stay',
    2,
    500,
  ]);
  expect(
    Comparison.of(jobOf({ saved: savedAtStart(file) }, design.source))!.table.designs[1].bills.owned,
  ).toEqual(bill);
});
