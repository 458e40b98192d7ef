/** The cmdlets that add disks to a cluster and remove them. Each change presents the LUN again. */
import type { LunId } from '../../simulation/domain/ids.ts';
import { isApart } from '../../simulation/domain/sites/reach.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';
import { needs, needsAnywhere } from '../connection/versions.ts';
import { NotSimulated } from '../language/errors.ts';
import { DISK, hasPath, type Disk } from '../setup/seen-disks.ts';
import { changeEach, forEach } from './acting.ts';
import {
  currentRecord,
  invalidClusterArgument,
  itemIn,
  MODULE,
  runningCluster,
  type ClusterItem,
  type ClusterObject,
} from './items.ts';
import { assignName, diskNamesIn, joining } from './names.ts';
import { Cluster, Force, namesParameter, piped } from './parameters.ts';
import { clusterIn } from './scope.ts';
import { targets } from './select.ts';
import { RESOURCES, VOLUMES } from './sources.ts';
import { RESOURCE } from './types/resource.ts';
import { AVAILABLE_DISK, VOLUME } from './types/volume.ts';
import { clusterDiskName } from '../../simulation/domain/clusters/resource-names.ts';

/** Presents a LUN to the cluster, and returns the disk's new resource. */
const present = async (c: Connection, of: ClusterItem, lun: LunId, kind: 'plain' | 'csv') => {
  await joining(c, of.id, lun, () => c.run('presentLun', { lun, cluster: of.id, kind }));
  return itemIn(
    c,
    of,
    'resources',
    (await c.list('resources')).find((it) => it.lun === lun)!,
  );
};

const diskOf = async (c: Connection, item: ClusterObject<'resources'>): Promise<LunId> => {
  const { lun, type } = await currentRecord(c, item);
  if (lun === null)
    throw new NotSimulated(`${item.name} is of the type ${type}. This is simulated only for disks.`);
  return lun;
};

export const removeClusterDisk = async (c: Connection, item: ClusterObject<'resources'>): Promise<void> => {
  const lun = await diskOf(c, item);
  await c.run('presentLun', { lun, cluster: null });
  assignName(c, { id: lun }, undefined);
};

/**
 * Returns a test of whether all running nodes see a LUN. In a two-site cluster, only the nodes in its array's site
 * count.
 */
const seenByAll = async (c: Connection, of: ClusterItem) => {
  const arrays = await c.table('arrays');
  const hosts = (await c.list('hosts')).filter(
    ({ cluster, power }) => cluster === of.id && power.kind === 'on',
  );
  return (lun: ApiRecord<'luns'>): boolean => {
    const array = arrays.get(lun.array)!;
    const near = hosts.filter((host) => !isApart(host, array));
    return near.length > 0 && near.every((host) => hasPath(host, lun, array));
  };
};

/** Returns the formatted LUNs that nothing uses, and that all nodes see unless `includesUnseen` is set. */
export const availableDisks = async (c: Connection, of: ClusterItem, includesUnseen = false) => {
  const ofGuests = new Set((await c.list('guestClusters')).map(({ lun }) => lun));
  const isSeen = await seenByAll(c, of);
  return (await c.list('luns'))
    .filter((lun) => lun.kind === 'plain' && lun.cluster === null && lun.reservedBy === null && !lun.lost)
    .filter(({ id, vms, blank }) => !blank && vms.length === 0 && !ofGuests.has(id))
    .filter((lun) => includesUnseen || isSeen(lun));
};

const getAvailable = cmdlet({
  name: 'Get-ClusterAvailableDisk',
  module: MODULE,
  summary: 'Gets the formatted LUNs that all nodes see, and that no host or cluster uses.',
  example: 'Get-ClusterAvailableDisk',
  parameters: {
    Cluster: { ...Cluster, position: 0 },
    Disk: { type: 'object', accepts: [DISK], pipeline: 'value' },
    All: { type: 'switch', help: 'Also lists disks that some nodes do not see.' },
    InputObject: piped(),
  },
  outputs: [AVAILABLE_DISK],
  run: async (args, call) => {
    const c = call.context;
    const of = await clusterIn(call, args);
    await runningCluster(c, of);
    const requested = args.Disk?.data as Disk | undefined;
    const names = await diskNamesIn(c, of.id);
    return (await availableDisks(c, of, args.All))
      .filter((lun) => lun.id === (requested?.lun ?? lun).id)
      .map((lun) => AVAILABLE_DISK.of({ of, lun: c.ref('luns', lun), name: names.get(lun.id)! }));
  },
});

