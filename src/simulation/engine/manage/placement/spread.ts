/** Distributes several virtual machines over the nodes. */
import type { VmDestination } from '../../../domain/forecasts/forecast.ts';
import type { GroupId, HostId, NodeId, VmId } from '../../../domain/ids.ts';
import { addLoad, NO_LOAD, type Load } from '../../../domain/load/utilization.ts';
import { rivals } from '../../cluster/groups/failover-policy.ts';
import { vmsMovingWith } from '../../hyperv/migration-forecast.ts';
import { checkLive, checkProcessorsFit } from '../../checks/live-checks.ts';
import { whyNodeUnfit } from './targets.ts';
import { checkMigration } from '../../checks/vm-checks.ts';
import { byRank, demandOf, placementScoreOf, utilizationOf } from './score.ts';
import type { PlacementContext } from './context.ts';
import { availableMB } from './zero-stars.ts';

/**
 * Places the largest first, each on the node with the best score after the earlier arrivals. Compatible processors,
 * enough memory and anti-affinity outrank the score, and source nodes come last. A virtual machine with no possible
 * node is omitted.
 */
export const spread = (
  context: PlacementContext,
  vms: readonly VmId[],
  way: 'quick' | 'live',
): VmDestination[] => {
  const { world, moment, settings } = context;
  const arriving = new Map<HostId, Load>();
  const moved = new Map<GroupId, NodeId>();
  const check = way === 'live' ? checkLive : checkMigration;
  const clustered = vms.filter((id) => world.vms[id].group !== null);
  const sources = new Set(clustered.map((id) => world.vms[id].lastHost));
  const demands = new Map(clustered.map((id) => [id, demandOf(world, vmsMovingWith(world, id), moment)]));
  for (const id of clustered.toSorted((a, b) => demands.get(b)!.memoryMB - demands.get(a)!.memoryMB)) {
    const group = world.vms[id].group!;
    // Virtual machines that share a LUN share a group, and move together.
    if (moved.has(group)) continue;
    const best = world.clusters[world.groups[group].cluster].nodes
      .map((node) => ({ node, host: world.nodes[node].host }))
      .filter(({ host }) => check(world, id, host) === null && whyNodeUnfit(world, id, host) === null)
      .map(({ node, host }) => {
        const added = addLoad(arriving.get(host) ?? NO_LOAD, demands.get(id)!);
        const rank = [
          Number(checkProcessorsFit(world, id, host) !== null),
          Number(world.hosts[host].power.kind !== 'on' || added.memoryMB > availableMB(world, host)),
          rivals(world, group, node, moved).length,
          Number(sources.has(host)),
          -placementScoreOf(utilizationOf(world, host, addLoad(context.carried(host), added)), settings),
        ];
        return { node, host, added, rank };
      })
      .sort(byRank)
      .at(0);
    if (!best) continue;
    arriving.set(best.host, best.added);
    moved.set(group, best.node);
  }
  return clustered.flatMap((vm) => {
    const node = moved.get(world.vms[vm].group!);
    return node === undefined ? [] : [{ vm, to: world.nodes[node].host }];
  });
};
