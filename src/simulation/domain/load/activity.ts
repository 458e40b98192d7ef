import type { GuestPhase, VmPhase } from '../records/virtual-machines.ts';

/** What the processors of a virtual machine are doing. `none`: they do not execute. */
export type CpuActivity = 'none' | 'working' | 'starting' | 'idle';

const ACTIVITIES: Record<GuestPhase['kind'], CpuActivity> = {
  booting: 'starting',
  applicationStarting: 'starting',
  shuttingDown: 'starting',
  ready: 'working',
  applicationFailed: 'idle',
  hung: 'idle',
};

export const cpuActivityOf = (phase: Readonly<VmPhase>): CpuActivity =>
  phase.kind === 'running' ? ACTIVITIES[phase.guest.kind] : 'none';
