/** The facts that decide a result of Risks, as questions about each assumption, with what to export instead of answering. */
import type { Assumption, AssumptionTopic } from '../../../simulation/domain/import/assumptions.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { playedOf, staysDown, type Analysis, type CaseKind } from './analysis.ts';
import { decidingIn, evidenceOf } from './origins.ts';
import { stayDownText } from './text.ts';
import { assumedHostsText, SETTLED_BY } from '../../inventory-facts/model/catalog.ts';

export const COLLECT_AGAIN = 'Run the collector again when all nodes respond.';

export const doubtText = (assumption: Assumption): string =>
  SETTLED_BY.get(assumption.topic)?.lacks?.(assumption) ?? '';

export const hintText = (assumption: Assumption, analysis: Analysis): string => {
  const [asking, cluster] = [SETTLED_BY.get(assumption.topic), assumption.cluster ?? null];
  const isHyperV = evidenceOf(analysis, cluster, 'vmware', 'other-platform').length === 0;
  if (!isHyperV || !asking?.onHyperV) return asking?.hint?.(assumption) ?? '';
  return evidenceOf(analysis, cluster, 'silent').length > 0 ? COLLECT_AGAIN : asking.onHyperV;
};

export const questionText = (assumption: Assumption): string => {
  const asking = SETTLED_BY.get(assumption.topic);
  return asking?.asks?.(assumption) ?? asking?.row.question ?? '';
};

/** Returns a sentence such as "2 hosts of 128 GB would do." Options may find cheaper ones. */
export const proposalText = (assumption: Assumption): string => `${assumedHostsText(assumption)} would do.`;

/** Without `takesNo`, the hint says what to do instead of answering No. */
export type OpenQuestion = { assumption: Assumption; text: string; hint: string; takesNo: boolean };

/** Whether an import makes this part up entirely. Its loss is not a risk until the user confirms the part. */
export const isMadeUp = (kind: CaseKind): kind is 'array' | 'site' => kind === 'array' || kind === 'site';

const ifSoText = (analysis: Analysis, topic: AssumptionTopic): string => {
  const lost = playedOf(analysis, ({ kind }) => isMadeUp(kind) && kind === topic).map(({ cell }) =>
    cell.machines.filter(staysDown),
  );
  const [largest = []] = lost.toSorted((a, b) => b.length - a.length);
  const loss = topic === 'site' ? 'a fire' : 'the loss of an array';
  return largest.length === 0 ? '' : `If so, ${stayDownText(largest.map(({ name }) => name))} after ${loss}.`;
};

/**
 * Returns the open questions, starting with those that decide the loss of a host. None concerns a part whose loss is
 * not played.
 */
export const questionsOf = (analysis: Analysis): OpenQuestion[] => {
  const topicOrder = [...SETTLED_BY].flatMap(([topic, { hint }]) => (hint ? topic : []));
  const kinds = new Set(analysis.cases.map(({ kind }) => kind));
  const isOnNfs = (cluster: string | null) =>
    evidenceOf(analysis, cluster, 'vmware').length > 0 &&
    evidenceOf(analysis, cluster, 'checked').some(({ notChecked }) => notChecked?.includes('paths'));
  const matters = (it: Assumption) => {
    if (it.topic === 'array' || it.topic === 'site') return kinds.has(it.topic);
    if (it.topic === 'paths')
      return (
        !isOnNfs(it.cluster ?? null) &&
        analysis.cases.some(({ kind, cluster }) => kind === 'path' && (it.cluster ?? cluster) === cluster)
      );
    return (
      it.topic !== 'witness' ||
      kinds.has('pair') ||
      decidingIn(analysis, { kind: 'host', cluster: it.cluster ?? null, hosts: [] }).includes(it)
    );
  };
  const hasHint = ({ topic, cluster }: Assumption) =>
    topic !== 'paths' || evidenceOf(analysis, cluster ?? null, 'vmware').length > 0;
  return (analysis.imported?.assumptions ?? [])
    .filter((it) => !it.answered && topicOrder.includes(it.topic) && matters(it))
    .toSorted((a, b) => topicOrder.indexOf(a.topic) - topicOrder.indexOf(b.topic))
    .map((assumption) => ({
      assumption,
      text: questionText(assumption),
      hint: sentences(
        ifSoText(analysis, assumption.topic),
        assumption.topic === 'drives' && `If not, ${stayDownText(assumption.vms ?? [])} with the host.`,
        !SETTLED_BY.get(assumption.topic)!.takesNo && 'If not, import again with more data.',
        hasHint(assumption) && hintText(assumption, analysis),
      ),
      takesNo: SETTLED_BY.get(assumption.topic)!.takesNo === true,
    }));
};
