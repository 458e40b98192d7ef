/**
 * Builds the designs that `/cost/plan` and the stories compare, each under a fixed key. Those with hosts come from
 * `recipesFor`.
 */
import { setupOf } from '../../../../simulation/replay/setup/setup-of.ts';
import type { HostId } from '../../../../simulation/domain/ids.ts';
import { listPriceOf } from '../../../../simulation/domain/business-figures/design-price.ts';
import type {
  Design,
  DesignKey,
  DesignName,
} from '../../../../simulation/domain/business-figures/designs.ts';
import type { Money } from '../../../../simulation/domain/business-figures/money.ts';
import { FREQUENCIES } from '../../../../simulation/domain/replica/replica.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { openDesign, sharedArrays } from '../../../../simulation/engine/business/figures/open-design.ts';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import type { World } from '../../../../simulation/engine/kernel/world.ts';
import { formatCount, formatQuantity } from '../../../../lib/format/format.ts';
import { atRest, availableVmsIn } from '../../../../simulation/replay/play/repairs/at-rest.ts';
import { type FailableParts, failablePartsIn } from '../failures.ts';
import { type Baseline, baselineOf } from '../../../bill/worker/baseline.ts';
import { hostSizesOf } from '../../../bill/worker/bill-input.ts';
import { serversNear } from '../../../options/worker/company.ts';
import { builderFor, recipesFor } from '../../../options/worker/new-designs.ts';
import { type ImpactBasis, MAX_HOSTS, type FailurePlay, playsOf, serverPlays } from './impacts.ts';

export type KeyedDesign = DesignName & { key: DesignKey; design: Design; plays: FailurePlay[] };

/** `nodes`: per cluster. `names`: as a heading, inside a sentence, and in the plural. */
type Row = { key: DesignKey; recipe: string; nodes?: number; names: [string, string, string] };

const ROWS: Row[] = [
  { key: 'host', recipe: 'host', names: ['One host', 'one host', 'separate hosts'] },
  { key: 'two', recipe: 'array', nodes: 2, names: ['Cluster of two', 'a cluster of two', 'clusters of two'] },
  {
    key: 'four',
    recipe: 'array',
    nodes: 4,
    names: ['Cluster of four', 'a cluster of four', 'clusters of four'],
  },
  {
    key: 'standby',
    recipe: 'standby',
    names: ['Host and standby', 'one host with a standby', 'hosts with standbys'],
  },
  {
    key: 'pair',
    recipe: 'pool',
    nodes: 2,
    names: ['Two nodes, own drives', 'a pair with its own drives', 'pairs with their own drives'],
  },
  {
    key: 'replica',
    recipe: 'host-replica',
    names: ['Host and replica', 'one host with a replica', 'hosts with replicas'],
  },
];

const counted = (name: string, isPlural = true): DesignName => ({ name, phrase: name, isPlural });

const nameOf = ({ names: [name, phrase, several] }: Row, { pools }: Design): DesignName => {
  const { length } = pools.filter(({ workloads }) => workloads.length > 0);
  return length === 1 ? { name, phrase, isPlural: false } : counted(`${formatCount(length)} ${several}`);
};

/** The averages receive only a state. Against this file, everything in it counts as set up since the start. */
const blankFileOf = ({ datacenter, seed, timing, customers }: World): Scenario => {
  const parts = { networks: [], hosts: [], arrays: [], clusters: [], vms: [], servers: [] };
  return {
    ...datacenter,
    ...parts,
    seed,
    timing,
    customers,
    orders: [],
    randomFaults: [],
    expect: [],
    untilMs: 0,
  };
};

export const baselineIn = (world: World, hosts?: ReadonlySet<HostId>): Baseline => {
  const [whole, open] = [baselineOf(world, blankFileOf(world), undefined), openDesign(world, hosts)];
  return { ...whole, open, listPrice: listPriceOf(open, whole.pricing) };
};

export const keyedOpenDesign = (
  world: World,
  { open }: Baseline,
  measure: ImpactBasis,
  part?: DesignName,
): KeyedDesign => {
  const whole = open.pools.length === 1 && open.pools[0].isCluster ? 'cluster' : 'datacenter';
  const { name, phrase, isPlural } = part ?? {
    name: `This ${whole}`,
    phrase: `this ${whole}`,
    isPlural: false,
  };
  const things = { ...failablePartsIn(world), host: hostSizesOf(open).map(({ id }) => id) };
  return { key: 'open', name, phrase, isPlural, design: open, plays: playsOf({ world, things }, measure) };
};

/**
 * Returns the design with one physical server per workload. Guest clusters belong to the applications, so their array
 * stays.
 */
