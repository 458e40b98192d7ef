/**
 * A datacenter as Plan draws it: what it is built of, without states and without time. It is plain data from the parts of the
 * Overview, so it outlives its store. Parts have names instead of ids, like the cases of an analysis.
 */
import type { HostId } from '../../domain/ids.ts';
import { isNeverStarted } from '../../domain/machines/vm-status.ts';
import { CONTROLLERS } from '../../domain/storage/controllers.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { usedMemory } from '../../store/host-memory.ts';
import { whereIs } from '../../explain/picture/moves.ts';
import type { PartState } from '../../explain/picture/part-state.ts';
import { partsOf, type Parts } from '../../explain/picture/parts.ts';
import { flowsBetween, type Flow } from '../../explain/picture/replica-flows.ts';
import { lookUp, topologyOf, type Frame } from '../../explain/picture/topology.ts';

export type DrawnHost = {
  name: string;
  /** The share of its memory that is in use. */
  load: number;
  machines: string[];
  networks: string[];
  /** Its paths to an array; 0 without one. */
  paths: number;
  /** Its drives in a pool; 0 without one. */
  drives: number;
};
export type DrawnArray = { name: string; controllers: string[]; hasWitness: boolean; copyTo: string | null };
/** A replication. `head`: where its arrow points. Only Hyper-V Replica has a `health`, which is that of the analyzed moment. */
export type DrawnFlow = { head: 'forth' | 'back' | null; health?: { state: PartState; word: string } };
/** `name` is null in a datacenter without sites. `link` and `flows` lead to the next site. */
export type DrawnSite = {
  name: string | null;
  hosts: DrawnHost[];
  arrays: DrawnArray[];
  link: string | null;
  flows: DrawnFlow[];
};
/** The other end of Hyper-V Replica. `name` is that of its cluster or host, and `site` null unless that is another one. */
export type DrawnPartner = Pick<DrawnSite, 'link' | 'flows'> & {
  site: string | null;
  name: string;
  /** The virtual machines of this cluster whose other copy it keeps. */
  copies: string[];
};

export type Drawing = {
  /** The failover cluster or VMware cluster; null for hosts that are in none. */
  cluster: string | null;
  sites: DrawnSite[];
  partner: DrawnPartner | null;
  networks: { name: string; isForGuests: boolean }[];
  /** The kind of its witness, unless that is a disk. */
  witness: string | null;
  isWitnessInCloud: boolean;
  /** Domain controllers. */
  directories: string[];
  /** The sites without hosts of this cluster, and the links that join no neighbors in `sites`. */
  otherSites: string[];
  otherLinks: string[];
};

/** Whether the parts that belong to no host stand above the frames of the sites, instead of inside the only one. */
export const hasOutside = ({ sites, isWitnessInCloud }: Drawing): boolean =>
  sites.length > 1 || isWitnessInCloud;

const hostOf = (id: HostId, parts: Parts, state: DatacenterState, machines: string[]): DrawnHost => {
  const { tables, at } = state;
  const host = tables.hosts.get(id)!;
  const paths = parts.paths.find((one) => one.host === id);
  const servers = parts.arrays.flatMap((array) => tables.arrays.get(array.id)!.pool?.servers ?? []);
  return {
    name: host.name,
    load: host.power.kind === 'on' ? usedMemory(host, tables, at) / host.ramMB : 0,
    machines,
    networks: parts.switches
      .filter(({ cables }) => cables.some((one) => one.host === id))
      .map(({ name }) => name),
    paths: paths && !paths.isDrives ? paths.of : 0,
    drives: servers.find((one) => one.host === id)?.drives ?? 0,
  };
};

const arraysOf = ({ arrays, witness }: Parts, { tables }: DatacenterState) =>
  arrays
    .filter(({ pool }) => !pool)
    .map(({ id, name, controllers, copy }) => ({
      site: tables.arrays.get(id)!.site,
      array: {
        name,
        controllers: CONTROLLERS.slice(0, controllers.length),
        hasWitness: witness !== null && lookUp(tables.luns, witness.id)?.array === id,
        copyTo: copy && tables.arrays.get(copy.to)!.name,
      },
    }));

const drawnFlow = ({ isBack, sends, state, word }: Flow): DrawnFlow => ({
  head: sends ? (isBack ? 'back' : 'forth') : null,
  health: { state, word },
});

