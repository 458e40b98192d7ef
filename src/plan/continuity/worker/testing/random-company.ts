/** A small company from New datacenter, with random hardware, replicas, stores, targets and own steps. */
import type { ScenarioStore } from '../../../../simulation/domain/backup/stores.ts';
import { NEW_DESIGNS, toDesign } from '../../../../simulation/domain/new-datacenter/designs.ts';
import { newDatacenterFileOf } from '../../../../simulation/domain/new-datacenter/file.ts';
import { INITIAL_ANSWERS, withAnswer } from '../../../../simulation/domain/new-datacenter/sizing.ts';
import { NO_MACHINES } from '../../../../simulation/domain/new-datacenter/values.ts';
import { FAILURE_KINDS, STEP_TIMINGS } from '../../../../simulation/domain/runbook/runbook.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { serviceRowsOf, withServiceRows } from '../../../../simulation/domain/setup/service-rows.ts';
import { diceOf, type Dice } from '../../../../simulation/engine/testing/dice.ts';
import { toFile } from '../../../../simulation/scenario/to-file.ts';
import { checked } from '../../../../testing/datacenters/own-company.ts';

const storeIn = (dice: Dice, { sites = [] }: Scenario, number: number): ScenarioStore => ({
  name: `Store ${number}`,
  ...dice.pick([{ outside: true }, sites.length > 0 ? { site: dice.pick(sites).name } : { outside: false }]),
  protection: dice.pick(['online', 'online', 'offline', 'immutable']),
  everyHours: dice.pick([4, 24, 168]),
  keep: dice.pick([2, 14]),
  restoreMBs: dice.pick([20, 100]),
});

export const randomCompany = (
  seed: string,
  design = diceOf(`${seed} design`).pick(NEW_DESIGNS),
): Scenario => {
  const dice = diceOf(seed);
  const machines = {
    ...NO_MACHINES,
    'domain-controller': 1 + dice.below(2),
    'file-server': 1,
    'sql-server': dice.below(2),
    'line-of-business': 1 + dice.below(2),
    'terminal-server': dice.below(3),
  };
  const answers = withAnswer(INITIAL_ANSWERS, { os: dice.pick(['2016', '2022', '2025']), machines });
  const proposed = checked(newDatacenterFileOf(withAnswer(answers, toDesign(design, answers.values)).values));
  const rows = serviceRowsOf(proposed).map((row) => ({
    ...row,
    downtimeMinutes: dice.pick([undefined, 60, 480, 4_320]),
    lostWorkMinutes: dice.pick([undefined, 15, 1_440]),
  }));
  const step = {
    text: 'Call',
    failures: [dice.pick(FAILURE_KINDS)],
    minutes: 20,
    timing: dice.pick(STEP_TIMINGS),
  };
  return checked(
    toFile({
      ...withServiceRows(proposed, rows),
      seed,
      vms: proposed.vms.map(({ replica, ...vm }) => (replica && dice.roll() < 0.6 ? { ...vm, replica } : vm)),
      backupStores: Array.from({ length: dice.below(3) }, (_, i) => storeIn(dice, proposed, i + 1)),
      runbook: { steps: [step], contacts: [] },
    }),
  );
};
