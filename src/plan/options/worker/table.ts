/**
 * Lists and plays the designs for a datacenter: the datacenter with other settings or added parts, and each recipe
 * (standard design), from owned parts or new ones. Designs of new parts are priced before any failure is played.
 */

import { isActive } from '../../../simulation/domain/machines/vm-status.ts';
import { DRIVE_MB } from '../../../simulation/domain/business-figures/designs.ts';
import { same } from '../../../lib/same.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { runToCompletion } from '../../../lib/slices.ts';
import { ownedLicenseText } from '../model/licenses.ts';
import { outcomesOnVmware } from '../model/platforms.ts';
import {
  type DesignCandidate,
  type DesignTable,
  type FailureKind,
  FAILURES,
  type FailureOutcome,
  type FailureOutcomes,
  hasPlaceholder,
  type Regrouping,
} from '../model/table.ts';
import type { RisksJob } from '../../risks/model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { versionIn } from '../../../simulation/engine/business/figures/figures.ts';
import { localDisksIn, openDesign } from '../../../simulation/engine/business/figures/open-design.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { appliedWorld } from '../../risks/worker/applied/answer.ts';
import { importedIn } from '../../risks/worker/imported.ts';
import { savedAtStart } from '../../risks/worker/job.ts';
import { openForAnalysis } from '../../risks/worker/open.ts';
import { Testbed } from '../../risks/worker/testbed.ts';
import { Variants } from '../../risks/worker/variants.ts';
import { needsRepair, planSetupOf, type OpenedDatacenter } from '../../risks/worker/setup.ts';
import { type Baseline, baselineOf } from './baseline.ts';
import { type BuiltDesign, designCandidatesOf, withQuotes } from './candidates.ts';
import { fixCandidatesFor, withNewReplicaHosts } from './fixes.ts';
import { demandIn } from './machines.ts';
import { type BuildCache, builderFor, mergingRecipesFor, recipesFor } from './new-designs.ts';
import { inOneSite } from './one-site.ts';
import { repaired } from './open.ts';
import { playing } from './outcomes.ts';
import { OwnParts } from './own-parts.ts';
import { regroupedFile, regroupingsFor } from './regrouping.ts';
import { fixCandidateText } from '../../risks/model/risk-text.ts';
import { hasOwnTargets } from '../../../simulation/domain/targets/own-targets.ts';
import { isServicePresent } from '../../../simulation/engine/business/services/defined.ts';
import { setupOf } from '../../../simulation/replay/setup/setup-of.ts';

/** One datacenter, which stands for two designs if it can stay on VMware. */
type Entry = BuiltDesign & {
  candidates: DesignCandidate[];
  outcomes: Partial<FailureOutcomes>;
  /** What its failures are played on. */
  setup: Scenario;
};

/** A datacenter that fixes are tried on: the open one, or a `file` with its hosts rearranged. */
type Start = { id: string; file?: Scenario; regrouped?: Regrouping[] };

type Played = Pick<Entry, 'setup' | 'outcomes'>;

/** Plays the kinds of failure that `entry` lacks, and returns each case's outcome. */
function* play(entry: Played, kinds: readonly FailureKind[] = FAILURES): Generator<void, FailureOutcome[]> {
  const each: FailureOutcome[] = [];
  for (const kind of kinds.filter((it) => !entry.outcomes[it])) {
    const played = yield* playing(entry.setup, kind);
    entry.outcomes[kind] = played.worst;
    each.push(...played.each);
  }
  return each;
}

/**
 * Whether a design has all machines of the open datacenter, and runs those that run there. One created by an action on
 * a retired host would be missing, and make the design look cheap.
 */
const hasMachinesOf = (open: World, { vms }: World): boolean => {
  const runs = new Map(Object.values(vms).map(({ name, phase }) => [name, isActive(phase)]));
  return Object.values(open.vms).every(({ name, phase }) =>
    isActive(phase) ? runs.get(name) : runs.has(name),
  );
};