/** Of several, the one that shares the most replicas with this frame. */
const partnerOf = (
  frame: Frame,
  frames: readonly Frame[],
  { tables }: DatacenterState,
): DrawnPartner | null => {
  const count = (flows: readonly Flow[]) => flows.flatMap(({ vms }) => vms).length;
  const best = frames
    .filter((other) => other !== frame)
    .map((other) => ({ other, flows: flowsBetween(tables, frame.hosts, other.hosts) }))
    .toSorted((a, b) => count(b.flows) - count(a.flows))
    .at(0);
  if (!best?.flows.length) return null;
  const { other, flows } = best;
  const [{ isBack, vms }] = flows;
  const host = tables.hosts.get(isBack ? whereIs(vms[0], tables) : vms[0].replica!.host)!;
  const own = frame.hosts.map((id) => tables.hosts.get(id)!.site);
  const site = host.site !== null && !own.includes(host.site) ? tables.sites.get(host.site)! : null;
  const link = [...tables.siteLinks.values()].find(
    ({ between }) => site && between.includes(site.id) && between.some((id) => own.includes(id)),
  );
  return {
    site: site?.name ?? null,
    name: (other.cluster ? tables.clusters.get(other.cluster)! : host).name,
    link: link?.name ?? null,
    flows: flows.map(drawnFlow),
    copies: isBack ? [] : vms.map(({ name }) => name),
  };
};

const drawingOf = (
  frame: Frame,
  partner: DrawnPartner | null,
  state: DatacenterState,
  machines: Map<HostId, { name: string }[]>,
): Drawing => {
  const { tables } = state;
  const parts = partsOf(state, frame);
  const arrays = arraysOf(parts, state);
  const rooms = parts.rooms.filter(
    ({ hosts, id }) => hosts.length > 0 || arrays.some(({ site }) => site === id),
  );
  const places = rooms.length > 0 ? rooms : [{ id: null, name: null, hosts: frame.hosts }];
  const copies = (from: number, to: number) =>
    arrays.some(
      ({ site, array: { copyTo } }) =>
        (site ?? places[0].id) === places[from].id &&
        arrays.some((one) => (one.site ?? places[0].id) === places[to].id && one.array.name === copyTo),
    );
  const flowsAfter = (i: number): DrawnFlow[] => [
    ...(copies(i, i + 1) ? [{ head: 'forth' } as const] : []),
    ...(copies(i + 1, i) ? [{ head: 'back' } as const] : []),
    ...flowsBetween(tables, places[i].hosts, places[i + 1].hosts).map(drawnFlow),
  ];
  const sites = places.map(({ id, name, hosts }, i): DrawnSite => ({
    name,
    hosts: hosts.map((host) => hostOf(host, parts, state, machines.get(host)?.map((vm) => vm.name) ?? [])),
    arrays: arrays.filter(({ site }) => (site ?? places[0].id) === id).map(({ array }) => array),
    link:
      parts.links.find(({ between }) => between.every((end) => end === id || end === places[i + 1]?.id))
        ?.name ?? null,
    flows: i + 1 < places.length ? flowsAfter(i) : [],
  }));
  return {
    cluster: frame.cluster
      ? tables.clusters.get(frame.cluster)!.name
      : (tables.hosts.get(frame.hosts[0])!.esx?.cluster ?? null),
    sites,
    partner,
    networks: parts.switches.map(({ id, name }) => ({
      name,
      isForGuests: tables.networks.get(id)!.purpose === 'guest',
    })),
    witness: parts.witness?.isShare ? parts.witness.name : null,
    isWitnessInCloud: frame.cluster !== null && tables.clusters.get(frame.cluster)!.quorumModel === 'NCM',
    directories: [...tables.servers.values()]
      .filter(({ roles }) => roles.includes('directory'))
      .map(({ name }) => name),
    otherSites: parts.rooms
      .filter((room) => !rooms.includes(room) && room.name !== partner?.site)
      .map(({ name }) => name),
    otherLinks: parts.links
      .map(({ name }) => name)
      .filter((name) => name !== partner?.link && !sites.some(({ link }) => link === name)),
  };
};

/** One for each cluster, then those for the hosts outside of clusters. */
export const drawingsOf = (state: DatacenterState): Drawing[] => {
  const { tables } = state;
  // Most machines of a real export are off, and no failure takes those down.
  const inUse = [...tables.vms.values()].filter((vm) => !isNeverStarted(vm));
  const machines = Map.groupBy(inUse, (vm) => whereIs(vm, tables));
  const { frames } = topologyOf(tables, null);
  const hasReplicas = inUse.some(({ replica }) => replica);
  return frames.map((frame) =>
    drawingOf(frame, hasReplicas ? partnerOf(frame, frames, state) : null, state, machines),
  );
};
