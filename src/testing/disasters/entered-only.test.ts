/**
 * Random companies with misleading names, entered through Setup or imported. What the user chose is noted apart from the
 * product, and alone decides which machines have a copy (R-2100, R-2108, R-2110).
 */
import { describe, expect, it } from 'vitest';
import { exitCodeOf } from '../../cli/run-continuity.ts';
import { MACHINES } from '../../console/features/setup/tables/machines.ts';
import { PROTECTION } from '../../console/features/setup/tables/protection.ts';
import { SERVICES } from '../../console/features/setup/tables/services.ts';
import { Entering, proposed } from '../../console/features/setup/testing/entering.ts';
import { headlineOf } from '../../plan/risks/model/table/headline.ts';
import type { RiskTable } from '../../plan/risks/model/table/table.ts';
import { tableOf } from '../../plan/risks/worker/table/testing/tables.ts';
import { designOf } from '../../plan/risks/worker/testing/inventories.ts';
import { asEntered } from '../../simulation/domain/setup/entered.ts';
import { diceOf, type Dice } from '../../simulation/engine/testing/dice.ts';
import { sampleSize } from '../sample-size.ts';
import { paperLeadOf } from '../../plan/runbook/model/paper-lead.ts';

const MACHINE_NAMES = [
  'LAB-PRINTS',
  'PRINT1',
  'RDS1',
  'TS-RECORDS',
  'PROXY-LOGS',
  'DNS-ARCHIVE',
  'DC-POWER',
  'ERP',
  'AD1',
];
const STORE_NAMES = ['Azure Backup', 'S3', 'Nextcloud sync', 'USB disk', 'Immutable offsite tape', 'NAS'];
const WITHOUT_DATA = ['Domain controller', 'Domain controller', 'Terminal server', 'Print server'];
const MISLEADING_CHOICES = ['Mutable', 'Object lock disabled', 'Off', 'Cloud', 'Off site'];

type Store = { name: string; isOutside: boolean | null; isGuarded: boolean; leftOut: string[] };
type Chosen = { machines: string[]; withoutData: string[]; controllers: string[]; stores: Store[] | null };

const some = <T>(dice: Dice, all: readonly T[], share: number): T[] => all.filter(() => dice.roll() < share);

const begin = async (way: 'Setup' | 'Import', dice: Dice, machines: string[]): Promise<Entering> => {
  const rows = machines.map((name, i) => [
    name,
    4,
    60,
    `HV${1 + (i % 2)}`,
    'Yes',
    'print server, in the cloud',
  ]);
  const table = [['Name', 'Memory (GB)', 'Disk (GB)', 'Host', 'Backup', 'Description'], ...rows];
  if (way === 'Import')
    return new Entering((await designOf([table.map((row) => row.join(';')).join('\n')])).scenario);
  const pasted = table.map((row) => row.toSpliced(3, 1).join('\t')).join('\n');
  return new Entering(proposed({ os: dice.pick(['2016', '2025']), hosts: 2 })).paste(MACHINES, pasted);
};

/** Types a text that is no choice, which must be refused and change nothing. */
const tryMisleading = (entering: Entering, dice: Dice, name: string): void => {
  const attempt = new Entering(entering.draft.scenario).type(PROTECTION, name, {
    [dice.pick(['Place', 'Offline or immutable'])]: dice.pick(MISLEADING_CHOICES),
  });
  expect(attempt.problems).toHaveLength(1);
  expect(attempt.draft.scenario.backupStores).toEqual(entering.draft.scenario.backupStores);
};

const enterStores = (entering: Entering, dice: Dice, machines: string[]): Store[] => {
  const names = some(dice, STORE_NAMES, 0.25);
  for (const name of names) entering.type(PROTECTION, name);
  return names.map((name) => {
    tryMisleading(entering, dice, name);
    const [isOutside, guard] = [
      dice.pick([true, true, false, null]),
      dice.pick(['Immutable', 'Offline', null]),
    ];
    entering.type(PROTECTION, name, {
      ...(isOutside !== null && { Place: isOutside ? 'Outside' : 'In the server room' }),
      ...(guard && { 'Offline or immutable': guard }),
    });
    const leftOut = some(dice, machines, 0.15);
    for (const vm of leftOut) entering.type(MACHINES, vm, { [names.length > 1 ? name : 'Backup']: 'No' });
    return { name, isOutside, isGuarded: guard !== null, leftOut };
  });
};

