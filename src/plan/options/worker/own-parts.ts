/** Builds a recipe (a standard design) from owned hosts, arrays and drives, and buys the rest. */

import { nameKey } from '../../../simulation/domain/names.ts';
import { sizeHosts } from '../../../simulation/domain/hosts/size-hosts.ts';
import { type Design, devicesOf } from '../../../simulation/domain/business-figures/designs.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { isLocalDisks } from '../../../simulation/domain/storage/local-disks.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { rowName, type Baseline } from '../../bill/worker/baseline.ts';
import { assumes } from '../../bill/worker/invented.ts';
import { hostSizesOf } from '../../bill/worker/bill-input.ts';
import { estateOf, type WorkloadVm } from '../../bill/worker/machines.ts';
import { marketIn, type RecipeParts, type DesignRecipe, type ChosenHosts } from './new-designs.ts';
import { type SizedHostGroup, type HardwareMarket, maxHosts, type SizingRequirements } from './sizing.ts';
import type { HardwareDesign } from './hardware-design.ts';
import { grownMachinesIn } from './growth.ts';
import { remembered } from '../../../lib/remembered.ts';
import type { Bill } from '../../bill/model/bill.ts';

type Need = { machines: readonly WorkloadVm[]; market: HardwareMarket };

/** How many sizes of owned hosts are tried. Each takes several builds. */
const MAX_SIZES = 3;

/**
 * Returns up to three groups of hosts like `like`: the fewest that suffice with more memory, one more, and the fewest
 * that suffice unchanged.
 */
const groupsLike = (
  like: Host,
  fit: readonly Host[],
  wanted: SizingRequirements,
  { machines, market }: Need,
): SizedHostGroup[] => {
  const [isCluster, found] = [wanted.storage !== 'local', [] as SizedHostGroup[]];
  for (
    let count = isCluster ? 2 : 1;
    count <= Math.min(2 * fit.length, maxHosts(wanted, market));
    count += 1
  ) {
    const group = sizeHosts(machines, { count, isCluster, like }, market);
    if (!group) continue;
    const present = fit
      .slice(0, count * (wanted.sites ?? 1))
      .map(({ name, model, cpu, logicalCpus, ramMB }) => ({
        name,
        model,
        cpu,
        logicalCpus,
        ramMB: Math.max(ramMB, 1_024 * group.ramGB),
      }));
    // An added host is sized by need, however large the owned ones are.
    const added = sizeHosts(machines, { count, isCluster }, market) ?? group;
    const isEnough = 1_024 * group.ramGB <= like.ramMB;
    if (isEnough || found.length < 2) found.push({ ...added, present });
    if (isEnough) break;
  }
  return found;
};

const coresIn = ({ present = [] }: SizedHostGroup): number => sumOf(present, (it) => it.logicalCpus);

/**
 * Returns groups of owned hosts, fewest hosts and cores first. Hosts are taken in the order of `stock`, the exact size
 * before larger ones.
 */
const choicesFrom = (stock: readonly Host[], wanted: SizingRequirements, need: Need): SizedHostGroup[] => {
  const sizes = [
    ...Map.groupBy(stock, ({ logicalCpus, ramMB, cpu }) =>
      [logicalCpus, ramMB, cpu.vendor, cpu.family].join(),
    ).values(),
  ];
  const groups = sizes
    .toSorted((a, b) => b.length - a.length)
    .slice(0, MAX_SIZES)
    .flatMap((alike) => {
      const [like] = alike;
      const larger = stock.filter(
        ({ logicalCpus, cpu }) =>
          logicalCpus >= like.logicalCpus && (wanted.storage === 'local' || cpu.family === like.cpu.family),
      );
      return groupsLike(like, [...new Set([...alike, ...larger])], wanted, need);
    });
  return groups.sort((a, b) => a.hosts.length - b.hosts.length || coresIn(a) - coresIn(b));
};

/** Gives reused storage its present name, unless the design has that name already. */
const renameArray = ({ arrays }: Scenario, array: { name: string }, name: string): void => {
  if (arrays.some((it) => nameKey(it.name) === nameKey(name))) return;
  for (const { replication } of arrays) if (replication?.to === array.name) replication.to = name;
  array.name = name;
};

