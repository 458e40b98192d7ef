/** A small company from New datacenter, with random hardware, replicas, stores, equipment, targets and own steps. */
import type { ScenarioStore } from '../../../../../simulation/domain/backup/stores.ts';
import { NEW_DESIGNS, toDesign } from '../../../../../simulation/domain/new-datacenter/designs.ts';
import { newDatacenterFileOf } from '../../../../../simulation/domain/new-datacenter/file.ts';
import { INITIAL_ANSWERS, withAnswer } from '../../../../../simulation/domain/new-datacenter/sizing.ts';
import { NO_MACHINES } from '../../../../../simulation/domain/new-datacenter/values.ts';
import { RUNBOOK_FAILURES, STEP_TIMINGS } from '../../../../../simulation/domain/failures/runbook.ts';
import type { Scenario } from '../../../../../simulation/domain/scenario.ts';
import type { ScenarioService } from '../../../../../simulation/domain/services/settings.ts';
import {
  newServiceRow,
  serviceRowsOf,
  withServiceRows,
} from '../../../../../simulation/domain/setup/service-rows.ts';
import { diceOf, type Dice } from '../../../../../simulation/engine/testing/dice.ts';
import { toFile } from '../../../../../simulation/scenario/to-file.ts';
import { checked } from '../../../../../testing/datacenters/own-company.ts';

const storeIn = (dice: Dice, { sites = [] }: Scenario, number: number): ScenarioStore => ({
  name: `Store ${number}`,
  ...dice.pick([{ outside: true }, sites.length > 0 ? { site: dice.pick(sites).name } : { outside: false }]),
  protection: dice.pick(['online', 'online', 'offline', 'immutable']),
  everyHours: dice.pick([4, 24, 168]),
  keepDays: dice.pick([2, 14]),
  restoreMBs: dice.pick([20, 100]),
});

const withOptions = (dice: Dice, { vms }: Scenario, store: ScenarioStore): ScenarioStore => ({
  ...store,
  keepWeekly: dice.pick([0, 0, 4]),
  keepMonthly: dice.pick([0, 0, 12]),
  ...(store.protection !== 'offline' && {
    logs: dice.pick([null, { everyMinutes: dice.pick([15, 60]), machines: [dice.pick(vms).name] }]),
    runsMachines: dice.pick([null, store.outside ? 'atProvider' : 'onHosts']),
  }),
});

/** Gives every second company a firewall that some services need, and mail that needs no machine. */
const withEquipment = (dice: Dice, setup: Scenario): Scenario => {
  if (dice.roll() < 0.5) return setup;
  const needing = (service: ScenarioService, name: string): ScenarioService => {
    const { vms, servers, guestClusters, parts } = service;
    const own = parts ?? [[...vms, ...servers, ...guestClusters]];
    return { ...service, servers: [...servers, name], parts: [...own, [name]] };
  };
  const services = setup.services!.map((it) =>
    !it.role && !it.split && it.vms.length > 0 && dice.roll() < 0.5 ? needing(it, 'Firewall') : it,
  );
  const mail = { ...newServiceRow(setup, 'Hosted mail'), vms: [], servers: ['Mail provider'] };
  return {
    ...setup,
    equipment: [
      { name: 'Firewall', recoveryMinutes: dice.pick([180, 2_160]) },
      { name: 'Mail provider', outside: true },
    ],
    services: [...services, needing(mail, 'Firewall')],
  };
};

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
    failures: [dice.pick(RUNBOOK_FAILURES)],
    minutes: 20,
    timing: dice.pick(STEP_TIMINGS),
  };
  // With dice of their own, these do not change the hardware and the stores that a seed stands for.
  const options = diceOf(`${seed} options`);
  return checked(
    toFile({
      ...withEquipment(options, withServiceRows(proposed, rows)),
      seed,
      vms: proposed.vms.map(({ replica, ...vm }) => (replica && dice.roll() < 0.6 ? { ...vm, replica } : vm)),
      backupStores: Array.from({ length: dice.below(3) }, (_, i) =>
        withOptions(options, proposed, storeIn(dice, proposed, i + 1)),
      ),
      runbook: { steps: [step], contacts: [] },
    }),
  );
};
