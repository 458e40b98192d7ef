/** Builds the standard designs that a datacenter's Windows version allows for its machines, each as a datacenter file. */

import { basisOf } from '../../../simulation/domain/business-figures/figures.ts';

import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { can, type Capability } from '../../../simulation/domain/versions/versions.ts';
import { buildWorld } from '../../../simulation/engine/build.ts';
import { figuresIn, versionIn } from '../../../simulation/engine/business/figures/figures.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { numberOf } from '../../../simulation/engine/kernel/world.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { assumes } from '../../bill/worker/invented.ts';
import { addReplicaHosts, addSecondSite, stretchClusters } from './copies.ts';
import {
  addSizedCluster,
  addSingleHosts,
  addToArray,
  type DatacenterDraft,
  storageLike,
  withFabricFor,
} from './hardware.ts';
import { companyIn, untiedIn } from './company.ts';
import { ownNamesIn } from './own-names.ts';
import { machinesIn } from '../../bill/worker/machines.ts';
import {
  type SizedHostGroup,
  type HardwareMarket,
  sizeHostGroups,
  type SizingRequirements,
} from './sizing.ts';
import type { Findings } from '../../../simulation/domain/import/findings.ts';
import { type Places, keptPlacesOf } from './places.ts';
import { grownMachinesIn, growthScaleIn } from './growth.ts';
import type { NotApplicable } from '../../../simulation/domain/replay/comparison.ts';
import { Biller } from '../../bill/worker/biller.ts';

export type DesignRecipe = SizingRequirements & {
  id: string;
  copy?: 'standby' | 'replica' | 'stretched';
  needs?: Capability[];
  /** The recipe is skipped if the version has this capability, because another recipe then does the same for less. */
  unless?: Capability;
  /** The clusters of an import, which otherwise stay apart, share the hosts. */
  merges?: true;
};

const RECIPES: DesignRecipe[] = [
  { id: 'host', storage: 'local' },
  { id: 'standby', storage: 'local', copy: 'standby', needs: ['replica'] },
  { id: 'host-replica', storage: 'local', copy: 'replica', needs: ['replica'] },
  { id: 'pool', storage: 'pool', needs: ['storagePools'] },
  { id: 'array', storage: 'array' },
  { id: 'array-standby', storage: 'array', copy: 'standby', needs: ['replica'], unless: 'storagePools' },
  { id: 'pool-replica', storage: 'pool', copy: 'replica', needs: ['storagePools', 'replica'] },
  { id: 'array-replica', storage: 'array', copy: 'replica', needs: ['replica'] },
  { id: 'stretched', storage: 'array', copy: 'stretched', sites: 2 },
];

/** An owner may have the parts that make a recipe cheap which a buyer would skip. */
export const recipesFor = (world: World, isForOwner = false): DesignRecipe[] =>
  RECIPES.filter(
    ({ needs = [], unless }) =>
      !(unless && !isForOwner && can(versionIn(world), unless)) &&
      needs.every((it) => can(versionIn(world), it)),
  );

/** Returns the recipe of one new cluster for all machines, unless the other recipes already have only one. */
export const mergingRecipesFor = (world: World, imported: Findings | undefined): DesignRecipe[] =>
  machinesIn(world, imported).length > 1
    ? [{ id: 'one-cluster', storage: can(versionIn(world), 'storagePools') ? 'pool' : 'array', merges: true }]
    : [];

export const marketIn = (world: World): HardwareMarket => {
  const os = versionIn(world);
  const hasThreads = Object.values(world.hosts).every(({ cpu }) => cpu.threadsPerCore !== 1);
  return {
    os,
    threadsPerCore: hasThreads ? 2 : 1,
    money: figuresIn(world),
    basis: basisOf(world.money, os),
  };
};

const addMachines = (
  draft: DatacenterDraft,
  groups: readonly SizedHostGroup[],
  { storage, copy }: DesignRecipe,
  settingsOf: ReturnType<typeof untiedIn>,
): void => {
  const isSingle = storage === 'local';
  const alone = isSingle && { startsIfRunning: true, checkHeartbeat: false, antiAffinity: [] };
  draft.file.vms = groups
    .flatMap((group) =>
      isSingle ? addSingleHosts(draft, group) : addSizedCluster(draft, group, storage, copy === 'stretched'),
    )
    .flatMap(({ host, lun, machines }) =>
      machines.map((machine) => ({ machine, on: host.name, luns: [lun.name] })),
    )
    .toSorted((a, b) => numberOf(a.machine.id) - numberOf(b.machine.id))
    .map(({ machine, ...place }) => ({ ...settingsOf(machine), ...place, ...alone }));
};

/**
 * The chosen hosts for each imported cluster, or one entry for all machines. Where an entry is undefined, hosts are
 * bought.
 */
export type ChosenHosts = readonly (SizedHostGroup | undefined)[];

/** Existing parts to build a recipe from: hosts for the machines and their replicas, and storage. */
export type RecipeParts = {
  hosts?: ChosenHosts;
  copies?: ChosenHosts;
  draft?: Partial<DatacenterDraft>;
  finish?: ((file: Scenario) => void) | undefined;
};

