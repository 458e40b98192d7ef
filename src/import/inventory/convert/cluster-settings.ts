/** The review's questions about clusters and their hardware, each with a suggested answer. */
import { OS_KEYS, OS_NAMES, type ClusterOs } from '../../../domain/versions/cluster-os.ts';
import { listed } from '../../../domain/text/listed.ts';
import { STORAGE } from '../../../domain/new-datacenter/values.ts';
import { RESILIENCY_RANGES } from '../../../domain/clusters/resiliency-settings.ts';
import { CLUSTER_RESILIENCY } from '../../../domain/clusters/resiliency.ts';
import { can } from '../../../domain/versions/versions.ts';
import type { ReviewQuestion } from '../review.ts';
import { knownOs, platformOf, type InventoryGroup } from './groups.ts';
import type { ConversionNotes } from './notes.ts';

/** Asks a yes-or-no question that defaults to "Not known", because no verdict may rest on a guessed answer. */
const yesOrNo = (
  notes: ConversionNotes,
  asked: Pick<ReviewQuestion, 'key' | 'label' | 'because' | 'isDetail'>,
  [yes, no]: readonly [string, string],
  matters = true,
) =>
  notes.option<'unknown' | 'yes' | 'no'>(
    {
      isDetail: true,
      ...asked,
      options: [
        ['unknown', 'Not known'],
        ['yes', yes],
        ['no', no],
      ],
      suggestion: 'unknown',
    },
    matters,
  );

const isolationOf = (groups: readonly InventoryGroup[], os: ClusterOs, notes: ConversionNotes): number =>
  notes.amount(
    {
      key: 'isolation',
      isDetail: true,
      label: 'Wait for a lost node',
      because: 'Windows keeps a silent node Isolated this long before its virtual machines fail over.',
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
  const os = notes.option(
    {
      key: 'version',
      decidesPrice: groups.some((it) => platformOf(it) === 'hyper-v'),
      label: 'Version',
      because: 'Decides how quickly a failure is detected, and the rules of quorum.',
      options: OS_KEYS.toReversed().map((key) => [key, OS_NAMES[key]]),
      suggestion: OS_KEYS.at(-1)!,
    },
    groups.some((group) => knownOs(group) === undefined),
  );
  const witness = notes.option<'disk' | 'share' | 'cloud' | 'none'>(
    {
      key: 'witness',
      isDetail: pairs.length === 0,
      decidesPrice: pairs.length > 0,
      label: 'Witness',
      because:
        pairs.length > 0
          ? `Check this one: with two nodes, the witness decides whether ${listed(pairs)} can lose a host.`
          : 'Not given in the files. For a Hyper-V cluster, add the output of Get-ClusterQuorum.',
      options: [
        ['disk', 'Witness disk'],
        ['share', 'File share witness'],
        ['cloud', 'Cloud witness'],
        ['none', 'No witness'],
      ],
      // Storage Spaces Direct has no shared disk that could be the witness.
      suggestion: unsure.some(({ cluster }) => cluster?.storageSpacesDirect) ? 'share' : 'disk',
    },
    unsure.length > 0,
  );
  const balancing = notes.option<'off' | 'always'>(
    {
      key: 'balancing',
      isDetail: true,
      label: 'Load balancing in the simulation',
      because: 'It moves virtual machines off hosts that are over 80 % full. The real setting is not read.',
      options: [
        ['off', 'Off: machines stay on their hosts'],
        ['always', 'On, as Windows has it by default'],
      ],
      suggestion: 'off',
    },
    groups.some((group) => group.isCluster && can(knownOs(group) ?? os, 'loadBalancing')),
  );
  const ha = yesOrNo(
    notes,
    {
      key: 'ha',
      label: 'VMware HA',
      because: 'Not given in the files. RVTools has it in the sheet vCluster.',
    },
    ['On', 'Off'],
    groups.some(
      (it) => it.isCluster && platformOf(it) === 'vmware' && (it.cluster?.haEnabled ?? null) === null,
    ),
  );
  return { os, witness, ha, balancing, isolationSeconds: isolationOf(groups, os, notes) };
};

const ARRAYS = ['flashFibreChannel', 'flashIscsi', 'fibreChannel', 'iscsi'] as const;

export const hardwareQuestions = (groups: readonly InventoryGroup[], notes: ConversionNotes) => ({
  oneSite: yesOrNo(
    notes,
    { key: 'one-site', label: 'Sites', because: 'The loss of all power is a weak point only with one site.' },
    ['All hosts in one site', 'Several sites'],
    !groups.some(({ hosts }) => hosts.some(({ site }) => site !== null)),
  ),
  oneArray: yesOrNo(
    notes,
    {
      key: 'one-array',
      isDetail: false,
      label: 'Copy of the storage',
      because: 'The loss of an array is a weak point only without a mirror.',
    },
    ['One array without a mirror', 'Mirrored to a second array'],
  ),
  switches: notes.option<'two' | 'one'>({
    key: 'switches',
    decidesPrice: true,
    label: 'Network',
    because: 'Inventories do not show how the hosts are cabled.',
    options: [
      ['two', 'Two switches for each purpose'],
      ['one', 'One switch for each purpose'],
    ],
    suggestion: 'two',
  }),
  array: notes.option({
    key: 'array',
    isDetail: true,
    label: 'Array in the simulation',
    because: 'Each array has a typical speed. The kind of the real one is not read.',
    options: ARRAYS.map((key) => [key, STORAGE[key].label.replace(/^(?!Flash)/, 'Hard disks, ')]),
    suggestion: ARRAYS[0] as (typeof ARRAYS)[number],
  }),
  paths: notes.option<'two' | 'one'>(
    {
      key: 'paths',
      decidesPrice: true,
      label: 'Storage paths',
      because: 'From each host to the array.',
      options: [
        ['two', 'Two paths and two controllers'],
        ['one', 'One path and one controller'],
      ],
      suggestion: 'two',
    },
    groups.some(({ hosts }) => hosts.length === 0 || hosts.some(({ paths }) => paths.length === 0)),
  ),
});
