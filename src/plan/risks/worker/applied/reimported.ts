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

/** An earlier answer gives way to one from the review, and to files that now show the fact. */
const isSuperseded = (fix: Fix, { assumptions = [] }: Scenario): boolean =>
  fix.kind === 'answer' &&
  !assumptions.some(
    ({ topic, cluster, answered }) =>
      !answered && topic === fix.assumption.topic && cluster === fix.assumption.cluster,
  );

/** Setup and an applied fix move services, figures, targets, stores and the runbook from the actions into the file. */
const withCompanyOf = (before: Scenario, imported: Scenario): Scenario => {
  const { services, money } = businessFor({ ...imported, equipment: before.equipment ?? [] }, before);
  return {
    ...imported,
    ...storesFor(imported, before),
    ...storedTargets(before),
    options: before.options,
    ...(before.runbook && { runbook: before.runbook }),
    ...(services && { services }),
    ...(money && { money: { ...money, sizedFor: undefined, ...imported.money } }),
  };
};

const EDITS_LEFT_OUT = 'Your own changes to hosts, storage and machines, which now follow the files.';

export const withChanges = (imported: Scenario, before: Scenario) => {
  const { applied = [], ownedHardware } = before;
  const leftOut = applied.some(({ edited }) => edited) ? [EDITS_LEFT_OUT] : [];
  let scenario = withCompanyOf(before, imported);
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
