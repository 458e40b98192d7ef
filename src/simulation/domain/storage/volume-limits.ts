/** The kinds of volume and the sizes that a new LUN can have. */
import type { VolumeKind } from '../records/hardware.ts';

export const VOLUME_KINDS = ['plain', 'csv', 'cluster-file-system'] as const satisfies readonly VolumeKind[];

/** The limits of a LUN in a datacenter file, and the size of a new one whose action names none, MiB. */
export const LUN_SIZES = { min: 64, max: 64 * 1_048_576, defaultValue: 102_400 };

/** Divides machines among volumes within the size limit. */
export const inVolumes = <T>(machines: readonly T[], spaceOf: (some: readonly T[]) => number): T[][] => {
  const volumes: T[][] = [];
  for (const one of machines) {
    const last = volumes.at(-1);
    if (last && spaceOf([...last, one]) <= LUN_SIZES.max) last.push(one);
    else volumes.push([one]);
  }
  return volumes;
};
