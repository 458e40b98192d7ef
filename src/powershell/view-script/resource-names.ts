/** The names of cluster resources in scripts. An import reads none of them. */
import { clusterDiskName, windowsName } from '../../simulation/domain/clusters/resource-names.ts';
import type { Resource } from '../../simulation/domain/records/groups.ts';
import { exactlyOne, whereIs } from '../../simulation/domain/text/powershell.ts';
import { invented } from './invented-names.ts';
import type { ScriptContext } from './script.ts';

export const resourceName = (context: ScriptContext, resource: Resource): string =>
  windowsName(resource) + invented(context, `the resource ${resource.name}`);

export const diskResourceName = (
  context: ScriptContext,
  lun: Parameters<typeof clusterDiskName>[0],
): string => clusterDiskName(lun) + invented(context, `the volume ${lun.name}`);

/** Returns the lines that make a disk of the nodes a disk of their cluster. `at` is the `-Cluster` parameter. */
export const addingDisk = (name: string, at: string): string[] => [
  ...exactlyOne('$Disk', `Get-ClusterAvailableDisk ${at} | ${whereIs(name)}`, `available disk ${name}`),
  '$Disk | Add-ClusterDisk',
];
