/** Checks the heartbeat settings of a cluster against its version. */
import { OS_NAMES } from '../../domain/versions/cluster-os.ts';
import { can, VERSIONS, versionWith } from '../../domain/versions/versions.ts';
import type { ReportProblem } from './check.ts';
import { formatFileDuration } from '../schema/duration.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';

const LONGEST_DELAYS = [
  ['heartbeat', 2_000],
  ['crossSubnet', 4_000],
  ['crossSite', 4_000],
] as const;

export const checkHeartbeats = (
  cluster: DatacenterFile['clusters'][number],
  i: number,
  report: ReportProblem,
): void => {
  const { name, os } = cluster;
  const { maxThreshold } = VERSIONS[os];
  for (const [field, longest] of LONGEST_DELAYS) {
    const { delay = 1_000, threshold = 0 } = cluster[field] ?? {};
    if (delay < 250 || delay > longest)
      report(
        ['clusters', i, field, 'delay'],
        `The value is ${formatFileDuration(delay)}.`,
        `Enter a time from 250ms to ${formatFileDuration(longest)}.`,
      );
    if (threshold > maxThreshold)
      report(
        ['clusters', i, field, 'threshold'],
        `The value is ${threshold}, but ${OS_NAMES[os]} allows at most ${maxThreshold}.`,
        `Enter a whole number from 3 to ${maxThreshold}, or choose a later "os".`,
      );
  }
  if (cluster.crossSite !== undefined && !can(os, 'siteAwareness'))
    report(
      ['clusters', i, 'crossSite'],
      `${name} runs ${OS_NAMES[os]}, which does not have this setting.`,
      `Remove this field, or change the "os" of the cluster to "${versionWith('siteAwareness')}" or later.`,
    );
};
