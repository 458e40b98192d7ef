/** Names and prices a datacenter as a design of the table. For an import from VMware, the same hosts can also stay there. */

import type { AssumptionTopic } from '../../domain/assumptions.ts';
import { BILLED_CORES } from '../../domain/money/core-licenses.ts';
import { type Design, devicesOf, type Pool, shapeOf } from '../../domain/money/designs.ts';
import { basisOf } from '../../domain/money/figures.ts';
import { pricesOf, type Pricing } from '../../domain/money/plan.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { billOf, linesOf } from '../../domain/targets/bill.ts';
import { familyOf, fixedNames, newNames, ownNames } from '../../domain/targets/names.ts';
import type { BillLine, Candidate, Source } from '../../domain/targets/table.ts';
import type { Imported } from '../../domain/weak-points/analysis.ts';
import { figuresIn, versionIn } from '../../engine/business/money/figures.ts';
import { openDesign } from '../../engine/business/money/open-design.ts';
import type { World } from '../../engine/kernel/world.ts';
import { formatCount } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { caveatsFor } from './caveats.ts';

/** What all designs are compared with. `vmware`: the names of the clusters that run it today. */
export type Baseline = {
  open: Design;
  pricing: Pricing;
  imported: Imported | undefined;
  vmware: ReadonlySet<string>;
};

const assumes = (imported: Imported | undefined, ...topics: AssumptionTopic[]): boolean =>
  imported?.assumptions.some(({ topic, answered }) => !answered && topics.includes(topic)) ?? false;

/** An import makes an array of each address, so their number means nothing. They are priced as one. */
const ownDesign = (world: World, imported: Imported | undefined): Design => {
  const design = openDesign(world);
  const made = devicesOf(design).filter(({ holds }) => holds === 'machines');
  if (made.length < 2 || !assumes(imported, 'array', 'nfs', 'smb')) return design;
  const one = { ...made[0], capacityMB: sumOf(made, ({ capacityMB }) => capacityMB) };
  return { ...design, arrays: [one, ...design.arrays.filter((it) => !made.includes(it))] };
};

export const baselineOf = (world: World, imported: Imported | undefined): Baseline => {
  const pricing = { money: figuresIn(world), basis: basisOf(world.money, versionIn(world)) };
  // Without the hosts, or with the list of 2008, staying has no price.
  const evidence =
    pricing.basis.priceYear === 2008 || assumes(imported, 'hosts') ? [] : (imported?.evidence ?? []);
  const vmware = new Set(evidence.flatMap(({ topic, cluster }) => (topic === 'vmware' && cluster) || []));
  return { open: ownDesign(world, imported), pricing, imported, vmware };
};

/** The user's quote is for the open datacenter. A new design gets one with the same discount, so that it opens at its price. */
export const withQuote = (file: Scenario, world: World, { open, pricing }: Baseline): Scenario => {
  if (pricing.money.quote === 0) return file;
  const [, { hardware, licenses }] = pricesOf([open, openDesign(world)], pricing).designs;
  return { ...file, money: { ...file.money, quote: hardware + licenses } };
};

const runsVmware = ({ vmware }: Baseline, { name = '', replicas, workloads }: Pool): boolean =>
  vmware.has(name) || (replicas !== undefined && workloads.length === 0);

const without = (design: Design, isLeftOut: (pool: Pool) => boolean): Design => {
  const pools = design.pools.filter((pool) => !isLeftOut(pool));
  return { ...design, pools, workloads: pools.flatMap(({ workloads }) => workloads) };
};

/** Only future spending counts. Hosts that leave VMware are owned, but their licenses and their setup are not. */
const ownedLines = (design: Design, source: Source, baseline: Baseline): BillLine[] => {
  const { open, pricing, imported, vmware } = baseline;
  const servers = {
    ...without(open, () => true),
    arrays: [],
    outside: Math.min(open.outside, design.outside),
  };
  const isNew = source.kind === 'new' || assumes(imported, 'hosts');
  const lines = linesOf(design, { open, owned: isNew ? servers : open }, pricing);
  if (isNew || vmware.size === 0) return lines;
  const moved = linesOf(
    design,
    { open, owned: without(open, (pool) => runsVmware(baseline, pool)) },
    pricing,
  );
  return lines.map((line, i) => (line.key === 'licenses' || line.key === 'setup' ? moved[i] : line));
};

const staying = (moving: Candidate, design: Design, baseline: Baseline): Candidate => {
  const { open, pricing } = baseline;
  const { renewalQuote, vsphereToday, termYears } = pricing.money;
  const onEsx = (it: Design): Design => ({
    ...it,
    pools: it.pools.map((pool) =>
      runsVmware(baseline, pool)
        ? { ...pool, needsDatacenter: false, hosts: pool.hosts.map((host) => ({ ...host, isEsx: true })) }
        : pool,
    ),
  });
  const coresIn = ({ pools }: Design) =>
    sumOf(pools, (pool) => (runsVmware(baseline, pool) ? sumOf(pool.hosts, BILLED_CORES.VMware) : 0));
  const cores = coresIn(design);
  const perYear = Math.round(cores * (renewalQuote / coresIn(open) || vsphereToday));
  const label = `VMware subscription, ${formatCount(cores)} cores`;
  const bill = (owned?: Design) => {
    const lines = linesOf(
      onEsx(design),
      { open, owned },
      { ...pricing, money: { ...pricing.money, vsphereToday: 0 } },
    );
    const forGuests = lines.map((line) =>
      line.key === 'licenses' ? { ...line, label: 'Windows Server for the guests' } : line,
    );
    return billOf([...forGuests, { key: 'subscription', label, now: 0, perYear }], termYears);
  };
  return {
    ...moving,
    id: `${moving.id}-vmware`,
    staysOnVmware: true,
    phrase: `${moving.phrase} on VMware`,
    caption: moving.source.kind === 'open' ? `Renewal for ${formatCount(cores)} cores` : moving.caption,
    bills: { bought: bill(), owned: bill(onEsx(open)) },
    caveats: caveatsFor(design, 'stay', baseline),
  };
};

const namesOf = (design: Design, source: Source, { open, vmware }: Baseline) => {
  if (source.kind === 'new') return newNames(design);
  if (source.kind === 'fixed') return fixedNames(open, source.trial);
  return { ...ownNames(open), ...(vmware.size > 0 && { caption: 'Licenses and migration' }) };
};

export const candidatesOf = (id: string, source: Source, world: World, baseline: Baseline): Candidate[] => {
  const { open, pricing, imported, vmware } = baseline;
  const design = source.kind === 'new' ? openDesign(world) : ownDesign(world, imported);
  const { termYears } = pricing.money;
  const candidate: Candidate = {
    id,
    source,
    ...namesOf(design, source, baseline),
    family: familyOf(design),
    hosts: sumOf(design.pools, ({ hosts }) => hosts.length),
    hasCluster: design.pools.some(({ restarted }) => restarted.length > 0),
    shape: shapeOf(design),
    bills: {
      bought: billOf(linesOf(design, { open }, pricing), termYears),
      owned: billOf(ownedLines(design, source, baseline), termYears),
    },
    caveats: caveatsFor(design, source.kind === 'new' ? 'new' : 'same', baseline),
    outcomes: {},
  };
  return vmware.size > 0 && source.kind !== 'new'
    ? [candidate, staying(candidate, design, baseline)]
    : [candidate];
};
