/** Diagnoses clusters that are stopped or incomplete. */
import type { AbsentHost, ClusterDiagnosis } from '../../../domain/diagnosis.ts';
import type { ClusterId } from '../../../domain/ids.ts';
import { votesOf } from '../../cluster/quorum/quorum.ts';
import { witnessLun } from '../../cluster/quorum/witness-reach.ts';
import { witnessVotes } from '../../cluster/quorum/witness.ts';
import { isServed } from '../../hardware/lun-access.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { isAboutToStop } from '../../checks/about-to-stop.ts';
import { memberAbsence, serviceAbsence } from '../../checks/absence.ts';
import { accepts } from '../offers/refusal.ts';
import { setsAmong, sideOf, sidesAmong } from '../../checks/sides.ts';
import { splitOf } from './split.ts';
import { diagnoseStopped } from '../../checks/stopped-cluster.ts';
import type { World } from '../../kernel/world.ts';

type Cluster = ReadWorld['clusters'][string];

/** Kept cheap, because it runs for every cluster in every frame. */
const isWhole = (world: ReadWorld, { component, nodes, witnessFailure, networkTroubles, id }: Cluster) => {
  if (component === null || witnessFailure !== null || networkTroubles.length > 0) return false;
  const { members, silences } = world.components[component];
  const lun = witnessLun(world, id);
  return members.length === nodes.length && silences.length === 0 && (lun === null || isServed(world, lun));
};

const diagnoseRunning = (world: ReadWorld, cluster: Cluster): ClusterDiagnosis => {
  const { id, nodes, component } = cluster;
  const members = [...world.components[component!].members];
  const outside = nodes.filter((node) => !members.includes(node) && serviceAbsence(world, node) === null);
  const { sets, rest } = setsAmong(world, outside);
  const others = [...sets, ...rest.map((node) => [node])].map((set) => sideOf(world, id, set, false));
  const { total, need } = votesOf(world, id, [], false);
  const willStop = isAboutToStop(world, cluster);
  // Lost nodes that the cluster has not detected yet are the reason why it will stop.
  const living = members.filter((node) => memberAbsence(world, node) === null);
  const staying = willStop ? (sidesAmong(world, id, living).at(0)?.nodes ?? []) : living;
  return {
    cluster: id,
    model: cluster.quorumModel,
    total,
    need,
    sides: [sideOf(world, id, members, witnessVotes(world, id)), ...others],
    ...splitOf(world, id),
    absent: nodes.flatMap((node): AbsentHost[] => {
      const why = memberAbsence(world, node) ?? (staying.includes(node) ? null : 'cutOff');
      return why === null ? [] : [{ host: world.nodes[node].host, why }];
    }),
    stop: null,
    isAboutToStop: willStop,
    canRetryWitness: accepts(world, 'bringWitnessOnline', { cluster: id }),
  };
};

export const clustersWithProblems = (world: ReadWorld): ClusterId[] =>
  allOf(world.clusters).flatMap((cluster) => (isWhole(world, cluster) ? [] : [cluster.id]));

export const diagnoseCluster = (world: ReadWorld, id: ClusterId): ClusterDiagnosis => {
  const cluster = world.clusters[id];
  return cluster.component === null ? diagnoseStopped(world, id) : diagnoseRunning(world, cluster);
};

/** Whether nodes with forced quorum run beside nodes with regular quorum. */
export const hasTwoClusters = ({ clusters }: World): boolean =>
  Object.values(clusters).some(({ forced, component }) => forced && component && forced !== component);
