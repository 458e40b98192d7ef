/** Describes what an unavailable virtual machine is waiting for, and what an administrator can do about it. */
import type { Blocker } from '../../../simulation/domain/diagnosis.ts';
import { explainMachines } from '../../../simulation/domain/diagnosis/machine-text.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { blockedIn } from '../../store/selectors/blocked.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { activityOf, activityText } from '../../store/selectors/vms/vm-activity.ts';
import { stopWarning } from '../outages/down.ts';
import { textContextOf } from '../text-context.ts';

/** Describes the progress of a virtual machine that is not blocked. */
const progressText = (vm: Vm, { tables, at }: DatacenterState): string => {
  const doing = activityText(activityOf(vm, tables, at));
  if (doing !== '') return `${doing}.`;
  const { work, owner } = (vm.group && tables.groups.get(vm.group)) ?? {};
  if (work?.kind === 'changingOwner') return `${tables.nodes.get(work.to)?.name} is taking over ${vm.name}.`;
  return work?.kind === 'comingOnline' && owner
    ? `The cluster is trying to restart ${vm.name} on ${tables.nodes.get(owner)?.name}.`
    : `${vm.name} is not available yet.`;
};

/** Returns extra detail that fits here but not in the headline. */
const moreText = (blocker: Blocker, state: DatacenterState): string => {
  if (blocker.kind === 'deciding' && blocker.until !== null) {
    const at = textContextOf(state).clock(blocker.until);
    return blocker.step === 'heartbeats'
      ? `${textContextOf(state).nameOf(blocker.host!)} will be considered down at ${at}.`
      : `That will take until ${at}.`;
  }
  if (blocker.kind !== 'clusterStopped') return '';
  const lacks = state.diagnosis.clusters.find(({ cluster }) => cluster === blocker.cluster)?.stop?.lacks;
  return lacks === 'votes' || lacks === 'network'
    ? 'Without quorum, a cluster stops so that no virtual machine runs on two nodes at once.'
    : '';
};

/** Returns a few sentences, or an empty string if the machine is available. */
export const nextStep = (vm: Vm | undefined, state: DatacenterState): string => {
  if (!vm || isServing(vm)) return '';
  const blocked = blockedIn(state, vm.id);
  if (!blocked) {
    const cluster = vm.group && state.tables.groups.get(vm.group)?.cluster;
    return sentences(progressText(vm, state), cluster && stopWarning(state, cluster));
  }
  const { reason, next } = explainMachines(
    { ...blocked, vms: [vm.id] },
    state.diagnosis,
    textContextOf(state),
  );
  return sentences(reason, next, moreText(blocked.blocker, state));
};
