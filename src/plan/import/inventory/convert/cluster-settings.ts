/** The review's questions about clusters and their hardware, each with a suggested answer. */
import { OS_KEYS, OS_NAMES, type ClusterOs } from '../../../../simulation/domain/versions/cluster-os.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { STORAGE } from '../../../../simulation/domain/new-datacenter/values.ts';
import { RESILIENCY_RANGES } from '../../../../simulation/domain/clusters/resiliency-settings.ts';
import { CLUSTER_RESILIENCY } from '../../../../simulation/domain/clusters/resiliency.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { knownOs, groupPlatformOf, type InventoryGroup } from './groups.ts';
import type { ConversionNotes } from './notes.ts';

const isolationOf = (groups: readonly InventoryGroup[], os: ClusterOs, notes: ConversionNotes): number =>
  notes.amount(
    'isolation',
    {
      min: RESILIENCY_RANGES.resiliencyPeriodSeconds[0],
      max: RESILIENCY_RANGES.resiliencyPeriodSeconds[1],
      unit: 'seconds',
      suggestion: CLUSTER_RESILIENCY.resiliencyPeriodSeconds,
    },
    groups.some(
      (it) =>
        it.isCluster &&
        can(knownOs(it) ?? os, 'isolation') &&
        (it.cluster?.resiliencyPeriodSeconds ?? null) === null,
    ),
  );

export const clusterQuestions = (groups: readonly InventoryGroup[], notes: ConversionNotes) => {
  const unsure = groups.filter(({ isCluster, cluster }) => isCluster && !cluster?.witness);
  const pairs = unsure.filter(({ hosts }) => hosts.length === 2).map(({ title }) => title);
  // On another platform, the version and the witness are choices for the move.
  const isChoice = !groups.some((it) => groupPlatformOf(it) === 'hyper-v');
  const os = notes.option('version', {
    options: OS_KEYS.toReversed().map((key) => [key, OS_NAMES[key]]),
    isChoice,
    isRead: groups.every((group) => knownOs(group) !== undefined),
  });
  // Storage Spaces Direct has no shared disk that could be the witness.
  const suggestion = unsure.some(({ cluster }) => cluster?.storageSpacesDirect) ? 'share' : 'disk';
  const witness = notes.option<'witness', 'disk' | 'share' | 'cloud' | 'none'>(
    'witness',
    {
      isDetail: pairs.length === 0,
      isChoice,
      because:
        pairs.length > 0
          ? `Check this one: with two nodes, the witness decides whether ${listed(pairs)} can lose a host.`
          : 'Not given in the files. For a Hyper-V cluster, add the output of Get-ClusterQuorum.',
      suggestion,
      plausible: [suggestion, 'none'],
    },
    unsure.length > 0,
  );
  const balancing = notes.option(
    'balancing',
    {},
    groups.some((group) => group.isCluster && can(knownOs(group) ?? os, 'loadBalancing')),
  );
  const ha = notes.option(
    'ha',
    {},
    groups.some(
      (it) => it.isCluster && groupPlatformOf(it) === 'vmware' && (it.cluster?.haEnabled ?? null) === null,
    ),
  );
  return { os, witness, ha, balancing, isolationSeconds: isolationOf(groups, os, notes) };
};

const ARRAYS = ['flashFibreChannel', 'flashIscsi', 'fibreChannel', 'iscsi'] as const;

export const hardwareQuestions = (groups: readonly InventoryGroup[], notes: ConversionNotes) => ({
  oneSite: notes.option('one-site', {
    isRead: groups.some(({ hosts }) => hosts.some(({ site }) => site !== null)),
  }),
  oneArray: notes.option('one-array'),
  switches: notes.option('switches'),
  array: notes.option('array', {
    options: ARRAYS.map((key) => [key, STORAGE[key].label.replace(/^(?!Flash)/, 'Hard disks, ')]),
  }),
  paths: notes.option('paths', {
    isRead: groups.every(({ hosts }) => hosts.length > 0 && hosts.every(({ paths }) => paths.length > 0)),
  }),
});
