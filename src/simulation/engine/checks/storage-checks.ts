/** Storage preconditions for actions on a virtual machine. */
import type { GroupId, HostId, LunId, VmId } from '../../domain/ids.ts';
import type { Refusal, RefusalCode } from '../../domain/refusals.ts';
import { mountChainOf, reachesLun } from '../hardware/lun-access.ts';
import { freeSpaceMB, fullBelowMB } from '../hardware/lun-space.ts';
import { accessOf, isShared } from '../hardware/shared-volume.ts';
import type { ReadWorld } from '../kernel/context.ts';

const refuse = (because: RefusalCode, facts: Refusal['facts'], field = 'vm'): Refusal => ({
  ok: false,
  because,
  field,
  facts,
});

/** A LUN of this VM that is too full for it to run, if any. */
export const fullLun = (world: ReadWorld, id: VmId): LunId | null =>
  world.vms[id].luns.find((lun) => freeSpaceMB(world, lun) < fullBelowMB(world, lun)) ?? null;

/** A Cluster Shared Volume needs no path from the host: its I/O can be redirected, or waits for a coordinator. */
const reachesVolume = (world: ReadWorld, host: HostId, lun: ReadWorld['luns'][string]): boolean =>
  (accessOf(lun, host)?.how ?? 'lost') !== 'lost' && (lun.kind === 'csv' || reachesLun(world, host, lun));

/** Returns a LUN with files of the virtual machine that the host cannot reach. */
const lunNotReached = (world: ReadWorld, vm: VmId, host: HostId): LunId | null => {
  for (const id of world.vms[vm].luns)
    if (isShared(world.luns[id])) {
      if (!reachesVolume(world, host, world.luns[id])) return id;
    } else {
      const missing = mountChainOf(world, id).find((lun) => !reachesLun(world, host, world.luns[lun]));
      if (missing !== undefined) return missing;
    }
  return null;
};

/**
 * Refuses to move a group that runs from a LUN that the target cannot reach: it would stop, fail there and come
 * back.
 */
export const checkStorageReached = (world: ReadWorld, id: GroupId, to: HostId): Refusal | null => {
  const { name: host, power } = world.hosts[to];
  // Until the others have missed its heartbeats, a dead node counts as Up.
  if (power.kind !== 'on') return null;
  const { resources, kind } = world.groups[id];
  for (const resource of resources) {
    const { state, vm, lun, type } = world.resources[resource];
    if (state !== 'Online') continue;
    const missing = type === 'Virtual Machine' ? lunNotReached(world, vm!, to) : null;
    if (missing !== null) return filesMissing(world, host, missing, vm!);
    if (lun === null || reachesLun(world, to, world.luns[lun])) continue;
    const { name, vms, witness } = world.luns[lun];
    if (witness) return refuse('lun-not-reached', { host, lun: name }, 'to');
    // The coordinator of a shared volume needs a path itself.
    if (kind !== 'csv') continue;
    return vms.length > 0
      ? filesMissing(world, host, lun, vms[0])
      : refuse('array-not-reached', { host, what: name }, 'to');
  }
  return null;
};

const filesMissing = (world: ReadWorld, host: string, lun: LunId, vm: VmId): Refusal =>
  refuse('files-not-reached', { host, lun: world.luns[lun].name, vm: world.vms[vm].name }, 'to');

/** Refuses if a disk is not mounted. Outside a cluster, nothing brings a disk online before its virtual machine. */
export const checkDisksMounted = (world: ReadWorld, id: VmId): Refusal | null => {
  const { luns, lastHost, name } = world.vms[id];
  const isMissing = (lun: LunId) =>
    world.luns[lun].kind === 'plain'
      ? world.luns[lun].mountedOn !== lastHost
      : !['direct', 'redirected'].includes(accessOf(world.luns[lun], lastHost)?.how ?? 'lost');
  const missing = luns.flatMap((lun) => mountChainOf(world, lun)).find(isMissing);
  return missing === undefined
    ? null
    : refuse('disk-not-mounted', {
        vm: name,
        lun: world.luns[missing].name,
        host: world.hosts[lastHost].name,
      });
};

/**
 * Refuses only a virtual machine that was paused for lack of space; an administrator may pause and resume on a full
 * LUN.
 */
export const checkSpaceToResume = (world: ReadWorld, id: VmId): Refusal | null => {
  const { phase, name } = world.vms[id];
  const lun = phase.kind === 'paused' && phase.outOfSpace ? fullLun(world, id) : null;
  return lun === null
    ? null
    : refuse('lun-full', {
        vm: name,
        lun: world.luns[lun].name,
        freeMB: freeSpaceMB(world, lun),
        leastMB: fullBelowMB(world, lun),
      });
};
