/** Finds or creates the storage of a cluster or single host, and a volume there for each new machine and replica. */
import { lunMB } from '../../../../simulation/domain/new-datacenter/file.ts';
import { hardwareOffersFor } from '../../../../simulation/domain/new-datacenter/offers.ts';
import { STORAGE } from '../../../../simulation/domain/new-datacenter/values.ts';
import type {
  ScenarioArray,
  ScenarioHost,
  ScenarioLun,
  ScenarioVm,
} from '../../../../simulation/domain/scenario.ts';
import { worksInSites } from '../../../../simulation/domain/sites/new-site.ts';
import { isLocalDisks, LOCAL_DISKS } from '../../../../simulation/domain/storage/local-disks.ts';
import { DEFAULT_OS } from '../../../../simulation/domain/versions/cluster-os.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { GB } from './amounts.ts';
import { removeNamed, takeName } from './names.ts';
import { hostsOf, isCluster, isStretched, ownersIn, type Owner, type Workspace } from './workspace.ts';

/** A volume is filled up to this size before another one is added. */
const FULL_MB = 16 * GB * GB;

/** The cluster or single host that uses each volume. A file says so only through what is stored there. */
export const volumeOwners = (workspace: Workspace): Map<string, Owner> => {
  const owners = new Map(ownersIn(workspace).map((owner) => [owner.name, owner]));
  const found = new Map<string, Owner>();
  const note = (lun: string | null | undefined, owner: Owner | undefined) =>
    lun && owner && found.set(lun, owner);
  for (const { luns } of workspace.scenario.arrays)
    for (const it of luns) note(it.name, owners.get(it.presentedTo ?? ''));
  for (const owner of owners.values()) {
    note(owner.replicaServer?.lun, owner);
    if (isCluster(owner)) note(owner.witness, owner);
  }
  for (const { luns, on, replica } of workspace.scenario.vms) {
    for (const lun of luns) note(lun, workspace.ownerOf(on));
    if (replica) note(replica.lun, owners.get(replica.to));
  }
  return found;
};

export const localDisksName = (host: string): string => `${host.slice(0, 57)}-DISKS`;

const isUsedBy = (workspace: Workspace, owner: Owner, { luns }: ScenarioArray): boolean =>
  luns.some(({ name }) => workspace.cached(volumeOwners).get(name) === owner);

export const localDisksOf = (workspace: Workspace, host: ScenarioHost): ScenarioArray | undefined =>
  workspace.scenario.arrays.find(
    (it) => isLocalDisks(it) && (it.name === localDisksName(host.name) || isUsedBy(workspace, host, it)),
  );

/** Returns the storage that an owner uses, or else an array in its site that is free to take volumes. */
export const storageOf = (workspace: Workspace, owner: Owner): ScenarioArray | undefined => {
  const { arrays } = workspace.scenario;
  const sites = hostsOf(workspace, owner).map(({ site }) => site);
  const isFree = (it: ScenarioArray) =>
    !it.pool && !isLocalDisks(it) && !arrays.some(({ replication }) => replication?.to === it.name);
  return (
    (isCluster(owner)
      ? arrays.find(({ pool }) => pool?.cluster === owner.name)
      : localDisksOf(workspace, owner)) ??
    arrays.find((it) => (isFree(it) || !isCluster(owner)) && isUsedBy(workspace, owner, it)) ??
    arrays.find((it) => isFree(it) && sites.includes(it.site))
  );
};

/** Adds an array of the kind that was usual for the owner's version. All its values are assumed. */
export const addStorage = (workspace: Workspace, owner: Owner, name: string): ScenarioArray => {
  const { array } = STORAGE[hardwareOffersFor(owner.os ?? DEFAULT_OS).defaultValue.storage];
  const { site } = hostsOf(workspace, owner)[0];
  const added: ScenarioArray = {
    ...array,
    name: takeName(workspace, 'array', name),
    ...(site !== undefined && { site }),
    raid: 'RAID-10',
    luns: [],
    assumed: ['site', 'model', 'capacityMB', 'iops'],
  };
  workspace.scenario.arrays.push(added);
  return added;
};

export const addLocalDisks = (workspace: Workspace, host: ScenarioHost): ScenarioArray =>
  Object.assign(addStorage(workspace, host, localDisksName(host.name)), { model: LOCAL_DISKS });

export const ensureStorage = (workspace: Workspace, owner: Owner): ScenarioArray =>
  storageOf(workspace, owner) ??
  (isCluster(owner) ? addStorage(workspace, owner, `${owner.name} array`) : addLocalDisks(workspace, owner));