const storageOf = (world: World, owned: Design) => {
  const arrays = devicesOf(owned)
    .toSorted((a, b) => Number(a.holds !== 'machines') - Number(b.holds !== 'machines'))
    .map(({ id }) => world.arrays[id])
    .filter((it) => !isLocalDisks(it));
  const pool = owned.arrays.map(({ id }) => world.arrays[id].pool).find((it) => it?.media === 'flash');
  const fabric = Object.values(world.hosts).find((it) => it.fabric !== 'pool')?.fabric;
  const pairsIn = (file: Scenario) =>
    file.arrays
      .filter((it) => !it.pool && !isLocalDisks(it))
      .flatMap((made, i) => (arrays.at(i)?.model === made.model ? { made, had: arrays[i] } : []));
  return {
    draftFor: (group: SizedHostGroup | undefined): RecipeParts['draft'] => ({
      ...(fabric &&
        arrays
          .map(({ model, disks, writeMBs, readMBs, iops }) => ({
            fabric,
            array: { model, disks, writeMBs, readMBs, iops },
          }))
          .at(0)),
      ...(pool && {
        pool: {
          driveGB: pool.driveGB,
          drives: group?.hosts.length === pool.servers.length ? pool.servers[0].drives : 0,
        },
      }),
    }),
    finish: (file: Scenario) => {
      for (const { made, had } of pairsIn(file)) {
        made.capacityMB = Math.max(made.capacityMB ?? 0, had.capacityMB);
        renameArray(file, made, had.name);
      }
      const madePool = file.arrays.find((it) => it.pool);
      const hadPool = Object.values(world.arrays).find((it) => it.pool === pool);
      if (madePool && hadPool && madePool.pool!.driveGB === pool?.driveGB)
        renameArray(file, madePool, hadPool.name);
    },
  };
};

const without = (stock: readonly Host[], taken: ChosenHosts): Host[] => {
  const names = new Set(taken.flatMap((group) => group?.present?.map(({ name }) => name) ?? []));
  return stock.filter(({ name }) => !names.has(name));
};

/** Returns null for a design that cannot be built. */
export type BuildDesign = (recipe: DesignRecipe, parts?: RecipeParts) => HardwareDesign | null;

const cheapest = <T>(all: readonly T[], priceOf: (one: T) => number): T[] =>
  all.toSorted((a, b) => priceOf(a) - priceOf(b)).slice(0, 1);

/**
 * How many host choices are tried per cluster when there are several clusters. Each takes a build, and more hosts
 * rarely cost less.
 */
const MAX_CHOICES = 3;

export class OwnParts {
  readonly #world: World;
  readonly #baseline: Baseline & { owned: Design };
  readonly #build: BuildDesign;
  readonly #estates: WorkloadVm[][];
  readonly #stock: Host[];
  readonly #built = new Map<string, HardwareDesign | null>();
  /** Caches host choices by storage kind and number of sites: replicas do not change which hosts are best. */
  readonly #chosen = new Map<string, ChosenHosts[]>();

