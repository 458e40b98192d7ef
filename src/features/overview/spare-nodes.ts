/** The figure *Cluster can lose*, from the answer of the engine and the state of the cluster. */
import type { Tolerance } from '../../domain/clusters/tolerance.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { downIn } from '../../explain/outages/down.ts';
import type { ClusterHealth } from '../../store/cluster-health.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';

const isIn = ({ id }: ClusterHealth, { lastHost }: Vm, { tables }: DatacenterState): boolean =>
  tables.hosts.get(lastHost)?.cluster === id;

const hasSilentMember = ({ id }: ClusterHealth, { clusters, components, nodes }: Tables): boolean => {
  const component = clusters.get(id)?.component;
  const members = (component && components.get(component)?.members) ?? [];
  return members.some((node) => nodes.get(node)?.phase.kind !== 'active');
};

export const standingOf = (cluster: ClusterHealth, state: DatacenterState) => {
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

type Standing = ReturnType<typeof standingOf>;

/** Returns when a play says nothing, or null if its result holds. */
const doubtOf = (cluster: ClusterHealth, played: Tolerance, { hasUpdate, isDown, isAllDown }: Standing) => {
  const { nodes, limit, needed, isMoot } = played;
  // A play includes the restarts that the update has yet to make, so its result does not fit the votes of the moment.
  if (nodes !== null && hasUpdate) return 'during updates';
  if (nodes && cluster.isSplit) return 'during a split';
  // Which nodes the machines that are down need depends on where they start. A 0 for quorum holds in any case.
  const isOpen =
    nodes === 0 ? isDown && limit?.keepsQuorum && !needed : isMoot || (isAllDown && nodes !== null);
  if (!isOpen) return null;
  return isDown ? 'during an outage' : 'at the moment';
};

/** `played` is null during a drill, which hides what a play would show. Then, and for a large cluster, the votes are counted. */
export const spareOf = (
  cluster: ClusterHealth,
  played: Tolerance | null,
  standing: Standing,
): { doubt: string } | { count: number; unit: string; isPlayed: boolean } => {
  const nodes = played?.nodes ?? null;
  const doubt =
    nodes === null && standing.hasSilent ? 'at the moment' : played && doubtOf(cluster, played, standing);
  if (doubt) return { doubt };
  const count = nodes !== null && played?.awaits ? 0 : (nodes ?? cluster.survives);
  const hasLost = standing.hasSilent || cluster.members < cluster.nodes;
  const noun = nodes === null && cluster.model !== 'DO' ? 'vote' : 'node';
  return {
    count,
    unit: `${hasLost ? 'more ' : ''}${noun}${count === 1 ? '' : 's'}`,
    isPlayed: nodes !== null,
  };
};
