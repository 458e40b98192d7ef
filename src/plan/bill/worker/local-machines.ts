/** The shared storage for imported machines that leave the disks of their host. */
import {
  type Design,
  devicesOf,
  type DesignWorkload,
  DRIVE_MB,
} from '../../../simulation/domain/business-figures/designs.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { type Findings, onLocalDisks } from '../../../simulation/domain/import/findings.ts';
import type { Baseline } from './baseline.ts';
import { spaceMB } from './machines.ts';

/** Volumes that come and go with a regrouping of hosts do not change the real array. */
const withArraysOf = (owned: Design, design: Design): Design => ({
  ...design,
  arrays: design.arrays.map((it) => devicesOf(owned).find(({ name }) => name === it.name) ?? it),
});

/**
 * Adds the storage for moved machines. An import does not show the free space of the present array, so unless the design
 * buys an array, it buys pairs of drives for that one. A cluster without shared storage gets its own array, because it may be
 * located elsewhere.
 */
export const withDrivesFor = (
  built: Design,
  { vms }: World,
  findings: Findings | undefined,
  baseline: Baseline,
): Design => {
  const { open, clusterOf, imported } = baseline;
  const shared = built.pools.filter(({ name, needsDatacenter }) => name && !needsDatacenter);
  const joined = shared.flatMap(({ workloads }) =>
    workloads.flatMap(({ id }) => (clusterOf.get(vms[id].name) === '' ? vms[id].name : [])),
  );
  const hasNewPool =
    built.arrays.length - devicesOf(built).length > open.arrays.length - devicesOf(open).length;
  const design = joined.length > 0 || hasNewPool ? withArraysOf(open, built) : built;
  const names = new Set([...onLocalDisks(imported).difference(onLocalDisks(findings)), ...joined]);
  const leaves = ({ id }: DesignWorkload) => names.has(vms[id].name);
  const hit = shared.filter(({ workloads }) => workloads.some(leaves));
  const unshared = hit.filter(({ workloads }) => workloads.every((it) => leaves(it) || it.isDormant));
  const capacityMB = spaceMB(
    hit.flatMap((pool) => (unshared.includes(pool) ? [] : pool.workloads.filter(leaves))),
  );
  const [needed, had] = [design, open].map(
    (it) => devicesOf(it).filter(({ holds }) => holds === 'machines').length,
  );
  if (hit.length === 0 || needed > had) return design;
  const [disks, like] = [2 * Math.ceil(capacityMB / DRIVE_MB), { ...design.arrays[0], name: undefined }];
  return {
    ...design,
    arrays: [
      ...(disks > 0 ? [{ ...like, capacityMB, disks, drivesMB: disks * DRIVE_MB }] : []),
      ...design.arrays,
      ...unshared.map(({ workloads }) => ({ ...like, capacityMB: spaceMB(workloads) })),
    ],
  };
};
