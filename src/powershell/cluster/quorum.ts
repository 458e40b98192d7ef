/** The cmdlets for the quorum configuration. */
import { witnessKind } from '../../simulation/domain/clusters/quorum.ts';
import type { QuorumModel } from '../../simulation/domain/records/failover-cluster.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';
import { needs, needsAnywhere } from '../connection/versions.ts';
import { runClusterAction } from './acting.ts';
import {
  invalidClusterArgument,
  itemById,
  MODULE,
  NAMESPACE,
  clusterObjectNotFound,
  runningCluster,
  type ClusterItem,
} from './items.ts';
import { assignedName, diskNamesIn, joining } from './names.ts';
import { Cluster, piped } from './parameters.ts';
import { clusterIn, namedItems } from './scope.ts';
import { awaitCoreGroups, CLUSTER } from './types/cluster.ts';
import { EARLY_QUORUM_TYPE, QUORUM_TYPE } from './types/enums.ts';
import { RESOURCE } from './types/resource.ts';
import { clusterDiskName } from '../../simulation/domain/clusters/resource-names.ts';
import { refusedInWindows } from '../language/unlike-windows.ts';

const EARLY_TYPES = {
  NM: 'NodeMajority',
  NDM: 'NodeAndDiskMajority',
  NFSM: 'NodeAndFileShareMajority',
  NCM: 'NodeAndFileShareMajority',
  DO: 'DiskOnly',
} as const;

const QUORUM = objectType<ClusterItem>({
  name: `${NAMESPACE}.ClusterQuorumSettings`,
  module: MODULE,
  properties: {
    Cluster: (of) => CLUSTER.of(of),
    QuorumResource: async (of, c) => {
      const { witness } = await runningCluster(c, of);
      return witness === null ? null : RESOURCE.of(await itemById(c, of, 'resources', witness));
    },
    QuorumType: async (of, c) => {
      const { quorumModel } = await runningCluster(c, of);
      if (!can(of.os, 'dynamicQuorum')) return EARLY_QUORUM_TYPE.of(EARLY_TYPES[quorumModel]);
      return QUORUM_TYPE.of(quorumModel === 'DO' ? 'DiskOnly' : 'Majority');
    },
  },
  table: ({ os }) => ['Cluster', 'QuorumResource', ...(can(os, 'dynamicQuorum') ? [] : ['QuorumType'])],
});

/**
 * Finds a disk by name. As in the console's dialog, it may be a LUN outside the cluster, which becomes a cluster disk
 * as the witness.
 */
const witnessDisk = async (c: Connection, of: ClusterItem, name: string): Promise<ApiRecord<'luns'>> => {
  const luns = await c.list('luns');
  const namedBy = (nameOf: (lun: ApiRecord<'luns'>) => string) =>
    namedItems(
      luns.map((lun) => ({ lun, name: nameOf(lun) })),
      name,
    )?.lun;
  const names = await diskNamesIn(c, of.id);
  const disk =
    namedBy(({ id }) => names.get(id) ?? '') ??
    namedBy((lun) => (lun.cluster === null ? '' : (assignedName(c, lun) ?? clusterDiskName(lun))));
  if (disk) return disk;
  throw clusterObjectNotFound(
    `${of.name} has no disk named '${name}'. Get-ClusterResource and Get-ClusterAvailableDisk list the disks.`,
    name,
  );
};

/** `witness` is the name of a disk or the path of a share. Returns when the witness is Online or has failed. */
export const setQuorum = async (
  c: Connection,
  of: ClusterItem,
  model: QuorumModel,
  witness = '',
): Promise<void> => {
  const kind = witnessKind(model);
  const lun = kind === 'disk' ? (await witnessDisk(c, of, witness)).id : null;
  await awaitCoreGroups(c, of);
  const { id: cluster } = await runningCluster(c, of);
  const change = () =>
    runClusterAction(c, 'changeQuorum', { cluster, model, lun, share: kind === 'share' ? witness : null });
  await (lun === null ? change() : joining(c, cluster, lun, change));
  const hasSettled = async () => {
    const { witness: id } = await c.record(of);
    return id === null || (await c.table('resources')).get(id)!.state !== 'OnlinePending';
  };
  await c.until('the witness', hasSettled, 5 * MINUTE);
};

const get = cmdlet({
  name: 'Get-ClusterQuorum',
  module: MODULE,
  summary: 'Gets the quorum model and the witness of a cluster.',
  example: 'Get-ClusterQuorum | Format-List *',
  parameters: { Cluster: { ...Cluster, position: 0 }, InputObject: piped() },
  outputs: [QUORUM],
  run: async (args, call) => {
    const of = await clusterIn(call, args);
    await runningCluster(call.context, of);
    return QUORUM.of(of);
  },
});

const MODELS = {
  NoWitness: 'NM',
  DiskWitness: 'NDM',
  FileShareWitness: 'NFSM',
  CloudWitness: 'NCM',
  DiskOnly: 'DO',
} as const;
const CHOICES = Object.keys(MODELS) as (keyof typeof MODELS)[];

const ACCOUNT = { type: 'string', help: 'For -CloudWitness. Any value works, and none is kept.' } as const;

const set = cmdlet({
  name: 'Set-ClusterQuorum',
  module: MODULE,
  summary: 'Changes the witness of a cluster.',
  example: String.raw`Set-ClusterQuorum -FileShareWitness \\FS1\Witness`,
  parameters: {
    NoWitness: { type: 'switch', aliases: ['NodeMajority'] },
    DiskWitness: {
      type: 'string',
      aliases: ['NodeAndDiskMajority'],
      help: 'A disk in Available Storage.',
    },
    FileShareWitness: {
      type: 'string',
      aliases: ['NodeAndFileShareMajority'],
      help: 'The path of the share.',
    },
    CloudWitness: { type: 'switch', help: 'A storage account in Azure (2016 and later).' },
    DiskOnly: { type: 'string', help: 'The disk that has the only vote.' },
    AccountName: ACCOUNT,
    AccessKey: ACCOUNT,
    Endpoint: ACCOUNT,
    Cluster,
    InputObject: piped(),
  },
  exclusive: [CHOICES],
  changes: true,
  outputs: [QUORUM],
  requires: async ({ CloudWitness }, c) => {
    if (CloudWitness) await needsAnywhere(c, '-CloudWitness', 'cloudWitness');
  },
  run: async (args, call) => {
    const choice = CHOICES.find((name) => args[name] !== undefined && args[name] !== false);
    if (!choice)
      throw invalidClusterArgument(`Specify one of ${CHOICES.map((name) => `-${name}`).join(', ')}.`);
    const of = await clusterIn(call, args);
    if (args.CloudWitness) needs('-CloudWitness', 'cloudWitness', of);
    if (args.CloudWitness && (args.AccountName === undefined || args.AccessKey === undefined))
      throw invalidClusterArgument('-CloudWitness needs -AccountName and -AccessKey.');
    if (!(await call.shouldProcess(of.name))) return undefined;
    const disk = args.DiskWitness ?? args.DiskOnly;
    if (disk !== undefined && (await witnessDisk(call.context, of, disk)).cluster === null)
      await call.warning(refusedInWindows(`${disk} is not a disk of ${of.name}. Run Add-ClusterDisk first.`));
    await setQuorum(call.context, of, MODELS[choice], `${args[choice]}`);
    if ((await call.context.record(of)).component !== null) return QUORUM.of(of);
    await call.warning(`${of.name} lost quorum while its witness was changed.`);
    return undefined;
  },
});

export const QUORUM_CMDLETS = [get, set];
