/**
 * Labels for faults that leave their object running, and so do not show in its state. A drill hides them along with its
 * faults.
 */
import type { FaultKind } from '../../../simulation/domain/faults.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';

/** The labels for virtual machines must fit on a tile. */
const LABELS: Partial<Record<FaultKind, string>> = {
  mixedVersionJoin: 'Wrong Windows version',
  patchDrift: 'Different updates',
  virtualNetworkMissing: 'No virtual network',
  hostMemoryPressure: 'Parent partition uses memory',
  hostSlow: 'Slow',
  arraySlow: 'Slow',
  liveMigrationRefused: 'Refuses live migrations',
  cpuMismatch: 'Processor feature missing',
  vmmsStop: 'Management service stopped',
  vmConfigCorrupt: 'Corrupt file',
  savedStateCorrupt: 'Bad state',
  resourceHang: 'Check hangs',
  cpuSurge: 'High CPU',
  memorySurge: 'High memory',
  fileSharingOff: 'File sharing is off',
  duplicateIP: 'Duplicate IP address',
  computerObjectDeleted: 'No computer object',
};

/** Returns a few words for each such fault of a host, a virtual machine, an array, a network or a cluster. */
export const marksOn = (id: string, { tables }: Pick<DatacenterState, 'tables'>): string[] => {
  const vm = tables.vms.get(id as VmId);
  const marks = vm?.replica?.paused === 'error' ? ['Replica error'] : [];
  if (vm?.checkpoints.some(({ isRecovery, deleted }) => isRecovery && !deleted))
    marks.push('Checkpoint left');
  for (const { fault } of tables.faults.values()) {
    const word = LABELS[fault.kind];
    if (word !== undefined && Object.values(fault).includes(id)) marks.push(word);
  }
  return marks;
};
