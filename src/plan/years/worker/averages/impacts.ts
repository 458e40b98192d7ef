/**
 * Plays (simulates) each kind of failure once on a design, and measures its impact. The Years ahead page uses the same
 * faults.
 */
import { partsOf } from '../../../../simulation/domain/services/parts.ts';
import type { VmId } from '../../../../simulation/domain/ids.ts';
import {
  averageCost,
  averageCostOf,
  combineExposures,
  type LossInterval,
} from '../../../../simulation/domain/business-figures/cost.ts';
import type { FailureImpact } from '../../../../simulation/domain/business-figures/design-downtime.ts';
import type { Design } from '../../../../simulation/domain/business-figures/designs.ts';
import { ratesOf } from '../../../../simulation/domain/business-figures/figures.ts';
import type { Money } from '../../../../simulation/domain/business-figures/money.ts';
import {
  isOfDrives,
  RATE_NAMES,
  RATES,
  type RateName,
} from '../../../../simulation/domain/business-figures/rates.ts';
import { fixedExposure } from '../../../../simulation/domain/business-figures/exposure.ts';
import type { MemberId, ServiceInterval } from '../../../../simulation/domain/services/service.ts';
import {
  isUnavailable,
  intervalsWithout,
  type SimSpan,
} from '../../../../simulation/domain/services/intervals.ts';
import { MINUTE, type SimMs } from '../../../../simulation/domain/units.ts';
import { amountsIn } from '../../../../simulation/engine/business/figures/figures.ts';
import { ofServices } from '../../../../simulation/engine/business/figures/losses.ts';
import { presentServices } from '../../../../simulation/engine/business/services/defined.ts';
import type { World } from '../../../../simulation/engine/kernel/world.ts';
import { lazyCopy } from '../../../../simulation/engine/kernel/lazy-copy.ts';
import { engineOn } from '../../../../simulation/engine/wiring/core.ts';
import { lazyEngineParts } from '../../../../simulation/engine/wiring/lazy-rules.ts';
import { wiring } from '../../../../simulation/engine/wiring/wiring.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { bookedOutagesIn, disruptionIn, type Booking } from '../books.ts';
import { driveFault, typicalFailures, type DrawnFailure, type FailableParts } from '../failures.ts';
import { dataCost, dataLostBy, lacksCopy, lostToFire, sinceBackup, type LostData } from '../lost-data.ts';
import { playDrawnDisaster } from '../disasters.ts';
import { playPart } from '../play-year.ts';

/**
 * The sample sizes for host failures: by default, for uniform clusters, and for the first estimate. In a uniform
 * cluster with spare capacity, any node is representative.
 */
export const MAX_HOSTS = { any: 32, ofEvenClusters: 4, atFirst: 2 };

/** One failure to play on a copy. `standsFor`: its weight in the first estimate; 0 leaves it out. */
export type FailurePlay = { name: RateName; standsFor: number; play: () => FailureImpact };

/** `services`: the names of the services that work without faults. `machines`: the running workloads. */
export type ImpactBasis = { money: Money; services: ReadonlySet<string>; machines: ReadonlySet<VmId> };

/** `stretches`: intervals of services. `outages`: intervals of virtual machines. */
type Disruption = { stretches: ServiceInterval[]; losses: LossInterval[]; outages: SimSpan[] };

type Case = Pick<FailureImpact, 'name' | 'perYear'> & { at: SimMs; until: SimMs; lost: LostData };

const lengthOf = (spans: readonly SimSpan[]): SimMs => sumOf(spans, ({ from, to }) => to - from);

const impactOf = (
  { name, perYear, at, until, lost }: Case,
  disruption: Disruption,
  measure: ImpactBasis,
  world: World,
): FailureImpact => {
  const { money, services, machines } = measure;
  const unavailable = disruption.stretches.filter((one) => isUnavailable(one) && services.has(one.service));
  const lasts = ({ from, to }: SimSpan) => from < until && to >= until;
  return {
    name,
    perYear,
    repairMs: until - at,
    downtimeMs: lengthOf(disruption.outages) / Math.max(1, machines.size),
    serviceDowntimeMs: lengthOf(unavailable) / Math.max(1, services.size),
    cost: averageCostOf(disruption.losses, money, world.datacenter.startsAt),
    lasting: averageCost(disruption.losses.filter(lasts), money),
    isTotal: disruption.outages.filter(lasts).length >= machines.size,
    salesStopped: combineExposures(disruption.losses.filter(lasts)).sales,
    ...(lacksCopy(lost) && { lacksCopy: true }),
    lostData: dataCost(world, lost, { at, money, costOf: averageCostOf }),
  };
};

/**
 * Returns a weighted sample of hosts. Hosts of one cluster and site are much alike, so each such group is sampled
 * separately.
 */
