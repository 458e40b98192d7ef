/** Says where an outage followed a rule on votes or drains that no source confirms. */
import type { SimEvent } from '../../../simulation/domain/events.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import type { VmDesign } from './design.ts';

const FAILED_WITNESS =
  'Unsure: no source confirms that two nodes with a failed witness share one vote, or that the witness is tried again every 15 minutes.';
const LOW_PRIORITY =
  'Unsure: no source confirms that a drain moves a role of low priority live. Windows Server 2012 used quick migration.';

/** `events` are the causes of an outage, its circumstances and its recovery. */
export const unsureAdvice = (events: readonly SimEvent[], { vm, cluster, tables }: VmDesign): string[] => {
  if (!cluster || !can(cluster.os, 'dynamicQuorum')) return [];
  const hadOneVote = events.some(({ kind, data }) => kind === 'quorumLost' && data?.total === 1);
  if (hadOneVote && cluster.witness !== null) return [FAILED_WITNESS];
  const group = vm.group && tables.groups.get(vm.group);
  const wasLive = events.some(({ kind }) => kind === 'livePaused');
  return wasLive && group?.drainedFrom && group.role?.priority === 'low' ? [LOW_PRIORITY] : [];
};
