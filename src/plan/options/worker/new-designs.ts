/** Builds the standard designs that a datacenter's Windows version allows for its machines, each as a datacenter file. */

import { basisOf } from '../../../simulation/domain/business-figures/figures.ts';

import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { can, type Capability } from '../../../simulation/domain/versions/versions.ts';
import type { ImportFindings } from '../../risks/model/analysis.ts';
import { buildWorld } from '../../../simulation/engine/build.ts';
import { figuresIn, versionIn } from '../../../simulation/engine/business/figures/figures.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { numberOf } from '../../../simulation/engine/kernel/world.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { assumes } from './invented.ts';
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
import { machinesIn } from './machines.ts';
import {
  type SizedHostGroup,
  type HardwareMarket,
  sizeHostGroups,
  type SizingRequirements,
} from './sizing.ts';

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

export const recipesFor = (world: World): DesignRecipe[] =>
  RECIPES.filter(
    ({ needs = [], unless }) =>
      !(unless && can(versionIn(world), unless)) && needs.every((it) => can(versionIn(world), it)),
  );

/** Returns the recipe of one new cluster for all machines, unless the other recipes already have only one. */
export const mergingRecipesFor = (world: World, imported: ImportFindings | undefined): DesignRecipe[] =>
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

/** Returns a function that builds a recipe, or says why the machines cannot run on it. */
export const builderFor = (
  world: World,
  setup: Scenario,
  imported: ImportFindings | undefined,
  cache = new BuildCache(),
) => {
  const [market, estates] = [marketIn(world), machinesIn(world, imported)];
  const states = new Map(estates.flat().map(({ settings }) => [settings.name, settings.state]));
  // The world can have fewer machines than the setup, if a part of the datacenter is planned.
  const vms = setup.vms.flatMap((vm) => (states.has(vm.name) ? { ...vm, state: states.get(vm.name)! } : []));
  const [company, settingsOf] = [companyIn({ ...setup, vms }), untiedIn(setup)];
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
    if (copy === 'standby') addReplicaHosts(draft, copies());
    if (copy === 'replica') addReplicaHosts({ ...draft, switches: 1 }, copies(), addSecondSite(draft));
    if (copy === 'stretched') stretchClusters(draft, groups, addSecondSite(draft));
    parts.finish?.(file);
    return cache.build(file);
  };
};
