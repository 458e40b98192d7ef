/** The uptime of a guest, which pauses while its processors do (R-1903). */
import type { Vm, VmPhase } from '../records/virtual-machines.ts';
import type { SimMs } from '../units.ts';

export const executes = (kind: VmPhase['kind']): boolean => kind === 'running' || kind === 'stopping';

export const runningMs = (
  { phase, bootedAt, ranMs }: Pick<Vm, 'phase' | 'bootedAt' | 'ranMs'>,
  now: SimMs,
): SimMs => ranMs + (executes(phase.kind) ? now - Math.max(phase.since, bootedAt ?? 0) : 0);
