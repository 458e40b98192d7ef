/**
 * Whether each cluster of an import survives the loss of a host. A verdict contains only what follows from the files
 * and the user's answers, so it does not depend on assumptions. What the simulation shows beyond that is in
 * `ifAssumed`.
 */
import { staysDown, type Analysis } from './analysis.ts';
import { verdictScopeOf, type VerdictScope } from './gaps.ts';
import { hasChanges } from './origins.ts';
import { stayDownText } from './text.ts';
import {
  briefOf,
  combineStatements,
  type VerdictAnswer,
  type ClusterVerdict,
  type VerdictStatement,
} from './verdicts/statements.ts';
import { hostCases } from './verdicts/host-losses.ts';
import { onHyperV } from './verdicts/on-hyper-v.ts';
import { verdictOnVmware } from './verdicts/on-vmware.ts';

const ofStandAlone = (scope: VerdictScope): VerdictStatement => {
  const down = hostCases(scope).played.flatMap(({ cell }) =>
    cell.machines.filter(staysDown).map(({ name }) => name),
  );
  return down.length === 0
    ? { survives: null, text: 'No virtual machine is running.' }
    : { survives: false, text: `No cluster restarts their machines: ${stayDownText(down)} with the host.` };
};

export const clusterNameIn = (analysis: Analysis, cluster: string): string =>
  hasChanges(analysis, cluster) ? `${cluster} with your changes` : cluster;

export type VerdictInParts = ClusterVerdict & Pick<VerdictAnswer, 'parts'>;

/** Empty unless the datacenter was imported. */
export const verdictsInParts = (analysis: Analysis): VerdictInParts[] => {
  const clusters = analysis.imported
    ? [...new Set(analysis.cases.flatMap(({ kind, cluster }) => (kind === 'host' ? [cluster] : [])))]
    : [];
  return clusters.flatMap((cluster): VerdictInParts[] => {
    const scope = verdictScopeOf(analysis, cluster);
    const isAsItIs = !analysis.imported!.isChanged && !hasChanges(analysis, cluster);
    const verdict = (
      answers: ClusterVerdict['answers'],
      title: string,
      { survives, isOnlyShort, text, ifAssumed, parts }: VerdictAnswer,
    ) => ({
      cluster,
      answers,
      title,
      survives,
      ...(isOnlyShort && { isOnlyShort }),
      text,
      ifAssumed,
      isAsItIs,
      parts,
    });
    if (cluster === null)
      return [
        verdict('as-is', 'Stand-alone hosts', {
          ...combineStatements([ofStandAlone(scope)], [], []),
          ifAssumed: '',
        }),
      ];
    const today = scope.shown('vmware', 'other-platform').at(0);
    const [name, isTried] = [clusterNameIn(analysis, cluster), hasChanges(analysis, cluster)];
    if (today === undefined)
      return [verdict('as-is', clusters.length > 1 || isTried ? name : '', onHyperV(scope))];
    const second = onHyperV(scope, today.topic === 'vmware');
    const moved = verdict('on-hyper-v', `${name}${isTried ? ',' : ''} on Hyper-V`, second);
    if (today.topic !== 'vmware') return [moved];
    const first = verdictOnVmware(scope, today);
    const title = `${name}${isTried ? ',' : isAsItIs ? ' as it is,' : ''} on VMware`;
    return [verdict('as-is', title, first), { ...moved, brief: briefOf(second, first) }];
  });
};

export const verdictsOf = (analysis: Analysis): ClusterVerdict[] =>
  verdictsInParts(analysis).map((inParts) => {
    const { parts: _, ...verdict } = inParts;
    return verdict;
  });

/** Warns that the datacenter was changed since the import, so the verdicts are not about the real cluster. */
export const changedText = ({ imported }: Analysis): string =>
  imported?.isChanged
    ? 'This follows from what was done in the simulation since the import, not from your files alone.'
    : '';

export const verdictText = ({ title, text }: ClusterVerdict): string => (title ? `${title}: ${text}` : text);