  constructor(world: World, baseline: Baseline & { owned: Design }, build: BuildDesign) {
    const { imported, owned, writtenOff } = baseline;
    [this.#world, this.#baseline, this.#build] = [world, baseline, build];
    this.#estates = grownMachinesIn(world, imported);
    this.#stock = hostSizesOf(owned)
      .flatMap(({ id }) => (id in world.hosts ? world.hosts[id] : []))
      .filter(({ name, power }) => power.kind === 'on' && !writtenOff.has(name));
  }

  cheapestFor(recipe: DesignRecipe): HardwareDesign | null {
    const { storage, sites, copy } = recipe;
    const { imported, owned, writtenOff } = this.#baseline;
    this.#built.clear();
    // For an import with an array, try only new hosts on that array. The fixes already cover its present hosts, and
    // keep all that the files show about them.
    if (imported && storage === 'array' && !sites && devicesOf(owned).length > 0 && writtenOff.size === 0)
      return this.#keepsStorage(recipe) ? this.#priced(recipe, [], []) : null;
    const ways = remembered(this.#chosen, [storage, sites].join(), () => this.#hostsFor(recipe)).flatMap(
      (hosts) =>
        (copy && !sites ? [...this.#copiesBeside(hosts), []] : [[]]).flatMap(
          (copies) => this.#priced(recipe, hosts, copies) ?? [],
        ),
    );
    return cheapest(ways, ({ price }) => price).at(0) ?? null;
  }

  /** An import keeps only a real array: no export shows which drives are reusable. */
  #keepsStorage({ storage, sites }: DesignRecipe): boolean {
    const { imported, owned } = this.#baseline;
    const isReal = !assumes(imported, 'vsan', 's2d') && devicesOf(owned).length === owned.arrays.length;
    return !imported || (storage === 'array' && !sites && isReal && owned.arrays.length > 0);
  }

  #choicesFrom(
    stock: readonly Host[],
    wanted: SizingRequirements,
    machines: readonly WorkloadVm[],
  ): SizedHostGroup[] {
    return choicesFrom(stock, wanted, { machines, market: marketIn(this.#world) });
  }

  /**
   * Returns the host choices to try. For one cluster: each set of owned hosts, and new hosts. For several: the first
   * choice, and each cluster's cheapest.
   */
  #hostsFor(recipe: DesignRecipe): ChosenHosts[] {
    const [{ hosts, vms }, { imported, clusterOf }] = [this.#world, this.#baseline];
    const choices = this.#estates.map((machines) => {
      const estate = estateOf(hosts[vms[machines[0].id].lastHost]);
      const stock = this.#stock.filter((it) => !imported || estateOf(it) === estate);
      return this.#choicesFrom(stock, recipe, machines);
    });
    const length = choices.length > 1 ? MAX_CHOICES : choices[0].length;
    const rounds = [
      ...Array.from({ length }, (_, i): ChosenHosts => choices.map((own) => own.at(i) ?? own.at(0))),
      [],
    ];
    if (choices.length === 1) return rounds;
    const tried = rounds.flatMap((chosen) => {
      const way = this.#priced(recipe, chosen, []);
      return way ? { chosen, bill: way.bill } : [];
    });
    const partOf = ({ byCluster, total }: Bill, [{ settings }]: WorkloadVm[]) =>
      byCluster?.clusters.find(({ name }) => name === rowName(clusterOf.get(settings.name)!))?.total ?? total;
    if (tried.length === 0) return [rounds[0]];
    return [
      rounds[0],
      this.#estates.map((machines, i) => cheapest(tried, ({ bill }) => partOf(bill, machines))[0].chosen[i]),
    ];
  }

  /** Assigns leftover hosts of any cluster to hold the replicas, those of another site first. */
  #copiesBeside(hosts: ChosenHosts): ChosenHosts[] {
    const awayRank = ({ site }: Host) => Number(site !== this.#stock[0].site);
    let left = without(this.#stock, hosts).sort((a, b) => awayRank(b) - awayRank(a));
    const choices = this.#estates.map((machines) => {
      const own = this.#choicesFrom(left, { storage: 'local' }, machines);
      left = without(left, own.slice(0, 1));
      return own;
    });
    return choices.length > 1 ? [choices.map((own) => own.at(0))] : choices[0].map((it) => [it]);
  }

  #priced(recipe: DesignRecipe, hosts: ChosenHosts, copies: ChosenHosts): HardwareDesign | null {
    const taken = [...hosts, ...copies].flatMap((it) => it?.present ?? []);
    const key = JSON.stringify([taken, [hosts, copies].map((all) => all.map((it) => it?.hosts.length))]);
    const storage = this.#keepsStorage(recipe) ? storageOf(this.#world, this.#baseline.owned) : undefined;
    return remembered(this.#built, key, () =>
      this.#build(recipe, { hosts, copies, draft: storage?.draftFor(hosts[0]), finish: storage?.finish }),
    );
  }
}
