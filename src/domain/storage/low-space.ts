/** When a LUN counts as short of space. */
import type { Lun } from '../records/hardware.ts';

export const WARN_BELOW_MB = 2_048;

/** Hyper-V looks only every 30 s (F-23). Until then, its alarm would stand beside the space that was freed. */
export const shownSpace = ({
  space,
  sizeMB,
  usedMB,
}: Pick<Lun, 'space' | 'sizeMB' | 'usedMB'>): Lun['space'] =>
  sizeMB - usedMB >= WARN_BELOW_MB ? 'enough' : space;
