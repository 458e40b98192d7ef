/** Which hosts the Map shows, grouped by cluster. */
import type { ClusterId, HostId, NetworkId } from '../../domain/ids.ts';
import type { Tables } from '../../store/datacenter-store.ts';

/** The hosts of one cluster in the order of their node numbers, or the hosts that are in no cluster. */
export type Frame = {
  cluster: ClusterId | null;
  hosts: HostId[];
  /** The networks that carry heartbeats. */
  networks: NetworkId[];
};

export type Topology = {
  frames: Frame[];
  /** Too many hosts to show their virtual machines. */
  heat: boolean;
  /** One frame of a datacenter that is otherwise shown as a heat map. */
  zoomed: boolean;
};

const MOST_HOSTS = 16;

export const countHosts = (frames: readonly Frame[]): number =>
  frames.reduce((sum, { hosts }) => sum + hosts.length, 0);

/** Looks up an id whose kind is not known, such as the selection. */
export const lookUp = <T>(table: ReadonlyMap<string, T>, id: string): T | undefined => table.get(id);

const framesOf = (tables: Tables): Frame[] => {
  const clusters = [...tables.clusters.values()].map(({ id, nodes, networks }): Frame => ({
    cluster: id,
    hosts: nodes.flatMap((node) => tables.nodes.get(node)?.host ?? []),
    networks: networks.filter((network) => (tables.networks.get(network)?.role ?? 0) !== 0),
  }));
  const alone = [...tables.hosts.values()].filter(({ cluster }) => cluster === null).map(({ id }) => id);
  return [...clusters, { cluster: null, hosts: alone, networks: [] }].filter(({ hosts }) => hosts.length > 0);
};

/** The cluster of an object; null if it is in none, undefined if there is no such object. */
const clusterOf = (tables: Tables, id: string): ClusterId | null | undefined => {
  const member = lookUp(tables.hosts, lookUp(tables.vms, id)?.lastHost ?? id) ?? lookUp(tables.luns, id);
  if (member) return member.cluster;
  const [lun] = lookUp(tables.arrays, id)?.luns ?? [];
  return lun ? clusterOf(tables, lun) : lookUp(tables.clusters, id)?.id;
};

/** Returns all frames, or in a large datacenter only the one with the selected object. */
export const topologyOf = (tables: Tables, selected: string | null): Topology => {
  const frames = framesOf(tables);
  if (countHosts(frames) <= MOST_HOSTS) return { frames, heat: false, zoomed: false };
  const cluster = selected === null ? undefined : clusterOf(tables, selected);
  const chosen = frames.find((frame) => frame.cluster === cluster && frame.hosts.length <= MOST_HOSTS);
  return chosen ? { frames: [chosen], heat: false, zoomed: true } : { frames, heat: true, zoomed: false };
};
