/** Builds, prices and plays the designs for a datacenter. All prices of new designs come before the first failure is played. */

import { isActive } from '../../domain/machines/vm-status.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { atOnce } from '../../domain/slices.ts';
import { ownedLicenseText } from '../../domain/targets/licenses.ts';
import { outcomesOnVmware } from '../../domain/targets/platforms.ts';
import {
  type DesignTable,
  FAILURES,
  isSmaller,
  type Outcome,
  type Outcomes,
  type Source,
} from '../../domain/targets/table.ts';
import type { Trial, WeakPointsJob } from '../../domain/weak-points/analysis.ts';
import { buildWorld } from '../../engine/build.ts';
import { openDesign } from '../../engine/business/money/open-design.ts';
import type { World } from '../../engine/kernel/world.ts';
import { appliedWorld } from '../weak-points/applied/answer.ts';
import { importedIn } from '../weak-points/imported.ts';
import { savedAtStart } from '../weak-points/job.ts';
import { openSaved } from '../weak-points/open.ts';
import { Testbed } from '../weak-points/testbed.ts';
import { Variants } from '../weak-points/variants.ts';
import { type Baseline, baselineOf } from './baseline.ts';

import { ownersBill, withQuote, withRenewal } from './bills.ts';
import { candidatesOf } from './candidates.ts';
import { trialsFor, withNewReplicaHosts } from './fixes.ts';
import { canJoin } from './joined-hosts.ts';
import { builderFor, recipesFor } from './new-designs.ts';
import { needsRepair, repaired } from './open.ts';
import { playing } from './outcomes.ts';
import { demandIn } from './machines.ts';
import { same } from '../../domain/same.ts';
import { inOneSite } from './one-site.ts';
import { versionIn } from '../../engine/business/money/figures.ts';
import { OwnHosts, type Priced } from './own-hosts.ts';
import { regroupingsFor, regroupedFile } from './regrouping.ts';
import { reuserFor } from './reuse.ts';

/** One datacenter, which stands for two designs if it can stay on VMware. */
type Entry = Priced & { outcomes: Partial<Outcomes> };

function* play({ world, origins, outcomes }: Entry): Generator<void, { testbed: Testbed; each: Outcome[] }> {
  const [testbed, each] = [new Testbed(world, { origins }), [] as Outcome[]];
  for (const kind of FAILURES.filter((it) => !outcomes[it])) {
    const played = yield* playing(testbed, kind);
    outcomes[kind] = played.worst;
    each.push(...played.each);
  }
  return { testbed, each };
}

/** A machine that the history created on a retired host would be missing, and make the design look cheap. */
const hasMachinesOf = (open: World, { vms }: World): boolean => {
  const runs = new Map(Object.values(vms).map(({ name, phase }) => [name, isActive(phase)]));
  return Object.values(open.vms).every(({ name, phase }) =>
    isActive(phase) ? runs.get(name) : runs.has(name),
  );
};

const outlineOf = (world: World): string => {
  const { pools, arrays, sites } = openDesign(world);
  return JSON.stringify([
    pools.map(({ hosts, isCluster }) => [isCluster, hosts.map((it) => [it.logicalCpus, it.ramGB])]),
    arrays.map(({ drivesMB }) => drivesMB === undefined),
    sites,
  ]);
};

/** A fix is tried on the history, whose faults would otherwise make it fail. */
class RepairedVariants extends Variants {
  override testbedWith(trial: Trial, original: World) {
    return super.testbedWith({ ...trial, repairs: true }, original);
  }
}

export class Comparison {
  readonly #history: ReturnType<typeof openSaved>['history'];
  readonly #baseline: Baseline;
  readonly #isRepaired: boolean;
  readonly #licenses: string;
  readonly #demand: DesignTable['demand'];
  readonly #entries: Entry[] = [];
  readonly #leftOut = new Set<string>();
  #isListed = false;
  #isComplete = false;

  /** Null without virtual machines. */
  static of(job: WeakPointsJob): Comparison | null {
    const opened = openSaved(job.saved);
    return Object.keys(opened.world.vms).length === 0 ? null : new Comparison(opened);
  }