export type VolumeKind = NonNullable<ScenarioLun['kind']>;

export const addVolume = (
  workspace: Workspace,
  array: ScenarioArray,
  name: string,
  kind: VolumeKind,
  sizeMB = GB,
): ScenarioLun => {
  const inPool = array.luns.at(0)?.inPool;
  const lun = {
    name: takeName(workspace, 'lun', name),
    sizeMB,
    letter: null,
    kind,
    ...(inPool && { inPool }),
  };
  array.luns.push(lun);
  return lun;
};

const freeVolumesOf = (workspace: Workspace, owner: Owner, { luns }: ScenarioArray): ScenarioLun[] =>
  luns.filter(({ name }) => (workspace.cached(volumeOwners).get(name) ?? owner) === owner);

/** Returns the kind of volume that the owner's machines share, or `plain` if each has its own. */
export const volumeKindOf = (workspace: Workspace, owner: Owner): VolumeKind => {
  const array = storageOf(workspace, owner);
  const luns = array ? freeVolumesOf(workspace, owner, array) : [];
  const shared = luns.find(
    ({ kind = 'plain' }) => kind !== 'plain' && (kind !== 'vmfs') === isCluster(owner),
  );
  if (shared) return shared.kind!;
  if (!isCluster(owner)) return owner.esx ? 'vmfs' : 'plain';
  const hasOwn = luns.some(({ name }) => name !== owner.witness);
  const canShare = isStretched(workspace, owner)
    ? worksInSites('csv', owner.os)
    : can(owner.os, 'sharedVolumes');
  return canShare && !hasOwn ? 'csv' : 'plain';
};

/** Returns a function that picks the least filled volume of a kind for so many MB. `fitVolumes` makes it large enough. */
export const volumePicker = (
  workspace: Workspace,
  owner: Owner,
  kind: VolumeKind,
  needs: Map<string, number>,
) => {
  const array = ensureStorage(workspace, owner);
  const luns = freeVolumesOf(workspace, owner, array).filter(
    (it) => (it.kind ?? 'plain') === kind && !(isCluster(owner) && it.name === owner.witness),
  );
  const usedMB = ({ name }: ScenarioLun) => needs.get(name) ?? 0;
  return (megabytes: number): string => {
    let lun = luns.reduce<ScenarioLun | undefined>(
      (a, b) => (a && usedMB(a) <= usedMB(b) ? a : b),
      undefined,
    );
    if (!lun || (usedMB(lun) > 0 && usedMB(lun) + megabytes > Math.max(FULL_MB, lun.sizeMB))) {
      lun = addVolume(
        workspace,
        array,
        `${kind === 'smb' ? 'Share' : 'Volume'}${array.luns.length + 1}`,
        kind,
      );
      luns.push(lun);
    }
    needs.set(lun.name, usedMB(lun) + megabytes);
    return lun.name;
  };
};

export const giveVolumes = (
  workspace: Workspace,
  owner: Owner,
  vms: readonly ScenarioVm[],
  kind: VolumeKind,
  needs: Map<string, number>,
): void => {
  const array = ensureStorage(workspace, owner);
  const pick = volumePicker(workspace, owner, kind, needs);
  for (const vm of vms) {
    const own = () => addVolume(workspace, array, `LUN-${vm.name.replace(/^VM-/, '')}`, kind, lunMB(vm)).name;
    vm.luns = [kind === 'plain' ? own() : pick(vm.diskMB + vm.ramMB)];
    array.replication?.luns?.push(...vm.luns.filter((lun) => !array.replication!.luns!.includes(lun)));
  }
};

/** Removes those of the named volumes that nothing uses any longer. */
export const removeUnusedVolumes = (workspace: Workspace, names: ReadonlySet<string>): void => {
  workspace.invalidate();
  const { arrays, guestClusters = [] } = workspace.scenario;
  const owners = workspace.cached(volumeOwners);
  const roots = arrays.flatMap(({ luns }) =>
    luns.flatMap((it) => (owners.has(it.name) && it.mountedUnder) || []),
  );
  const kept = new Set([...owners.keys(), ...roots, ...guestClusters.map(({ lun }) => lun)]);
  for (const { luns } of arrays)
    removeNamed(
      workspace,
      'lun',
      luns,
      luns.filter(({ name }) => names.has(name) && !kept.has(name)),
    );
};
