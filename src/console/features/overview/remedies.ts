/** The label of a problem's remedy button, and the route that its name links to. */
import type { ProblemRemedy, DatacenterProblem } from '../../view-models/problems/problem.ts';
import { FAULT_CATALOGUE } from '../../../simulation/domain/faults.ts';
import { formatCount } from '../../../lib/format/format.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { routeOf } from '../../ui/layout/route-of.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { RECOVERY_LABELS } from '../../view-models/disaster/recovery-entries.ts';

const LABELS: Record<Exclude<ProblemRemedy['name'], 'healFault'>, string> = {
  ...RECOVERY_LABELS,
  startVm: 'Start',
  resumeVm: 'Resume',
  resetVm: 'Reset',
  deleteCheckpoint: 'Remove the checkpoint',
  failOverApplication: 'Fail over application',
  startHost: 'Start host',
  startClusterService: 'Start cluster service',
  resumeNode: 'Resume node',
  bringWitnessOnline: 'Bring witness online',
  resyncReplication: 'Resynchronize…',
  moveGroup: 'Move Cluster Group',
  onlineGroup: 'Bring online',
  stopMaintenanceMode: 'Stop maintenance mode',
  stopStorageMaintenance: 'Stop storage maintenance',
  clearNode: 'Clear configuration',
  addNode: 'Add node',
  turnOffReplica: 'Turn off former primary',
  markAsReplica: 'Mark as replica',
  expandReplica: 'Expand replica',
  resumeVmReplication: 'Resume replication',
  resyncVmReplication: 'Resynchronize',
  startInitialReplication: 'Start first copy',
  importInitialReplica: 'Import first copy',
  configureVmReplication: 'Copy all disks',
  reverseVmReplication: 'Reverse replication',
  stopVolumeMaintenance: 'Turn off maintenance',
};

export const remedyLabel = (remedy: ProblemRemedy, { faults, vms, arrays }: Tables): string => {
  if ('vms' in remedy && remedy.vms.length > 1)
    return `${remedy.name === 'turnOffReplica' ? 'Turn off' : LABELS[remedy.name]} ${remedy.vms.length === 2 ? 'both' : `all ${formatCount(remedy.vms.length)}`}`;
  // Names the machine, because a row of several replicas offers a step that discards data for only one at a time.
  if ('args' in remedy && remedy.name !== 'healFault' && 'vm' in remedy.args)
    return `${LABELS[remedy.name]}: ${vms.get(remedy.args.vm)?.name}`;
  if (remedy.name !== 'healFault') return LABELS[remedy.name];
  const active = faults.get(remedy.args.fault);
  if (active?.fault.kind === 'secondDiskFailure' && !arrays.get(active.fault.array)?.dataLost)
    return 'Replace the disk';
  return (active && FAULT_CATALOGUE[active.fault.kind].heal) ?? 'Repair';
};

/** Returns the route for a problem. During a drill it avoids the Why tab, which has nothing to show. */
export const routeOfProblem = (
  { on, isOfReplica, isOfServices }: DatacenterProblem,
  isRedacted: boolean,
): Parameters<ViewProps['goTo']> => {
  if (isOfServices) return ['services', null];
  if (isOfReplica) return ['virtual-machines', on, 'replication'];
  return on.startsWith('vm:') ? ['virtual-machines', on, isRedacted ? null : 'why'] : routeOf(on);
};
