/** The shared storage for machines that a fix takes off the disks of their host. */

import { type Design, devicesOf, DRIVE_MB } from '../../domain/money/designs.ts';
import { needsSharedStorage } from '../../domain/targets/names.ts';
import type { Trial } from '../../domain/weak-points/analysis.ts';
import type { World } from '../../engine/kernel/world.ts';
import { spaceMB } from './sizing.ts';

/** Unless the design buys an array, the present storage gets mirrored drives: an import does not know its free space. */
export const withDrivesFor = (
  trials: readonly Trial[],
  design: Design,
  owned: Design,
  { vms }: World,
): Design => {
  const fixes = trials.flatMap((it) => it.fixes ?? []).filter(needsSharedStorage);
  const names = new Set(fixes.flatMap((fix) => (fix.kind === 'mend' && fix.evidence.vms) || []));
  const capacityMB = spaceMB(design.workloads.filter(({ id }) => names.has(vms[id].name)));
  const [needed, had] = [design, owned].map(
    (it) => devicesOf(it).filter(({ holds }) => holds === 'machines').length,
  );
  if (capacityMB === 0 || needed > had) return design;
  const disks = 2 * Math.ceil(capacityMB / DRIVE_MB);
  return {
    ...design,
    arrays: [{ ...design.arrays[0], capacityMB, disks, drivesMB: disks * DRIVE_MB }, ...design.arrays],
  };
};
