/**
 * Collects every part that can fail around the hosts of a frame, each with its state.
 * `src/testing/picture/drawn-faults.test.tsx` checks that every fault is drawn.
 */
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { Lun } from '../../../simulation/domain/records/hardware.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { hasOwnProblem, isGone, isDatastoreOf, lunPartOf, type LunRow } from './luns.ts';
import { sidePartsOf, witnessOf, type SidePart, type WitnessPart } from './quorum-parts.ts';
import { serverPartsOf, type ServerPart } from './servers.ts';
import { siteLinkPartsOf, sitePartsOf, type SitePart, type SiteLinkPart } from './sites.ts';
import { arrayPartOf, pathsPartOf, type ArrayPart, type PathsPart, drivesPartOf } from './storage-parts.ts';
import { switchesOf, type SwitchPart } from './switches.ts';
import { tiesOf, type GuestClusterTie } from './ties.ts';
import { NEWS_MS } from './tile-appearance.ts';
import type { ClusterFrame } from './topology.ts';

export type PictureParts = {
  switches: SwitchPart[];
  paths: PathsPart[];
  arrays: ArrayPart[];
  /** Only the LUNs in the foreground, because there may be hundreds. */
  luns: LunRow[];
  witness: WitnessPart | null;
  servers: ServerPart[];
  sides: SidePart[];
  ties: GuestClusterTie[];
  rooms: SitePart[];
  links: SiteLinkPart[];
};

type Framed = Pick<ClusterFrame, 'cluster' | 'hosts'>;

const isUsedBy = (lun: Lun, { cluster, hosts }: Framed, tables: Tables): boolean => {
  if (lun.cluster !== null) return lun.cluster === cluster;
  if (lun.kind === 'vmfs') return isDatastoreOf(lun, hosts, tables);
  const host: HostId | undefined =
    lun.mountedOn ??
    tables.vms.get(lun.vms[0])?.lastHost ??
    tables.hosts.values().find(({ replicaServer }) => replicaServer?.lun === lun.id)?.id;
  return host === undefined || hosts.includes(host);
};

/** Whether a shared volume is open on no node, although its array works. */
const hasFailed = (lun: Lun, tables: Tables): boolean =>
  lun.kind === 'csv' &&
  lun.access.length > 0 &&
  lun.access.every(({ how }) => how === 'lost') &&
  !isGone(lun, tables);

/** Returns the LUNs and networks that carry the memory of current and just finished migrations. */
const carriersIn = (state: DatacenterState, { hosts }: Framed): Set<string | null | undefined> =>
  new Set(
    [...state.tables.migrations.values()]
      .filter(
        ({ endedAt, from }) => hosts.includes(from) && (endedAt === null || state.at - endedAt < NEWS_MS),
      )
      .map(({ live, vm }) => (live ? live.network : state.tables.vms.get(vm)?.luns[0])),
  );

export const picturePartsOf = (state: DatacenterState, frame: Framed): PictureParts => {
  const { tables } = state;
  const cluster = frame.cluster && tables.clusters.get(frame.cluster);
  const sides = cluster ? sidePartsOf(cluster, state) : [];
  const carriers = carriersIn(state, frame);
  const luns = [...tables.luns.values()].filter((lun) => isUsedBy(lun, frame, tables));
  const used = new Set(luns.map(({ array }) => array));
  for (const { id, replication } of tables.arrays.values())
    if (replication && (used.has(id) || used.has(replication.to))) used.add(id).add(replication.to);
  const arrays = [...tables.arrays.values()].filter(({ id, bare }) => bare || used.has(id));
  const pool = arrays.find((it) => it.pool)?.pool;
  const hosts = frame.hosts.flatMap((id) => tables.hosts.get(id) ?? []);
  return {
    switches: switchesOf(tables, frame, sides.length > 0).map((one) =>
      carriers.has(one.id) ? { ...one, isForward: true } : one,
    ),
    paths:
      arrays.length > 0
        ? hosts.map((host) =>
            pool?.servers.some((it) => it.host === host.id) ? drivesPartOf(host, pool) : pathsPartOf(host),
          )
        : [],
    arrays: arrays.map((array) => arrayPartOf(array, tables)),
    luns: luns
      .filter(
        (lun) =>
          hasOwnProblem(lun) ||
          (lun.diskNumber && !lun.witness && lun.vms.length === 0) ||
          hasFailed(lun, tables) ||
          carriers.has(lun.id),
      )
      .map((lun) => ({ ...lunPartOf(lun, state), isForward: true })),
    witness: cluster ? witnessOf(cluster, state) : null,
    servers: cluster ? serverPartsOf(cluster, state) : [],
    sides,
    ties: tiesOf(tables, frame.hosts),
    rooms: sitePartsOf(tables, frame.hosts),
    links: siteLinkPartsOf(tables),
  };
};
