/**
 * Finds the cheapest hardware and backups that achieve a goal. It tries them in the order of their price, and the one that
 * it returns has been played in full.
 */
import type { HardwareDesign } from './hardware-design.ts';
import { type ProtectionSet, EXTRAS, PURCHASES } from './protection.ts';
import { type FailureKind, isEveryday } from '../../../simulation/domain/failures/strike.ts';
import { type Shortfall, type Goal, shortfallIn, smallerFirst, easedFor } from './goals.ts';
import { mainSiteOf } from '../../../simulation/what-if/changes/backups.ts';
import type { PlayCache } from './play-cache.ts';
import { type Work } from './play-cache.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { remembered } from '../../../lib/remembered.ts';
import { failuresChangedBy, causesOf } from '../../risks/worker/table/fixes.ts';
import { type ProtectionKind, canEnd } from '../../../simulation/domain/replay/changes.ts';
import type { Cell } from '../../../simulation/domain/failures/outcome.ts';

/** `sets` are the combinations of backups that are still to try. */
type Contender = { design: HardwareDesign; sets?: ProtectionSet[]; misses: number; hasCopies?: true };

/** The disasters in which designs of one kind have fallen short, and the design on which single purchases are tried for them. */
type Troubles = { design: HardwareDesign; shortfalls: Map<FailureKind, Shortfall> };

/** A design that has looked promising and fallen short this often is given up. */
const MAX_MISSES = 6;

/** What a disaster does depends on where the copies and the spare hosts are, and hardly on the size of the main hosts. */
const kindOf = ({ setup }: HardwareDesign): string => {
  const { hosts, arrays, clusters, vms, servers } = setup;
  const away = hosts.filter(({ site }) => site !== mainSiteOf(setup));
  const isStretched = clusters.some(({ nodes }) => away.some(({ name }) => nodes.includes(name)));
  return JSON.stringify([
    (isStretched ? hosts : away).map(({ site, ramMB, logicalCpus }) => [site, ramMB, logicalCpus]),
    isStretched ? clusters : clusters.length > 0,
    [
      ...new Set(
        arrays.map(({ site, pool, model, replication }) =>
          [site, Boolean(pool), model, replication?.kind].join(),
        ),
      ),
    ],
    Array.from(
      Map.groupBy(vms, ({ replica }) => replica?.frequencySeconds),
      ([seconds, { length }]) => [seconds, length],
    ),
    servers,
  ]);
};

const isOfCapacity = ({ misses }: Cell): boolean => misses.load && !misses.downtime && !misses.lostWork;

class Search {
  /** By failure, the smallest shortfall of any design that has come that far. */
  readonly nearest = new Map<FailureKind, Shortfall>();
  readonly #goal: Goal;
  readonly #cache: PlayCache;
  readonly #troubles = new Map<string | HardwareDesign, Troubles>();
  readonly #kinds = new Map<HardwareDesign, string>();

  #isAllInDomain = true;
  #isHopeless = false;

  constructor(goal: Goal, cache: PlayCache) {
    [this.#goal, this.#cache] = [goal, cache];
  }

  *#shortfallOf(setup: Scenario, failure: FailureKind): Work<Shortfall | null> {
    const found = shortfallIn(this.#goal, failure, yield* this.#cache.played(setup, failure));
    const known = this.nearest.get(failure);
    if (found && (!known || smallerFirst(found, known) < 0)) this.nearest.set(failure, found);
    return found;
  }

  *#firstShortfallOf(setup: Scenario): Work<Shortfall | null> {
    for (const failure of this.#goal.failures) {
      const found = yield* this.#shortfallOf(setup, failure);
      if (found) return found;
    }
    return null;
  }

  #troublesOf(design: HardwareDesign): Troubles {
    const kind = this.#troubles.has(design) ? design : remembered(this.#kinds, design, kindOf);
    return remembered(this.#troubles, kind, () => ({ design, shortfalls: new Map() }));
  }

