/**
 * Placeholder arguments for forms that are not filled in yet, chosen as the most likely to be accepted. If the rule
 * still refuses the object, it refuses it with any values. The sweep checks that with random values.
 */
import type { AnyId, HostId, LunId, VmId } from '../../../domain/ids.ts';
import { diskName, freeDiskSlots, diskSlotOf } from '../../../domain/machines/disk-slots.ts';
import type { FormAction } from '../../../domain/forecasts/offers.ts';
import type { RefusalCode } from '../../../domain/refusals.ts';
import type { Args } from '../../../protocol/commands.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { readAll } from '../../kernel/small-tables.ts';
import { INSTALL_MINUTES } from '../../../domain/versions/rolling-upgrade.ts';

type Form<N extends FormAction> = {
  /** `id` is the object and `to` an optional target. Their types depend on the action. */
  args: (world: ReadWorld, id: never, to: never) => Args<N>;
  /** The targets to try if none is given. */
  targets?: (world: ReadWorld, id: never) => readonly AnyId[];
  /**
   * If set, only these refusals and those for ESX hold for all values. Needed where other refusals also name the
   * object.
   */
  only?: readonly RefusalCode[];
};

/** A placeholder name that is never taken, since users cannot enter an empty one. */
const NEW = '';

/**
 * Returns the hosts of the machine's cluster, or else of its hypervisor. Its own host is included, so the list is never
 * empty.
 */
const hostsBeside = ({ vms, groups, clusters, nodes, hosts }: ReadWorld, id: VmId): HostId[] => {
  const { group, esx, lastHost } = vms[id];
  if (group !== null) return clusters[groups[group].cluster].nodes.map((node) => nodes[node].host);
  return esx ? readAll(hosts).flatMap((host) => (host.esx ? host.id : [])) : [lastHost];
};

const MIGRATION = { args: (_: ReadWorld, vm: VmId, to: HostId) => ({ vm, to }), targets: hostsBeside };

/**
 * Picks the disk most likely to be accepted: a file on SCSI can be changed while the guest runs, and its slot sorts
 * last.
 */
const easiestDisk = ({ vms }: ReadWorld, id: VmId) => {
  const vm = vms[id];
  const files = vm.disks.filter(({ type }) => type !== 'pass-through');
  const disk = files.toSorted((a, b) => (diskSlotOf(a) < diskSlotOf(b) ? -1 : 1)).at(-1) ?? vm.disks[0];
  return { vm: id, disk: diskName(vm, disk), sizeMB: disk.sizeMB, isFixed: disk.type === 'fixed' };
};

export const FORMS: { [N in FormAction]: Form<N> } = {
  quickMigrate: MIGRATION,
  liveMigrate: MIGRATION,
  createCheckpoint: { args: (_, vm) => ({ vm, checkpoint: NEW, description: '' }) },
  restoreCheckpoint: { args: (_, vm) => ({ vm, checkpoint: NEW }) },
  deleteCheckpoint: { args: (_, vm) => ({ vm, checkpoint: NEW }) },
  addDisk: {
    args: ({ vms }, vm: VmId, lun: LunId | null) => {
      const place = freeDiskSlots(vms[vm]).at(0) ?? null;
      return { vm, disk: NEW, type: 'dynamic', sizeMB: 1, place, lun };
    },
  },
  removeDisk: { args: easiestDisk },
  convertDisk: {
    args: (world, id) => {
      const { vm, disk, isFixed } = easiestDisk(world, id);
      return { vm, disk, type: isFixed ? 'dynamic' : 'fixed' };
    },
  },
  expandDisk: {
    args: (world, id) => {
      const { vm, disk, sizeMB } = easiestDisk(world, id);
      return { vm, disk, sizeMB: sizeMB + 1 };
    },
  },
  configureMemory: { args: (_, vm) => ({ vm }) },
  // The machine's own name is taken, which ends the checks before the search for a host and a LUN.
  cloneVm: {
    args: ({ vms }, vm: VmId) => {
      const { name, lastHost: host } = vms[vm];
      return { vm, name, host, lun: null, newLun: null, highlyAvailable: null, start: false };
    },
  },
  createTemplate: { args: (_, vm) => ({ vm, name: NEW }) },
  restoreVm: {
    args: (_, vm) => ({ vm, lun: null, newLunMB: null }),
    only: ['no-backup', 'no-surviving-backup', 'rebuild-ordered'],
  },
  createGuestCluster: {
    args: (_, vm) => ({ name: NEW, kind: 'file-server', members: [vm], lun: null, keepApart: false }),
    only: [],
  },
  failOverApplication: { args: (_, guestCluster, to) => ({ guestCluster, to }) },
  resumeNode: { args: (_, host) => ({ host }) },
  stopClusterService: { args: (_, host) => ({ host }) },
  startMaintenanceMode: { args: (_, host) => ({ host, machines: 'save' }) },
  startInitialReplication: { args: (_, vm) => ({ vm }) },
  suspendVmReplication: { args: (_, vm) => ({ vm }) },
  resumeVmReplication: { args: (_, vm) => ({ vm }) },
  upgradeHost: { args: (_, host) => ({ host, installMinutes: INSTALL_MINUTES.defaultValue }) },
  changePowerPlan: { args: (_, host) => ({ host, plan: 'balanced' }) },
  addHostAdapter: { args: (_, host) => ({ host, network: null }) },
  installFeatures: { args: (_, host) => ({ host, clustering: true, multipath: true }) },
  createVirtualSwitch: { args: (_, host) => ({ host, name: null }) },
  connectIscsi: { args: (_, host) => ({ host, network: null, multipath: true, persistent: true }) },
  prepareDisk: { args: (_, lun) => ({ lun, stage: 'formatted', letter: null }) },
  moveHost: { args: (_, host) => ({ host, to: null }) },
  moveGroup: { args: (_, group, to) => ({ group, to }) },
  configureGroup: { args: (_, group) => ({ group }) },
  configureResource: { args: (_, resource) => ({ resource, policies: {} }) },
  addNode: {
    args: (_, cluster, host) => ({ cluster, host }),
    targets: ({ hosts }) => readAll(hosts).flatMap(({ id, cluster }) => (cluster === null ? id : [])),
  },
  changeQuorum: {
    args: (_, cluster, lun: LunId | null) => ({ cluster, model: lun ? 'NDM' : 'NM', lun, share: null }),
  },
  configureHeartbeat: { args: (_, cluster) => ({ cluster }) },
  configureRoles: { args: (_, cluster) => ({ cluster }) },
  failOverSite: {
    args: (_, site) => ({ site, to: null, forced: true, updateDns: false }),
    only: ['site-not-replicated'],
  },
  presentLun: {
    args: (_, lun) => ({ lun, cluster: null, host: null, kind: 'plain' }),
    only: ['lun-not-empty', 'not-for-pool'],
  },
  extendLun: { args: ({ luns }, lun: LunId) => ({ lun, sizeMB: luns[lun].sizeMB + 1 }) },
  changeDriveLetter: {
    args: ({ luns }, lun: LunId) => ({ lun, letter: luns[lun].letter === null ? 'Z' : null }),
  },
};
