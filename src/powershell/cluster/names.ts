/**
 * The names that a session gives to disks and networks, for which the datacenter has no action. A new name replaces the
 * old one in the whole prompt, and no two resources of a cluster share one, even if the console adds a disk.
 */
import { clusterDiskName, windowsName } from '../../simulation/domain/clusters/resource-names.ts';
import type { ClusterId, LunId } from '../../simulation/domain/ids.ts';
import { nameKey } from '../../simulation/domain/names.ts';
import type { Connection } from '../connection/connection.ts';
import { drafts } from '../connection/drafts.ts';
import { nameOf, type Identified } from '../connection/records.ts';

/** By the id of a network, or of a disk's LUN, because a disk's resource is replaced when it becomes a shared volume. */
const assignedNames = drafts<string>();

type Renamable = { id: string; lun?: LunId | null };

/** Returns the name that the session gave to a network, a LUN's disk or a resource, if any. */
export const assignedName = (c: Connection, { id, lun }: Renamable): string | undefined =>
  assignedNames(c).get(lun ?? id);

/** Returns the name of any record at the prompt. A LUN keeps its own name when its disk is renamed. */
export const nameAtPrompt = (c: Connection, record: Identified): string =>
  (record.id.startsWith('lun:') ? undefined : assignedName(c, record)) ?? nameOf(record);

/** Stores a name, or forgets it. */
export function assignName(c: Connection, { id, lun }: Renamable, name: string | undefined): void {
  // Deleting first keeps the names in the order of their assignment.
  assignedNames(c).delete(lun ?? id);
  if (name !== undefined) assignedNames(c).set(lun ?? id, name);
  c.refresh();
}

async function uniqueNames(c: Connection, cluster: ClusterId): Promise<Map<LunId, string>> {
  const groups = await c.table('groups');
  const resources = (await c.list('resources')).filter(({ group }) => groups.get(group)!.cluster === cluster);
  const inside = new Map(resources.flatMap(({ lun, name }) => (lun ? [[lun, name] as const] : [])));
  const outside = (await c.list('luns')).filter((lun) => lun.cluster === null);
  const defaults = new Map([...inside, ...outside.map((lun) => [lun.id, clusterDiskName(lun)] as const)]);
  const taken = new Set(resources.flatMap((it) => (it.lun ? [] : nameKey(windowsName(it)))));
  const names = new Map<LunId, string>();
  const offer = (lun: LunId, name: string): void => {
    if (names.has(lun) || taken.has(nameKey(name))) return;
    names.set(lun, name);
    taken.add(nameKey(name));
  };
  for (const [id, name] of [...assignedNames(c)].toReversed())
    if (inside.has(id as LunId)) offer(id as LunId, name);
  for (const [lun, name] of defaults) offer(lun, name);
  let number = 0;
  for (const lun of defaults.keys()) while (!names.has(lun)) offer(lun, `Cluster Disk ${++number}`);
  // A disk keeps the name that it had to take, even when its own is free again.
  for (const [lun, name] of inside)
    if (names.get(lun) !== (assignedNames(c).get(lun) ?? name)) assignedNames(c).set(lun, names.get(lun)!);
  return names;
}

/**
 * Returns the name of each disk of a cluster, and the name that each free LUN would get there. As in Windows, a disk
 * whose name is taken gets the first free `Cluster Disk N`.
 */
export const diskNamesIn = (c: Connection, cluster: ClusterId): Promise<ReadonlyMap<LunId, string>> =>
  c.keep(`disk names of ${cluster}`, () => uniqueNames(c, cluster));

/** Call before naming resources: it renames a disk that has joined the cluster under a name that is taken. */
export async function settleNames(c: Connection, cluster: ClusterId): Promise<void> {
  if (assignedNames(c).size > 0) await diskNamesIn(c, cluster);
}

/** Runs a step that may add a LUN to a cluster. The disk gets the name under which it was available. */
export async function joining(c: Connection, cluster: ClusterId, id: LunId, step: () => Promise<unknown>) {
  const lun = (await c.table('luns')).get(id)!;
  const name = (await diskNamesIn(c, cluster)).get(id);
  await step();
  if (lun.cluster === null) assignName(c, lun, name === clusterDiskName(lun) ? undefined : name);
}
