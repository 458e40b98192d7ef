/** The clusters that are stopped or incomplete. */
import type { Absent, ClusterDiagnosis } from '../../../domain/diagnosis.ts';
import type { ClusterId } from '../../../domain/ids.ts';
import { countVotes } from '../../../domain/clusters/quorum.ts';
import {
  countingModel,
  hasAssignedVote,
  isDynamic,
  votersAmong,
  votersOf,
} from '../../../domain/clusters/votes.ts';
import { votesOf } from '../../cluster/quorum.ts';
import { hasConnectivity } from '../../cluster/routes.ts';
import { witnessLun } from '../../cluster/witness-reach.ts';
import { witnessVotes } from '../../cluster/witness.ts';
import { isServed } from '../../hardware/lun-access.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { memberAbsence, serviceAbsence } from '../../checks/absence.ts';
import { accepts } from '../offers/refusal.ts';
import { setsAmong, sideOf, sidesAmong } from '../../checks/sides.ts';
import { splitOf } from './split.ts';
import { diagnoseStopped } from '../../checks/stopped-cluster.ts';

type Cluster = ReadWorld['clusters'][string];

/** A cheap check, because it is made for every cluster in every frame. */
const isWhole = (world: ReadWorld, { component, nodes, witnessFailure, networkTroubles, id }: Cluster) => {
  if (component === null || witnessFailure !== null || networkTroubles.length > 0) return false;
  const { members, silences } = world.components[component];
  const lun = witnessLun(world, id);
  return members.length === nodes.length && silences.length === 0 && (lun === null || isServed(world, lun));
};

/** Whether no side of the nodes that run and stay can keep quorum. A witness that has failed is not asked. */
const isAboutToStop = (world: ReadWorld, cluster: Cluster): boolean => {
  const { id, nodes, forced, witness } = cluster;
  const running = nodes.filter(
    (node) => world.nodes[node].phase.kind === 'active' && world.nodes[node].leaving === null,
  );
  if (!running.some((node) => hasConnectivity(world, node))) return true;
  if (forced !== null) return false;
  const state = witness === null ? null : world.resources[witness].state;
  const lun = witnessLun(world, id);
  // The node that holds the witness needs no arbitration, which is all that some faults prevent.
  const mayVote = state !== 'Failed' && (lun === null ? world.clusters[id].share?.up : isServed(world, lun));
  const [best] = sidesAmong(world, id, running);
  // Under dynamic quorum, a node that leaves passes its vote on (R-1323).
  const inherits = isDynamic(cluster) && best.nodes.some((node) => hasAssignedVote(cluster, node));
  const leaving = inherits ? nodes.filter((node) => world.nodes[node].leaving !== null) : [];
  const staying = votersOf(cluster).filter((node) => inherits || world.nodes[node].leaving?.evicted !== true);
  const present = votersAmong(cluster, [...best.nodes, ...leaving]);
  const { votes, need } = countVotes(countingModel(cluster), staying.length, present, mayVote === true);
  return votes < need;
};

const diagnoseRunning = (world: ReadWorld, cluster: Cluster): ClusterDiagnosis => {
  const { id, nodes, component } = cluster;
  const members = [...world.components[component!].members];
  const outside = nodes.filter((node) => !members.includes(node) && serviceAbsence(world, node) === null);
  const { sets, rest } = setsAmong(world, outside);
  const others = [...sets, ...rest.map((node) => [node])].map((set) => sideOf(world, id, set, false));
  const { total, need } = votesOf(world, id, [], false);
  const willStop = isAboutToStop(world, cluster);
  // Nodes that the cluster has not missed yet are why it will stop.
  const living = members.filter((node) => memberAbsence(world, node) === null);
  const staying = willStop ? (sidesAmong(world, id, living).at(0)?.nodes ?? []) : living;
  return {
    cluster: id,
    model: cluster.quorumModel,
    total,
    need,
    sides: [sideOf(world, id, members, witnessVotes(world, id)), ...others],
    ...splitOf(world, id),
    absent: nodes.flatMap((node): Absent[] => {
      const why = memberAbsence(world, node) ?? (staying.includes(node) ? null : 'cutOff');
      return why === null ? [] : [{ host: world.nodes[node].host, why }];
    }),
    stop: null,
    isAboutToStop: willStop,
    canRetryWitness: accepts(world, 'bringWitnessOnline', { cluster: id }),
  };
};

export const troubledClusters = (world: ReadWorld): ClusterId[] =>
  allOf(world.clusters).flatMap((cluster) => (isWhole(world, cluster) ? [] : [cluster.id]));

export const diagnoseCluster = (world: ReadWorld, id: ClusterId): ClusterDiagnosis => {
  const cluster = world.clusters[id];
  return cluster.component === null ? diagnoseStopped(world, id) : diagnoseRunning(world, cluster);
};