/** The assumed number of free drive bays in an owned host. */
const MAX_ADDED_DRIVES = 8;

const drivesByHost = (world: World): Map<string, number> => {
  const pooled = Object.values(world.arrays).flatMap(({ pool }) => pool?.servers ?? []);
  const mirrored = Array.from(localDisksIn(world), ([host, array]) => ({
    host,
    drives: 2 * Math.ceil(world.arrays[array].capacityMB / DRIVE_MB),
  }));
  return new Map([...pooled, ...mirrored].map(({ host, drives }) => [world.hosts[host].name, drives]));
};

const outlineOf = (world: World): string => {
  const { pools, arrays, sites } = openDesign(world);
  return JSON.stringify([
    pools.map(({ hosts, isCluster }) => [isCluster, hosts.map((it) => [it.logicalCpus, it.ramGB])]),
    arrays.map(({ drivesMB }) => drivesMB === undefined),
    sites,
  ]);
};

export class DesignComparison {
  readonly #opened: OpenedDatacenter;
  readonly #setup: Scenario;
  readonly #open: BuiltDesign;
  readonly #baseline: Baseline;
  readonly #facts: Pick<DesignTable, 'demand' | 'licenses' | 'isRepaired' | 'hasOwnTargets'>;
  readonly #build: ReturnType<typeof builderFor>;
  readonly #entries: Entry[] = [];
  readonly #leftOut = new Set<string>();
  /** The first fix that could not be built, by the reason. */
  readonly #unbuilt = new Map<string, string>();
  #isListed = false;
  #isComplete = false;

  /** Null without virtual machines. */
  static of(job: RisksJob, cache?: BuildCache): DesignComparison | null {
    const opened = openForAnalysis(job.saved);
    return Object.keys(opened.world.vms).length === 0 ? null : new DesignComparison(opened, cache);
  }

  private constructor(opened: OpenedDatacenter, cache?: BuildCache) {
    const [{ scenario }, savedWorld] = [opened.history, opened.world];
    // The setup is read first, because a repair changes the world.
    [this.#opened, this.#setup] = [opened, planSetupOf(opened)];
    const isRepaired = needsRepair(savedWorld, scenario);
    const world = repaired(savedWorld, scenario);
    const imported = importedIn(world, scenario);
    const baseline = baselineOf(world, scenario, imported);
    this.#baseline = baseline;
    this.#open = { source: { kind: 'open' }, world, origins: scenario };
    this.#facts = {
      demand: demandIn(world, imported),
      licenses: ownedLicenseText(baseline.owned, baseline.pricing),
      isRepaired,
      hasOwnTargets: world.services?.some((it) => isServicePresent(it) && hasOwnTargets(it)),
    };
    this.#add('yours', this.#open);
    this.#build = builderFor(world, this.#setup, imported, cache);
    for (const recipe of [...recipesFor(world), ...mergingRecipesFor(world, imported)]) {
      const built = this.#build(recipe);
      if ('reason' in built) this.#leftOut.add(built.reason);
      else {
        const source = { kind: 'new', scenario: withQuotes(built.origins, built.world, baseline) } as const;
        this.#add(recipe.id, { source, ...built });
      }
    }
  }

