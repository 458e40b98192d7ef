/** Draws a year's failures from the table of rates, and maps them to engine faults. */
import { WITNESS_FAULTS } from '../../../simulation/domain/clusters/witness-faults.ts';
import type { Fault } from '../../../simulation/domain/faults.ts';
import type { ArrayId, HostId, NetworkId, SiteId } from '../../../simulation/domain/ids.ts';
import {
  OPERATOR_IN_CLUSTER,
  PORT_SHARE_OF_PATH,
  RATE_NAMES,
  RATES,
  type Rate,
  type RateName,
  type Rates,
} from '../../../simulation/domain/business-figures/rates.ts';
import type { Media, ReadPool } from '../../../simulation/domain/pools/pool.ts';
import { SECOND, type SimMs, YEAR_MS } from '../../../simulation/domain/units.ts';
import { localDisksIn } from '../../../simulation/engine/business/figures/open-design.ts';
import { teamOf } from '../../../simulation/engine/hardware/network.ts';
import { keyedRandomSequence } from '../../../simulation/engine/kernel/random.ts';
import { timingOf } from '../../../simulation/engine/kernel/timing.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { occurrences, medianOf } from '../../../simulation/engine/random-faults.ts';
import {
  decisionAfter,
  type FailoverDecision,
} from '../../../simulation/engine/answers/recovery/failover-decision.ts';

/** What is done to the datacenter at `at`, and undone at `until`: a fault, turning off the machines of a host, or a failover. */
export type ScheduledFailure = { at: SimMs; until: SimMs } & (
  | { fault: Fault }
  | { turnsOff: HostId }
  | { failsOver: FailoverDecision }
);

/** `on`: the part that fails. A `disaster` has no schedule: the recovery plan answers it, and `until` ends the wait for hardware. */
export type DrawnFailure = {
  name: RateName;
  on: string;
  at: SimMs;
  until: SimMs;
  scheduledFailures: ScheduledFailure[];
  disaster?: Fault;
};

/** `on` is the part that fails, of the kind that the rate names. `chance` is a draw between 0 and 1. */
type Drawn = { world: World; on: string; at: SimMs; until: SimMs; chance: number };

/** A repair time includes the boot of the host, so power returns that much earlier. */
const powerLoss = ({ world, at, until }: Drawn, fault: Fault, host: string) => ({
  fault,
  at,
  until: Math.max(at + SECOND, until - timingOf(world).hostBoot[world.hosts[host].install]),
});

/** Adds the administrator's failover, unless the repair comes first. */
const withFailover = (
  { world }: Drawn,
  scheduled: Extract<ScheduledFailure, { fault: Fault }>,
): ScheduledFailure[] => {
  const failsOver = decisionAfter(world, scheduled.fault);
  return failsOver && scheduled.at + failsOver.afterMs < scheduled.until
    ? [scheduled, { failsOver, at: scheduled.at + failsOver.afterMs, until: scheduled.until }]
    : [scheduled];
};

const allPowerLost = (drawn: Drawn): ScheduledFailure[] => [
  powerLoss(drawn, { kind: 'sitePowerLoss' }, Object.keys(drawn.world.hosts)[0]),
];

const siteLost = (drawn: Drawn): ScheduledFailure[] => {
  const site = drawn.on as SiteId;
  if (!Object.hasOwn(drawn.world.sites, site)) return allPowerLost(drawn);
  const scheduled = powerLoss(drawn, { kind: 'siteLoss', site }, Object.keys(drawn.world.hosts)[0]);
  return withFailover(drawn, scheduled);
};

const arrayLost = (drawn: Drawn): ScheduledFailure[] => {
  const { on, at, until } = drawn;
  return withFailover(drawn, { fault: { kind: 'arrayDown', array: on as ArrayId }, at, until });
};

const controllerLost = (drawn: Drawn): ScheduledFailure[] => {
  const { on, at, until } = drawn;
  const fault: Fault = { kind: 'controllerFailover', array: on as ArrayId, controller: 'A' };
  return withFailover(drawn, { fault, at, until });
};

const witnessLost = ({ world, on, at, until }: Drawn): ScheduledFailure[] => {
  const { id: cluster, quorumModel } = world.clusters[on];
  return [{ fault: { kind: WITNESS_FAULTS[quorumModel]!, cluster }, at, until }];
};

const hostOff = (drawn: Drawn) =>
  powerLoss(drawn, { kind: 'nodePowerLoss', host: drawn.on as HostId }, drawn.on);