const add = cmdlet({
  name: 'Add-ClusterDisk',
  module: MODULE,
  summary: 'Adds disks to the group Available Storage.',
  example: 'Get-ClusterAvailableDisk | Add-ClusterDisk',
  parameters: {
    InputObject: {
      type: 'object',
      list: true,
      position: 0,
      pipeline: 'value',
      mandatory: true,
      accepts: [AVAILABLE_DISK, DISK],
    },
    Cluster,
  },
  changes: true,
  outputs: [RESOURCE],
  run: ({ InputObject, Cluster: name }, call) =>
    forEach(call, InputObject, async (object) => {
      const c = call.context;
      const known = AVAILABLE_DISK.is(object) ? object.data : null;
      const lun = await c.record(known?.lun ?? c.ref('luns', (object.data as Disk).lun));
      const of = name === undefined && known ? known.of : await clusterIn(call, { Cluster: name });
      const diskName = (await diskNamesIn(c, lun.cluster ?? of.id)).get(lun.id) ?? clusterDiskName(lun);
      // Presenting it again would turn a shared volume back into a plain disk.
      if (lun.cluster !== null) throw invalidClusterArgument(`${diskName} already belongs to a cluster.`);
      if (await call.shouldProcess(diskName))
        await call.write(RESOURCE.of(await present(c, of, lun.id, 'plain')));
    }),
});

const ON_DISKS = { Name: namesParameter('resources'), Cluster, InputObject: piped('resources') };

const share = cmdlet({
  name: 'Add-ClusterSharedVolume',
  module: MODULE,
  summary: 'Makes a disk of Available Storage a Cluster Shared Volume.',
  example: "Add-ClusterSharedVolume 'Disk Spare'",
  parameters: ON_DISKS,
  changes: true,
  outputs: [VOLUME],
  requires: (_, c) => needsAnywhere(c, 'Add-ClusterSharedVolume', 'sharedVolumes'),
  run: async (args, call) =>
    changeEach(call, await targets(call, RESOURCES, args), async (item) => {
      needs('Add-ClusterSharedVolume', 'sharedVolumes', item.of);
      await call.write(
        VOLUME.of(await present(call.context, item.of, await diskOf(call.context, item), 'csv')),
      );
    }),
});

const unshare = cmdlet({
  name: 'Remove-ClusterSharedVolume',
  module: MODULE,
  summary: 'Returns an unused Cluster Shared Volume to Available Storage.',
  example: "Remove-ClusterSharedVolume 'Disk Volume2'",
  parameters: ON_DISKS,
  changes: true,
  outputs: [RESOURCE],
  run: async (args, call) =>
    changeEach(call, await targets(call, VOLUMES, args), async (item) =>
      call.write(
        RESOURCE.of(await present(call.context, item.of, await diskOf(call.context, item), 'plain')),
      ),
    ),
});

const remove = cmdlet({
  name: 'Remove-ClusterResource',
  module: MODULE,
  summary: 'Removes an unused disk from its cluster.',
  example: "Remove-ClusterResource 'Disk Spare' -Force",
  parameters: { ...ON_DISKS, Force },
  changes: true,
  outputs: [],
  run: async (args, call) =>
    changeEach(call, await targets(call, RESOURCES, args), async (item) => {
      if (args.Force || (await call.shouldContinue(`Remove ${item.name} from ${item.of.name}?`)))
        await removeClusterDisk(call.context, item);
    }),
});

export const DISK_CMDLETS = [getAvailable, add, share, unshare, remove];
