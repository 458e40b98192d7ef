/** PRO tips (Performance and Resource Optimization): what VMM recommends when a host or a virtual machine is overloaded. */
import type { ArrayId, ClusterId, HostId, JobId, VmId } from '../ids.ts';
import { MINUTE } from '../units.ts';

export type TipKind =
  | 'hostCpu'
  | 'hostMemory'
  | 'vmCpu'
  | 'vmMemory'
  | 'guestPorts'
  | 'arrayLoad'
  | 'controllers';

export const TIP_NAMES: Record<TipKind, string> = {
  hostCpu: 'PRO CPU Utilization',
  hostMemory: 'PRO Memory Utilization',
  vmCpu: 'PRO Virtual Machine CPU Utilization',
  vmMemory: 'PRO Virtual Machine Memory Utilization',
  guestPorts: 'PRO Network Ports',
  arrayLoad: 'PRO Storage Utilization',
  controllers: 'PRO Domain Controller Placement',
};
export const TIP_KINDS = Object.keys(TIP_NAMES) as [TipKind, ...TipKind[]];

/** Which tips of a cluster are implemented without an administrator. */
export type ProAutomation = 'off' | 'critical' | 'all';
export const AUTOMATION_LABELS: Record<ProAutomation, string> = {
  off: 'Never',
  critical: 'Critical tips',
  all: 'Critical tips and warnings',
};
export const AUTOMATIONS = Object.keys(AUTOMATION_LABELS) as [ProAutomation, ...ProAutomation[]];

/** The action behind Implement. `restart`: a domain controller is shut down for its move, because it must not be saved. */
export type TipRemedy =
  | { kind: 'live' | 'quick' | 'restart'; vm: VmId; to: HostId }
  | { kind: 'processors' | 'memory'; vm: VmId; amount: number };

/** A condition that PRO has found. Exactly one of `vm`, `host` and `array` is its source. */
export type ProFinding = {
  /** Its kind and its source, such as `vmCpu/vm:6`. */
  id: string;
  kind: TipKind;
  severity: 'Critical' | 'Warning';
  vm: VmId | null;
  host: HostId | null;
  array: ArrayId | null;
  cluster: ClusterId | null;
  /** Whole sentences: the condition, the figures behind it, and the effect of Implement or other advice. */
  text: string;
  reason: string;
  advice: string;
  remedy: TipRemedy | null;
};

export const TIP_STATES = ['Active', 'Running', 'Failed', 'Resolved', 'Dismissed', 'Closed'] as const;

export type ProTip = ProFinding & {
  /** `Closed`: its job failed, and the condition has ended since. */
  state: (typeof TIP_STATES)[number];
  /** The last job that implemented or dismissed it. */
  job: JobId | null;
  /** Why that job failed. */
  error: string | null;
};

/** Whether a tip still needs attention. */
export const isTipOpen = ({ state }: Pick<ProTip, 'state'>): boolean =>
  state === 'Active' || state === 'Running' || state === 'Failed';

/** The state of a job that implements or dismisses a tip. `child`: the job that runs its current step. */
export type TipWork = { finding: ProFinding; child: JobId | null };

/** The time between two samples of the load. */
export const SAMPLE_EVERY_MS = MINUTE;
