/**
 * The summary of an import for the page, the report and the command line: one sentence, then a few lines for each
 * cluster.
 */
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import type { EvidenceTopic } from '../../../simulation/domain/import/evidence.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { playedOf, type Analysis } from './analysis.ts';
import { checksOf } from './checks.ts';
import { assumed, verdictScopeOf } from './gaps.ts';
import { isOverloaded, marginsOf, type Margin } from './margin.ts';
import { supportOf } from './support.ts';
import { changedText, clusterNameIn, verdictsOf } from './verdicts.ts';
import { exceptionText } from './verdicts/as-played.ts';
import { playedText } from './verdicts/host-losses.ts';
import type { ClusterVerdict } from './verdicts/statements.ts';

/** `label`: the platform that the line is about; empty if there is only one. */
export type VerdictLine = Pick<ClusterVerdict, 'survives' | 'text' | 'ifAssumed'> & { label: string };

export type ClusterSummary = {
  title: string;
  margin: Margin | null;
  lines: VerdictLine[];
  /** What was and was not checked for a "Survives"; empty without that verdict. */
  checks: string[];
};

const linesOf = ([first, second]: readonly ClusterVerdict[]): VerdictLine[] => {
  const { survives, text, ifAssumed, answers, isAsItIs } = first;
  if (!second) return [{ label: answers === 'as-is' ? '' : 'On Hyper-V', survives, text, ifAssumed }];
  const today = isAsItIs ? 'As it is, on VMware' : 'On VMware';
  const isSameGuess = second.ifAssumed === ifAssumed;
  if (second.brief === '' && isSameGuess)
    return [{ label: `${today}, and on Hyper-V`, survives, text, ifAssumed }];
  return [
    { label: today, survives, text, ifAssumed },
    {
      label: 'On Hyper-V',
      survives: second.survives,
      text: second.brief || 'The same.',
      ifAssumed: isSameGuess ? '' : second.ifAssumed,
    },
  ];
};

/**
 * Adds a processor overload to the first "Survives", and to a leading "Cannot tell". It replaces any survival that is
 * only simulated.
 */
const withOverload = (lines: VerdictLine[], margin: Margin | null): VerdictLine[] => {
  if (!margin || !isOverloaded(margin)) return lines;
  const first = lines.find(({ survives }) => survives);
  return lines.map((it, place) => ({
    ...it,
    text: sentences(
      it.text,
      (it === first || (place === 0 && it.survives === null)) &&
        'The processors that are left cannot carry the load.',
    ),
    ifAssumed: it.ifAssumed.startsWith('Survives') ? '' : it.ifAssumed,
  }));
};

const checkLines = (analysis: Analysis, cluster: string): string[] => {
  const checks = checksOf(analysis, cluster);
  if (checks === null) return [];
  const lists = {
    Checked: checks.checked,
    'Not checked': checks.notChecked,
    'Not in the files': checks.notInFiles,
  };
  return Object.entries(lists).flatMap(([title, all]) =>
    all.length > 0 ? `${title}: ${all.join(', ')}.` : [],
  );
};

/** Empty unless the datacenter was imported. Clusters with the same checks refer to the first of them. */
export const clusterSummaries = (analysis: Analysis): ClusterSummary[] => {
  const margins = marginsOf(analysis);
  const firstWith = new Map<string, string>();
  return Array.from(
    Map.groupBy(verdictsOf(analysis), ({ cluster }) => cluster),
    ([cluster, verdicts]) => {
      const margin = margins.find((it) => it.cluster === cluster) ?? null;
      const lines = withOverload(linesOf(verdicts), margin);
      if (cluster === null) return { title: verdicts[0].title, margin: null, lines, checks: [] };
      const own = lines.some(({ survives }) => survives) ? checkLines(analysis, cluster) : [];
      const first = firstWith.get(own.join());
      if (own.length > 0 && first === undefined) firstWith.set(own.join(), cluster);
      return {
        title: clusterNameIn(analysis, cluster),
        margin,
        lines,
        checks: first === undefined ? own : [`Checked and not checked: as for ${first}.`],
      };
    },
  );
};

/** Returns one sentence for each version that the hosts run, with its clusters, ordered by the end of support. */
export const supportLines = (analysis: Analysis): string[] => {
  const clusters = new Set(analysis.cases.flatMap(({ kind, cluster }) => (kind === 'host' ? [cluster] : [])));
  const all = [...clusters]
    .flatMap((cluster) =>
      supportOf(analysis, cluster).map((it) => ({ ...it, name: cluster ?? 'stand-alone hosts' })),
    )
    .toSorted((a, b) => Number(a.endsOn > b.endsOn) - Number(a.endsOn < b.endsOn));
  return Array.from(
    Map.groupBy(all, ({ text }) => text),
    ([text, own]) =>
      clusters.size > 1
        ? `${text} It runs in ${listed([...new Set(own.map(({ name }) => name))], Infinity)}.`
        : text,
  );
};

