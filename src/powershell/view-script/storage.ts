/**
 * Scripts for LUNs. VMM 2008 does not manage arrays, so a LUN is created, presented and extended with the array's
 * software. The scripts cover the steps on the hosts.
 */
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import type { ScriptArgs } from '../../api/client/script-action.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import { exactlyOne, whereIs } from '../../simulation/domain/text/powershell.ts';
import { invented } from './invented-names.ts';
import { NEW_DISK } from './others.ts';
import { MODULE } from './in-cluster.ts';
import { atPrompt, inPowerShell as quoted } from './quoting.ts';
import {
  nameOrId,
  scriptUnless,
  STOP,
  type ScriptContext,
  type NoScript,
  type ScriptPart,
  type ScriptWriter,
} from './script.ts';
import { addingDisk, diskResourceName } from './resource-names.ts';

/** Returns the commands for the hosts, with a note that `step` must be done on the array. */
const besideArray = (step: string, parts: readonly ScriptPart[]) =>
  scriptUnless(
    [
      `Windows has no command to ${step} a LUN. Use the management software of the array vendor for that step.`,
    ],
    parts,
  );

const ON_THE_ARRAY = 'Windows has no command for this. Use the management software of the array vendor.';

/** Adds a LUN of a bare array to a cluster. The nodes already see the LUN, and it was formatted in a separate step. */
const addFormatted = (
  context: ScriptContext,
  { lun: id, cluster, kind }: ScriptArgs<'presentLun'>,
): ScriptPart[] | null => {
  const { tables } = context;
  const [lun, of] = [tables.luns.get(id), cluster && tables.clusters.get(cluster)];
  if (!lun?.diskNumber || !of || !can(of.os, 'clusterCmdlets') || kind === 'cluster-file-system') return null;
  const isUnused = (lun.cluster ?? lun.reservedBy) === null;
  if (!isUnused && lun.cluster !== of.id) return null;
  const [at, disk] = [`-Cluster ${quoted(of.name)}`, diskResourceName(context, lun)];
  const lines = [
    MODULE,
    ...(isUnused ? addingDisk(disk, at) : []),
    ...(kind === lun.kind
      ? []
      : [`${kind === 'csv' ? 'Add' : 'Remove'}-ClusterSharedVolume ${at} -Name ${quoted(disk)}`]),
  ];
  return [{ shell: 'failoverClusters', on: null, lines }];
};

const extendLun: ScriptWriter<'extendLun'> = (context, { lun: id }) => {
  const { tables } = context;
  const lun = tables.luns.get(id);
  if (!lun) return { none: 'This LUN no longer exists.' };
  const host = lun.mountedOn ?? lun.access.at(0)?.host;
  if (host === undefined) return { none: ON_THE_ARRAY };
  if (lun.letter === null)
    return {
      none: `${ON_THE_ARRAY} Then extend the volume in Disk Management: without a drive letter, diskpart knows it only by its number.`,
    };
  const select = `select volume ${lun.letter}${invented(context, `the volume ${lun.name}`)}`;
  return besideArray('extend', [
    {
      shell: 'prompt',
      on: nameOrId(tables.hosts, host),
      lines: ['diskpart', 'rescan', select, 'extend', 'exit'],
    },
  ]);
};

/** The cluster must release its disk before the LUN is deleted. */
const deleteLun: ScriptWriter<'deleteLun'> = (context, { lun: id }) => {
  const { tables } = context;
  const lun = tables.luns.get(id);
  const cluster = lun?.cluster && tables.clusters.get(lun.cluster);
  if (!lun || !cluster || lun.kind === 'cluster-file-system' || lun.kind === 'smb')
    return { none: ON_THE_ARRAY };
  const disk = diskResourceName(context, lun);
  if (!can(cluster.os, 'clusterCmdlets')) {
    const line = `cluster /cluster:${atPrompt(cluster.name)} resource ${atPrompt(disk)}`;
    return besideArray('delete', [
      { shell: 'prompt', on: null, lines: [`${line} /offline`, `${line} /delete`] },
    ]);
  }
  const which = `-Cluster ${quoted(cluster.name)} -Name ${quoted(disk)}`;
  const unshare = lun.kind === 'csv' ? [`Remove-ClusterSharedVolume ${which}`] : [];
  const lines = [MODULE, ...unshare, `Remove-ClusterResource ${which}`];
  return besideArray('delete', [{ shell: 'failoverClusters', on: null, lines }]);
};

const onVolume =
  (verb: 'Suspend' | 'Resume') =>
  (context: ScriptContext, { lun: id }: ScriptArgs<'deleteLun'>): ScriptPart[] | NoScript => {
    const { tables } = context;
    const lun = tables.luns.get(id);
    if (!lun?.cluster) return { none: 'This LUN is not a Cluster Shared Volume.' };
    const which = `-Cluster ${quoted(nameOrId(tables.clusters, lun.cluster))} -Name ${quoted(diskResourceName(context, lun))}`;
    const lines = [MODULE, `Get-ClusterSharedVolume ${which} | ${verb}-ClusterResource`];
    return [{ shell: 'failoverClusters', on: null, lines }];
  };

/** The Storage module reaches a cluster through a CIM session. */
const storageMaintenance =
  (verb: 'Enable' | 'Disable'): ScriptWriter<'startStorageMaintenance' | 'stopStorageMaintenance'> =>
  ({ tables }, { host }) => {
    const name = nameOrId(tables.hosts, host);
    const pool = [...tables.arrays.values()].find((it) =>
      it.pool?.servers.some((one) => one.host === host),
    )?.pool;
    if (!pool) return { none: `${name} has no drives in a storage pool.` };
    const session = `-CimSession ${quoted(nameOrId(tables.clusters, pool.cluster))} ${STOP}`;
    const lines = [
      ...exactlyOne(
        '$Server',
        `Get-StorageFaultDomain -Type StorageScaleUnit ${session} | ${whereIs(name, 'FriendlyName')}`,
        `server ${name}`,
      ),
      `$Server | ${verb}-StorageMaintenanceMode ${session}`,
    ];
    return [{ shell: 'powerShell', on: null, lines }];
  };

export const STORAGE_SCRIPTS = {
  presentLun: (context, args) => addFormatted(context, args) ?? { none: NEW_DISK },
  extendLun,
  deleteLun,
  startVolumeMaintenance: onVolume('Suspend'),
  stopVolumeMaintenance: onVolume('Resume'),
  startStorageMaintenance: storageMaintenance('Enable'),
  stopStorageMaintenance: storageMaintenance('Disable'),
} satisfies { [N in CommandName]?: ScriptWriter<N> };