const sampleOf = (world: World, hosts: readonly string[], max: number): [string, number][] => {
  const groups = Map.groupBy(hosts, (id) => {
    const { cluster, esx, site } = world.hosts[id];
    return `${cluster ?? esx?.cluster} ${site}`;
  });
  // With too many groups, all hosts are sampled together.
  return (groups.size > max ? [hosts] : [...groups.values()]).flatMap((group) => {
    const count = Math.min(group.length, Math.ceil((max * group.length) / hosts.length));
    const sorted = group.toSorted((a, b) => world.hosts[a].vms.length - world.hosts[b].vms.length);
    return Array.from({ length: count }, (_, i): [string, number] => [
      sorted[Math.floor(((i + 0.5) * group.length) / count)],
      group.length / count,
    ]);
  });
};

/** Returns one drive of each set of identical drives, weighted by the set's size. */
const sampleOfDrives = (drives: readonly string[]): [string, number][] =>
  [...Map.groupBy(drives, (drive) => Object.values(driveFault(drive)).join()).values()].map((alike) => [
    alike[0],
    alike.length,
  ]);

const impactIn = (
  base: World,
  failure: DrawnFailure,
  perYear: number,
  measure: ImpactBasis,
  lost: LostData,
): FailureImpact => {
  const { name, at, scheduledFailures, disaster } = failure;
  const { until } = scheduledFailures.at(-1) ?? failure;
  const copied = () => engineOn(lazyCopy(base), wiring, () => lazyEngineParts);
  const disruption: Disruption = { stretches: [], losses: [], outages: [] };
  const onBooking = (booking: Booking) => {
    const { stretches, losses } = disruptionIn(booking);
    disruption.stretches = disruption.stretches.concat(stretches);
    disruption.losses = disruption.losses.concat(losses);
    disruption.outages = disruption.outages.concat(
      bookedOutagesIn(booking).filter(({ vm }) => measure.machines.has(vm)),
    );
  };
  const played = disaster && playDrawnDisaster(base, failure, disaster);
  if (played) onBooking(played.booking);
  else playPart({ base, copied, failures: [failure], from: base.now, to: until, onBooking });
  const own = played ? new Map(played.lost.entries().filter(([vm]) => measure.machines.has(vm))) : lost;
  return impactOf({ name, perYear, at, until, lost: own }, disruption, measure, base);
};

/** Whether a failure leaves nothing to take over. Restarting every machine is the slowest thing to play. */
const stopsAll = (
  name: RateName,
  { site, array, 'computer with local disks': local }: FailableParts,
): boolean =>
  name === 'allSites' ||
  ((name === 'sitePower' || name === 'siteDestroyed') && site.length === 1) ||
  (name === 'arrayFails' && array.length === 1 && local.length === 0);

/**
 * Whether a witness failure matters: only with disk-only quorum or a single node. Two running nodes have a majority
 * without the witness.
 */
const needsWitness = ({ clusters }: World, id: string): boolean =>
  clusters[id].quorumModel === 'DO' || clusters[id].nodes.length < 2;

const OF_ONE_HOST: RateName[] = ['serverStops', 'parentCrash', 'operatorError', 'networkPath'];

/**
 * Whether an assumed standby host takes over after this kind of failure: only if the takeover and its lost data cost
 * less time than the repair. Destroyed disks are always taken over, because their restore loses work too.
 */
const isTakenOver = (name: RateName, money: Money): boolean => {
  const takeover = money.standbyMinutes + (money.standbyCopyMinutes / 2) * (money.lostDataPercent / 100);
  return name === 'localDisks' || (OF_ONE_HOST.includes(name) && takeover < money[`${name}Minutes`]);
};

/**
 * `world` is fully repaired and stays unchanged. `hasStandby`: a standby is assumed, and its takeover is played as an
 * early repair.
 */
type Subject = {
  world: World;
  things: FailableParts;
  maxHosts?: number;
  hasStandby?: boolean;
  /** Sites whose loss is not played. */
  idleSites?: readonly string[];
};

export const playsOf = (subject: Subject, measure: ImpactBasis): FailurePlay[] => {
  const [{ world, things, maxHosts = MAX_HOSTS.any }, { money, machines }] = [subject, measure];
  const rates = ratesOf(money);
  return RATE_NAMES.flatMap((name) => {
    const takesOver = subject.hasStandby && isTakenOver(name, money);
    const all = things[RATES[name].per].filter(
      (on) => !subject.idleSites?.includes(on) && (name !== 'witnessFails' || needsWitness(world, on)),
    );
    const repairMs = takesOver ? Math.round(money.standbyMinutes * MINUTE) : rates[name].repairMs;
    // Until the takeover, a host without its disks is like one that has stopped.
    const played = takesOver && name === 'localDisks' ? 'serverStops' : name;
    const play = (failure: DrawnFailure, perYear: number): FailureImpact => {
      if (!takesOver)
        return impactIn(world, failure, perYear, measure, dataLostBy(world, failure, [...machines]));
      const own = [...machines].filter((vm) => world.vms[vm].lastHost === failure.on);
      const lost = new Map(own.map((vm) => [vm, (money.standbyCopyMinutes * MINUTE) / 2]));
      return { ...impactIn(world, failure, perYear, measure, lost), name, isTakenOver: true };
    };
    const sample = (ids: readonly string[], max: number) =>
      new Map(all[0] in world.hosts ? sampleOf(world, ids, max) : ids.map((id) => [id, 1]));
    const targets = isOfDrives(name) ? new Map(sampleOfDrives(all)) : sample(all, maxHosts);
    const first = sample(stopsAll(name, things) ? [] : [...targets.keys()], MAX_HOSTS.atFirst);
    return [...targets].flatMap(([on, weight]) =>
      typicalFailures(world, played, on, { repairMs, perYear: weight * rates[name].perYear })
        .filter(
          ({ failure, perYear }) => perYear > 0 && (failure.disaster ?? failure.scheduledFailures.length > 0),
        )
        .map(({ failure, perYear }) => ({
          name,
          standsFor: first.get(on) ?? 0,
          play: () => play(failure, perYear),
        })),
    );
  });
};

