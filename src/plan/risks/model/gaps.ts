/** Why the files of an import may not show whether a cluster survives the loss of a host, and what to do about it. */
import { formatQuantity } from '../../../lib/format/format.ts';
import type { Assumption } from '../../../simulation/domain/import/assumptions.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import type { ImportEvidence, EvidenceTopic } from '../../../simulation/domain/import/evidence.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { Analysis } from './analysis.ts';
import { decidingIn, evidenceOf } from './origins.ts';
import { COLLECT_AGAIN, doubtText, hintText } from './in-risks.ts';
import { appliesToCluster } from '../../../simulation/domain/import/findings.ts';

export type VerdictScope = {
  analysis: Analysis;
  cluster: string | null;
  shown: (...topics: EvidenceTopic[]) => ImportEvidence[];
};

export const verdictScopeOf = (analysis: Analysis, cluster: string | null): VerdictScope => ({
  analysis,
  cluster,
  shown: (...topics) => evidenceOf(analysis, cluster, ...topics),
});

/** What the files lack, and the step that would supply it. */
export type InventoryGap = { lacks: string; next: string };

const silenceOf = ({ hosts = [] }: ImportEvidence): InventoryGap => ({
  lacks: `${listed(hosts)} did not answer the collector`,
  next: COLLECT_AGAIN,
});

export const inventoryGapOf = (assumption: Assumption, { analysis, shown }: VerdictScope): InventoryGap => {
  const { topic } = assumption;
  const silent = (topic === 'host-size' || topic === 'memory') && shown('silent').at(0);
  if (silent) return silenceOf(silent);
  return {
    lacks: doubtText(assumption),
    next: hintText(assumption, analysis),
  };
};

export const assumed = (
  { analysis, cluster }: VerdictScope,
  ...topics: Assumption['topic'][]
): Assumption[] =>
  analysis.imported!.assumptions.filter(
    (it) => topics.includes(it.topic) && !it.answered && appliesToCluster(it, cluster),
  );

const IN_REVIEW = 'The review of the import names it.';

/** The gaps for evidence that the simulation does not account for. False where the evidence cannot change the result. */
const UNPLAYED: Partial<Record<EvidenceTopic, (evidence: ImportEvidence) => InventoryGap | false>> = {
  incomplete: ({ vms, count }) =>
    vms
      ? {
          lacks: `the console has cut off the possible owners of ${formatQuantity(vms.length, 'machine')}`,
          next: 'Set $FormatEnumerationLimit = -1, and list them again.',
        }
      : {
          lacks: count
            ? 'the console has cut off paths or lists'
            : 'a part of the files is missing or could not be read',
          next: `${IN_REVIEW} Correct it, and import again.`,
        },
  silent: silenceOf,
  'volume-unhealthy': () => ({
    lacks: 'the files do not show which nodes have the copies that are left',
    next: 'Run the collector again after the repair.',
  }),
  'not-kept': () => ({
    lacks: 'the version that imported the files did not keep what they show, such as VMware HA that is off',
    next: 'Import the files again.',
  }),
  'values-differ': () => ({ lacks: 'two tables disagree', next: IN_REVIEW }),
  'unknown-volume': () => ({
    lacks: 'a machine is on a volume that the list of volumes lacks, and that may be local',
    next: IN_REVIEW,
  }),
  rules: () => ({
    lacks: 'a cluster rule that is not simulated may bind machines to hosts',
    next: 'Check that each such rule leaves a second host.',
  }),
  'lone-switch': ({ vms = [], network, host }) => ({
    lacks: `the virtual switch ${network} of ${listed(vms)} exists only on ${host}`,
    next: 'Add the sheet vPort, which shows whether another host has the same port groups.',
  }),
  'host-joined': () => ({
    lacks: 'the files do not say which hosts are nodes of the cluster',
    next: 'Add the output of Get-ClusterNode.',
  }),
  'hosts-started': ({ hosts = [] }) => ({
    lacks: `the files show ${listed(hosts)} as down, and the simulation needs more nodes to start`,
    next: 'Export the files again when the nodes are up.',
  }),
  'tiny-memory': ({ vms = [] }) => ({
    lacks: `the memory of ${listed(vms)} is too small to be right`,
    next: 'Check the unit.',
  }),
  'startup-memory': ({ vms = [], neededMB = 0, hasMB = 0 }) =>
    neededMB > hasMB && {
      lacks: `${listed(vms)} would restart with more memory than in the files, which may not fit`,
      next: 'Compare the startup memory with what is free on the other hosts.',
    },
};