const hostLost = (drawn: Drawn): ScheduledFailure[] => withFailover(drawn, hostOff(drawn));

/** If the repair takes longer than the memory dump and the restart, the host stays off in between. */
const crash = (drawn: Drawn): ScheduledFailure[] => {
  const { world, on, at, until } = drawn;
  const off = hostOff({ ...drawn, at: at + timingOf(world).memoryDump });
  const stop: ScheduledFailure = { fault: { kind: 'blueScreen', host: on as HostId }, at, until };
  return off.until > off.at + SECOND ? [stop, off] : [stop];
};

const operatorError = (drawn: Drawn): ScheduledFailure[] => {
  const { world, on, at, until, chance } = drawn;
  const { failsOver, partOfRepair } = OPERATOR_IN_CLUSTER;
  return world.hosts[on].cluster === null || chance < failsOver
    ? hostLost(drawn)
    : [{ turnsOff: on as HostId, at, until: at + Math.ceil((until - at) * partOfRepair) }];
};

const guestNetworksOf = (world: World, host: string): NetworkId[] =>
  world.hosts[host].nics.flatMap(({ purpose, network }) => (purpose === 'guest' && network ? network : []));

/**
 * Fails one guest port. A named network's switch fails separately, once for all its hosts. Without a named network, a
 * standalone host has a single path and a cluster node has two.
 */
const pathLoss = ({ world, on, at, until, chance }: Drawn): ScheduledFailure[] => {
  const { id: host, cluster } = world.hosts[on];
  const networks = guestNetworksOf(world, host);
  if (networks.length === 0)
    return cluster ? [] : [{ fault: { kind: 'virtualNetworkMissing', host }, at, until }];
  if (chance >= PORT_SHARE_OF_PATH) return [];
  const network = networks[Math.floor((chance / PORT_SHARE_OF_PATH) * networks.length)];
  const adapter = teamOf(world, host, network).length > 1 ? '1' : 'all';
  return [{ fault: { kind: 'nicFailure', host, network, adapter }, at, until }];
};

/** A drive is named by its host, its fault and its number. A cache is flash. */
const drivesOf = ({ servers, cacheDrives, media }: ReadPool, of: Media): string[] =>
  servers.flatMap(({ host, drives }) => [
    ...Array.from({ length: of === media ? drives : 0 }, (_, i) => `${host} driveFailure ${i}`),
    ...Array.from({ length: of === 'flash' ? cacheDrives : 0 }, (_, i) => `${host} cacheDriveFailure ${i}`),
  ]);

/** The fault chooses the drive, so a server's capacity drives are interchangeable, and so are its cache drives. */
export const driveFault = (drive: string) => {
  const [host, kind] = drive.split(' ');
  return { kind: kind as 'driveFailure' | 'cacheDriveFailure', host: host as HostId };
};

const driveLost = ({ on, at, until }: Drawn): ScheduledFailure[] => [{ fault: driveFault(on), at, until }];

type DisasterName = 'localDisks' | 'siteDestroyed';

const disasterOf = (name: DisasterName, { world, on }: Drawn): Fault => {
  if (name === 'localDisks')
    return { kind: 'arrayDestroyed', array: localDisksIn(world).get(on as HostId)![0] };
  const site = Object.hasOwn(world.sites, on) ? world.sites[on] : Object.values(world.sites).at(0);
  return site ? { kind: 'siteDestroyed', site: site.id } : { kind: 'datacenterDestroyed' };
};

const SCHEDULED_FAILURES: Record<Exclude<RateName, DisasterName>, (drawn: Drawn) => ScheduledFailure[]> = {
  serverStops: hostLost,
  parentCrash: crash,
  operatorError,
  networkPath: pathLoss,
  arrayFails: arrayLost,
  sitePower: siteLost,
  switchFails: ({ on, at, until }) => [
    { fault: { kind: 'networkDown', network: on as NetworkId }, at, until },
  ],
  allSites: allPowerLost,
  hardDiskFails: driveLost,
  flashFails: driveLost,
  controllerFails: controllerLost,
  witnessFails: witnessLost,
};

const failureOf = (name: RateName, drawn: Drawn): DrawnFailure => {
  const { on, at, until } = drawn;
  return name === 'localDisks' || name === 'siteDestroyed'
    ? { name, on, at, until, scheduledFailures: [], disaster: disasterOf(name, drawn) }
    : { name, on, at, until, scheduledFailures: SCHEDULED_FAILURES[name](drawn) };
};

