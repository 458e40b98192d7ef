/** The headline while nodes with forced quorum run beside nodes with quorum, and for a while after they took over. */
import { sentences } from '../../domain/diagnosis/wording.ts';
import type { ComponentId } from '../../domain/ids.ts';
import { listed } from '../../domain/text/listed.ts';
import { MINUTE } from '../../domain/units.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import type { Headline } from './headline.ts';

const SHOWN_MS = 30 * MINUTE;

export const withTwoClusters = (usual: Headline, { tables, facts, at }: DatacenterState): Headline => {
  const nameOf = nameOfIn(tables);
  const side = (id: ComponentId) => listed(tables.components.get(id)?.members.map(nameOf) ?? []);
  for (const { name, forced, component } of tables.clusters.values())
    if (forced && component && forced !== component)
      return {
        tone: 'error',
        sentence: `${name} is running as two clusters.`,
        detail: sentences(
          `Quorum was forced on ${side(forced)}, while the cluster runs on ${side(component)}.`,
          'Stop the cluster service on the forced side before the connection returns.',
          usual.tone === 'error' && usual.sentence,
        ),
      };
  // A later fault is the news.
  const met = facts.findLast(
    (it) => it.kind === 'yieldsToForced' || it.kind === 'faultInjected' || at - it.at > SHOWN_MS,
  );
  if (met?.kind !== 'yieldsToForced' || at - met.at > SHOWN_MS) return usual;
  const sentence = `${nameOf(met.ids.cluster!)} ran as two clusters.`;
  const outcome = 'When they met, the nodes with quorum stopped, and the forced side took over.';
  if (usual.tone === 'error' || usual.tone === 'busy')
    return { ...usual, detail: sentences(sentence, outcome, usual.detail) };
  return {
    tone: 'warning',
    importance: 'outage',
    sentence,
    detail: outcome,
  };
};