const companyOf = async (way: 'Setup' | 'Import', seed: string) => {
  const dice = diceOf(seed);
  const machines = ['FILE1', ...some(dice, MACHINE_NAMES, 0.5)];
  const entering = await begin(way, dice, machines);
  const before = entering.draft.scenario;
  const withoutData = some(dice, machines.slice(1), 0.25);
  const roles = withoutData.map(() => dice.pick(WITHOUT_DATA));
  for (const [i, vm] of withoutData.entries()) entering.type(MACHINES, vm, { Role: roles[i] });
  const controllers = withoutData.filter((_, i) => roles[i] === 'Domain controller');
  for (const vm of some(dice, machines.slice(1), 0.15)) entering.type(MACHINES, vm, { Running: 'No' });
  const stores = enterStores(entering, dice, machines);
  const hasNone = stores.length === 0 && dice.roll() < 0.5;
  if (hasNone) entering.type(PROTECTION, 'Old').remove(PROTECTION, 'Old');
  // All other machines are then outside the services.
  entering.type(SERVICES, 'Documents', { Needs: 'FILE1' });
  entering.remove(SERVICES, ...entering.names(SERVICES).filter((name) => name !== 'Documents'));
  const chosen: Chosen = {
    machines,
    withoutData,
    controllers,
    stores: stores.length > 0 || hasNone ? stores : null,
  };
  return { chosen, setup: asEntered(before, entering.saved) };
};

/** Whether a copy of a machine survives; null if that depends on something that was not entered. */
const survives = (
  { stores }: Chosen,
  vm: string,
  failure: 'array' | 'site' | 'ransomware',
): boolean | null => {
  if (stores === null) return null;
  const results = stores
    .filter(({ leftOut }) => !leftOut.includes(vm))
    .map((it) => ({ array: true, site: it.isOutside, ransomware: it.isGuarded })[failure]);
  return results.includes(true) || (results.includes(null) ? null : false);
};

const DISASTERS = ['array', 'site', 'ransomware'] as const;

const withDataOf = ({ machines, withoutData }: Chosen): string[] =>
  machines.filter((vm) => !withoutData.includes(vm));

/** Returns what a column says against what was chosen. */
const faultsOfColumn = (chosen: Chosen, table: RiskTable, failure: (typeof DISASTERS)[number]): string[] => {
  const { plays, cells } = table.columns[failure]!;
  const lost = new Set(plays.flatMap(({ withoutCopy }) => withoutCopy));
  const isUnknown = plays.some(({ unknown }) => unknown);
  const lacksCopy = (vm: string) => survives(chosen, vm, failure) !== true;
  const faults = [
    ...withDataOf(chosen).map((vm) => {
      const result = survives(chosen, vm, failure);
      return (
        (lost.has(vm) !== (result === false) || (result === null && !isUnknown)) &&
        `the copy of ${vm} is ${result}`
      );
    }),
    lacksCopy('FILE1') && !['unknown', 'noCopy'].includes(cells[0].verdict) && 'the service comes back',
    // A machine that is only named like a domain controller, or one that we invented, stands in for none.
    chosen.controllers.length > 0 &&
      chosen.controllers.every(lacksCopy) &&
      !isUnknown &&
      !plays.some(({ isDirectoryLost }) => isDirectoryLost) &&
      'the directory comes back',
  ];
  return faults.flatMap((fault) => (fault ? `${failure}: ${fault}` : []));
};

/** Returns the exit code and the headlines that hide a machine without a known copy. */
const faultsOfVerdict = (chosen: Chosen, table: RiskTable): string[] => {
  const results = DISASTERS.flatMap((failure) =>
    withDataOf(chosen).map((vm) => survives(chosen, vm, failure)),
  );
  if (results.every(Boolean)) return [];
  const said = [`exit code ${exitCodeOf(table)}`, paperLeadOf(table).headline, headlineOf(table)!.headline];
  const expected = results.includes(false)
    ? [/1/, /we lose data for good/, /no copy|not come back|no service comes back/]
    : [/[14]/, /unknown|lose data/, /unknown|no copy|not come back|no service comes back/];
  return said.filter((text, i) => !expected[i].test(text));
};

describe.each(['Setup', 'Import'] as const)('a company from %s', (way) => {
  it.each(Array.from({ length: sampleSize(12, 150) }, (_, i) => `entered-${way}-${i}`))(
    'given the seed %s, then only what was chosen protects it, and no loss reads as a success',
    async (seed) => {
      const { chosen, setup } = await companyOf(way, seed);
      const withoutData = setup.vms.flatMap((vm) => (vm.holdsData === false ? vm.name : []));
      expect(withoutData.sort()).toEqual(chosen.withoutData.toSorted());
      const table = tableOf(setup, true);
      expect(DISASTERS.flatMap((failure) => faultsOfColumn(chosen, table, failure))).toEqual([]);
      expect(faultsOfVerdict(chosen, table)).toEqual([]);
    },
  );
});
