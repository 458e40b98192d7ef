/**
 * The possible replica targets, and the actions that both ends need first (R-1800, R-1801). The engine refuses any that
 * are impossible.
 */
import type { VmId } from '../../../../simulation/domain/ids.ts';
import type { Host } from '../../../../simulation/domain/records/hardware.ts';
import { brokerName } from '../../../../simulation/domain/replica/job-names.ts';
import type { Tables } from '../../../store/datacenter-store.ts';
import type { ReplicaAction } from './frame.tsx';

/** Returns one end of a replication: a cluster, represented by one of its nodes, or a single host. */
const endOf = ({ clusters }: Tables, host: Host) => {
  const cluster = host.cluster === null ? undefined : clusters.get(host.cluster);
  const { id, name, replicaServer } = cluster ?? host;
  return { id, name, host: host.id, site: host.site, cluster, accepts: replicaServer !== undefined };
};

type End = ReturnType<typeof endOf>;

const endsOf = (tables: Tables, hosts: readonly Host[]): End[] =>
  [
    ...new Map(hosts.toReversed().map((host) => [host.cluster ?? host.id, endOf(tables, host)])).values(),
  ].toReversed();

export const sourceEndsOf = (tables: Tables, vms: readonly VmId[]): End[] =>
  endsOf(
    tables,
    vms.flatMap((vm) => tables.hosts.get(tables.vms.get(vm)?.lastHost ?? 'host:0') ?? []),
  );

/**
 * Returns the possible targets. Those in another site come first, because they protect against more. Ties go to those
 * that already accept replicas.
 */
export const targetEndsOf = (tables: Tables, sources: readonly End[]): End[] => {
  const rank = ({ site, accepts }: End) =>
    2 * Number(sources.some((it) => it.site === site)) + Number(!accepts);
  return endsOf(
    tables,
    [...tables.hosts.values()].filter(({ esx }) => !esx),
  )
    .filter(({ id }) => !sources.some((it) => it.id === id))
    .toSorted((a, b) => rank(a) - rank(b));
};

export const preparationOf = (ends: readonly End[]): { text: string; order: ReplicaAction }[] =>
  ends.flatMap((end) => {
    const { cluster, name, host, accepts } = end;
    const broker = cluster &&
      !cluster.replicaBroker && {
        text: `Add the Replica Broker ${brokerName(end)} to ${name}`,
        order: { name: 'addReplicaBroker', args: { cluster: cluster.id, name: brokerName(end) } } as const,
      };
    const server = !accepts && {
      text: `Let ${name} accept replicas`,
      order: { name: 'configureReplicaServer', args: { host, enabled: true, lun: null } } as const,
    };
    return [broker, server].flatMap((it) => it || []);
  });