/** What can fail in a datacenter. */
export type FailableParts = Record<(typeof RATES)[RateName]['per'], string[]>;

const partsIn = (
  { hosts, arrays, sites, networks, clusters }: World,
  local: ReadonlyMap<HostId, ArrayId[]>,
): FailableParts => ({
  host: Object.keys(hosts),
  // A pool fails only with its servers and drives.
  array: Object.values(arrays).flatMap(({ id, pool }) =>
    pool || [...local.values()].flat().includes(id) ? [] : id,
  ),
  site: Object.keys(sites).length > 1 ? Object.keys(sites) : ['site'],
  switch: Object.keys(networks),
  datacenter: ['all'],
  'single controller': Object.values(arrays).flatMap(({ id, pool, controllers }) =>
    !pool && controllers === 1 ? id : [],
  ),
  witness: Object.values(clusters).flatMap(({ id, quorumModel }) => (WITNESS_FAULTS[quorumModel] ? id : [])),
  'computer with local disks': [...local.keys()],
  'hard disk': Object.values(arrays).flatMap(({ pool }) => (pool ? drivesOf(pool, 'hardDisks') : [])),
  'flash drive': Object.values(arrays).flatMap(({ pool }) => (pool ? drivesOf(pool, 'flash') : [])),
});

export const failablePartsIn = (world: World): FailableParts => partsIn(world, localDisksIn(world));

/**
 * Returns the probabilities of a failure's variants, in the order in which `chance` selects them. Any remainder has no
 * effect.
 */
const waysOf = (world: World, name: RateName, on: string): number[] => {
  const { failsOver } = OPERATOR_IN_CLUSTER;
  if (name === 'operatorError' && world.hosts[on].cluster !== null) return [failsOver, 1 - failsOver];
  const ports = name === 'networkPath' ? guestNetworksOf(world, on) : [];
  if (ports.length === 0) return [1];
  return new Set(ports).size > 1 ? ports.map(() => PORT_SHARE_OF_PATH / ports.length) : [PORT_SHARE_OF_PATH];
};

/**
 * Returns each variant of a part's failure with its yearly rate. Each starts immediately and takes the mean repair
 * time.
 */
export const typicalFailures = (world: World, name: RateName, on: string, { perYear, repairMs }: Rate) => {
  const [at, until] = [world.now + SECOND, world.now + SECOND + repairMs];
  let reached = 0;
  return waysOf(world, name, on).map((share) => {
    const chance = (reached += share) - share / 2;
    const failure = failureOf(name, { world, on, at, until, chance });
    return { failure, perYear: share * perYear };
  });
};

/** Year `number` of the years of a `seed`. */
export type YearKey = { seed: string; number: number };

/**
 * A thousand years would draw anything from zero to six destroyed sites, which outweigh most other failures. So these
 * are spread evenly over the years from a random offset, and only their day and hour are drawn.
 */
const evenly = (
  { perYear, repairMs }: Rate,
  number: number,
  first: number,
  draw: () => number,
  from: SimMs,
) => {
  const until = (years: number) => Math.floor(first + years * perYear);
  return Array.from({ length: until(number + 1) - until(number) }, () => {
    const at = from + 1 + Math.floor(draw() * (YEAR_MS - 1));
    return { at, healed: at + repairMs };
  });
};

/** Returns a year's failures in time order. Each depends only on the year, its kind and the failing part. */
export const failuresOf = (world: World, rates: Rates, { seed, number }: YearKey): DrawnFailure[] => {
  const things = failablePartsIn(world);
  const ofKind = (name: RateName, on: string): DrawnFailure[] => {
    const [{ perYear, repairMs }, { spread }] = [rates[name], RATES[name]];
    const draw = keyedRandomSequence(`${seed}-${number}`, name, on);
    const plan = { perYear, spread, repairMs: medianOf(repairMs, spread), from: world.now };
    const times =
      name === 'siteDestroyed'
        ? evenly(rates[name], number, keyedRandomSequence(seed, name, on)(), draw, world.now)
        : occurrences(plan, draw, world.now + YEAR_MS);
    return times.map(({ at, healed: until }) => failureOf(name, { world, on, at, until, chance: draw() }));
  };
  return RATE_NAMES.flatMap((name) => things[RATES[name].per].flatMap((on) => ofKind(name, on))).sort(
    (a, b) => a.at - b.at,
  );
};
