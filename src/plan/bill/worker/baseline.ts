/** Today's datacenter, against which every setup is priced. */

import { listPriceOf, type Pricing } from '../../../simulation/domain/business-figures/design-price.ts';
import { type Design, devicesOf } from '../../../simulation/domain/business-figures/designs.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { endsInTerm, supportEndOf } from '../../../simulation/domain/versions/support.ts';
import { basisIn, figuresIn, versionIn } from '../../../simulation/engine/business/figures/figures.ts';
import { openDesign } from '../../../simulation/engine/business/figures/open-design.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { machinesIn, machinesOffOnPurpose, disksMB, plannedIn, spaceMB } from './machines.ts';
import { assumes, isProposed, writtenOffIn } from './invented.ts';
import type { TypedPrice } from '../../../simulation/domain/targets/proposal.ts';
import { type Findings, onLocalDisks, findingsOf } from '../../../simulation/domain/import/findings.ts';
import { vmwareClustersOf, withVmwareHosts } from './vmware.ts';
import { targetsIn } from '../../../simulation/engine/business/figures/targets.ts';
import { pricesIn } from '../model/entries.ts';

export type Baseline = {
  open: Design;
  /** The hardware and licenses that are paid for, each host with its platform. Undefined if all is bought new. */
  owned: Design | undefined;
  pricing: Pricing;
  unitPrices: readonly TypedPrice[];
  /** The list price of the hardware and licenses of `open`. */
  listPrice: number;
  /** Whether support for the licensed version ends soon. */
  isOutdated: boolean;
  /** The imported hosts whose version of Windows or ESXi loses its support soon. */
  outdatedHosts: ReadonlySet<string | undefined>;
  imported: Findings | undefined;
  /** The import knows the size of no host, so there is none to keep or to retire. */
  isProposed: boolean;
  writtenOff: ReadonlySet<string>;
  /** The names of the clusters that run VMware today. */
  vmware: ReadonlySet<string>;
  /** Maps each imported machine's name to its cluster's name. */
  clusterOf: ReadonlyMap<string, string>;
  /** The space that the machines of each cluster need, with room to grow. */
  spaceOf: ReadonlyMap<string | undefined, number>;
  /** The sites that the company has anyway. */
  ownSites: ReadonlySet<string>;
};

/**
 * Returns a cluster's label. Hosts without a cluster have an empty name in `vmware` and `clusterOf`, and share one
 * label.
 */
export const rowName = (cluster: string): string => cluster || 'Single hosts';

const spaceIn = (world: World, imported: Findings | undefined): number =>
  spaceMB(machinesIn(world, imported).flat());

/**
 * Returns the design to price. If all machines are on local disks, there is no array, and a fix that needs shared
 * storage must buy one. An array that an import has to buy is sized for the machines.
 */
export const ownDesign = (world: World, imported: Findings | undefined, owned?: Design): Design => {
  const [design, local] = [openDesign(world), onLocalDisks(imported)];
  // An import makes even a single host a cluster. Cluster setup is billed only when a second host joins.
  if (imported) for (const pool of design.pools) pool.isCluster &&= pool.hosts.length > 1;
  const made = devicesOf(design).filter(({ holds }) => holds === 'machines');
  const others = design.arrays.filter((it) => !made.includes(it));
  // The import reports local disks only for running machines, so stopped ones are ignored.
  const stopped = machinesOffOnPurpose(world, imported);
  const hasNoCluster = Object.keys(world.clusters).length === 0 && assumes(imported, 'local-storage');
  if (hasNoCluster || Object.values(world.vms).every((vm) => local.has(vm.name) || stopped.has(vm))) {
    const pools = design.pools.map((pool) => ({
      ...pool,
      hosts: pool.hosts.map((host) => ({
        ...host,
        localMB: null,
        ports: host.ports.filter(({ use }) => use !== 'storage'),
      })),
    }));
    return { ...design, pools, arrays: others };
  }
  if (imported && made.length > 0 && (isProposed(imported) || (owned && devicesOf(owned).length === 0)))
    return { ...design, arrays: [{ ...made[0], capacityMB: spaceIn(world, imported) }, ...others] };
  return design;
};

/** A host without a known product has the simulated version, unless it runs another platform. */
const outdatedIn = ({ hosts, clusters }: World, { evidence }: Findings): string[] =>
  Object.values(hosts).flatMap(({ name, cluster, os }) => {
    const own = cluster && clusters[cluster];
    const product = evidence.find((it) => it.product && it.hosts?.includes(name))?.product;
    const isOther = evidence.some(
      (it) => ['vmware', 'other-platform'].includes(it.topic) && (!own || it.cluster === own.name),
    );
    const version = own?.os ?? os;
    return (product ? endsInTerm(product) : !isOther && version && supportEndOf(version)) ? name : [];
  });

const ownSitesOf = ({ sites = [], hosts }: Scenario): Set<string> =>
  new Set(sites.flatMap(({ name, own }) => (own || hosts.every(({ site }) => site !== name) ? name : [])));

/** Returns the design with those of its sites that are among `own`. */
export const inOwnSites = (design: Design, { hosts }: Scenario, own: ReadonlySet<string>): Design => ({
  ...design,
  ownSites: [...own].filter((name) => hosts.some(({ site }) => site === name)),
});

/** `world` is that of `file` at its start. */
export const baselineOf = (world: World, file: Scenario, imported = findingsOf(file)): Baseline => {
  const pricing = { money: figuresIn(world), basis: basisIn(world) };
  const ownSites = ownSitesOf(file);
  const open = inOwnSites(ownDesign(world, imported), file, ownSites);
  // Staying on VMware cannot be priced with assumed hosts or the 2008 price list.
  const vmware = vmwareClustersOf(
    open,
    pricing.basis.priceYear === 2008 || isProposed(imported) ? undefined : imported,
  );
  const clusterOf = new Map(
    (imported ? open.pools : []).flatMap(({ name = '', workloads }) =>
      workloads.map(({ id }) => [world.vms[id].name, name] as const),
    ),
  );
  // A planned change that is still due includes the upgrade.
  const needsUpgrade = !file.newestLicenses && pricing.money.stillDue === 0;
  return {
    open,
    owned: targetsIn(world).alreadyOwned ? withVmwareHosts(open, vmware) : undefined,
    pricing,
    unitPrices: pricesIn(world.proposal),
    listPrice: listPriceOf(open, pricing),
    isOutdated: needsUpgrade && supportEndOf(versionIn(world)) !== null,
    outdatedHosts: new Set(imported && needsUpgrade ? outdatedIn(world, imported) : []),
    imported,
    isProposed: isProposed(imported),
    writtenOff: writtenOffIn(world, imported),
    vmware,
    clusterOf,
    spaceOf: new Map(
      open.pools.map(({ name, workloads }) => [
        name,
        spaceMB(
          workloads.map(({ id }) => ({ diskMB: disksMB(world.vms[id]) + plannedIn(world, world.vms[id]) })),
        ),
      ]),
    ),
    ownSites,
  };
};
