/** Scripts for a cluster: `cluster.exe` in 2008, the module FailoverClusters in 2008 R2. */
import type { ClusterId } from '../../simulation/domain/ids.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import { atPrompt, inPowerShell as quoted } from './quoting.ts';
import { nameOrId, type ScriptContext, type ScriptPart } from './script.ts';

export type ClusterCommandLines = {
  /** The arguments after `cluster /cluster:NAME`, one entry per line. */
  exe: readonly string[];
  /** Returns whole PowerShell lines. `at` is the `-Cluster` parameter. */
  cmdlets: (at: string) => readonly string[];
};

/** PowerShell 2.0, the version of R2, does not load modules automatically. */
export const MODULE = 'Import-Module FailoverClusters';

export const inCluster = (
  { tables }: ScriptContext,
  id: ClusterId,
  { exe, cmdlets }: ClusterCommandLines,
): ScriptPart[] => {
  const name = nameOrId(tables.clusters, id);
  const hasCmdlets = can(tables.clusters.get(id)?.os, 'clusterCmdlets');
  const lines = hasCmdlets ? cmdlets(`-Cluster ${quoted(name)}`) : exe;
  if (lines.length === 0) return [];
  if (hasCmdlets) return [{ shell: 'failoverClusters', on: null, lines: [MODULE, ...lines] }];
  return [
    {
      shell: 'prompt',
      on: null,
      lines: lines.map((line) => (isRemark(line) ? line : `cluster /cluster:${atPrompt(name)} ${line}`)),
    },
  ];
};

export const isRemark = (line: string): boolean => line.startsWith('rem ');
