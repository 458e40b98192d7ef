/** Merges the volumes that tables list with those named in the paths of machines. */
import { nameKey } from '../../../../../simulation/domain/names.ts';
import type { InventoryMachine, InventoryVolume } from '../../inventory.ts';
import type { MachineFact, VolumeFact, VolumeName } from '../facts.ts';
import type { MergeContext } from './hosts.ts';
import { fillIn } from './names.ts';

/** `owner`: the cluster or host within which its name is unique. */
type Owned = InventoryVolume & { owner: string | null };

export type MachineStorage = Pick<InventoryMachine, 'volumes' | 'hasLocalIso'>;

/** `letters`: the drive letters of the cluster's disks, if the files give them. C: is never a cluster disk. */
const volumeFor = (
  { name, kind }: VolumeName,
  { clustered, cluster, host = null }: MachineFact,
  letters: readonly string[] | null,
): Owned => {
  const unknown = { name, sizeMB: null, accessible: null, hosts: [] };
  if (kind === 'datastore') return { ...unknown, kind: null, owner: null };
  if (kind === 'smb') return { ...unknown, kind, owner: null };
  if (kind === 'csv') return { ...unknown, kind, owner: cluster };
  if (clustered !== false && cluster !== null && name !== 'C:' && letters?.includes(name) !== false)
    return { ...unknown, kind: letters ? 'disk' : 'drive', owner: cluster };
  return { ...unknown, kind: 'local', owner: host, hosts: host === null ? [] : [host] };
};

/** Includes the configuration's volume, which a machine also needs to fail over. */
const namesOf = ({ disksOn = [], filesOn = [] }: MachineFact): VolumeName[] => [...disksOn, ...filesOn];

/**
 * Keeps only the devices that machines name as their datastore. A shared device listed for just one host may be listed
 * once for all, so its hosts stay unknown.
 */
const withUsedDevices = (facts: readonly VolumeFact[], machines: readonly MachineFact[]): VolumeFact[] => {
  const used = new Set(machines.flatMap(namesOf).map(({ name }) => nameKey(name)));
  const rows = Map.groupBy(facts, ({ name }) => nameKey(name));
  return facts.flatMap((fact) => {
    if (!fact.isDevice) return fact;
    const isOnce = rows.get(nameKey(fact.name))!.length === 1;
    if (!used.has(nameKey(fact.name))) return [];
    return isOnce && fact.kind !== 'local' ? { ...fact, hosts: [] } : fact;
  });
};

/** Returns the merged volumes and, in `stored`, each machine's storage in input order. */
export const mergeVolumes = (
  facts: readonly VolumeFact[],
  machines: readonly MachineFact[],
  { clusters, hosts, findings }: MergeContext,
) => {
  const byKey = new Map<string, Owned>();
  const keyOf = ({ name, owner }: Owned) => `${owner}\n${nameKey(name)}`;
  const hasFolders = machines.some((machine) => namesOf(machine).some(({ kind }) => kind === 'csv'));
  for (const fact of withUsedDevices(facts, machines).filter(
    ({ isResourceName }) => !(isResourceName && hasFolders),
  )) {
    const { name, kind, sizeMB, accessible, address, resiliency, isHealthy = null } = fact;
    const connected = fact.hosts.flatMap((host) => hosts.find(host)?.name ?? []);
    const volume = {
      name,
      kind,
      sizeMB,
      accessible,
      ...(address && { address }),
      ...(resiliency && { resiliency }),
      ...(isHealthy !== null && { isHealthy }),
      hosts: [],
      owner: kind === 'csv' ? clusters.of(fact).name : null,
    };
    const known = fillIn<Owned>(byKey.get(keyOf(volume)) ?? volume, volume);
    byKey.set(keyOf(volume), { ...known, hosts: [...new Set([...known.hosts, ...connected])] });
  }
  const listedOwners = new Set([...byKey.values()].map(({ owner }) => owner));
  const letters = new Map<string | null, string[] | null>(
    clusters.all.map((it) => [it.name, it.driveLetters]),
  );
  const volumeOf = (named: VolumeName, machine: MachineFact): Owned => {
    const volume = volumeFor(named, machine, letters.get(machine.cluster) ?? null);
    const server = named.kind === 'smb' ? hosts.find(named.name.split('\\')[2]) : undefined;
    return server ? { ...volume, servedBy: server.name } : volume;
  };
  const isLocal = (volume: Owned, { host }: MachineFact) =>
    (byKey.get(keyOf(volume)) ?? volume).kind === 'local' || (volume.servedBy ?? '') === host;
  const withLocalIso = machines.map((machine) =>
    (machine.isosOn ?? []).some((named) => isLocal(volumeOf(named, machine), machine)),
  );
  // An ISO file counts as a disk if it may be lost with a node.
  const isosAtRisk = (machine: MachineFact) =>
    (machine.isosOn ?? []).filter((named) => {
      const { kind, servedBy } = volumeOf(named, machine);
      return kind === 'drive' || (servedBy !== undefined && servedBy !== machine.host);
    });
  const used = machines.map((machine) =>
    [...namesOf(machine), ...isosAtRisk(machine)].map((named) => {
      const volume = volumeOf(named, machine);
      if (byKey.has(keyOf(volume))) return byKey.get(keyOf(volume))!;
      if (/csv|datastore/.test(named.kind) && listedOwners.has(volume.owner))
        findings.add('unknown-volume', volume.name);
      byKey.set(keyOf(volume), volume);
      return volume;
    }),
  );
  for (const same of Map.groupBy(byKey.values(), ({ name }) => nameKey(name)).values())
    for (const volume of same)
      if (same.length > 1 && volume.owner !== null) volume.name += ` (${volume.owner})`;
  return {
    volumes: [...byKey.values()].map(({ owner: _owner, ...volume }): InventoryVolume => volume),
    stored: used.map((volumes, i): MachineStorage => ({
      volumes: [...new Set(volumes.map(({ name }) => name))],
      hasLocalIso: withLocalIso[i],
    })),
  };
};
