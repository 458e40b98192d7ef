/** Builds the datacenter file on which a fix candidate was tested, so that it can be opened. */
import { same } from '../../../../lib/same.ts';
import {
  type AppliedChange,
  type FixCandidate,
} from '../../../../simulation/domain/replay/applied-change.ts';
import type { NotApplicable } from '../../../../simulation/domain/replay/comparison.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { withRetired } from '../../../../simulation/domain/targets/owned.ts';
import type { World } from '../../../../simulation/engine/kernel/world.ts';
import { setupOf } from '../../../../simulation/replay/setup/setup-of.ts';
import { idleHostsOf } from '../changed-clusters.ts';
import { isUntouched, startOf, type OpenedDatacenter } from '../setup.ts';
import { Variants } from '../variants.ts';

/** Returns the changed file, and its datacenter at the start. Pass the `variants` of the same datacenter if there are any. */
export const appliedWorld = (
  opened: OpenedDatacenter,
  fixCandidate: FixCandidate,
  variants = new Variants(opened),
): { scenario: Scenario; world: World } | NotApplicable => {
  const [{ setup }, changed] = [variants, variants.fileWith(fixCandidate)];
  if ('reason' in changed) return changed;
  const world = startOf(changed);
  const had = setup.ownedHardware;
  const owned = had && { ownedHardware: withRetired(had, setup, changed) };
  const resumed = fixCandidate.repairs ? idleHostsOf(setup.hosts) : [];
  const applied = [...(setup.applied ?? []), { ...fixCandidate, ...(resumed.length > 0 && { resumed }) }];
  return { scenario: { ...changed, applied, ...owned }, world };
};

const EDITED: AppliedChange = { repairs: false, changes: [], edited: true };
const DESIGN = ['networks', 'hosts', 'arrays', 'clusters', 'vms', 'guestClusters', 'servers'] as const;

/**
 * Lists an edit before the fix if the user's actions had changed the design of an import. The file then differs from
 * the real cluster, and no history says so any longer.
 */
export const withEditListed = (fixed: Scenario, { history, world }: OpenedDatacenter): Scenario => {
  const [{ scenario: file }, { applied = [] }] = [history, fixed];
  if (!file.assumptions || isUntouched(history) || applied.at(-2)?.edited) return fixed;
  const setup = setupOf(world, file);
  return DESIGN.every((list) => same(setup[list], file[list]))
    ? fixed
    : { ...fixed, applied: applied.toSpliced(-1, 0, EDITED) };
};
