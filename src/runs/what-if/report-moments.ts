/** Chooses the few events that tell what happened in a period. */
import { causeOf } from '../../domain/outages/causes.ts';
import { factSentence, type NameOf } from '../../domain/outages/fact-text.ts';
import { FACTS, type Fact, type FactName } from '../../domain/facts.ts';
import type { FactId } from '../../domain/ids.ts';
import type { MachineDowntime, Moment, Report } from '../../domain/outages/report.ts';
import { chainOf, factOf } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { nameIn } from '../../engine/checks/names.ts';

/** More would not leave room for 16 virtual machines on the page. */
const MOST_EVENTS = 8;
const MOST_EARLIER = 3;

const RANKS: Partial<Record<FactName, number>> = {
  quorumLost: 1,
  siteFailedOver: 0,
  siteFailoverFailed: 0,
  copyMadeWritable: 0,
  twoTruthsBegan: 0,
  twoTruthsEnded: 0,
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
    .flatMap(({ name, lastBackAt: at, deleted }) => (at === null || deleted ? [] : { name, at }))
    .toSorted((a, b) => a.at - b.at);
  if (back.length < 2) return back.map(({ name, at }) => ({ at, text: `${name} was available again` }));
  const [first, last] = [back[0], back.at(-1)!];
  return [
    { at: first.at, text: `${first.name} was available again` },
    {
      at: last.at,
      text: `${last.name} was available again, as the last of ${back.length}${back.length < machines.length ? ' that came back' : ''}`,
    },
  ];
};

/** Something that was already wrong when the period began. `fact` is its first cause, or 0 if it has none. */
export type Earlier = Moment & { fact: FactId };

/** Returns the faults that are in effect and the nodes that are down without one, the latest first. */
export const earlierIn = (world: World): Earlier[] => {
  const nameOf = nameIn(world);
  const faults = Object.values(world.faults).flatMap(({ because }) => factOf(world.history, because) ?? []);
  const ofFaults = faults.map((fact) => ({
    at: fact.at,
    fact: fact.id,
    text: `${causeOf([fact], nameOf)!.sentence}, and this had not been repaired when the period began`,
  }));
  const ofNodes = Object.values(world.nodes).flatMap(({ name, phase }) => {
    if (phase.kind !== 'stopped') return [];
    const fact = chainOf(world.history, phase.because).at(0)?.id ?? 0;
    const text = `${name} left the cluster, and was still down when the period began`;
    return faults.some(({ id }) => id === fact) ? [] : [{ at: phase.since, fact, text }];
  });
  return [...ofFaults, ...ofNodes].filter(({ at }) => at < world.now).toSorted((a, b) => b.at - a.at);
};

type Sources = {
  roots: readonly Fact[];
  notable: readonly Fact[];
  earlier: readonly Earlier[];
  machines: readonly MachineDowntime[];
};

/** The first causes of outages are chosen before any other event. */
export const momentsOf = (
  { roots, notable, earlier, machines }: Sources,
  nameOf: NameOf,
): Pick<Report, 'moments' | 'moreMoments'> => {
  const ranked = [...roots, ...notable.toSorted((a, b) => rankOf(a)! - rankOf(b)!)];
  const facts = [...new Map(ranked.map((fact) => [fact.id, fact])).values()];
  const before = earlier.filter(({ fact }) => !roots.some(({ id }) => id === fact));
  const standing = before.slice(0, MOST_EARLIER).map(({ at, text }) => ({ at, text }));
  const chosen = facts
    .slice(0, MOST_EVENTS - standing.length)
    .toSorted((a, b) => a.id - b.id)
    .map((fact) => ({
      at: fact.at,
      text: fact.kind === 'faultInjected' ? causeOf([fact], nameOf)!.sentence : factSentence(fact, nameOf),
    }));
  return {
    moments: [...standing, ...chosen, ...returnsOf(machines)].toSorted((a, b) => a.at - b.at),
    moreMoments: facts.length + before.length - chosen.length - standing.length,
  };
};
