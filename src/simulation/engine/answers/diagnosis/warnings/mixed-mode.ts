/** The note that a cluster is in mixed mode (R-2002). It offers no action, because the last one cannot be undone. */
import type { Warning } from '../../../../domain/diagnosis/warnings.ts';
import type { ClusterId } from '../../../../domain/ids.ts';
import { nextVersion } from '../../../../domain/versions/rolling-upgrade.ts';
import { newerNodesOf } from '../../../hardware/version.ts';
import type { ReadWorld } from '../../../kernel/context.ts';
import { warningOf } from './warning.ts';
import { strandedBy, vmsIn } from '../../../manage/upgrades/checks.ts';

export const mixedModeWarnings = (world: ReadWorld, cluster: ClusterId): Warning[] => {
  const { os, nodes, mixedSince: since, updateRun } = world.clusters[cluster];
  // The job that upgrades the cluster reports its own progress.
  if (since === undefined || updateRun?.upgrade) return [];
  const counts = { newer: newerNodesOf(world, cluster).length, nodes: nodes.length };
  const next = nextVersion(os)!;
  const tooOld = strandedBy(world, vmsIn(world, cluster), next).filter((vm) => world.vms[vm].group !== null);
  return [
    warningOf(
      world,
      { kind: 'mixedMode', cluster, os: next, ...counts, ...(tooOld.length > 0 && { tooOld }) },
      { since, isIntended: true },
    ),
  ];
};