  private constructor({ history, world: given }: ReturnType<typeof openSaved>) {
    const { scenario } = history;
    this.#history = history;
    this.#isRepaired = needsRepair(given, scenario);
    const world = repaired(given, scenario);
    const imported = importedIn(world, scenario);
    this.#baseline = baselineOf(world, scenario, imported);
    this.#demand = demandIn(world, imported);
    this.#licenses = ownedLicenseText(this.#baseline.owned, this.#baseline.pricing);
    this.#add('yours', { kind: 'open' }, world, scenario);
    const build = builderFor(world, scenario, imported);
    for (const recipe of recipesFor(world, imported)) {
      const file = build(recipe);
      if ('reason' in file) this.#leftOut.add(file.reason);
      else {
        const built = buildWorld(file, file.seed);
        const quoted = withQuote(file, built, this.#baseline);
        this.#add(
          recipe.id,
          { kind: 'new', scenario: quoted, ...(recipe.joins && { joins: true }) },
          built,
          file,
        );
      }
    }
  }

  get table(): DesignTable {
    const {
      open,
      pricing: { money },
    } = this.#baseline;
    return {
      currency: money.currency,
      years: money.termYears,
      machines: open.workloads.length,
      demand: this.#demand,
      licenses: this.#licenses,
      listPrice: this.#baseline.listPrice,
      os: versionIn(this.#entries[0].world),
      designs: this.#entries.flatMap(({ candidates, outcomes }) =>
        candidates.map((it) => ({
          ...it,
          outcomes: it.staysOnVmware ? outcomesOnVmware(outcomes) : { ...outcomes },
        })),
      ),
      played: this.#entries.flatMap(({ outcomes }) => Object.keys(outcomes)).length,
      of: this.#entries.length * FAILURES.length,
      isListed: this.#isListed,
      isComplete: this.#isComplete,
      isRepaired: this.#isRepaired,
      leftOut: [...this.#leftOut],
    };
  }

  /** Yields after each failure. The cheapest designs come first, because they decide. */
  *play(): Generator<void, DesignTable> {
    const open = yield* play(this.#entries[0]);
    yield;
    const variants = new (this.#isRepaired ? RepairedVariants : Variants)(this.#history);
    for (const [i, trial] of (yield* trialsFor(open, this.#history.scenario, variants)).entries()) {
      this.#addFixed(`fixed-${i + 1}`, trial);
      yield;
    }
    yield* this.#addOneSite();
    yield* this.#addRegrouped();
    yield* this.#baseline.imported ? this.#addOnOwnHosts() : this.#addRebuilt();
    this.#isListed = true;
    const priceOf = ({ candidates: [{ bills }] }: Entry) => bills.owned.total;
    for (const entry of this.#entries.slice(1).sort((a, b) => priceOf(a) - priceOf(b))) yield* play(entry);
    this.#isComplete = true;
    return this.table;
  }

  #addFixed(id: string, trial: Trial): void {
    const [own, other] = [trial, this.#baseline.imported && withNewReplicaHosts(trial)].map((it, i) => {
      const result = it && appliedWorld(this.#history, it);
      if (!result || 'reason' in result) return null;
      const origins = result.made.scenario;
      const [source, world] = [{ kind: 'fixed', trial: it } as const, repaired(result.world, origins)];
      if (isSmaller(source) && !hasMachinesOf(this.#entries[0].world, world)) return null;
      return {
        candidates: candidatesOf({ id: i > 0 ? `${id}-new` : id, source, world, origins }, this.#baseline),
        world,
        origins,
        outcomes: {},
      };
    });
    if (own) this.#entries.push(own);
    if (
      other?.candidates.some(
        ({ bills }, i) => !own || bills.owned.total < own.candidates[i].bills.owned.total,
      )
    )
      this.#entries.push(other);
  }

  *#addOnOwnHosts(): Generator<void> {
    const [{ world, origins }] = this.#entries;
    const own = new OwnHosts(world, origins, this.#baseline);
    for (const recipe of recipesFor(world)) {
      const bought = this.#entries.find(({ candidates }) => candidates[0].id === recipe.id);
      for (const way of bought ? own.waysFor(recipe, bought) : [])
        this.#entries.push({ ...way, outcomes: {} });
      yield;
    }
  }

  /** The first site alone, with each of its own fixes but a new second site. */
  *#addOneSite(): Generator<void> {
    const [{ world: open, origins }] = this.#entries;
    const { imported, owned } = this.#baseline;
    const file = !imported && owned.sites === 2 && inOneSite(open, origins);
    if (!file) return;
    const { history, world } = openSaved(savedAtStart(file));
    // The file knows nothing of machines that were added or resized since.
    if (!same(demandIn(world, imported), this.#demand)) return;
    const played = yield* play({ candidates: [], world, origins: file, outcomes: {} });
    const trials = yield* trialsFor(played, file, new Variants(history));
    for (const [i, trial] of [{ repairs: false, changes: [] }, ...trials].entries()) {
      if (trial.changes.some(({ kind }) => kind === 'replicaSite')) continue;
      const result = appliedWorld(history, trial);
      if ('reason' in result || !hasMachinesOf(open, result.world)) continue;
      const scenario = withQuote(i === 0 ? file : result.made.scenario, result.world, this.#baseline);
      this.#add(`one-site-${i + 1}`, { kind: 'fixed', trial, scenario }, result.world, scenario);
    }
  }

  /** The single hosts of an import in clusters, with each of the fixes of the result. */
  *#addRegrouped(): Generator<void> {
    const [[{ world: open, origins }], baseline] = [this.#entries, this.#baseline];
    if (!baseline.imported || canJoin(open, baseline.imported)) return;
    for (const [way, regrouped] of regroupingsFor(origins, baseline.imported).entries()) {
      const file = regroupedFile(open, origins, regrouped, baseline);
      if (!file) continue;
      const { history, world } = openSaved(savedAtStart(file));
      if (demandIn(world, importedIn(world, file)).vcpus !== this.#demand.vcpus) continue;
      const played = yield* play({ candidates: [], world, origins: file, outcomes: {} });
      const trials = yield* trialsFor(played, file, new Variants(history));
      for (const [i, trial] of [{ repairs: false, changes: [] }, ...trials].entries()) {
        const result = appliedWorld(history, trial);
        if ('reason' in result || !hasMachinesOf(open, result.world)) continue;
        const built = { ...result.made.scenario, ownedHardware: undefined };
        const scenario = withRenewal(withQuote(built, result.world, baseline), result.world, baseline);
        this.#add(
          `regrouped-${way + 1}-${i + 1}`,
          { kind: 'fixed', trial, scenario, regrouped },
          result.world,
          scenario,
        );
      }
    }
  }

  /** Each recipe in the cheapest way that uses owned parts, unless fixes lead to the same. */
  *#addRebuilt(): Generator<void> {
    const [[{ world: open, origins }], baseline] = [this.#entries, this.#baseline];
    const waysFor = reuserFor(open, baseline.owned, builderFor(open, origins, undefined));
    for (const recipe of recipesFor(open)) {
      const ways = Array.from(waysFor(recipe), ({ file, reuses }) => {
        const world = buildWorld(file, file.seed);
        const source = { kind: 'new', scenario: withQuote(file, world, baseline), reuses } as const;
        return { world, source, bill: ownersBill(openDesign(world), source, baseline) };
      });
      const best = ways.sort((a, b) => a.bill.total - b.bill.total).at(0);
      if (best && !(yield* this.#hasFixLike(best.world)))
        this.#add(`reused-${recipe.id}`, best.source, best.world, best.source.scenario);
      yield;
    }
  }

  /** A rebuilt design would otherwise win by a few ports, and lose the settings of the datacenter for it. */
  *#hasFixLike(world: World): Generator<void, boolean> {
    const outline = outlineOf(world);
    for (const entry of this.#entries) {
      if (entry.candidates[0].source.kind === 'new' || outlineOf(entry.world) !== outline) continue;
      yield* play(entry);
      const { host, switch: network, patching } = entry.outcomes;
      if (
        !entry.candidates[0].hasCluster ||
        [host, network, patching].every((it) => it!.assumed.length === 0)
      )
        return true;
    }
    return false;
  }

  #add(id: string, source: Source, world: World, origins: Scenario): void {
    this.#entries.push({
      candidates: candidatesOf({ id, source, world, origins }, this.#baseline),
      world,
      origins,
      outcomes: {},
    });
  }
}

export const tableOf = (job: WeakPointsJob): DesignTable | null => {
  const comparison = Comparison.of(job);
  return comparison && atOnce(comparison.play());
};

/** Of a datacenter file at its start. */
export const tableIn = (scenario: Scenario): DesignTable | null => tableOf({ saved: savedAtStart(scenario) });