type Built = { origins: Scenario; world: World } | { reason: string };

/** Worlds take about 3 kB a machine. */
const MAX_CACHED_MACHINES = 30_000;

/** Reads and builds each file once. Most answers about an import leave the designs of new parts as they are. */
export class BuildCache {
  readonly #known = new Map<string, Built>();

  build(file: Scenario): Built {
    const key = JSON.stringify(file);
    const known = this.#known.get(key);
    // A play begins by running its world until it is at rest.
    if (known && ('reason' in known || known.world.now === 0)) return known;
    const read = parseScenario(toFile(file));
    const built = read.ok
      ? { origins: read.scenario, world: buildWorld(read.scenario, read.scenario.seed) }
      : { reason: read.problems[0].reason };
    if (this.#known.size * file.vms.length < MAX_CACHED_MACHINES) this.#known.set(key, built);
    return built;
  }
}

/** `places` replaces the single site of a plain design. `scale`: how much larger than today the machines are planned. */
type BuildOptions = { cache?: BuildCache; places?: Places; scale?: number };

/** Returns a function that builds a recipe, or says why the machines cannot run on it. */
export const builderFor = (
  world: World,
  setup: Scenario,
  imported: Findings | undefined,
  { cache = new BuildCache(), places, scale = 1 }: BuildOptions = {},
) => {
  const [market, listed] = [marketIn(world), new Set(setup.vms.map(({ name }) => name))];
  // A setup leaves out what is only passing, such as the machine of a test failover.
  const estates = grownMachinesIn(world, imported, scale)
    .map((all) => all.filter(({ settings }) => listed.has(settings.name)))
    .filter(({ length }) => length > 0);
  const states = new Map(estates.flat().map(({ settings }) => [settings.name, settings.state]));
  // The world can have fewer machines than the setup, if a part of the datacenter is planned.
  const vms = setup.vms.flatMap((vm) => (states.has(vm.name) ? { ...vm, state: states.get(vm.name)! } : []));
  const [company, settingsOf] = [{ ...companyIn({ ...setup, vms }), ...places?.parts }, untiedIn(setup)];
  const known = new Map<string, SizedHostGroup[][]>();
  const groupsFor = (wanted: SizingRequirements, chosen: ChosenHosts = []): SizedHostGroup[] => {
    const key = [wanted.storage, wanted.sites, wanted.min, wanted.max].join();
    if (!known.has(key))
      known.set(
        key,
        estates.map((machines) => sizeHostGroups(machines, wanted, market)),
      );
    return known.get(key)!.flatMap((bought, i) => chosen[i] ?? bought);
  };
  return (recipe: DesignRecipe, parts: RecipeParts = {}): Built => {
    if (assumes(imported, 'missing-machines'))
      return { reason: 'New hosts cannot be sized, because the files do not list all machines.' };
    const { storage, copy } = recipe;
    const file = structuredClone(company);
    const groups = recipe.merges
      ? sizeHostGroups(estates.flat(), recipe, market)
      : groupsFor(recipe, parts.hosts);
    const copies = () => groupsFor({ storage: 'local' }, parts.copies);
    // A second switch gains nothing for a host without failover.
    const switches = storage === 'local' && !copy ? 1 : 2;
    const draft = withFabricFor(
      { file, market, switches, names: ownNamesIn(world), ...storageLike(world, market), ...parts.draft },
      groups,
      copy === 'stretched',
    );
    addMachines(draft, groups, recipe, settingsOf);
    for (const { lun } of file.guestClusters!)
      if (lun) addToArray(draft, [{ name: lun, sizeMB: named(world, 'luns', lun)!.sizeMB, letter: null }]);
    if (places?.main) for (const part of [...file.hosts, ...file.arrays]) part.site = places.main;
    if (copy === 'standby') addReplicaHosts(draft, copies(), { site: places?.main, name: 'HVSTANDBY01' });
    if (copy === 'replica')
      addReplicaHosts({ ...draft, switches: 1 }, copies(), {
        site: addSecondSite(draft, true),
        name: 'HVREPLICA01',
      });
    if (copy === 'stretched') stretchClusters(draft, groups, addSecondSite(draft));
    parts.finish?.(file);
    return cache.build(file);
  };
};

/** Returns the cheapest cluster for the machines of a setup, bought new. With the Standard targets, that is the suggestion Everyday targets. */
export const cheapestClusterFor = (setup: Scenario): Scenario | NotApplicable => {
  const biller = new Biller(setup);
  const { world, baseline } = biller;
  const build = builderFor(world, setup, undefined, {
    places: keptPlacesOf(setup, baseline),
    scale: growthScaleIn(world),
  });
  const all = recipesFor(world).flatMap((recipe) =>
    recipe.copy || recipe.storage === 'local' ? [] : build(recipe),
  );
  const priced = all.flatMap((it) =>
    'reason' in it ? [] : { setup: it.origins, total: biller.billOf(it.origins, it.world).total },
  );
  return priced.sort((a, b) => a.total - b.total).at(0)?.setup ?? all.find((it) => 'reason' in it)!;
};