/**
 * The faults that a verdict names although they need not decide it. Settings, such as admission control, are not among
 * them.
 */
const WEAKNESSES: Partial<Record<EvidenceTopic, string>> = {
  'dead-path': 'a dead storage path',
  'one-path': 'a host without a second storage path or adapter',
  'one-uplink': 'a virtual switch without a second working adapter',
  'network-down': 'a cluster network that is not up',
  'drive-unhealthy': 'a drive that is not healthy',
  'volume-unhealthy': 'a volume that is not healthy',
  'witness-failed': 'a failed witness',
  'witness-inside': 'a witness that depends on a node',
};

const verb = (names: readonly string[], one: string, several: string): string =>
  `${listed(names)} ${names.length === 1 ? one : several}`;

/**
 * Summarizes all verdicts. For a cluster with two, the first counts, and the second is added if it is worse for any
 * cluster.
 */
export const verdictSentences = (analysis: Analysis, verdicts = verdictsOf(analysis)): string[] => {
  const hosts = analysis.cases.filter(({ kind }) => kind === 'host').length;
  const played = playedOf(analysis, ({ kind }) => kind === 'host').length;
  if (played < hosts) return [playedText(played, hosts)];
  const first = Array.from(Map.groupBy(verdicts, ({ cluster }) => cluster).values(), ([one]) => one);
  const clusters = first.filter(({ cluster }) => cluster !== null);
  const overloaded = new Set(marginsOf(analysis).flatMap((it) => (isOverloaded(it) ? it.cluster : [])));
  const namesOf = (isWanted: (one: ClusterVerdict) => boolean) =>
    clusters
      .filter(isWanted)
      .map(
        ({ cluster, answers }) =>
          `${clusterNameIn(analysis, cluster!)}${answers === 'as-is' ? '' : ' on Hyper-V'}`,
      );
  const [no, open] = [false, null].map((is) => namesOf((it) => it.survives === is && !it.isOnlyShort));
  const short = namesOf((it) => it.isOnlyShort === true);
  const exceptionOf = ({ survives, cluster }: ClusterVerdict) =>
    survives ? exceptionText(verdictScopeOf(analysis, cluster)) : '';
  const [slow, yes] = [true, false].map((is) =>
    namesOf((it) => it.survives === true && overloaded.has(it.cluster!) === is && !exceptionOf(it)),
  );
  const partly = clusters
    .filter(exceptionOf)
    .map((one) => `${namesOf((it) => it === one)[0]} survives the loss of a host${exceptionOf(one)}.`);
  const busy = namesOf(
    (it) =>
      overloaded.has(it.cluster!) &&
      (it.survives === null || it.isOnlyShort === true || exceptionOf(it) !== ''),
  );
  const weak = Object.entries(WEAKNESSES).flatMap(([topic, what]) => {
    const names = namesOf(({ cluster }) =>
      analysis.imported!.evidence.some((it) => it.cluster === cluster && it.topic === topic),
    );
    return names.length > 0 ? `${what} in ${listed(names)}` : [];
  });
  const lostOnHyperV = clusters.filter((one) =>
    verdicts.some((it) => it !== one && it.cluster === one.cluster && it.survives === false),
  );
  const withoutVsan = verdicts.flatMap((it) =>
    it.survives &&
    !exceptionOf(it) &&
    !overloaded.has(it.cluster!) &&
    assumed(verdictScopeOf(analysis, it.cluster), 'vsan').length > 0
      ? it.cluster!
      : [],
  );
  const isWorse = lostOnHyperV.some((it) => it.survives !== false || it.isOnlyShort);
  return [
    no.length > 0 && `${verb(no, 'does', 'do')} not survive the loss of a host.`,
    short.length > 0 && `${verb(short, 'is', 'are')} short of memory after the loss of a host.`,
    slow.length > 0 &&
      `${verb(slow, 'survives', 'survive')} the loss of a host, but with overloaded processors.`,
    open.length > 0 &&
      `${analysis.imported!.isChanged ? 'Cannot' : 'The files cannot'} tell whether ${verb(open, 'survives', 'survive')} the loss of a host.`,
    ...partly,
    busy.length > 0 && `The processors that are left in ${listed(busy)} cannot carry the load.`,
    yes.length > 0 && `${verb(yes, 'survives', 'survive')} the loss of a host.`,
    isWorse && `On Hyper-V, ${listed(lostOnHyperV.map((it) => it.cluster!))} would not survive it.`,
    withoutVsan.length > 0 && `On Hyper-V, with vSAN replaced, ${listed(withoutVsan)} would survive it.`,
    clusters.length === 0 && 'The files have no cluster, so nothing fails over.',
    no.length + short.length === 0 && weak.length > 0 && `The files show ${weak.join('; ')}.`,
    changedText(analysis),
  ].flatMap((text) => text || []);
};

export const verdictsSummary = (analysis: Analysis, verdicts?: ClusterVerdict[]): string =>
  sentences(...verdictSentences(analysis, verdicts));
