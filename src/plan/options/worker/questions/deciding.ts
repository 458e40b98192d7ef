/**
 * Finds the facts for which an answer changes the order. A trial costs about as much as a third of the table, so answers
 * are tried together: if neither the costliest answers to some facts nor the cheapest change the order, no answers
 * between them do. That also finds facts that decide only in combination.
 */
import { rowOf } from '../../../inventory-facts/model/catalog.ts';
import type { Answer, Answers, OpenFact } from '../../../inventory-facts/model/fact.ts';

export type Extreme = 'cheapest' | 'costliest';

export const extremeOf = ({ key, plausible }: OpenFact, which: Extreme): Answer =>
  plausible.at((which === 'costliest') === !rowOf(key)?.saves ? -1 : 0)!;

export const answersOf = (facts: readonly OpenFact[], answerTo: (asked: OpenFact) => Answer): Answers =>
  Object.fromEntries(facts.map((it) => [it.key, answerTo(it)]));

type Changes = (facts: readonly OpenFact[]) => Promise<boolean>;

/** Returns some of `facts` that change the order together with `fixed`, and of which none can be left out. */
const fewest = async (
  facts: readonly OpenFact[],
  changes: Changes,
  fixed: readonly OpenFact[] = [],
): Promise<OpenFact[]> => {
  if (facts.length === 1) return [...facts];
  const halves = [facts.slice(0, facts.length >> 1), facts.slice(facts.length >> 1)];
  for (const half of halves) if (await changes([...fixed, ...half])) return fewest(half, changes, fixed);
  const first = await fewest(halves[0], changes, [...fixed, ...halves[1]]);
  return [...first, ...(await fewest(halves[1], changes, [...fixed, ...first]))];
};

/** `with`: the facts without whose answers it changes nothing. `at`: the side on which the order changes. */
export type DecidingFact = { fact: OpenFact; at: Extreme; with: OpenFact[] };

export type DecidingSearch = {
  changesOrder: (answers: Answers) => Promise<boolean>;
  isLikely: (candidate: OpenFact) => boolean;
};

export const decidingAmong = async (
  facts: readonly OpenFact[],
  { changesOrder, isLikely }: DecidingSearch,
): Promise<DecidingFact[]> => {
  const found: DecidingFact[] = [];
  const left = () => facts.filter((candidate) => !found.some((it) => it.fact === candidate));
  for (const at of ['costliest', 'cheapest'] as const) {
    const changes: Changes = (some) => changesOrder(answersOf(some, (it) => extremeOf(it, at)));
    // The answer that is assumed anyway is unlikely to change anything.
    for (const candidate of left().filter((it) => isLikely(it) && isOther(it, at)))
      if (await changes([candidate])) found.push({ fact: candidate, at, with: [] });
    while (left().length > 0 && (await changes(left()))) {
      const some = await fewest(left(), changes);
      found.push(
        ...some.map((candidate) => ({ fact: candidate, at, with: some.filter((it) => it !== candidate) })),
      );
    }
  }
  // Options have no order, so those between the first and the last are tried one by one.
  for (const candidate of left().filter((it) => 'options' in it))
    for (const value of candidate.plausible.slice(1, -1))
      if (left().includes(candidate) && (await changesOrder({ [candidate.key]: value })))
        found.push({ fact: candidate, at: 'costliest', with: [] });
  return found;
};

/** The answer that confirms the assumption. */
export const expectedOf = (assumed: OpenFact): Answer =>
  'options' in assumed ? assumed.plausible[0] : assumed.suggestion;

const isOther = (assumed: OpenFact, at: Extreme): boolean =>
  extremeOf(assumed, at) !== expectedOf(assumed) &&
  (at === 'costliest' || rowOf(assumed.key)?.saves === true);
