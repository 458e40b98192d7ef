/** What the forecast for a host that loses power depends on, and how its downtime is written. */
import { spanText, type Span } from '../../domain/forecast.ts';
import type { HostId } from '../../domain/ids.ts';
import { SECOND } from '../../domain/units.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { useDatacenter, useStore } from '../../store/hooks.tsx';
import { formatDuration } from '../../format/format.ts';

const clusterOf = (host: HostId, { hosts, clusters }: Tables) => {
  const id = hosts.get(host)?.cluster;
  return id ? clusters.get(id) : undefined;
};

/** The records of the host's cluster, its storage and the load on that. A record keeps its identity until it changes. */
const recordsAround = (host: HostId, { tables, versions }: DatacenterState): unknown[] => {
  const cluster = clusterOf(host, tables);
  const nodes = (cluster?.nodes ?? []).map((id) => tables.nodes.get(id)!);
  const hosts = tables.hosts.get(host)?.esx
    ? [...tables.hosts.values()].filter(({ esx }) => esx)
    : nodes.map((node) => tables.hosts.get(node.host)!);
  const vms = hosts.flatMap((one) => one.vms.map((id) => tables.vms.get(id)!));
  const groups = vms.flatMap(({ group }) => (group && tables.groups.get(group)) ?? []);
  const resources = groups.flatMap((group) => group.resources.map((id) => tables.resources.get(id)));
  const arrays = new Set(vms.flatMap(({ luns }) => luns.map((id) => tables.luns.get(id)?.array)));
  const storage = [...arrays].map((id) => id && tables.arrays.get(id));
  const flows = [...tables.flows.values()].filter(({ lun }) => arrays.has(tables.luns.get(lun)?.array));
  return [versions.faults, cluster, nodes, hosts, vms, groups, resources, storage, flows].flat();
};

/** A narrower range would only show how its ends are rounded. */
const NARROWEST_MS = 2 * SECOND;

export const useHostLoss = (host: HostId) => {
  const store = useStore();
  const pausedAt = useDatacenter(({ transport, at }) => (transport.mode === 'paused' ? at : null));
  const heartbeatMs = useDatacenter(({ tables }) => clusterOf(host, tables)?.heartbeat.delayMs ?? 0);
  // While the clock runs, the failure can come at any point between two heartbeats.
  const slackMs = pausedAt === null ? heartbeatMs : 0;
  const hasRange = ({ leastMs, mostMs }: Span) => mostMs - leastMs + 2 * slackMs >= NARROWEST_MS;
  return {
    pausedAt,
    hasRange,
    records: () => recordsAround(host, store.getState()),
    downtimeText: (span: Span) =>
      hasRange(span)
        ? spanText(
            { ms: span.ms, leastMs: span.leastMs - slackMs, mostMs: span.mostMs + slackMs },
            formatDuration,
          )
        : formatDuration(span.ms),
  };
};