  /** The entries whose failures are played: all but the placeholder of an import. */
  get #competing(): Entry[] {
    return this.#entries.slice(hasPlaceholder(this.#entries.flatMap(({ candidates }) => candidates)) ? 1 : 0);
  }

  get table(): DesignTable {
    const { open, pricing, listPrice } = this.#baseline;
    return {
      ...this.#facts,
      currency: pricing.money.currency,
      years: pricing.money.termYears,
      machines: open.workloads.length,
      listPrice,
      os: versionIn(this.#open.world),
      designs: this.#entries.flatMap(({ candidates, outcomes }) =>
        candidates.map((it) => ({
          ...it,
          outcomes: it.staysOnVmware ? outcomesOnVmware(outcomes) : { ...outcomes },
        })),
      ),
      played: this.#competing.flatMap(({ outcomes }) => Object.keys(outcomes)).length,
      of: this.#competing.length * FAILURES.length,
      isListed: this.#isListed,
      isComplete: this.#isComplete,
      leftOut: [
        ...this.#leftOut,
        ...Array.from(
          this.#unbuilt,
          ([reason, fix]) => `Our hardware cannot be built with ${fix}. ${reason}`,
        ),
      ],
    };
  }

  /**
   * Lists the designs once, playing only the failures that choose the fixes. Without `isOwned`, options that need owned
   * hardware are left out.
   */
  *list(isOwned = true): Generator<void> {
    if (this.#isListed) return;
    // Hosts that an import has invented can be neither fixed nor reused.
    if (!this.#baseline.isProposed) {
      for (const start of [{ id: 'fixed' }, ...(isOwned ? this.#otherStarts() : [])])
        yield* this.#addFixed(start);
      if (isOwned) yield* this.#addRebuilt();
    }
    this.#isListed = true;
  }

  /** Plays all designs, yielding after each failure. The cheapest come first, because they decide the result. */
  *play(): Generator<void, DesignTable> {
    yield* this.list();
    const priceOf = ({ candidates: [{ bills }] }: Entry) => bills.owned.total;
    for (const entry of this.#competing.toSorted((a, b) => priceOf(a) - priceOf(b))) yield* play(entry);
    this.#isComplete = true;
    return this.table;
  }

  /** The datacenter of a design, for a caller that plays only some failures and enters their outcomes itself. */
  entryOf(id: string): Played {
    return this.#entries.find(({ candidates }) => candidates.some((it) => it.id === id))!;
  }

  /**
   * Returns the other starting points: only the first of two sites, or an import's single hosts regrouped into
   * clusters.
   */
  #otherStarts(): Start[] {
    const [{ world }, setup, { imported, owned }] = [this.#open, this.#setup, this.#baseline];
    if (!imported) {
      const file = owned.sites === 2 && inOneSite(setup);
      return file ? [{ id: 'one-site', file }] : [];
    }
    return regroupingsFor(setup, imported).flatMap((regrouped, i) => {
      const file = regroupedFile(world, setup, regrouped, this.#baseline);
      return file ? { id: `regrouped-${i + 1}`, file, regrouped } : [];
    });
  }

  *#addFixed({ id, file, regrouped }: Start): Generator<void> {
    const opened = file ? openForAnalysis(savedAtStart(file)) : this.#opened;
    const [{ world }, setup] = file ? [opened, opened.history.scenario] : [this.#open, this.#setup];
    const played: Played = file ? { setup: file, outcomes: {} } : this.#entries[0];
    const origins = file ?? this.#open.origins;
    // Skip this start if some machines no longer run in it.
    const [demand, wanted] = [demandIn(world, importedIn(world, origins)), this.#facts.demand];
    if (regrouped ? demand.vcpus !== wanted.vcpus : !same(demand, wanted)) return;
    const each = yield* play(played);
    yield;
    const repairs = !file && this.#facts.isRepaired === true;
    const fixCandidates = yield* fixCandidatesFor(
      { each, testbed: new Testbed(world, { origins }) },
      { opened, setup },
      repairs,
    );
    const variants = new Variants(opened, setup);
    const builtWith = (fixCandidate: FixCandidate | false): BuiltDesign | null => {
      const result = fixCandidate && appliedWorld(opened, fixCandidate, variants);
      if (!result) return null;
      if ('reason' in result) {
        this.#unbuilt.set(result.reason, this.#unbuilt.get(result.reason) ?? fixCandidateText(fixCandidate));
        return null;
      }
      const after = repaired(result.world, result.scenario);
      if (!hasMachinesOf(this.#open.world, after)) return null;
      if (!file)
        return {
          source: { kind: 'fixed', trial: fixCandidate },
          world: after,
          origins: result.scenario,
        };
      const scenario = withQuotes({ ...result.scenario, ownedHardware: undefined }, after, this.#baseline);
      return {
        source: { kind: 'fixed', trial: fixCandidate, scenario, ...(regrouped && { regrouped }) },
        world: after,
        origins: scenario,
      };
    };
    const reopensSite = ({ changes }: FixCandidate) =>
      file && !regrouped && changes.some(({ kind }) => kind === 'replicaSite');
    for (const [i, fixCandidate] of fixCandidates.entries()) {
      if ((i === 0 && !file) || reopensSite(fixCandidate)) continue;
      const own = this.#add(`${id}-${i}`, builtWith(fixCandidate));
      if (this.#baseline.imported)
        this.#add(`${id}-${i}-new`, builtWith(withNewReplicaHosts(fixCandidate)), own);
      yield;
    }
  }

  /** Adds each recipe's cheapest build from owned parts, unless fixes give the same design. */
  *#addRebuilt(): Generator<void> {
    const own = new OwnParts(this.#open.world, this.#baseline, this.#build, (it) => this.#hasBaysFor(it));
    for (const recipe of recipesFor(this.#open.world)) {
      for (const [i, way] of own.waysFor(recipe).entries())
        if (!(yield* this.#hasFixLike(way.world)))
          this.#add(`reused-${recipe.id}${i > 0 ? `-${i}` : ''}`, way);
      yield;
    }
  }

  /**
   * Whether a fixed design has the same hosts, storage and sites as `world` and, if clustered, needs no repair or
   * manual failover after host and patching cases. A rebuilt design would win by a few ports, but lose the
   * datacenter's settings.
   */
  *#hasFixLike(world: World): Generator<void, boolean> {
    const outline = !this.#baseline.imported && outlineOf(world);
    for (const entry of outline ? this.#entries : []) {
      if (entry.source.kind === 'new' || outlineOf(entry.world) !== outline) continue;
      if (!entry.candidates[0].hasCluster) return true;
      const kinds = ['host', 'patching'] as const;
      yield* play(entry, kinds);
      if (kinds.every((kind) => entry.outcomes[kind]!.assumed.length === 0)) return true;
    }
    return false;
  }

  /** The open datacenter is played as Risks plays it. */
  #setupOf({ source, world, origins }: BuiltDesign): Scenario {
    return source.kind === 'open' ? setupOf(world, origins) : origins;
  }

  #hasBaysFor({ source, world }: BuiltDesign): boolean {
    const had = drivesByHost(this.#open.world);
    const kept = new Set(source.kind === 'new' ? source.reuses?.hosts : this.#baseline.ownedHosts);
    return [...drivesByHost(world)].every(
      ([name, drives]) => !kept.has(name) || drives - (had.get(name) ?? 0) <= MAX_ADDED_DRIVES,
    );
  }

  /** Adds a design to the table; with a `rival`, only if it is cheaper on some platform. */
  #add(
    id: string,
    built: BuiltDesign | null,
    rival?: readonly DesignCandidate[],
  ): DesignCandidate[] | undefined {
    if (!built || !this.#hasBaysFor(built)) return undefined;
    const candidates = designCandidatesOf(id, built, this.#baseline);
    if (candidates.some(({ bills }, i) => bills.owned.total < (rival?.[i].bills.owned.total ?? Infinity)))
      this.#entries.push({ ...built, candidates, outcomes: {}, setup: this.#setupOf(built) });
    return candidates;
  }
}

export const designTableOf = (job: RisksJob): DesignTable | null => {
  const comparison = DesignComparison.of(job);
  return comparison && runToCompletion(comparison.play());
};

/** Returns the table for a datacenter file at its start. */
export const designTableIn = (scenario: Scenario): DesignTable | null =>
  designTableOf({ saved: savedAtStart(scenario) });
