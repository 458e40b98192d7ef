/** Plays today's setup, and finds the suggestions. */
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { PlayCache, type Work } from './play-cache.ts';
import { BuildCache } from './new-designs.ts';
import {
  type SuggestionKey,
  type Suggestions,
  type PlanOption,
  type OwnOptions,
  ownKeyOf,
} from '../model/option.ts';
import { Biller } from '../../bill/worker/biller.ts';
import { renewalOf } from '../../bill/worker/vmware.ts';
import { rowsOf } from '../../../simulation/domain/failures/rows.ts';
import { type DesignTools, DesignList } from './designs.ts';
import type { HardwareDesign } from './hardware-design.ts';
import { describedOption, withAllResults, withResult } from './describe/option.ts';
import { COLUMN_NAMES, todayOf } from '../../../simulation/domain/targets/options.ts';
import { same } from '../../../lib/same.ts';
import { type Sought, closestTo, cheapestFor } from './search.ts';
import { SUGGESTION_GOALS } from './goals.ts';
import { type OptionComparison, compareOptions, meetsAll } from '../model/comparison.ts';
import { FAILURE_KINDS } from '../../../simulation/domain/failures/strike.ts';
import { setupOfOption } from '../../../simulation/replay/setup/option.ts';
import { runToCompletion } from '../../../lib/slices.ts';

/** `onlyDeciding` leaves out the columns that cannot be recommended. */
export type SuggestionsJob = { setup: Scenario; onlyDeciding?: boolean };

type Caches = { cache: PlayCache; builds: BuildCache };

const ORDER: readonly SuggestionKey[] = ['wayBack', 'everyday', 'all', 'critical', 'stay'];

const factsOf = ({ today, baseline }: Biller): Omit<Suggestions, 'options'> => {
  const { pricing, owned, imported, isProposed, vmware, listPrice } = baseline;
  const { perYear, isQuoted } = renewalOf(baseline);
  const hasStorage = !isProposed && owned?.arrays.some(({ holds }) => holds === 'machines');
  return {
    name: today.name,
    currency: pricing.money.currency,
    years: pricing.money.termYears,
    growthPercent: pricing.money.growthPercent,
    hasTargets: rowsOf(today).some(({ hasTargets }) => hasTargets),
    isOwned: owned !== undefined,
    isImported: imported !== undefined,
    isAssumed: isProposed,
    keeps: {
      ...(hasStorage && { storage: today.keepsStorage ?? imported !== undefined }),
      ...(vmware.size > 0 && { platform: today.keepsPlatform ?? false }),
    },
    renewal: vmware.size > 0 ? { perYear, isQuoted } : null,
    listPrice,
    leftOut: [],
    progress: 0,
    isDecided: false,
  };
};

class Suggester {
  readonly #tools: DesignTools;
  readonly #facts: Omit<Suggestions, 'options'>;
  readonly #found = new Map<SuggestionKey, PlanOption>();
  readonly #lists = new Map<boolean, HardwareDesign[]>();
  #today: PlanOption;
  #lastTwoMerge = false;

  constructor(tools: DesignTools) {
    const { biller } = tools;
    [this.#tools, this.#facts] = [tools, factsOf(biller)];
    this.#today = describedOption(
      { key: 'today', kind: 'today', name: COLUMN_NAMES.today },
      biller.today,
      biller,
    );
  }

  /** A suggestion gives way to a stricter one that costs no more, and has no column if it is today's setup. */
  table(progress: number, isDecided = false): Suggestions {
    const found = ORDER.flatMap((key) => this.#found.get(key) ?? []);
    const isMerged = (option: PlanOption, i: number) =>
      option.key !== 'all' &&
      found.slice(i + 1).some(({ key, bill }) => key !== 'stay' && bill.total <= option.bill.total);
    const shown = found.filter((it, i) => !isMerged(it, i) && !this.#isToday(it));
    return { ...this.#facts, options: [this.#today, ...shown], progress, isDecided };
  }

  #isToday({ bill, isOnVmware, changes }: PlanOption): boolean {
    const today = this.#today;
    return (
      bill.total === today.bill.total &&
      isOnVmware === today.isOnVmware &&
      same(
        changes.map(({ title }) => title),
        today.changes.map(({ title }) => title),
      )
    );
  }

  *#sought(stays: boolean, keepsStorage = this.#facts.keeps.storage): Work<Sought> {
    if (!this.#lists.has(stays)) {
      const list = new DesignList(this.#tools, stays);
      this.#lists.set(stays, yield* list.all());
      this.#facts.leftOut = [...list.leftOut.union(new Set(this.#facts.leftOut))];
    }
    return {
      designs: this.#lists.get(stays)!,
      isAllowed: (it) => !it.leavesSite && !(keepsStorage && it.replacesStorage),
    };
  }

  *#add(key: SuggestionKey, setup: Scenario | null | undefined): Work<void> {
    const { biller, cache } = this.#tools;
    if (setup)
      this.#found.set(
        key,
        yield* withAllResults(
          describedOption({ key, kind: 'suggested', name: COLUMN_NAMES[key] }, setup, biller),
          cache,
        ),
      );
  }

