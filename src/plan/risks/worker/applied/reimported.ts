/** Moves the user's work to a new import of the same files: first the company and the applied changes, then the actions. */
import { storesFor } from '../../../../simulation/domain/setup/stores-for.ts';
import { hardwareOf, withRetired } from '../../../../simulation/domain/targets/owned.ts';
import type { NotApplicable } from '../../../../simulation/domain/replay/comparison.ts';
import {
  isTried,
  type AppliedChange,
  type Fix,
} from '../../../../simulation/domain/replay/applied-change.ts';
import { triedText } from '../../model/applied.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { businessFor } from '../../../../simulation/domain/setup/business-for.ts';
import { storedTargets } from '../../../../simulation/domain/targets/stored-targets.ts';
import type { History } from '../../../../simulation/what-if/history.ts';
import { revised } from '../fixes.ts';
import { withRepairs } from '../setup.ts';
import { replayerOf, type ChangedDatacenter } from './replay.ts';
import { isAssumed } from '../../../../simulation/domain/setup/assumed.ts';
import { parseScenario } from '../../../../simulation/scenario/parse.ts';
import { toFile } from '../../../../simulation/scenario/to-file.ts';
import type { ScenarioStore } from '../../../../simulation/domain/backup/stores.ts';

/** An earlier answer gives way to one from the review, and to files that now show the fact. */
const isSuperseded = (fix: Fix, { assumptions = [] }: Scenario): boolean =>
  fix.kind === 'answer' &&
  !assumptions.some(
    ({ topic, cluster, answered }) =>
      !answered && topic === fix.assumption.topic && cluster === fix.assumption.cluster,
  );

/** No export tells what a machine is for, or which sites and separate servers there are. */
const withEntriesOf = (before: Scenario, imported: Scenario): Scenario => {
  const entered = new Map(before.vms.flatMap((vm) => (isAssumed(vm, 'app') ? [] : [[vm.name, vm] as const])));
  const vms = imported.vms.map((vm) => {
    const was = entered.get(vm.name);
    return was
      ? { ...vm, app: was.app, holdsData: was.holdsData, assumed: vm.assumed?.filter((it) => it !== 'app') }
      : vm;
  });
  const { sites, siteLinks } = imported.sites ? imported : before;
  const siteOf = new Map([...before.hosts, ...before.arrays].map(({ name, site }) => [name, site]));
  const inSite = <Part extends { name: string; site?: string | undefined }>(part: Part): Part =>
    imported.sites ? part : { ...part, site: siteOf.get(part.name) ?? before.hosts[0].site };
  const servers = before.servers?.filter(({ vm }) => vm === null || vms.some(({ name }) => name === vm));
  const [hosts, arrays] = [imported.hosts.map(inSite), imported.arrays.map(inSite)];
  const read = parseScenario(
    toFile({ ...imported, vms, hosts, arrays, sites, siteLinks, ...(servers?.length && { servers }) }),
  );
  return read.ok ? read.scenario : imported;
};

/** A store stays in its site, if that still exists. */
const inSitesOf = (moved: ScenarioStore[], before: Scenario, { sites = [] }: Scenario): ScenarioStore[] =>
  moved.map((store) => {
    const site = before.backupStores?.find(({ name }) => name === store.name)?.site;
    return sites.some(({ name }) => name === site) ? { ...store, outside: undefined, site } : store;
  });

/** Setup and an applied fix move services, figures, targets, stores and the runbook from the actions into the file. */
const withCompanyOf = (before: Scenario, imported: Scenario): Scenario => {
  const { services, money } = businessFor({ ...imported, equipment: before.equipment ?? [] }, before);
  const stores = storesFor(imported, before);
  return {
    ...imported,
    ...stores,
    ...(stores.backupStores && { backupStores: inSitesOf(stores.backupStores, before, imported) }),
    ...storedTargets(before),
    options: before.options,
    ...(before.runbook && { runbook: before.runbook }),
    ...(services && { services }),
    ...(money && { money: { ...money, sizedFor: undefined, ...imported.money } }),
  };
};

const EDITS_LEFT_OUT =
  'Any sizes and settings that you gave hosts, storage and machines. They now follow the files.';

export const withChanges = (imported: Scenario, before: Scenario) => {
  const { applied = [], ownedHardware } = before;
  const isEdited = applied.some(({ edited }) => edited);
  const leftOut = isEdited ? [EDITS_LEFT_OUT] : [];
  let scenario = withCompanyOf(before, isEdited ? withEntriesOf(before, imported) : imported);
  // What was entered must also outlast the next import.
  if (isEdited) scenario.applied = [{ repairs: false, changes: [], edited: true }];
  for (const earlier of applied.filter(({ edited }) => !edited)) {
    const change: AppliedChange = {
      ...earlier,
      ...(earlier.fixes && { fixes: earlier.fixes.filter((it) => !isSuperseded(it, imported)) }),
    };
    if (!isTried(change) && !change.fixes?.length) continue;
    const next = revised(change.repairs ? withRepairs(scenario) : scenario, change);
    if ('reason' in next) {
      leftOut.push(`${triedText(change)} ${next.reason}`);
      continue;
    }
    const had = scenario.ownedHardware ?? (ownedHardware && isTried(change) && hardwareOf(scenario));
    scenario = {
      ...next,
      applied: [...(scenario.applied ?? []), change],
      ...(had && { ownedHardware: withRetired(had, scenario, next) }),
    };
  }
  return { scenario, leftOut };
};

export const reimported = (history: History, imported: Scenario): ChangedDatacenter | NotApplicable => {
  const result = replayerOf(history)(withChanges(imported, history.scenario));
  return 'reason' in result ? result : result.made;
};
