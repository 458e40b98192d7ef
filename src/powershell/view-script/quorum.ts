/** Scripts for the quorum. Source: WMI class MSCluster_Cluster, the only way to set a quorum model by script in 2008. */
import type { LunId, ResourceId } from '../../simulation/domain/ids.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import { shareServerOf, sharePath } from '../../simulation/domain/clusters/witness-share.ts';
import type { ScriptArgs } from '../../api/client/script-action.ts';
import { addingDisk, diskResourceName } from './resource-names.ts';
import { inCluster, type ClusterCommandLines } from './in-cluster.ts';
import { atPrompt, inPowerShell as quoted } from './quoting.ts';
import { nameOrId, type ScriptContext, type ScriptWriter } from './script.ts';
import { voteLines, witnessLines } from './votes.ts';

const diskName = (context: ScriptContext, lun: LunId): string => {
  const { tables } = context;
  const disk = [...tables.resources.values()].find((it) => it.type === 'Physical Disk' && it.lun === lun);
  return disk?.name ?? diskResourceName(context, tables.luns.get(lun) ?? { name: lun });
};

/** Whether the cluster has this witness already. The form sends it even if only the votes change. */
const hasWitness = (
  { tables }: ScriptContext,
  { cluster: id, model, lun, share }: ScriptArgs<'changeQuorum'>,
): boolean => {
  const cluster = tables.clusters.get(id);
  if (cluster?.quorumModel !== model) return false;
  if (model === 'NFSM') return share === cluster.share?.name;
  const witness = cluster.witness && tables.resources.get(cluster.witness);
  return witness?.type !== 'Physical Disk' || witness.lun === lun;
};

const SHARE = 'File Share Witness';

/**
 * Connects from a management computer, because Server Core 2008 has no PowerShell. Cluster WMI accepts only connections
 * with packet privacy (Microsoft, "Creating a Cluster with WMI").
 */
const clusterObject = (computer: string): string[] => [
  '# Run this on a management computer with Windows PowerShell 2.0 or later.',
  `$Cluster = Get-WmiObject -ComputerName ${quoted(computer)} -Authentication PacketPrivacy -Namespace root\\MSCluster -Class MSCluster_Cluster`,
];

const quorumScript: ScriptWriter<'changeQuorum'> = (context, { cluster, model, lun, share, ...votes }) => {
  const { tables } = context;
  const path = share === null || shareServerOf(share) === null ? null : sharePath(share);
  if (model === 'NFSM' && path === null)
    return {
      none: String.raw`The name of the file share does not include its server. Enter its path, such as \\FS1\Witness.`,
    };
  const disk = lun === null ? '' : diskName(context, lun);
  // Adds the disk to the cluster first, because Windows accepts only a cluster disk as the witness.
  const adding = (at: string) => (lun && tables.luns.get(lun)?.cluster === null ? addingDisk(disk, at) : []);
  if (model === 'NCM' || can(tables.clusters.get(cluster)?.os, 'dynamicQuorum'))
    return inCluster(context, cluster, {
      exe: [],
      cmdlets: (at) => {
        const { before, after } = voteLines(context, cluster, votes, at);
        return [...adding(at), ...before, ...witnessLines(model, path ?? disk, at), ...after];
      },
    });
  const cmdlet = {
    NM: '-NodeMajority',
    NDM: `-NodeAndDiskMajority ${quoted(disk)}`,
    NFSM: `-NodeAndFileShareMajority ${quoted(path ?? '')}`,
    DO: `-DiskOnly ${quoted(disk)}`,
  }[model];
  if (can(tables.clusters.get(cluster)?.os, 'clusterCmdlets'))
    return inCluster(context, cluster, {
      exe: [],
      cmdlets: (at) => [...adding(at), `Set-ClusterQuorum ${cmdlet} ${at}`],
    });
  // The documentation mentions only a disk as the witness; we assume that a file share works in the same way.
  const method = {
    NM: 'SetNodeMajorityQuorum()',
    NDM: `SetMajorityQuorum(${quoted(disk)}, '')`,
    NFSM: `SetMajorityQuorum(${quoted(SHARE)}, '')`,
    DO: `SetDiskQuorum(${quoted(disk)}, '')`,
  }[model];
  const core = tables.groups.get(tables.clusters.get(cluster)!.coreGroup);
  const computer = core?.owner ? nameOrId(tables.nodes, core.owner) : nameOrId(tables.clusters, cluster);
  const witness: ClusterCommandLines = {
    exe: [
      `res ${atPrompt(SHARE)} /create /group:${atPrompt(core?.name ?? 'Cluster Group')} /type:${atPrompt(SHARE)}`,
      `res ${atPrompt(SHARE)} /priv SharePath=${atPrompt(path ?? '')}`,
      `res ${atPrompt(SHARE)} /online`,
    ],
    cmdlets: () => [],
  };
  return [
    ...(model === 'NFSM' ? inCluster(context, cluster, witness) : []),
    { shell: 'powerShell', on: null, lines: [...clusterObject(computer), `$Cluster.${method}`] },
  ];
};

/** The witness of an import may be assumed, so a script never sets it again. */
export const changeQuorum: ScriptWriter<'changeQuorum'> = (context, args) => {
  if (!hasWitness(context, args)) return quorumScript(context, args);
  const votes = inCluster(context, args.cluster, {
    exe: [],
    cmdlets: (at) => Object.values(voteLines(context, args.cluster, args, at)).flat(),
  });
  return votes.length > 0 || context.namesInFiles ? votes : quorumScript(context, args);
};

export const bringWitnessOnline: ScriptWriter<'bringWitnessOnline'> = (context, { cluster }) => {
  const witness: ResourceId | null = context.tables.clusters.get(cluster)?.witness ?? null;
  if (witness === null) return { none: 'This cluster has no witness.' };
  const name = nameOrId(context.tables.resources, witness);
  return inCluster(context, cluster, {
    exe: [`res ${atPrompt(name)} /online`],
    cmdlets: (at) => [`Start-ClusterResource -Name ${quoted(name)} ${at}`],
  });
};
