/** Computes the figure *Cluster can lose* from the engine's simulation of node losses and the state of the cluster. */
import type { Tolerance } from '../../../simulation/domain/clusters/tolerance.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { downIn } from '../outages/down.ts';
import type { ClusterHealth } from '../../store/selectors/clusters/cluster-health.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';

const isIn = ({ id }: ClusterHealth, { lastHost }: Vm, { tables }: DatacenterState): boolean =>
  tables.hosts.get(lastHost)?.cluster === id;

const hasSilentMember = ({ id }: ClusterHealth, { clusters, components, nodes }: Tables): boolean => {
  const component = clusters.get(id)?.component;
  const members = (component && components.get(component)?.members) ?? [];
  return members.some((node) => nodes.get(node)?.phase.kind !== 'active');
};

export const clusterConditionOf = (cluster: ClusterHealth, state: DatacenterState) => {
  const isDown = downIn(state).some((vm) => isIn(cluster, vm, state));
  return {
    // The cluster counts a dead node until it has missed its heartbeats.
    hasSilent: hasSilentMember(cluster, state.tables),
    hasUpdate: Boolean(state.tables.clusters.get(cluster.id)?.updateRun),
    isDown,
    isAllDown:
      isDown && ![...state.tables.vms.values()].some((vm) => isIn(cluster, vm, state) && isServing(vm)),
  };
};

type ClusterCondition = ReturnType<typeof clusterConditionOf>;

/** Returns a phrase such as "during updates" if the simulated result is unreliable, or null if it holds. */
const doubtOf = (
  cluster: ClusterHealth,
  played: Tolerance,
  { hasUpdate, isDown, isAllDown }: ClusterCondition,
) => {
  const { nodes, isMoot } = played;
  // The simulation includes the update's remaining restarts, so a count does not match the current votes. A 0 holds.
  if (nodes && hasUpdate) return 'during updates';
  if (nodes && cluster.isSplit) return 'during a split';
  // Machines that stay down need no node, so the result may be too high. A 0 cannot be.
  if (nodes === 0 || !(isMoot || (isAllDown && nodes !== null))) return null;
  return isDown ? 'during an outage' : 'at the moment';
};

/**
 * `played` is the simulated result, or null during a drill, which hides it. Then, and for a large cluster, this counts
 * the nodes that quorum and a storage pool can do without.
 */
export const spareNodesOf = (
  cluster: ClusterHealth,
  played: Tolerance | null,
  condition: ClusterCondition,
): { doubt: string } | { count: number; unit: string; isPlayed: boolean; isMinimum: boolean } => {
  const nodes = played?.nodes ?? null;
  const doubt =
    nodes === null && condition.hasSilent ? 'at the moment' : played && doubtOf(cluster, played, condition);
  if (doubt) return { doubt };
  const byQuorum = Math.min(cluster.survives, cluster.poolSpare ?? Infinity, cluster.members - 1);
  const count = nodes !== null && played?.awaits ? 0 : (nodes ?? Math.max(0, byQuorum));
  const hasLost = condition.hasSilent || cluster.members < cluster.nodes;
  return {
    count,
    unit: `${hasLost ? 'more ' : ''}node${count === 1 ? '' : 's'}`,
    isPlayed: nodes !== null,
    // Trying every set of nodes takes too long in a large cluster.
    isMinimum: nodes !== null && count > 0 && played?.limit === null,
  };
};

export type EsxSpare = { name: string; count: number; unit: string };

/**
 * Returns the VMware cluster that is closer to an outage than every Hyper-V cluster, if any. It has no votes, so it
 * survives as long as one of its hosts runs.
 */
export const weakestEsxOf = (
  { tables }: DatacenterState,
  weakest: ClusterHealth | undefined,
): EsxSpare | null => {
  if (weakest && (!weakest.up || weakest.forced)) return null;
  const clustered = [...tables.hosts.values()].filter(({ esx }) => esx?.cluster);
  const spares = Array.from(
    Map.groupBy(clustered, ({ esx }) => esx!.cluster!),
    ([name, hosts]) => {
      const running = hosts.filter(({ power }) => power.kind === 'on').length;
      const count = hosts[0].esx!.ha ? Math.max(0, running - 1) : 0;
      return { name, count, unit: `${running < hosts.length ? 'more ' : ''}host${count === 1 ? '' : 's'}` };
    },
  );
  return (
    spares.sort((a, b) => a.count - b.count).find(({ count }) => count < (weakest?.survives ?? Infinity)) ??
    null
  );
};
