/** Keeps the rows of the Storage grid, one for each LUN, up to date from frame to frame. */
import type { HostId, LunId, ResourceId } from '../../../../simulation/domain/ids.ts';
import type { Host } from '../../../../simulation/domain/records/hardware.ts';
import type { ChangedIds, DatacenterState, DatacenterStore, Tables } from '../../datacenter-store.ts';
import { incrementalSelector, reuseIfEqual } from '../../memo/incremental.ts';
import { useDerived } from '../rows.ts';
import { lunRowOf, type LunLookups, type LunRow } from './lun-row.ts';
import { storagePaths } from './storage-paths.ts';

const lookupsOf = (tables: Tables): LunLookups => {
  const disks = new Map<LunId, ResourceId>();
  for (const { id, type, lun } of tables.resources.values())
    if (type === 'Physical Disk' && lun !== null) disks.set(lun, id);
  const guests = new Map<LunId, string>();
  for (const { lun, name } of tables.guestClusters.values()) if (lun !== null) guests.set(lun, name);
  return { tables, disks, guests };
};

/** The data of a host that the rows of its LUNs show. Its other data change all the time and must not cause updates. */
const hostText = (host: Host): string => {
  const { up, of } = storagePaths(host);
  return `${up} ${of} ${host.pathStallUntil} ${host.site} ${host.power.kind}`;
};

type Cache = LunLookups & {
  /** If this changes, any row may have changed. */
  versionKey: string;
  rows: readonly LunRow[];
  indexes: ReadonlyMap<LunId, number>;
  hosts: Map<HostId, string>;
};

const versionKeyIn = ({ names, versions: { arrays, faults, guestClusters } }: DatacenterState): string =>
  [names, arrays, faults, guestClusters].join();

const recomputeAll = (state: DatacenterState, before: Cache | undefined): Cache => {
  const { tables } = state;
  const lookups = lookupsOf(tables);
  const luns = [...tables.luns.values()];
  const rows = luns.map((lun, i) => reuseIfEqual(before?.rows[i], lunRowOf(lun, lookups)));
  const isSame = rows.length === before?.rows.length && rows.every((row, i) => row === before.rows[i]);
  return {
    ...lookups,
    versionKey: versionKeyIn(state),
    rows: isSame ? before.rows : rows,
    indexes: new Map(luns.map(({ id }, i) => [id, i])),
    hosts: new Map([...tables.hosts.values()].map((host) => [host.id, hostText(host)])),
  };
};

/** Updates the rows after one frame. Returns null if more than a few rows may have changed. */
const afterFrame = (state: DatacenterState, before: Cache, changed: ChangedIds): Cache | null => {
  const { tables } = state;
  if (versionKeyIn(state) !== before.versionKey) return null;
  for (const id of changed.hosts ?? []) {
    const host = tables.hosts.get(id);
    if (!host || hostText(host) !== before.hosts.get(id)) return null;
  }
  const touched = new Set(changed.luns);
  const moved = [...(changed.groups ?? [])].flatMap((id) => tables.groups.get(id)?.resources ?? []);
  for (const id of [...(changed.resources ?? []), ...moved]) {
    const lun = tables.resources.get(id)?.lun;
    if (lun) touched.add(lun);
  }
  let rows: LunRow[] | null = null;
  for (const id of touched) {
    const lun = tables.luns.get(id);
    const index = before.indexes.get(id);
    // A LUN was added or removed.
    if (lun === undefined || index === undefined) return null;
    const row = reuseIfEqual(before.rows[index], lunRowOf(lun, before));
    if (row !== before.rows[index]) (rows ??= [...before.rows])[index] = row;
  }
  return { ...before, rows: rows ?? before.rows };
};

const upToDate = incrementalSelector(recomputeAll, afterFrame);

/** Updates only the rows that a frame changed, because there can be thousands. Returns the same array if nothing changed. */
export const lunRowsIn = (state: DatacenterState): readonly LunRow[] => upToDate(state).rows;

export const lunRows = (store: DatacenterStore): readonly LunRow[] => lunRowsIn(store.getState());
export const useLunRows = (): readonly LunRow[] => useDerived(lunRows);
