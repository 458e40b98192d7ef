/** Whether the result of a failure follows from the files of an import, from the user's answers, or from an assumption. */
import type { Assumption, AssumptionTopic } from '../../../simulation/domain/import/assumptions.ts';
import type { ImportEvidence, EvidenceTopic } from '../../../simulation/domain/import/evidence.ts';
import type { FailureCase, CaseKind, ResultOrigin, Survey, Risk } from './analysis.ts';
import { isTried } from '../../../simulation/domain/replay/applied-change.ts';
import type { DownReason } from '../../../simulation/domain/failures/outcome.ts';
import { appliesToCluster } from '../../../simulation/domain/import/findings.ts';

/** The assumptions that can reverse the verdict on the loss of a host. The others change only the duration. */
const OF_HOSTS: readonly AssumptionTopic[] = [
  'hosts',
  'unlisted-hosts',
  'host-size',
  'estimated-machines',
  'power-state',
  'memory',
  'placement',
  'clustered',
  'drives',
  'witness',
];

const DECIDING: Record<CaseKind, readonly AssumptionTopic[]> = {
  host: OF_HOSTS,
  pair: OF_HOSTS,
  maintenance: OF_HOSTS,
  array: ['array'],
  controller: ['array', 'paths'],
  drive: [],
  site: ['site'],
  siteLink: [],
  switch: ['switches'],
  adapter: ['switches'],
  path: ['paths'],
  witness: ['witness'],
  directory: ['directory'],
};

export const evidenceOf = (
  { imported }: Survey,
  cluster: string | null,
  ...topics: EvidenceTopic[]
): ImportEvidence[] =>
  imported?.evidence.filter((it) => topics.includes(it.topic) && appliesToCluster(it, cluster)) ?? [];

/**
 * Returns the assumptions, answered or not, that decide a kind of failure. For the loss of one host, the witness
 * matters only with two nodes.
 */
export const decidingIn = (
  { imported, cases }: Survey,
  { kind, cluster, hosts }: Pick<FailureCase, 'kind' | 'cluster' | 'hosts'>,
): Assumption[] => {
  const isShared = cluster === null && (hosts.length === 0 || kind === 'pair');
  const needsWitness = () =>
    kind !== 'host' || cases.filter((it) => it.kind === 'host' && it.cluster === cluster).length === 2;
  const all = (imported?.assumptions ?? []).filter((it) => isShared || appliesToCluster(it, cluster));
  return DECIDING[kind].flatMap((topic) =>
    all.filter((it) => it.topic === topic && (topic !== 'witness' || needsWitness())),
  );
};

/** Evidence that keeps a machine down whatever is assumed. */
const CERTAIN: ReadonlySet<EvidenceTopic> = new Set([
  'local-disk',
  'local-only',
  'local-iso',
  'reach',
  'no-switch',
  'dead-path',
  'one-path',
  'one-uplink',
  'no-path',
  'no-uplink',
  'volume-down',
  'node-share',
  'no-port-group',
  'few-processors',
]);

const isCertain = ({ kind, causes = [] }: DownReason): boolean =>
  kind === 'votes'
    ? causes.includes('witness-failed')
    : kind !== 'memory' && causes.some((it) => CERTAIN.has(it));

/** Returns the last node in service, if all others of its cluster are down or in maintenance and the files lack no host. */
export const lastNodeOf = (survey: Survey, cluster: string | null): string | undefined => {
  const idle = new Set(survey.imported?.idle.flatMap((it) => (it.cluster === cluster ? it.host : [])));
  if (idle.size === 0 || evidenceOf(survey, cluster, 'missing-hosts').length > 0) return undefined;
  const able = survey.cases.filter(
    (it) => it.kind === 'host' && it.cluster === cluster && !idle.has(it.subject),
  );
  return able.length === 1 ? able[0].subject : undefined;
};

/** `reasons`: why machines stay down in the case. */
export const caseOriginOf = (
  survey: Survey,
  one: FailureCase,
  reasons: readonly DownReason[],
): ResultOrigin => {
  const isOnDrive = survey.imported?.assumptions.some(
    ({ topic, answered, vms }) =>
      topic === 'drives' && answered && reasons.some((it) => it.vms.some((vm) => vms?.includes(vm))),
  );
  if (reasons.length > 0 && reasons.every(isCertain)) return isOnDrive ? 'answers' : 'files';
  if (one.kind === 'host' && lastNodeOf(survey, one.cluster) === one.subject) return 'files';
  const deciding = decidingIn(survey, one);
  if (deciding.some(({ answered }) => !answered)) return 'assumed';
  return deciding.length > 0 ? 'answers' : 'files';
};

const ORIGIN_LABELS: Record<ResultOrigin, string> = {
  files: 'From your files',
  answers: 'From your files and answers',
  assumed: 'If our assumption holds',
};

/**
 * Whether a change was applied to a cluster. An object outside the clusters (null), such as an array, can depend on any
 * change.
 */
export const hasChanges = ({ imported, applied = [] }: Survey, cluster: string | null): boolean =>
  cluster === null ? applied.some(isTried) : (imported?.changedClusters.includes(cluster) ?? false);

/**
 * Returns the label for the origin of a result. A result that the files show for certain keeps its origin, whatever was
 * changed since.
 */
export const originLabel = (
  survey: Survey,
  one: FailureCase,
  reasons: readonly DownReason[],
  origin = caseOriginOf(survey, one, reasons),
): string =>
  (survey.imported?.isChanged || hasChanges(survey, one.cluster)) &&
  origin !== 'assumed' &&
  !(reasons.length > 0 && reasons.every(isCertain))
    ? 'After your changes in the simulation'
    : ORIGIN_LABELS[origin];

/**
 * Returns the origin of a risk as text. For a cluster of another platform, it adds that the risk was found by playing
 * it on Hyper-V.
 */
export const originText = (survey: Survey, { origin = 'files', worst, reasons }: Risk): string => {
  const isMoved = evidenceOf(survey, survey.cases[worst].cluster, 'vmware', 'other-platform').length > 0;
  return `${originLabel(survey, survey.cases[worst], reasons, origin)}${isMoved ? ', played on Hyper-V' : ''}`;
};
