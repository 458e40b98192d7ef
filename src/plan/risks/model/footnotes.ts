/**
 * Losses that are only footnotes, because they are no news to the owner of an imported cluster: no design of that size
 * survives them, or an answer implies them.
 */
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { Analysis, Survey, Risk } from './analysis.ts';
import { isMadeUp } from './in-risks.ts';
import { anyOf, stayDownText } from './text.ts';

type Footnote = 'two-hosts' | 'three-nodes' | 'answered';

/** No other change helps if the only array or site is lost. */
const WITH_REPLICA = 'With Hyper-V Replica in another site, an administrator could fail them over.';

/** Counts the hosts of a cluster. Hosts that are down count too, because their repair is a remedy. */
const sizeOf = ({ cases, imported }: Survey, cluster: string): number =>
  new Set([
    ...cases.flatMap((it) => (it.kind === 'host' && it.cluster === cluster ? it.hosts : [])),
    ...imported!.idle.flatMap((it) => (it.cluster === cluster ? it.host : [])),
  ]).size;

export const footnoteOf = (survey: Survey, { kind, origin, worst, reasons }: Risk): Footnote | null => {
  const { cluster } = survey.cases[worst];
  if (isMadeUp(kind) && origin === 'answers') return 'answered';
  if (!survey.imported || cluster === null || (kind !== 'pair' && kind !== 'maintenance')) return null;
  const size = sizeOf(survey, cluster);
  if (size === 2) return 'two-hosts';
  return size === 3 && kind === 'pair' && reasons.every((it) => it.kind === 'votes') ? 'three-nodes' : null;
};

/** Returns one footnote for each kind, however many clusters it concerns. */
export const footnotesOf = (analysis: Analysis): string[] => {
  const { cases, weakPoints } = analysis;
  const points = Map.groupBy(weakPoints, (it) => footnoteOf(analysis, it));
  const ofClusters = (footnote: Footnote, text: string) => {
    const names = new Set(points.get(footnote)?.map(({ worst }) => cases[worst].cluster!));
    return names.size > 0 ? [`${listed([...names], Infinity)}: ${text}`] : [];
  };
  const answered = Array.from(
    Map.groupBy(points.get('answered') ?? [], ({ kind }) => kind).values(),
    (alike) => {
      const subjects = new Set(alike.map(({ worst }) => cases[worst].subject));
      const [largest] = alike.toSorted((a, b) => b.machines.length - a.machines.length);
      return sentences(
        `As your answer implies, ${subjects.size > 1 ? 'up to ' : ''}${stayDownText(largest.machines)} after the loss of ${anyOf([...subjects], 'arrays')}.`,
        largest.remedy?.found ? WITH_REPLICA : largest.remedy?.advice,
      );
    },
  );
  return [
    ...ofClusters(
      'two-hosts',
      'no cluster of two hosts survives the loss of both, or of one while the other is in maintenance.',
    ),
    ...ofClusters(
      'three-nodes',
      'a failover cluster of three nodes has no majority if two are lost at once.',
    ),
    ...answered,
  ];
};