/**
 * The failures of physical servers. They have no hypervisor or hypervisor operator, and a system crash counts as a
 * software failure.
 */
const OF_SERVERS: RateName[] = ['serverStops', 'networkPath', 'localDisks'];

/** Returns the kinds of failure that stop everything, which the first estimate does not play. */
export const unplayedOf = (plays: readonly FailurePlay[]): RateName[] =>
  RATE_NAMES.filter(
    (name) =>
      RATES[name].per !== 'host' &&
      plays.some((one) => one.name === name) &&
      plays.every((one) => one.name !== name || one.standsFor === 0),
  );

/** A failure that stops the machines in `down`. `times`: how many parts can fail this way. */
type Stop = { name: RateName; isDown: (member: MemberId) => boolean; down: readonly VmId[]; times?: number };

/** Returns a function that calculates the impact of machines being down for the repair time, from the service model. */
const impactCalculator = (open: World, measure: ImpactBasis) => {
  const [rates, amounts] = [ratesOf(measure.money), amountsIn(open)];
  const services = presentServices(open).map((service) => ({ ...service, from: 0 }));
  return ({ name, isDown, down, times = 1 }: Stop): FailureImpact => {
    const { perYear, repairMs: until } = rates[name];
    const intervals = intervalsWithout(services, isDown, until);
    const fixed = {
      ...fixedExposure(sumOf(down, (vm) => amounts.get(vm) ?? 0)),
      name: '',
      from: 0,
      to: until,
    };
    const disruption = {
      stretches: intervals,
      losses: [...ofServices(open, intervals, services), fixed],
      outages: down.map(() => fixed),
    };
    const lost =
      name === 'siteDestroyed'
        ? lostToFire(open, down)
        : sinceBackup(open, name === 'localDisks' ? down : []);
    return impactOf({ name, perYear: times * perYear, at: 0, until, lost }, disruption, measure, open);
  };
};

/** Calculates the impact of a failure that stops everything, without playing it. Boot time is left out. */
export const totalOutage = (open: World, name: RateName, measure: ImpactBasis): FailureImpact =>
  impactCalculator(open, measure)({ name, isDown: () => true, down: [...measure.machines] });

/**
 * Returns the failures of single servers, which are down for the whole repair time. A guest cluster survives while it
 * has a node and its array.
 */
export const serverPlays = (open: World, design: Design, measure: ImpactBasis): FailurePlay[] => {
  const [impactOfStop, amounts, services] = [
    impactCalculator(open, measure),
    amountsIn(open),
    presentServices(open),
  ];
  const vms = [...measure.machines];
  const play = (name: RateName, isDown: Stop['isDown'], down: Stop['down'], times = 1): FailurePlay => ({
    name,
    standsFor: 1,
    play: () => impactOfStop({ name, isDown, down, times }),
  });
  // Machines of the same services have the same impact. Grouping them saves thousands of calculations in a large
  // datacenter.
  const servicesOf = new Map<MemberId, string>();
  for (const [i, machines] of services.flatMap(partsOf).entries())
    for (const member of machines) servicesOf.set(member, `${servicesOf.get(member) ?? ''} ${i}`);
  const alike = Map.groupBy(vms, (vm) => `${servicesOf.get(vm)} ${amounts.get(vm)}`);
  const isOn = (array: string) => (member: MemberId) => {
    const lun = open.guestClusters[member]?.lun;
    return Boolean(lun) && open.luns[lun!].array === array;
  };
  return [
    ...[...alike.values()].flatMap(([vm, ...others]) =>
      OF_SERVERS.map((name) => play(name, (member) => member === vm, [vm], 1 + others.length)),
    ),
    ...design.arrays.map(({ id }) => play('arrayFails', isOn(id), [])),
    ...(['sitePower', 'allSites', 'siteDestroyed'] as const).map((name) => play(name, () => true, vms)),
  ];
};
