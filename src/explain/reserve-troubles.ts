/** Clusters that are whole, but whose memory would not be enough after the loss of the nodes in reserve. */
import { withDetail } from '../domain/diagnosis/predicate.ts';
import { listed } from '../domain/text/listed.ts';
import type { Cluster } from '../domain/records/failover-cluster.ts';
import { MOST_LOST, reserveOf } from '../domain/clusters/reserve.ts';
import { loadOf } from '../store/cluster-load.ts';
import type { DatacenterState, Tables } from '../store/datacenter-store.ts';
import { isNeverStarted } from '../store/never-started.ts';
import type { Trouble } from './trouble.ts';

const troubleOf = ({ id, name, reserveNodes }: Cluster, tables: Tables): Trouble[] => {
  const load = loadOf(id, tables)!;
  // The details of the cluster count these, too, but a failure does not start them.
  const stopped = load.stopped.filter((vm) => !isNeverStarted(tables.vms.get(vm.id)!));
  const { breaks } = reserveOf({ ...load, stopped }, Math.min(reserveNodes, MOST_LOST));
  if (breaks === null) return [];
  const when =
    breaks.nodes.length === 0
      ? 'even with all nodes'
      : `if ${listed(breaks.nodes)} ${breaks.nodes.length > 1 ? 'are' : 'is'} lost`;
  const said = withDetail(
    'is over-committed',
    `${when}, there is not enough memory for ${listed(breaks.vms)}`,
  );
  return [{ id: `reserve ${id}`, on: id, name, ...said, severity: 'warning', since: null, remedy: null }];
};

/** The answer for each cluster, and what it was made from. A record keeps its identity until it changes. */
const known = new WeakMap<Cluster, { given: unknown[]; troubles: Trouble[] }>();

export const reserveTroubles = ({ tables, versions }: DatacenterState): Trouble[] =>
  [...tables.clusters.values()].flatMap((cluster) => {
    const nodes = cluster.nodes.map((id) => tables.nodes.get(id)!);
    // A node that is down or paused is a problem of its own, and the reserve is meant for that.
    if (nodes.some(({ phase, paused }) => phase.kind !== 'active' || paused)) return [];
    // The memory of a virtual machine is changed by a job, without a change of its host.
    const given = [versions.jobs, ...nodes.map(({ host }) => tables.hosts.get(host))];
    const last = known.get(cluster);
    if (last?.given.every((one, i) => one === given[i])) return last.troubles;
    const troubles = troubleOf(cluster, tables);
    known.set(cluster, { given, troubles });
    return troubles;
  });