const OF_VMWARE_HA: Partial<Record<EvidenceTopic, (evidence: ImportEvidence) => InventoryGap>> = {
  disconnected: ({ vms, count = 1 }) => ({
    lacks: vms
      ? `vCenter does not reach ${listed(vms)}`
      : `vCenter counts ${formatQuantity(count, 'host')} as not available, and the files do not say which`,
    next: 'Export again when all hosts are connected.',
  }),
  unprotected: ({ vms = [] }) => ({
    lacks: `VMware HA does not report ${listed(vms)} as protected`,
    next: 'Check the state of HA on the hosts.',
  }),
  'kept-apart': ({ vms = [] }) => ({
    lacks: `anti-affinity rules keep ${listed(vms)} apart, and too few hosts would be left for that`,
    next: 'Check das.respectVmVmAntiAffinityRules: unless it is false, a machine stays down.',
  }),
};

/** Returns the gaps with which VMware HA may restart fewer machines than the simulation on Hyper-V does. */
export const gapsOfHa = ({ shown }: VerdictScope): InventoryGap[] =>
  shown(...(Object.keys(OF_VMWARE_HA) as EvidenceTopic[])).map((it) => OF_VMWARE_HA[it.topic]!(it));

/**
 * Returns the parts that are broken and have no spare, but work in the simulation. The verdict names each among its
 * warnings.
 */
const deadParts = ({ shown }: VerdictScope): ImportEvidence[] =>
  shown('dead-path', 'one-uplink', 'network-down').filter(({ count }) => count === 0);

/**
 * Whether the files show that the simulation is more favorable than reality, so that its survival is not worth
 * reporting.
 */
export const isTooOptimistic = (scope: VerdictScope): boolean =>
  [...deadParts(scope), ...scope.shown('drive-unhealthy', 'volume-unhealthy')].length > 0;

/** Returns the gaps with which the real result can only be worse than the simulated one. */
export const blindSpots = (scope: VerdictScope): InventoryGap[] => [
  ...assumed(scope, 'missing-machines').map(({ count }) => ({
    lacks: `the hosts count ${count === undefined ? 'more machines' : formatQuantity(count, 'machine') + ' more'} than the files list`,
    next: 'Import again with the whole list of machines.',
  })),
  ...(Object.keys(UNPLAYED) as EvidenceTopic[]).flatMap((topic) =>
    scope.shown(topic).flatMap((it) => UNPLAYED[topic]!(it) || []),
  ),
  ...(scope.shown('no-room').length > 0 ? [] : assumed(scope, 'did-not-fit')).map(() => ({
    lacks: 'a running machine was made smaller or turned off to fit',
    next: IN_REVIEW,
  })),
  ...deadParts(scope).map(() => ({ lacks: 'the files show a fault that is not simulated', next: '' })),
  ...assumed(scope, 'resiliency', 'pool-drives', 'shared', 'witness-place').map((it) =>
    inventoryGapOf(it, scope),
  ),
  ...(scope.shown('no-redundancy', 'volume-unhealthy').length > 0 ? [] : assumed(scope, 's2d')).map(() => ({
    lacks: 'Storage Spaces Direct is not simulated for this cluster, and loses drives with each host',
    next: 'Check how many failures each volume tolerates, and that all nodes and drives are healthy.',
  })),
];

/** Returns the gaps with which the real result can be better or worse. */
export const doubtsOf = (scope: VerdictScope): InventoryGap[] => [
  ...decidingIn(scope.analysis, { kind: 'host', cluster: scope.cluster, hosts: [] }).flatMap((it) =>
    it.answered ? [] : inventoryGapOf(it, scope),
  ),
  ...scope.shown('missing-hosts').map(({ count = 0 }) => ({
    lacks: `the cluster counts ${formatQuantity(count, 'host')} more than the files list`,
    next: 'Import again with all rows of vHost and vInfo.',
  })),
];

export const gapsText = (lead: string, gaps: readonly InventoryGap[]): string =>
  gaps.length === 0
    ? ''
    : sentences(
        `${lead}: ${[...new Set(gaps.map(({ lacks }) => lacks))].join('; ')}.`,
        ...new Set(gaps.map(({ next }) => next)),
      );
