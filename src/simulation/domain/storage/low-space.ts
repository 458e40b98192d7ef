/** A LUN with less free space counts as low on space. */
import type { Lun } from '../records/hardware.ts';

export const WARN_BELOW_MB = 2_048;

/**
 * Returns the space status to display. Hyper-V checks only every 30 s (F-23), so its warning would otherwise remain
 * after space was freed.
 */
export const shownSpace = ({
  space,
  sizeMB,
  usedMB,
}: Pick<Lun, 'space' | 'sizeMB' | 'usedMB'>): Lun['space'] =>
  sizeMB - usedMB >= WARN_BELOW_MB ? 'enough' : space;
