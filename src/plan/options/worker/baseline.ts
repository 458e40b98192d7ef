/**
 * The open datacenter, with which all designs are compared. Hardware that an import assumed, and its files do not list,
 * does not count as owned.
 */

import { listPriceOf, type Pricing } from '../../../simulation/domain/business-figures/design-price.ts';
import { type Design, devicesOf } from '../../../simulation/domain/business-figures/designs.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { endsInTerm, supportEndOf } from '../../../simulation/domain/versions/support.ts';
import type { ImportFindings } from '../../risks/model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { basisIn, figuresIn, versionIn } from '../../../simulation/engine/business/figures/figures.ts';
import { openDesign } from '../../../simulation/engine/business/figures/open-design.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { machinesIn, machinesOffOnPurpose, disksMB, plannedIn } from './machines.ts';
import { ownNamesIn } from './own-names.ts';
import { ownedPart } from './owned.ts';
import { spaceMB } from './sizing.ts';
import { assumes, isProposed, obsoleteIn, writtenOffIn } from './invented.ts';
import { onLocalDisks } from '../../risks/worker/imported.ts';

export type Baseline = {
  open: Design;
  /** `open` without the `pending` fixes, which are applied but still have to be bought. */
  owned: Design;
  ownedHosts: ReadonlySet<string | undefined>;
  pending: FixCandidate;
  pricing: Pricing;
  /** The list price of the hardware and licenses of `open`. */
  listPrice: number;
  /** Whether support for the licensed version ends soon. */
  isOutdated: boolean;
  /** The imported hosts whose version of Windows or ESXi loses its support soon. */
  outdatedHosts: ReadonlySet<string | undefined>;
  imported: ImportFindings | undefined;
  /** No hardware is owned, because the import knows the size of no host. */
  isProposed: boolean;
  /** The processor models that are too old to keep. */
  obsolete: string[];
  /** The names of the clusters that run VMware today. */
  vmware: ReadonlySet<string>;
  /** Maps each imported machine's name to its cluster's name. */
  clusterOf: ReadonlyMap<string, string>;
  /** Maps each machine's id to its host's name. */
  hostOf: ReadonlyMap<string, string>;
  /** The space that the machines of each cluster need, with room to grow. */
  spaceOf: ReadonlyMap<string | undefined, number>;
  /** The names of the sites, that of the first host first, and of the arrays by their ids. */
  siteNames: readonly string[];
  arrayNames: ReadonlyMap<string, string>;
  /** How many machines are off on purpose. */
  stopped: number;
};

/**
 * Returns a cluster's label. Hosts without a cluster have an empty name in `vmware` and `clusterOf`, and share one
 * label.
 */
export const rowName = (cluster: string): string => cluster || 'Single hosts';

const spaceIn = (world: World, imported: ImportFindings | undefined): number =>
  spaceMB(machinesIn(world, imported).flat());

/**
 * Returns the design to price. Several arrays that an import assumed, one per storage address, are priced as one. If
 * all machines are on local disks, there is no array, and a fix that needs shared storage must buy one. An array that
 * an import has to buy is sized for the machines.
 */
export const ownDesign = (world: World, imported: ImportFindings | undefined, owned?: Design): Design => {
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
  if (made.length < 2 || !assumes(imported, 'array', 'nfs', 'smb')) return design;
  return {
    ...design,
    arrays: [{ ...made[0], capacityMB: sumOf(made, ({ capacityMB }) => capacityMB) }, ...others],
  };
};

const ownedIn = (
  world: World,
  file: Scenario,
  imported: ImportFindings | undefined,
): Pick<Baseline, 'owned' | 'pending'> => {
  const { ownedHardware, applied = [] } = file;
  const fixCandidates = ownedHardware ? applied.slice(ownedHardware.applied) : [];
  const fixes = fixCandidates.flatMap((it) => it.fixes ?? []).filter(({ kind }) => kind !== 'answer');
  const fixedEvidence = fixes.flatMap((fix) => (fix.kind === 'mend' ? fix.evidence : []));
  const owned = ownDesign(
    ownedHardware ? ownedPart(world, file, ownedHardware) : world,
    imported && { ...imported, evidence: [...imported.evidence, ...fixedEvidence] },
  );
  const writtenOff = writtenOffIn(world, imported);
  for (const host of owned.pools.flatMap(({ hosts }) => hosts))
    if (writtenOff.has(host.name!)) host.isWrittenOff = true;
  return {
    owned,
    pending: { repairs: false, changes: fixCandidates.flatMap(({ changes }) => changes), fixes },
  };
};

