/** Which hosts the Map shows, grouped by cluster. */
import type { ClusterId, HostId } from '../../../simulation/domain/ids.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { recordIdOf } from './part-state.ts';

/** The hosts of one cluster in the order of their node numbers, or the hosts that are in no cluster. */
export type ClusterFrame = {
  cluster: ClusterId | null;
  hosts: HostId[];
  /** The heading of ESX hosts, which have no failover cluster. */
  title: string | null;
};

export type Topology = {
  frames: ClusterFrame[];
  /** There are too many hosts to show their virtual machines, so the Map is a heat map. */
  heat: boolean;
  /** The Map shows one frame of a datacenter that is otherwise a heat map. */
  zoomed: boolean;
};

const MAX_HOSTS = 16;

export const countHosts = (frames: readonly ClusterFrame[]): number =>
  frames.reduce((sum, { hosts }) => sum + hosts.length, 0);

/** Looks up an id whose kind is not known, such as the selection. */
export const lookUpId = <T>(table: ReadonlyMap<string, T>, id: string): T | undefined => table.get(id);

const titleOf = ({ esx }: Host): string | null => {
  if (esx === null) return null;
  return esx.cluster === null ? 'VMware ESX' : `${esx.cluster} · ${esx.ha ? 'VMware HA' : 'VMware ESX'}`;
};

const framesOf = (tables: Tables): ClusterFrame[] => {
  const clusters = [...tables.clusters.values()].map(({ id, nodes }): ClusterFrame => ({
    cluster: id,
    hosts: nodes.flatMap((node) => tables.nodes.get(node)?.host ?? []),
    title: null,
  }));
  const others = new Map<string | null, ClusterFrame>();
  for (const host of tables.hosts.values()) {
    if (host.cluster !== null) continue;
    const title = titleOf(host);
    if (!others.has(title)) others.set(title, { cluster: null, hosts: [], title });
    others.get(title)!.hosts.push(host.id);
  }
  return [...clusters, ...others.values()].filter(({ hosts }) => hosts.length > 0);
};

/** Whether an object can be drawn in several frames. */
export const isInSeveralFrames = (id: string): boolean => /^(network|server|site|siteLink|store):/.test(id);

/** The cluster of an object; null if it is in none, undefined if there is no such object. */
const clusterOf = (tables: Tables, id: string): ClusterId | null | undefined => {
  const member =
    lookUpId(tables.hosts, lookUpId(tables.vms, id)?.lastHost ?? id) ?? lookUpId(tables.luns, id);
  if (member) return member.cluster;
  const [lun] = lookUpId(tables.arrays, id)?.luns ?? [];
  return lun ? clusterOf(tables, lun) : lookUpId(tables.clusters, id)?.id;
};

/**
 * Returns all frames, or in a large datacenter only the one with the selected object. A switch, a server or a site
 * belongs to no single cluster, so selecting one keeps the frame of the object that was selected `before`.
 */
export const topologyOf = (
  tables: Tables,
  selected: string | null,
  before: string | null = null,
): Topology => {
  const frames = framesOf(tables);
  if (countHosts(frames) <= MAX_HOSTS) return { frames, heat: false, zoomed: false };
  const anchor = selected !== null && isInSeveralFrames(selected) ? before : selected;
  const cluster = anchor === null ? undefined : clusterOf(tables, recordIdOf(anchor));
  const candidates = frames.filter((frame) => frame.cluster === cluster && frame.hosts.length <= MAX_HOSTS);
  const host = anchor && (lookUpId(tables.vms, anchor)?.lastHost ?? recordIdOf(anchor));
  const chosen = candidates.find(({ hosts }) => hosts.some((id) => id === host)) ?? candidates.at(0);
  return chosen ? { frames: [chosen], heat: false, zoomed: true } : { frames, heat: true, zoomed: false };
};
