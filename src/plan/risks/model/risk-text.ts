/** The texts for risks and their remedies. */
import { formatCount } from '../../../lib/format/format.ts';
import {
  changeObject,
  CHANGES,
  type Change,
  type ChangeKind,
} from '../../../simulation/domain/replay/changes.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { ImportEvidence } from '../../../simulation/domain/import/evidence.ts';
import type { Analysis, FailureCase, CaseKind, Remedy, Risk } from './analysis.ts';
import type { Fix, FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { isSingle } from './analysis.ts';
import { evidenceFixText } from './evidence-text.ts';
import { footnoteOf } from './footnotes.ts';
import { isMadeUp, questionText } from './in-risks.ts';
import {
  anyOf,
  downedApplicationText,
  caseTitle,
  caseDowntimeText,
  failoverText,
  machinesCount,
  stayDownText,
} from './text.ts';
import { overloadOf } from './margin.ts';

const SEVERAL: Partial<Record<CaseKind, (count: string) => string>> = {
  adapter: (count) => `any one of ${count} network adapters`,
  path: (count) => `any one of ${count} storage paths`,
  pair: (count) => `two hosts at once (${count} pairs)`,
  maintenance: (count) => `a host while another one is in maintenance (${count} cases)`,
};

/** Returns a title such as "Loss of NODE1 or NODE2". */
export const riskTitle = ({ kind, cases: places }: Risk, cases: readonly FailureCase[]): string => {
  const own = places.map((place) => cases[place]);
  if (own.length === 1) return caseTitle(own[0]);
  const several = SEVERAL[kind]?.(formatCount(own.length));
  const where = several && own[0].cluster !== null ? ` in ${own[0].cluster}` : '';
  return `Loss of ${
    several ??
    anyOf(
      own.map(({ subject }) => subject),
      'hosts',
    )
  }${where}`;
};

/** Says what stays down in the worst case of a risk. `downReasonsText` of its reasons says why. */
export const riskEffect = (point: Risk, cases: readonly FailureCase[]): string => {
  const down = point.reasons.flatMap(({ vms }) => vms);
  const where = point.cases.length > 1 ? ` in the worst case, the loss of ${cases[point.worst].subject}` : '';
  return sentences(
    down.length > 0 && `${stayDownText(down)}${where}.`,
    ...point.applications.map((name) => downedApplicationText({ name, downtimeMs: null })),
  );
};

/** Describes equal changes in one phrase: "high availability for 12 virtual machines", "2 more nodes in CLUSTER1". */
const alikeText = (alike: readonly Change[]): string => {
  const [{ kind, name, site, gigabytes }] = alike;
  if (kind === 'oneMoreNode')
    return `${alike.length > 1 ? `${alike.length} more nodes` : 'one more node'}${gigabytes ? ` of ${formatCount(gigabytes)} GB` : ''} in ${name}${site ? ` at ${site}` : ''}`;
  if (kind === 'oneNodeLess')
    return `${alike.length > 1 ? `${alike.length} fewer nodes` : 'one node less'} in ${name}${site ? ` at ${site}` : ''}`;
  const names = [...new Set(alike.flatMap((it) => it.name ?? []))];
  const objects =
    CHANGES[kind].of === 'vms' && names.length > 3 ? machinesCount(names.length) : listed(names);
  return changeObject({ kind, name: objects });
};

const likenessOf = (change: Change): string =>
  change.kind === 'oneMoreNode' || change.kind === 'oneNodeLess' ? JSON.stringify(change) : change.kind;

/** Plural versions of the catalog's summaries, which speak of one virtual machine. */
const OF_SEVERAL: Partial<Record<ChangeKind, string>> = {
  highlyAvailable: 'Each virtual machine is managed by the cluster of its host.',
  allOwners: 'Every node can own these virtual machines.',
  autoStart: 'The cluster starts these virtual machines after a failover.',
};

/**
 * Returns the summary of equal changes. The catalog's summary for a node would contradict a new witness in the same
 * candidate.
 */
const summaryOf = (alike: readonly Change[]): string => {
  const [{ kind, site, gigabytes }] = alike;
  if (kind === 'oneMoreNode')
    return `${alike.length > 1 ? 'Each' : 'The'} new node is like the last one${site ? ' in its site' : ''}${gigabytes ? ', but with less memory,' : ''} and starts empty.`;
  return (alike.length > 1 && OF_SEVERAL[kind]) || CHANGES[kind].summary;
};

const fixText = (fix: Fix): string => {
  if (fix.kind === 'mend') return evidenceFixText(fix.evidence);
  if (fix.kind === 'memory')
    return `${formatCount(fix.gigabytes)} GB of memory in each node of ${fix.cluster}`;
  return `the answer ${fix.isYes ? 'Yes' : 'No'} to "${questionText(fix.assumption)}"`;
};

/** Returns a phrase for each part of a fix. Each completes "With …". */
const fixCandidateTexts = (
  { repairs, changes, fixes = [] }: FixCandidate,
  repaired = 'everything repaired and',
): string[] => [
  ...fixes.map(fixText),
  ...(repairs ? [`${repaired} back in service`] : []),
  ...[...Map.groupBy(changes, likenessOf).values()].map(alikeText),
];

export const fixCandidateText = (fixCandidate: FixCandidate, repaired?: string): string =>
  listed(fixCandidateTexts(fixCandidate, repaired), Infinity);

/** Exactly what is different, in whole sentences. */
const changesText = ({ changes }: FixCandidate): string =>
  sentences(...new Set([...Map.groupBy(changes, ({ kind }) => kind).values()].map(summaryOf)));

/** Describes the change that removes a risk, or says that none does and gives advice. */
export const remedyText = ({ found, tried, advice, outage, after }: Remedy): string => {
  if (found !== null) {
    return sentences(
      `Tested: with ${fixCandidateText(found)}, this weak point disappears.`,
      changesText(found),
      after?.failover && failoverText(after.failover),
      outage &&
        `Recovery takes up to ${caseDowntimeText(outage.longestMs)}, including a ${caseDowntimeText(outage.waitMs)} wait for the host.`,
    );
  }
  const largest = tried.at(-1);
  const lead = largest
    ? `No tested change removes this, not even ${fixCandidateText(largest)}.`
    : 'The simulator has no fix for this.';
  return sentences(lead, advice);
};

/**
 * Groups the risks into those that follow from what is known, and those that depend on an assumption. In an import,
 * losses of two hosts are a separate group, so that everything the files show comes first. Made-up parts are questions
 * instead, and some losses are footnotes.
 */
export const groupedRisks = (analysis: Analysis): Record<'known' | 'double' | 'assumed', Risk[]> => {
  const points = analysis.weakPoints.filter((it) => footnoteOf(analysis, it) === null);
  const certain = points.filter(({ origin }) => origin !== 'assumed');
  return {
    known: certain.filter((it) => isSingle(it) || !analysis.imported),
    double: certain.filter((it) => !isSingle(it) && analysis.imported),
    assumed: points.filter(({ origin, kind }) => origin === 'assumed' && !isMadeUp(kind)),
  };
};

/** Returns the weaknesses that the files show, but that no fix for a single failure covers. */
export const otherWeaknesses = (analysis: Analysis): ImportEvidence[] => {
  const { imported, weakPoints, capacities = [] } = analysis;
  const foundFixes = weakPoints.flatMap(
    ({ kind, remedy }) => (isSingle({ kind }) && remedy?.found?.fixes) || [],
  );
  const coveredEvidence = new Set(
    foundFixes.map((fix) => fix.kind === 'mend' && JSON.stringify(fix.evidence)),
  );
  const overloads = capacities.flatMap(({ cluster }) => overloadOf(analysis, cluster) ?? []);
  return [...overloads, ...(imported?.evidence ?? [])].filter(
    (it) => evidenceFixText(it) !== '' && !coveredEvidence.has(JSON.stringify(it)),
  );
};

export const moreNodes = (name: string, length: number): Change[] =>
  Array.from({ length }, () => ({ kind: 'oneMoreNode', name }));

export const fixFor = (evidence: ImportEvidence): FixCandidate =>
  evidence.topic === 'overloaded'
    ? { repairs: false, changes: moreNodes(evidence.cluster!, evidence.count!) }
    : { repairs: false, changes: [], fixes: [{ kind: 'mend', evidence }] };