const singleServers = (world: World, open: Design, measure: ImpactBasis): KeyedDesign => {
  const [shared, { length }] = [sharedArrays(world, open.workloads), open.workloads];
  const arrays = open.arrays.flatMap((it) =>
    shared.has(it.id) ? { ...it, drivesMB: undefined, holds: 'guestClusters' as const } : [],
  );
  const servers = Object.values(world.servers).filter(({ equipment }) => !equipment);
  const outside = serversNear(servers, Object.values(world.hosts)[0].site).filter(
    ({ vm }) => vm === null,
  ).length;
  const design = { ...open, pools: [], arrays, sites: 1, outside };
  const name = counted(formatQuantity(length, 'single server'), length > 1);
  return { key: 'servers', ...name, design, plays: serverPlays(world, design, measure) };
};

/**
 * Limits the world to the machines of `open`. Its hosts come first, because new designs follow the first host's site
 * and storage.
 */
const withOnly = (world: World, open: Design): World => {
  const vms = Object.fromEntries(open.workloads.map(({ id }) => [id, world.vms[id]]));
  const kept = <T>(table: Record<string, T>, isKept: (one: T) => boolean) =>
    Object.fromEntries(Object.entries(table).filter(([, one]) => isKept(one)));
  return {
    ...world,
    vms,
    hosts: {
      ...Object.fromEntries(hostSizesOf(open).map(({ id }) => [id, world.hosts[id]])),
      ...world.hosts,
    },
    guestClusters: kept(world.guestClusters, ({ members }) => members.every(({ vm }) => vm in vms)),
    servers: kept(world.servers, ({ vm }) => vm === null || vm in vms),
  };
};

/** Returns the Hyper-V Replica frequency nearest to `standbyCopyMinutes`. */
const frequencyFor = ({ standbyCopyMinutes }: Money) =>
  FREQUENCIES.toSorted(
    (a, b) => Math.abs(a / 60 - standbyCopyMinutes) - Math.abs(b / 60 - standbyCopyMinutes),
  )[0];

/** Returns the parts that can fail, except hosts that hold only replicas: their loss stops nothing and is slow to play. */
const withoutIdleHosts = (world: World): FailableParts => {
  const host = [...new Set(Object.values(world.vms).map(({ lastHost }) => lastHost))];
  return { ...failablePartsIn(world), host, 'computer with local disks': host };
};

/**
 * Returns the sites without machines. Their loss stops nothing: an administrator would end replication before its logs
 * fill the volume.
 */
const idleSitesOf = ({ sites, hosts, vms }: World): string[] =>
  Object.keys(sites).filter((site) =>
    Object.values(vms).every(({ lastHost }) => hosts[lastHost].site !== site),
  );

/**
 * Builds the alternative designs that the Windows version can run. The standby design is built even without Hyper-V
 * Replica; its copies are then assumed.
 */
export const keyedOtherDesigns = (base: World, { open }: Baseline, measure: ImpactBasis): KeyedDesign[] => {
  const own = withOnly(base, open);
  const setup = setupOf(base, blankFileOf(base), { asPlaced: true });
  const site = setup.hosts.find(({ name }) => name === Object.values(own.hosts)[0].name)!.site;
  const hosts = setup.hosts.toSorted((a, b) => Number(b.site === site) - Number(a.site === site));
  const [build, recipes] = [builderFor(own, { ...setup, hosts }, undefined), recipesFor(own)];
  const ids = new Map(Object.values(own.vms).map(({ name, id }) => [name, id]));
  const all = [singleServers(own, open, measure)];
  for (const row of ROWS) {
    const hasStandby = row.key === 'standby' && !recipes.some(({ id }) => id === row.recipe);
    const recipe = recipes.find(({ id }) => id === (hasStandby ? 'host' : row.recipe));
    const built = recipe && build({ ...recipe, ...(row.nodes && { min: row.nodes, max: row.nodes }) });
    if (!built || 'reason' in built) continue;
    const file = built.origins;
    for (const { replica } of file.vms) if (replica) replica.frequencySeconds = frequencyFor(measure.money);
    const world = atRest(createEngine(file));
    const design = openDesign(world);
    // The cost of a restart is looked up by the machine's id in the open datacenter, so use that id.
    for (const one of design.workloads) one.id = ids.get(world.vms[one.id].name)!;
    if (hasStandby) for (const { hosts } of design.pools) hosts.push({ ...hosts[0] });
    const maxHosts = row.nodes ? MAX_HOSTS.ofEvenClusters : MAX_HOSTS.any;
    const plays = playsOf(
      {
        world,
        things: row.nodes ? failablePartsIn(world) : withoutIdleHosts(world),
        maxHosts,
        hasStandby,
        idleSites: row.nodes ? [] : idleSitesOf(world),
      },
      { ...measure, machines: new Set(availableVmsIn(world)) },
    );
    all.push({ key: row.key, ...nameOf(row, design), design, plays });
  }
  return all;
};