  /** An owner is not told to give up hosts for the sake of a backup. */
  *#wayBack(stays: boolean): Work<void> {
    const sought = yield* this.#sought(stays);
    const keeping = sought.designs.filter(
      ({ keepsHosts, replacesStorage }) => keepsHosts && !replacesStorage,
    );
    const found = yield* closestTo(
      SUGGESTION_GOALS.wayBack,
      keeping.length > 0 ? { ...sought, designs: keeping } : sought,
      this.#tools.cache,
    );
    if (found?.isMet) yield* this.#add('wayBack', found.setup);
  }

  /** Unless the user has decided, an import keeps its storage only if the targets can then be met. */
  *#all(stays: boolean): Work<Scenario | undefined> {
    const [{ cache, biller }, { keeps }] = [this.#tools, this.#facts];
    const found = yield* closestTo(SUGGESTION_GOALS.all, yield* this.#sought(stays), cache);
    if (found?.isMet || !keeps.storage || biller.today.keepsStorage) return found?.setup;
    const without = yield* cheapestFor(SUGGESTION_GOALS.all, yield* this.#sought(stays, false), cache);
    if (without) this.#facts.keeps = { ...keeps, storage: false };
    return without ?? found?.setup;
  }

  /** To compare like with like, staying gets what makes its results as certain as those of the move, short of other hosts. */
  *#stay(): Work<void> {
    const [sought, { cache }, moving] = [yield* this.#sought(true), this.#tools, this.#found.get('all')];
    const keeping = { ...sought, designs: sought.designs.filter(({ keepsHosts }) => keepsHosts) };
    yield* this.#add('stay', (yield* closestTo(SUGGESTION_GOALS.all, sought, cache))?.setup);
    const staying = this.#found.get('stay');
    if (staying && moving && meetsAll(moving) && !meetsAll(staying))
      yield* this.#add(
        'stay',
        yield* cheapestFor({ ...SUGGESTION_GOALS.all, isStrict: true }, keeping, cache),
      );
  }

  *#everyday(stays: boolean): Work<void> {
    yield* this.#add(
      'everyday',
      yield* cheapestFor(SUGGESTION_GOALS.everyday, yield* this.#sought(stays), this.#tools.cache),
    );
    const [everyday, all] = [this.#found.get('everyday'), this.#found.get('all')];
    this.#lastTwoMerge =
      everyday !== undefined && all !== undefined && all.bill.total <= everyday.bill.total && meetsAll(all);
  }

  *#critical(stays: boolean): Work<void> {
    const setup = yield* cheapestFor(
      SUGGESTION_GOALS.critical,
      yield* this.#sought(stays),
      this.#tools.cache,
    );
    yield* this.#add('critical', setup);
    if (setup && this.#found.get('critical')!.bill.total <= this.#found.get('all')!.bill.total)
      this.#found.delete('critical');
  }

  *run(onlyDeciding: boolean): Generator<Suggestions | undefined, Suggestions> {
    const { keeps, hasTargets } = this.#facts;
    const stays = keeps.platform === true;
    for (const [i, failure] of FAILURE_KINDS.entries()) {
      yield this.table(i / 30);
      this.#today = yield* withResult(this.#today, failure, this.#tools.cache);
    }
    if (!hasTargets) return this.table(1, true);
    yield this.table(0.2);
    if (!onlyDeciding) yield* this.#wayBack(stays);
    yield this.table(0.4);
    yield* this.#add('all', yield* this.#all(stays));
    yield this.table(0.6);
    if (keeps.platform === false) yield* this.#stay();
    if (onlyDeciding) return this.table(1, true);
    yield this.table(0.75);
    yield* this.#everyday(stays);
    yield this.table(0.85, true);
    if (this.#lastTwoMerge) yield* this.#critical(stays);
    return this.table(1, true);
  }
}

/** It can be canceled at each `yield`, which has the table if that has grown. */
export function* suggestionsFor(
  { setup, onlyDeciding = false }: SuggestionsJob,
  caches: Caches = { cache: new PlayCache(), builds: new BuildCache() },
): Generator<Suggestions | undefined, Suggestions> {
  const biller = new Biller(todayOf(setup));
  if (rowsOf(setup).length === 0) return { ...factsOf(biller), options: [], progress: 1, isDecided: true };
  return yield* new Suggester({ ...caches, biller }).run(onlyDeciding);
}

export function* ownOptionsOf(setup: Scenario, cache = new PlayCache()): Work<OwnOptions> {
  const own: OwnOptions = { options: [], unfit: [] };
  if (!setup.options || rowsOf(setup).length === 0) return own;
  const biller = new Biller(todayOf(setup));
  for (const { name, billedAs, former, setup: stored } of setup.options) {
    const whole = setupOfOption(biller.today, stored);
    if ('reason' in whole) own.unfit.push({ name, ...whole });
    else
      own.options.push(
        yield* withAllResults(
          // An earlier setup has the price that keeping it would have had.
          describedOption(
            { key: ownKeyOf(name), kind: former ? 'former' : 'own', name, billedAs },
            whole,
            former ? new Biller(whole) : biller,
          ),
          cache,
        ),
      );
  }
  return own;
}

export const comparisonFor = (
  job: SuggestionsJob,
  caches?: Caches,
  onProgress?: (share: number) => void,
): OptionComparison => {
  const work = suggestionsFor(job, caches);
  for (let step = work.next(); ; step = work.next()) {
    if (step.done)
      return compareOptions(
        step.value,
        runToCompletion(ownOptionsOf(job.setup, caches?.cache)),
        job.setup.proposal,
      );
    if (step.value) onProgress?.(step.value.progress);
  }
};