/** A host without a known product has the simulated version, unless it runs another platform. */
const outdatedIn = ({ hosts, clusters }: World, { evidence }: ImportFindings): string[] =>
  Object.values(hosts).flatMap(({ name, cluster, os }) => {
    const own = cluster && clusters[cluster];
    const product = evidence.find((it) => it.product && it.hosts?.includes(name))?.product;
    const isOther = evidence.some(
      (it) => ['vmware', 'other-platform'].includes(it.topic) && (!own || it.cluster === own.name),
    );
    const version = own?.os ?? os;
    return (product ? endsInTerm(product) : !isOther && version && supportEndOf(version)) ? name : [];
  });

export const unquoted = ({ money, basis }: Pricing): Pricing => ({ basis, money: { ...money, quote: 0 } });

/**
 * Returns the quote that gives `design` the open datacenter's discount. It is not rounded, which would change other
 * prices by a dollar.
 */
export const quoteWithSameDiscount = (design: Design, { pricing, listPrice }: Baseline): number =>
  pricing.money.quote * (listPrice > 0 ? listPriceOf(design, pricing) / listPrice : 1);

export const baselineOf = (world: World, file: Scenario, imported: ImportFindings | undefined): Baseline => {
  const pricing = { money: figuresIn(world), basis: basisIn(world) };
  // Staying on VMware cannot be priced with assumed hosts or the 2008 price list, so the evidence of VMware is then
  // ignored.
  const evidence = pricing.basis.priceYear === 2008 || isProposed(imported) ? [] : (imported?.evidence ?? []);
  const open = ownDesign(world, imported);
  const shown = new Set(evidence.flatMap(({ topic, cluster = '' }) => (topic === 'vmware' ? cluster : [])));
  // If all clusters run VMware, so do the single hosts, which come from the same export.
  if (shown.size > 0 && open.pools.every(({ name }) => !name || shown.has(name))) shown.add('');
  const vmware = new Set(open.pools.flatMap(({ name = '' }) => (shown.has(name) ? name : [])));
  const clusterOf = new Map(
    (imported ? open.pools : []).flatMap(({ name = '', workloads }) =>
      workloads.map(({ id }) => [world.vms[id].name, name] as const),
    ),
  );
  const { owned, pending } = ownedIn(world, file, imported);
  return {
    open,
    owned,
    pending,
    ownedHosts: new Set(owned.pools.flatMap(({ hosts }) => hosts.map(({ name }) => name))),
    isOutdated: supportEndOf(versionIn(world)) !== null,
    // A planned change that is still due includes the upgrade.
    outdatedHosts: new Set(imported && pricing.money.stillDue === 0 ? outdatedIn(world, imported) : []),
    isProposed: isProposed(imported),
    obsolete: [...new Set(obsoleteIn(world, imported).map(({ cpu }) => cpu.family))],
    listPrice: listPriceOf(open, pricing),
    pricing,
    imported,
    vmware,
    clusterOf,
    hostOf: new Map(Object.values(world.vms).map(({ id, lastHost }) => [id, world.hosts[lastHost].name])),
    spaceOf: new Map(
      open.pools.map(({ name, workloads }) => [
        name,
        spaceMB(
          workloads.map(({ id }) => ({ diskMB: disksMB(world.vms[id]) + plannedIn(world, world.vms[id]) })),
        ),
      ]),
    ),
    siteNames: ownNamesIn(world).sites,
    arrayNames: new Map(Object.values(world.arrays).map(({ id, name }) => [id, name])),
    stopped: machinesOffOnPurpose(world, imported).size,
  };
};
