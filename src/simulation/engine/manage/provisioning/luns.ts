/** Which LUN gets the files of a new virtual machine. */
import type { Destination } from '../../../domain/actions/provisioning.ts';
import type { HostId, LunId } from '../../../domain/ids.ts';
import type { Refusal } from '../../../domain/refusals.ts';
import { WARN_BELOW_MB } from '../../../domain/storage/low-space.ts';
import { storageGroup } from '../../cluster/storage/available-storage.ts';
import { ownerName, ownerOfLun } from '../../cluster/storage/presentation.ts';
import { freeSpaceMB, PAUSE_BELOW_MB } from '../../hardware/lun-space.ts';
import type { NewLun } from '../../hardware/new-lun.ts';
import { lunOutOfReach } from '../../hyperv/vm-files.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { checkSettled } from '../../checks/cluster-checks.ts';
import { checkNewLun, checkOwner, dependentOfLun, checkKnownLun, planLun } from '../../checks/lun-checks.ts';
import { refuse, type CheckResult } from '../../checks/command-rule.ts';
import { blueprintFilesMB } from './blueprint.ts';
import { isCopy } from './copy.ts';
import { checkMountPoint, newLunField } from './paths.ts';
import type { VmSpec } from './sources.ts';
import { readAll } from '../../kernel/small-tables.ts';
import { can } from '../../../domain/versions/versions.ts';
import { versionOn } from '../../hardware/version.ts';

/** A new virtual machine with its target host. `wish` is its specification. */
export type VmArrival = { wish: VmSpec; host: HostId; highlyAvailable: boolean };
export type HomeLun = { id: LunId } | NewLun;

const GIB = 1_024;
const HEADROOM = 1.1;

const checkAtField = (refusal: CheckResult, field: string): CheckResult => refusal && { ...refusal, field };

const checkClustersOn = (
  world: ReadWorld,
  { host, highlyAvailable }: VmArrival,
  array: string,
  field: string,
): CheckResult => {
  const { name, persistentReservations } = world.arrays[array];
  if (!highlyAvailable || persistentReservations) return null;
  return refuse('array-without-reservations', field, {
    array: name,
    cluster: world.clusters[world.hosts[host].cluster!].name,
  });
};

/** Completes "LUN1 cannot hold the files of SQL01: …". */
export const whyLunUnfit = (
  world: ReadWorld,
  { host, highlyAvailable }: VmArrival,
  id: LunId,
): string | null => {
  const { kind, cluster, vms, passThrough, mountedUnder } = world.luns[id];
  const server = world.hosts[host].esx?.virtualCenter ?? null;
  if (world.luns[id].virtualCenter !== server)
    return server === null ? 'it is a VMFS datastore' : `it is not a datastore of ${server}`;
  if (server !== null) return null;
  const owner = ownerOfLun(world, id);
  const isOfHost = owner !== null && 'host' in owner && owner.host === host;
  if (owner !== null && !isOfHost && (cluster === null || cluster !== world.hosts[host].cluster))
    return `it belongs to ${ownerName(world, owner)}`;
  if (kind !== 'plain' && cluster === null) return 'it is a shared volume that no cluster uses';
  if (kind !== 'plain')
    return highlyAvailable || can(versionOn(world, host), 'volumesWithoutRole')
      ? null
      : 'a shared volume is only for highly available virtual machines';
  const user = dependentOfLun(world, id);
  if (user === null) return null;
  const isShareable = isOfHost && !highlyAvailable && !passThrough && mountedUnder === null && vms.length > 0;
  if (isShareable && !vms.some((vm) => isCopy(world.vms[vm].fileWork))) return null;
  return `${user} uses it${highlyAvailable ? ', and a virtual machine needs its own LUN to fail over alone' : ''}`;
};

/** Whether a LUN is plain and empty. It is then presented to the host first, which takes it out of Available Storage. */
export const isIdle = ({ kind, vms }: ReadWorld['luns'][string]): boolean =>
  kind === 'plain' && vms.length === 0;