  /** Each service uses one copy, so a combination can only do what one of its purchases does alone, with all extras. */
  *#isPromising({ design, shortfalls }: Troubles, { kinds }: ProtectionSet): Work<boolean> {
    for (const [failure, first] of shortfalls) {
      const useful = kinds.filter((kind) =>
        first.waitsForHosts ? kind === 'provider' : failuresChangedBy(kind).includes(failure),
      );
      if (first.waitsForHosts && useful.length === 0) return false;
      let short: Set<string> | undefined;
      for (const single of useful.length > 0 ? useful.map((kind) => [kind]) : [[]]) {
        const found = yield* this.#shortfallOf(design.protectedBy([...single, ...EXTRAS]), failure);
        const services = new Set(found?.cells.flatMap((it) => (isOfCapacity(it) ? [] : it.service)));
        if (found?.losesData) services.add('');
        short = short?.intersection(services) ?? services;
        if (short.size === 0) break;
      }
      if (short!.size > 0) return false;
    }
    return true;
  }

  /** The work that ransomware costs depends on the backups alone. If no purchase saves it here, none does on other hosts. */
  *#isBeyondBackups(design: HardwareDesign, first: Shortfall): Work<boolean> {
    const losingIn = (found: Shortfall | null) =>
      new Set(found?.cells.flatMap(({ misses, service }) => (misses.lostWork ? service : [])));
    let losing = losingIn(first.failure === 'ransomware' && this.#isAllInDomain ? first : null);
    for (const kind of PURCHASES.filter((it) => failuresChangedBy(it).includes('ransomware')).toReversed())
      if (losing.size > 0)
        losing = losing.intersection(
          losingIn(yield* this.#shortfallOf(design.protectedBy([kind, ...EXTRAS]), 'ransomware')),
        );
    return losing.size > 0;
  }

  *#extraFor(
    design: HardwareDesign,
    kinds: readonly ProtectionKind[],
    before: Shortfall,
  ): Work<ProtectionKind | null> {
    const { failure, cells, losesData } = before;
    const causes = new Set([...cells.flatMap(causesOf), ...(losesData ? ['noCopy'] : [])]);
    for (const kind of EXTRAS) {
      const fits =
        !kinds.includes(kind) &&
        failuresChangedBy(kind).includes(failure) &&
        causes.values().some((it) => canEnd(kind, it));
      const after = fits && (yield* this.#shortfallOf(design.protectedBy([...kinds, kind]), failure));
      if (after === null || (after && smallerFirst(after, before) < 0)) return kind;
    }
    return null;
  }

  /** Returns the setup with the extras that it needs. Otherwise it notes what is left to try. */
  *#attempt(contender: Contender, set: ProtectionSet): Work<Scenario | null> {
    const [{ design }, kinds] = [contender, [...set.kinds]];
    while (yield* this.#isPromising(this.#troublesOf(design), set)) {
      const setup = design.protectedBy(kinds);
      const found = yield* this.#firstShortfallOf(setup);
      if (!found) return setup;
      const isOfHardware = isEveryday(found.failure) || found.cells.some(isOfCapacity);
      const troubles = this.#troublesOf(design);
      if (!isOfHardware && !troubles.shortfalls.has(found.failure)) {
        if (troubles.shortfalls.size === 0) troubles.design = design;
        troubles.shortfalls.set(found.failure, found);
        this.#isHopeless = yield* this.#isBeyondBackups(design, found);
        if (this.#isHopeless) break;
        continue;
      }
      const extra = yield* this.#extraFor(design, kinds, found);
      if (extra) kinds.push(extra);
      else {
        contender.misses += isOfHardware ? MAX_MISSES : 1;
        // The other design of its kind has misled.
        if (troubles.design !== design) this.#troubles.set(design, { design, shortfalls: new Map() });
        break;
      }
    }
    return null;
  }

  *cheapestOf(
    designs: readonly HardwareDesign[],
    isAllowed: (design: HardwareDesign) => boolean,
  ): Work<Scenario | null> {
    const contendersOf = (some: readonly HardwareDesign[]) =>
      some.filter(isAllowed).map((design): Contender => ({ design, misses: 0 }));
    const priceOf = ({ design, sets }: Contender) => design.price + (sets?.[0].price ?? 0);
    let open = contendersOf(designs);
    this.#isAllInDomain = designs.every(({ setup }) =>
      setup.hosts.every(({ inDomain }) => inDomain !== false),
    );
    while (open.length > 0 && !this.#isHopeless) {
      const next = open.reduce((a, b) => (priceOf(b) < priceOf(a) ? b : a));
      if (next.sets) {
        const setup = yield* this.#attempt(next, next.sets.shift()!);
        if (setup) return setup;
        if (!next.hasCopies) open.push(...contendersOf(yield* next.design.withCopies()));
        next.hasCopies = true;
      } else next.sets = [...next.design.protectionSets()];
      if (next.sets.length === 0 || next.misses >= MAX_MISSES) open = open.filter((it) => it !== next);
    }
    return null;
  }
}

export type Sought = { designs: readonly HardwareDesign[]; isAllowed: (design: HardwareDesign) => boolean };

export function* cheapestFor(
  goal: Goal,
  { designs, isAllowed }: Sought,
  cache: PlayCache,
): Work<Scenario | null> {
  return yield* new Search(goal, cache).cheapestOf(designs, isAllowed);
}

/** Each round eases at least one service in one failure. */
const MAX_ROUNDS = 24;

/** If nothing achieves the goal, this eases it in the failure at which the best designs have stopped, and searches again. */
export function* closestTo(
  wanted: Goal,
  { designs, isAllowed }: Sought,
  cache: PlayCache,
): Work<{ setup: Scenario; isMet: boolean } | null> {
  let goal = wanted;
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    const search = new Search(goal, cache);
    const setup = yield* search.cheapestOf(designs, isAllowed);
    if (setup) return { setup, isMet: goal === wanted };
    const last = goal.failures.findLast((failure) => search.nearest.has(failure));
    if (!last) break;
    goal = easedFor(goal, search.nearest.get(last)!);
  }
  return null;
}
