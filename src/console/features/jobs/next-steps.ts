/** Advice by the kind of event that ended a job. The diagnosis explains why a virtual machine is still down. */
import type { SimEventName } from '../../../simulation/domain/events.ts';

const RESTARTS = 'If the virtual machine is highly available, the cluster restarts it on another node.';
const NEXT: Partial<Record<SimEventName, string>> = {
  vmDied: RESTARTS,
  vmWorkerCrashed:
    'If the virtual machine is highly available, the cluster first tries to restart it on the same node.',
  migrationFailed: 'The cluster brings the virtual machine online on a node that can run it.',
  liveMigrationFailed: 'Check whether the virtual machine is still running on its source node.',
  vmStateKept: 'Nothing in memory was lost.',
  updateStopped:
    'Nodes that were updated keep their updates. Remove the cause, and resume any node that is paused.',
  upgradeStopped:
    'Upgraded nodes keep their version. Remove the cause, resume any node that is paused, and upgrade the cluster again.',
  tipNotImplemented: 'If the condition lasts, implement the tip again from the top bar.',
  hostPowerLost: 'Restore power to the host first.',
  hostStopError: 'Wait until the host has restarted.',
};

export const afterError = (kind: SimEventName | null): string =>
  (kind === null ? undefined : NEXT[kind]) ?? 'Check the events of the virtual machine or host.';
