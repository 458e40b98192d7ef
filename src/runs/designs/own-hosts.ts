/**
 * The usual designs on the hosts of an import, so that no host is bought where an owned one does for less. Storage and
 * ports are new, because no export shows which could be used again.
 */
import { devicesOf } from '../../domain/money/designs.ts';
import type { Host } from '../../domain/records/hardware.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { Bill, Candidate } from '../../domain/targets/table.ts';
import { buildWorld } from '../../engine/build.ts';
import type { World } from '../../engine/kernel/world.ts';
import { sumOf } from '../../format/numbers.ts';
import { assumes, type Baseline, rowName } from './baseline.ts';
import { withQuote } from './bills.ts';
import { candidatesOf } from './candidates.ts';
import { canJoin } from './joined-hosts.ts';
import { estateOf, type Machine, machinesIn } from './machines.ts';
import { builderFor, type Chosen, marketIn, type Recipe } from './new-designs.ts';
import { choicesFrom } from './reuse.ts';
import type { Group, Wanted } from './sizing.ts';

export type Priced = { candidates: Candidate[]; world: World; origins: Scenario };

/** For each cluster. Each costs a build, and more hosts rarely cost less. */
const MOST_CHOICES = 3;

const cheapest = <T>(all: readonly T[], priceOf: (one: T) => number): T =>
  all.reduce((a, b) => (priceOf(b) < priceOf(a) ? b : a));

const coresIn = ({ present = [] }: Group): number => sumOf(present, (it) => it.logicalCpus);

const without = (stock: readonly Host[], taken: Chosen): Host[] => {
  const names = new Set(taken.flatMap((group) => group?.present?.map(({ name }) => name) ?? []));
  return stock.filter(({ name }) => !names.has(name));
};

export class OwnHosts {
  readonly #world: World;
  readonly #baseline: Baseline;
  readonly #build: ReturnType<typeof builderFor>;
  readonly #estates: Machine[][];
  readonly #stock: Host[];
  readonly #built = new Map<string, Priced | null>();
  /** By kind of storage and number of sites: replicas do not change which hosts are best for the machines. */
  readonly #chosen = new Map<string, Chosen[]>();

  constructor(world: World, file: Scenario, baseline: Baseline) {
    const { imported, owned } = baseline;
    [this.#world, this.#baseline] = [world, baseline];
    this.#build = builderFor(world, file, imported);
    this.#estates = machinesIn(world, imported);
    this.#stock = assumes(imported, 'hosts', 'host-size', 'unlisted-hosts')
      ? []
      : owned.pools
          .flatMap(({ hosts }) => hosts.flatMap(({ id }) => (id in world.hosts ? world.hosts[id] : [])))
          .filter(({ power }) => power.kind === 'on');
  }

  /** The cheapest way for each platform, where it costs less than the recipe with all hosts `bought`. */
  waysFor(recipe: Recipe, bought: Priced): Priced[] {
    const { storage, sites, copy } = recipe;
    // Fewer nodes on the present array are among the fixes.
    if (storage === 'array' && !sites && devicesOf(this.#baseline.owned).length > 0) return [];
    this.#built.clear();
    const key = [storage, sites].join();
    if (!this.#chosen.has(key)) this.#chosen.set(key, this.#hostsFor(recipe, bought));
    const ways = this.#chosen
      .get(key)!
      .flatMap((hosts) =>
        (copy && !sites ? [this.#copiesBeside(hosts), []] : [[]]).flatMap(
          (copies) => this.#priced(recipe, hosts, copies) ?? [],
        ),
      );
    const best = bought.candidates.map((_, i) =>
      cheapest([bought, ...ways], (it) => it.candidates[i].bills.owned.total),
    );
    return [...new Set(best)].filter((it) => it !== bought);
  }

  /** From the fewest hosts and cores. Only a lone host is joined by a new one. */
  #groupsFrom(stock: readonly Host[], wanted: Wanted, machines: readonly Machine[]): Group[] {
    return choicesFrom(stock, wanted, { machines, market: marketIn(this.#world) })
      .filter((it) => it !== undefined)
      .filter(({ hosts, present }) => present!.length >= hosts.length || stock.length === 1)
      .sort((a, b) => a.hosts.length - b.hosts.length || coresIn(a) - coresIn(b));
  }

  /** The fewest owned hosts, and for each platform those that cost each cluster least, be they owned or new. */
  #hostsFor(recipe: Recipe, bought: Priced): Chosen[] {
    const [{ hosts, vms }, stocks] = [this.#world, Map.groupBy(this.#stock, estateOf)];
    const choices = this.#estates.map((machines) =>
      this.#groupsFrom(stocks.get(estateOf(hosts[vms[machines[0].id].lastHost])) ?? [], recipe, machines),
    );
    const rounds = Array.from({ length: MOST_CHOICES }, (_, i): Chosen =>
      choices.map((own) => own.at(i) ?? own.at(0)),
    );
    const tried = [[], ...rounds].map((chosen) => ({
      chosen,
      priced: this.#priced(recipe, chosen, []) ?? bought,
    }));
    const partOf = ({ byCluster, total }: Bill, [{ settings }]: Machine[]) =>
      byCluster?.clusters.find(({ name }) => name === rowName(this.#baseline.clusterOf.get(settings.name)!))
        ?.total ?? total;
    const mixed = bought.candidates.map((_, platform) =>
      this.#estates.map(
        (machines, i) =>
          cheapest(tried, ({ priced }) => partOf(priced.candidates[platform].bills.owned, machines)).chosen[
            i
          ],
      ),
    );
    return [...rounds, ...mixed];
  }

  /** The hosts that are left over keep the replicas, of whichever cluster they were. */
  #copiesBeside(hosts: Chosen): Chosen {
    let left = without(this.#stock, hosts);
    return this.#estates.map((machines) => {
      const group = this.#groupsFrom(left, { storage: 'local' }, machines).at(0);
      left = without(left, [group]);
      return group;
    });
  }

  /** Null if it uses no owned host, or cannot be built. */
  #priced(recipe: Recipe, hosts: Chosen, copies: Chosen): Priced | null {
    const [baseline, reserved] = [this.#baseline, this.#stock];
    const taken = [...hosts, ...copies].flatMap((it) => it?.present ?? []);
    const key = JSON.stringify([taken, hosts.map((it) => it?.hosts.length)]);
    // A cluster of all single hosts is a recipe of its own.
    const isJoined =
      canJoin(this.#world, baseline.imported) &&
      recipe.storage !== 'local' &&
      without(reserved, hosts).length === 0;
    if (taken.length === 0 || isJoined) return null;
    if (this.#built.has(key)) return this.#built.get(key)!;
    const origins = this.#build(recipe, { hosts, copies, draft: { reserved } });
    if ('reason' in origins) return null;
    const world = buildWorld(origins, origins.seed);
    const names = origins.hosts.flatMap(({ name }) => (taken.some((it) => it.name === name) ? name : []));
    const source = {
      kind: 'new' as const,
      scenario: withQuote(origins, world, baseline),
      reuses: { hosts: names, arrays: 0, drives: 0 },
    };
    const id = `reused-${recipe.id}-${this.#built.size + 1}`;
    const priced = { candidates: candidatesOf({ id, source, world, origins }, baseline), world, origins };
    this.#built.set(key, priced);
    return priced;
  }
}
