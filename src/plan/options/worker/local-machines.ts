/** The shared storage for machines that a fix takes off the disks of their host. */

import {
  type Design,
  devicesOf,
  DRIVE_MB,
  type DesignWorkload,
} from '../../../simulation/domain/business-figures/designs.ts';
import type { Scenario, ScenarioCluster } from '../../../simulation/domain/scenario.ts';
import { needsSharedStorage } from '../model/names.ts';
import type { Regrouping } from '../model/table.ts';
import type { ImportFindings } from '../../risks/model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { spaceMB } from './sizing.ts';
import { onLocalDisks } from '../../risks/worker/imported.ts';

/** The clusters that have running machines, all of them on local disks. */
export const localClustersIn = (
  { clusters, vms }: Scenario,
  imported: ImportFindings | undefined,
): ScenarioCluster[] => {
  const local = onLocalDisks(imported);
  return clusters.filter(({ nodes }) => {
    const running = vms.filter(({ on, state }) => state === 'running' && nodes.includes(on));
    return running.length > 0 && running.every(({ name }) => local.has(name));
  });
};

export const leavingLocalDisks = (fixCandidates: readonly FixCandidate[]): string[] =>
  fixCandidates
    .flatMap((it) => it.fixes ?? [])
    .filter(needsSharedStorage)
    .flatMap((fix) => (fix.kind === 'mend' && fix.evidence.vms) || []);

/**
 * Replaces the design's arrays with the owned ones, because volumes that a regrouping adds or drops do not change the
 * real array.
 */
const withArraysOf = (owned: Design, design: Design): Design => ({
  ...design,
  arrays: design.arrays.map((it) => devicesOf(owned)[devicesOf(design).indexOf(it)] ?? it),
});

/**
 * Adds the storage for moved machines. An import does not show the free space of the present array, so unless the design
 * buys an array, it buys pairs of drives for that one. A cluster without shared storage gets its own array, because it may be
 * located elsewhere.
 */
export const withDrivesFor = (
  { trials, steps }: { trials: readonly FixCandidate[]; steps: readonly Regrouping[] },
  inputDesign: Design,
  owned: Design,
  { vms }: World,
): Design => {
  const design = steps.length > 0 ? withArraysOf(owned, inputDesign) : inputDesign;
  const toArrays = steps.filter(({ cluster }) =>
    design.pools.some((it) => it.name === cluster && !it.needsDatacenter),
  );
  const names = new Set([...leavingLocalDisks(trials), ...toArrays.flatMap((it) => it.vms)]);
  const leaves = ({ id }: DesignWorkload) => names.has(vms[id].name);
  const unsharedPools = design.pools.filter(
    ({ workloads }) => workloads.some(leaves) && workloads.every((it) => leaves(it) || it.isDormant),
  );
  const capacityMB = spaceMB(
    design.pools.flatMap((pool) => (unsharedPools.includes(pool) ? [] : pool.workloads.filter(leaves))),
  );
  const [needed, had] = [design, owned].map(
    (it) => devicesOf(it).filter(({ holds }) => holds === 'machines').length,
  );
  if (names.size === 0 || needed > had) return design;
  const disks = 2 * Math.ceil(capacityMB / DRIVE_MB);
  return {
    ...design,
    arrays: [
      ...(disks > 0 ? [{ ...design.arrays[0], capacityMB, disks, drivesMB: disks * DRIVE_MB }] : []),
      ...design.arrays,
      ...unsharedPools.map(({ workloads }) => ({ ...design.arrays[0], capacityMB: spaceMB(workloads) })),
    ],
  };
};
