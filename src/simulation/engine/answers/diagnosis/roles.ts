/** Finds how priorities, group sets and affinity block a virtual machine that is off or saved. */
import type { Blocker } from '../../../domain/diagnosis.ts';
import { hardConflict } from '../../cluster/groups/affinity.ts';
import { nodeList } from '../../cluster/groups/failover-policy.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { can } from '../../../domain/versions/versions.ts';
import { homeAmong } from '../../manage/roles/parked.ts';
import { startWait } from '../../manage/roles/start.ts';

/** `obstacle` is the kind of obstacle that blocks the virtual machine on every eligible node, if any. */
export const roleBlocker = (
  world: ReadWorld,
  vm: ReadWorld['vms'][string],
  obstacle: string | null,
): Blocker | null => {
  const { id, parked, owner, work, cluster } = world.groups[vm.group!];
  const { state, wanted } = world.resources[vm.resource!];
  if (!wanted || !can(world.clusters[cluster].os, 'priorities')) return null;
  if (obstacle !== null && obstacle !== 'memory') return null;
  const waits = state === 'OnlinePending' ? startWait(world, vm) : null;
  if (waits !== null) return { kind: 'startOrder', ...waits };
  if (!parked || work.kind !== 'none') return null;
  if (homeAmong(world, id, nodeList(world, id)) !== null)
    return world.clusters[cluster].roleChecks?.parked === undefined
      ? null
      : { kind: 'underWay', doing: 'starting' };
  if (parked.why === 'preempted' && obstacle === 'memory') return { kind: 'parked', ...parked };
  const conflict = hardConflict(world, id, owner!);
  return conflict && { kind: 'parked', ...(parked.why === 'preempted' ? conflict : parked) };
};
