/** Chooses the few events that tell what happened in a period. */
import { causeOf } from '../../domain/causes.ts';
import { factSentence, type NameOf } from '../../domain/fact-text.ts';
import { FACTS, type Fact, type FactName } from '../../domain/facts.ts';
import type { MachineDowntime, Moment, Report } from '../../domain/report.ts';

/** More would not leave room for 16 virtual machines on the page. */
const MOST_EVENTS = 8;

const RANKS: Partial<Record<FactName, number>> = {
  quorumLost: 1,
  clusterFormed: 1,
  faultInjected: 2,
  faultHealed: 2,
  nodeRemoved: 4,
  quorumKept: 5,
  nodeJoined: 5,
};
const rankOf = ({ kind }: Fact): number | undefined =>
  RANKS[kind] ?? (FACTS[kind].area === 'order' ? 3 : undefined);

export const isNotable = (fact: Fact): boolean => rankOf(fact) !== undefined;

const returnsOf = (machines: readonly MachineDowntime[]): Moment[] => {
  const back = machines
    .flatMap(({ name, lastBackAt: at }) => (at === null ? [] : { name, at }))
    .toSorted((a, b) => a.at - b.at);
  if (back.length < 2) return back.map(({ name, at }) => ({ at, text: `${name} was available again` }));
  const [first, last] = [back[0], back.at(-1)!];
  return [
    { at: first.at, text: `${first.name} was available again` },
    { at: last.at, text: `${last.name} was available again, as the last of ${back.length}` },
  ];
};

type Sources = { roots: readonly Fact[]; notable: readonly Fact[]; machines: readonly MachineDowntime[] };

/** The first causes of outages are chosen before any other event. */
export const momentsOf = (
  { roots, notable, machines }: Sources,
  nameOf: NameOf,
): Pick<Report, 'moments' | 'moreMoments'> => {
  const ranked = [...roots, ...notable.toSorted((a, b) => rankOf(a)! - rankOf(b)!)];
  const facts = [...new Map(ranked.map((fact) => [fact.id, fact])).values()];
  const chosen = facts
    .slice(0, MOST_EVENTS)
    .toSorted((a, b) => a.id - b.id)
    .map((fact) => ({
      at: fact.at,
      text: fact.kind === 'faultInjected' ? causeOf([fact], nameOf)!.sentence : factSentence(fact, nameOf),
    }));
  return {
    moments: [...chosen, ...returnsOf(machines)].toSorted((a, b) => a.at - b.at),
    moreMoments: facts.length - chosen.length,
  };
};