export const checkUsable = (world: ReadWorld, arrival: VmArrival, id: LunId): CheckResult => {
  const lun = world.luns[id];
  const { host } = arrival;
  if (!isIdle(lun))
    return (
      lunOutOfReach(world, [id], host) &&
      refuse('array-not-reached', 'lun', { host: world.hosts[host].name, what: lun.name })
    );
  const storage = lun.cluster && storageGroup(world, lun.cluster);
  return (
    (storage && checkSettled(world, storage, 'lun')) ??
    checkAtField(checkOwner(world, { host }, lun), 'lun') ??
    checkClustersOn(world, arrival, lun.array, 'lun')
  );
};

const checkLun = (world: ReadWorld, arrival: VmArrival, id: LunId): CheckResult => {
  const unknown = checkKnownLun(world, id);
  if (unknown) return unknown;
  const { wish } = arrival;
  const names = { lun: world.luns[id].name, vm: wish.name };
  const why = whyLunUnfit(world, arrival, id);
  if (why !== null) return refuse('lun-unfit', 'lun', { ...names, why });
  const [needMB, freeMB] = [
    blueprintFilesMB(wish) + wish.hardware.ramMB + PAUSE_BELOW_MB,
    freeSpaceMB(world, id),
  ];
  return needMB > freeMB
    ? refuse('no-space-for-vm', 'lun', { ...names, needMB, freeMB })
    : (checkMountPoint(world, arrival, id) ?? checkUsable(world, arrival, id));
};

/** Plans a new LUN for the full size of the disks and the memory file, plus a tenth if an array has the space. */
export const newHome = (world: ReadWorld, arrival: VmArrival, name: string | null): NewLun | Refusal => {
  const { wish, host } = arrival;
  if (world.hosts[host].esx !== null)
    return refuse('no-datastore', name === null ? 'lun' : 'newLun', {
      host: world.hosts[host].name,
      vm: wish.name,
    });
  const fullMB = wish.disks.reduce((sum, { sizeMB }) => sum + sizeMB, wish.hardware.ramMB + WARN_BELOW_MB);
  const { cluster } = world.hosts[host];
  let refusal: CheckResult = null;
  for (const sizeMB of [Math.ceil((fullMB * HEADROOM) / GIB) * GIB, fullMB]) {
    const planned = planLun(
      world,
      sizeMB,
      cluster ? { cluster, on: host } : { host },
      `LUN-${wish.name.replace(/^VM-/, '')}`,
    );
    const lun = { ...planned, name: name ?? planned.name };
    refusal = checkNewLun(world, lun, { host }) ?? checkClustersOn(world, arrival, lun.array, 'newLun');
    if (refusal === null) return lun;
  }
  return { ...refusal!, field: refusal!.field === 'host' ? 'host' : name === null ? 'lun' : 'newLun' };
};

/** Returns the LUNs that could take the files, most free space first. */
export const fittingLuns = (world: ReadWorld, arrival: VmArrival, among: readonly LunId[]): LunId[] =>
  among
    .filter((id) => checkLun(world, arrival, id) === null)
    .sort((a, b) => freeSpaceMB(world, b) - freeSpaceMB(world, a));

export const allLuns = (world: ReadWorld): LunId[] =>
  readAll(world.luns).flatMap((lun) =>
    lun.kind === 'plain' && lun.cluster !== null && lun.vms.length > 0 ? [] : lun.id,
  );

/** Chooses the LUN for the files: the requested one, else a shared volume, else a new LUN, else any that fits. */
export const homeFor = (
  world: ReadWorld,
  arrival: VmArrival,
  destination: Destination,
): HomeLun | Refusal => {
  const { lun, newLun } = destination;
  if (lun !== null) return checkLun(world, arrival, lun) ?? { id: lun };
  if (newLun !== null || newLunField(destination)) return newHome(world, arrival, newLun);
  const { cluster } = world.hosts[arrival.host];
  const shared = fittingLuns(
    world,
    arrival,
    cluster && arrival.highlyAvailable ? world.clusters[cluster].volumes : [],
  ).at(0);
  if (shared) return { id: shared };
  const fresh = newHome(world, arrival, null);
  const other = 'ok' in fresh ? fittingLuns(world, arrival, allLuns(world)).at(0) : undefined;
  return other ? { id: other } : fresh;
};
