/** One cluster as Risks draws it, without marks: its frame of the Map, plus the hosts of its replication partner. */
import type { HostId, SiteId } from '../../../../simulation/domain/ids.ts';
import { isNeverStarted } from '../../../../simulation/domain/machines/vm-status.ts';
import { CONTROLLERS } from '../../../../simulation/domain/storage/controllers.ts';
import { whereIs } from '../../../../console/view-models/picture/moves.ts';
import { fine, partId, picturePartOf } from '../../../../console/view-models/picture/part-state.ts';
import { picturePartsOf } from '../../../../console/view-models/picture/parts.ts';
import { flowsBetween } from '../../../../console/view-models/picture/replica-flows.ts';
import type { SitePart } from '../../../../console/view-models/picture/sites.ts';
import type { ClusterFrame } from '../../../../console/view-models/picture/topology.ts';
import type { DatacenterState, Tables } from '../../../../console/store/datacenter-store.ts';
import { framesByCluster } from './members.ts';
import { nodeRowsOf, type NodeRow } from '../../../../console/features/map/node-rows.ts';
import { placesOf } from '../../../../console/features/map/places.ts';
import type { MapFrame } from '../../../../console/features/map/scene.ts';
import type { PlanPart } from '../../model/parts.ts';

/**
 * `named` maps each Map id to the part's name in an analysis. It omits the partner's hosts, which have their own row in
 * Risks.
 */
export type MarkedCluster = MapFrame & {
  rows: NodeRow[];
  named: ReadonlyMap<string, PlanPart>;
  guestNetworks: string[];
};

/** The id of a placeholder site. A datacenter without sites can also be lost as a whole, so it is drawn as one site. */
const ONLY_SITE = 'site:-1';
const PARTNER = 'site:-2';

const sitePartOf = (id: SiteId, name: string, hosts: HostId[]): SitePart => ({
  ...picturePartOf(id, 'site', name, fine('Up')),
  id,
  hosts,
  arrays: [],
  fileServers: [],
});

/** Returns the cluster that shares the most replicas with this one, and its hosts that hold a primary or a replica. */
const partnerOf = (own: ClusterFrame, frames: ReadonlyMap<string | null, ClusterFrame>, tables: Tables) =>
  [...frames]
    .flatMap(([name, other]) => {
      const vms = other === own ? [] : flowsBetween(tables, own.hosts, other.hosts).flatMap((it) => it.vms);
      const ends = new Set(vms.flatMap((vm) => [whereIs(vm, tables), vm.replica!.host]));
      return vms.length > 0 ? { name, vms, hosts: other.hosts.filter((id) => ends.has(id)) } : [];
    })
    .toSorted((a, b) => b.vms.length - a.vms.length)
    .at(0);

/** Appends the partner to the sites: in its own site if it has one, else in a frame with its name. */
const roomsWith = (rooms: SitePart[], partner: ReturnType<typeof partnerOf>, tables: Tables): SitePart[] => {
  if (!partner) return rooms;
  const { name, hosts } = partner;
  const site = rooms.find((it) => it.id === tables.hosts.get(hosts[0])!.site && it.hosts.length === 0);
  const room = site ? { ...site, hosts } : sitePartOf(PARTNER, name ?? 'Other hosts', hosts);
  return [...rooms.filter((it) => it !== site), room];
};

/** Clears recent events and work in progress from a row, because the marks show what would happen. */
const atRest = (row: NodeRow, { vms }: Tables): NodeRow => ({
  ...row,
  heartbeats: null,
  removedAt: null,
  countdown: null,
  note: null,
  tiles: row.tiles.flatMap((tile) =>
    tile.kind === 'tile' && !isNeverStarted(vms.get(tile.id)!)
      ? { ...tile, transfer: null, role: '', look: { ...tile.look, tone: 'ok' } }
      : [],
  ),
});

const namesOf = (
  { parts }: MapFrame,
  rows: readonly NodeRow[],
  cluster: string | null,
  { hosts, servers, stores }: Tables,
) => {
  const named = new Map<string, PlanPart>();
  const nameOf = (host: HostId) => hosts.get(host)!.name;
  for (const { id, name } of rows) named.set(id, { kind: 'host', name });
  for (const { id, name, cables } of parts.switches) {
    named.set(id, { kind: 'switch', name });
    for (const cable of cables)
      named.set(cable.id, { kind: 'adapter', name: nameOf(cable.host), which: name });
  }
  for (const { id, host, isDrives } of parts.paths)
    named.set(id, { kind: isDrives ? 'drive' : 'path', name: nameOf(host) });
  for (const { id, name, controllers } of parts.arrays) {
    named.set(id, { kind: 'array', name });
    controllers.forEach((one, i) => named.set(one.id, { kind: 'controller', name, which: CONTROLLERS[i] }));
  }
  if (parts.witness) named.set(parts.witness.id, { kind: 'witness', name: cluster ?? '' });
  for (const { id, name, equipment } of servers.values())
    if (!equipment) named.set(partId(id, 'directory'), { kind: 'directory', name });
    else if (!equipment.outside) named.set(id, { kind: 'equipment', name });
  for (const { id, name } of stores.values()) named.set(id, { kind: 'store', name });
  for (const { id, name } of parts.rooms)
    if (id !== PARTNER) named.set(id, { kind: 'site', name: id === ONLY_SITE ? '' : name });
  for (const { id, name } of parts.links) named.set(id, { kind: 'siteLink', name });
  return named;
};

export const markedClusterOf = (state: DatacenterState, cluster: string | null): MarkedCluster | null => {
  const { tables } = state;
  const frames = framesByCluster(tables);
  const own = frames.get(cluster);
  if (!own) return null;
  const partner = [...tables.vms.values()].some(({ replica }) => replica)
    ? partnerOf(own, frames, tables)
    : undefined;
  const places = placesOf(state, { ...own, hosts: [...own.hosts, ...(partner?.hosts ?? [])] }, false);
  const parts = picturePartsOf(state, own);
  const rooms = parts.rooms.length > 0 ? parts.rooms : [sitePartOf(ONLY_SITE, 'Site', own.hosts)];
  const framed = {
    places,
    partners: partner?.hosts ?? [],
    parts: { ...parts, rooms: roomsWith(rooms, partner, tables), luns: [], sides: [], ties: [] },
  };
  const rows = nodeRowsOf(state, places).map((row) => atRest(row, tables));
  return {
    ...framed,
    rows,
    named: namesOf(
      framed,
      rows.filter(({ id }) => own.hosts.includes(id)),
      cluster,
      tables,
    ),
    guestNetworks: parts.switches.flatMap(({ id }) =>
      tables.networks.get(id)!.purpose === 'guest' ? id : [],
    ),
  };
};
