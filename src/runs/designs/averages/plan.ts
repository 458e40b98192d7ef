/** Compares the design of a datacenter, or of a part of it, with the usual designs for the same workloads. */
import { assumptionsOf } from '../../../domain/money/assumptions-text.ts';
import { costOf, forAverageHour, WORKING_DAY_HOURS, workingCost } from '../../../domain/money/cost.ts';
import type { Harm } from '../../../domain/money/design-downtime.ts';
import { usualDesigns, type Design, type Workload } from '../../../domain/money/designs.ts';
import { basisOf } from '../../../domain/money/figures.ts';
import { hourText } from '../../../domain/money/hour-text.ts';
import { planText } from '../../../domain/money/plan-text.ts';
import {
  planOf,
  pricesOf,
  type Company,
  type CostPlan,
  type DesignPrices,
  type PlayedDesign,
} from '../../../domain/money/plan.ts';
import type { CostAnswer, PlanProgress } from '../../../domain/money/planning.ts';
import type { MemberId } from '../../../domain/services/service.ts';
import { USUAL_SERVICE } from '../../../domain/services/settings.ts';
import { HOUR } from '../../../domain/units.ts';
import { can } from '../../../domain/versions.ts';
import {
  allAtStake,
  amountsIn,
  figuresIn,
  hourOriginIn,
  moneyIn,
  versionIn,
} from '../../../engine/business/money/figures.ts';
import { stakesIn } from '../../../engine/business/money/if-down.ts';
import { openDesign, sharedArrays, type Part } from '../../../engine/business/money/open-design.ts';
import { presentServices } from '../../../engine/business/services/defined.ts';
import { restoreEngine } from '../../../engine/engine.ts';
import { copy } from '../../../engine/kernel/copy.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { atRest, availableIn } from '../../years/at-rest.ts';
import { thingsIn } from '../../years/failures.ts';
import { settingOf } from '../../years/serve.ts';
import { built } from './built.ts';
import {
  isOfSite,
  isTakenOver,
  MOST_HOSTS,
  playsOf,
  serverPlays,
  totalOutage,
  unplayedOf,
  type Measure,
  type Play,
} from './harms.ts';

type Plan = CostAnswer['plan'];

/** A Tuesday, from 08:30 to 17:30. */
const WORKING_DAY = { startsAt: '2008-11-04T08:30:00', from: 0, to: WORKING_DAY_HOURS * HOUR };

/** The same datacenter with only the services and amounts of some workloads, so that no other outage counts. */
const limitedTo = (world: World, workloads: readonly Workload[]): World => {
  const own = new Set<MemberId>(workloads.map(({ id }) => id));
  for (const { id, members } of Object.values(world.guestClusters))
    if (members.every(({ vm }) => own.has(vm))) own.add(id);
  const kept = presentServices(world)
    .map((one) => ({ ...one, machines: one.machines.filter((id) => own.has(id) || id in world.servers) }))
    .filter(({ machines }) => machines.length > 0);
  const isKept = (name: string) => kept.some((one) => one.name === name);
  const services = kept.map((one) => ({
    ...one,
    needs: one.needs.filter(({ service }) => isKept(service)),
    uses: one.uses.filter(isKept),
  }));
  const perHour = Object.fromEntries([...amountsIn(world)].filter(([vm]) => own.has(vm)));
  return { ...world, services, money: { ...world.money, perHour } };
};

const playsFor = (base: World, design: Design, measure: Measure): Play[] => {
  if (design.key === 'servers') return serverPlays(base, design, measure);
  if (design.key === 'open') {
    const host = design.pools.flatMap(({ hosts }) => hosts.map(({ id }) => id));
    return playsOf({ world: base, things: { ...thingsIn(base), host }, design }, measure);
  }
  const other = built(base, design);
  return playsOf({ ...other, design }, { ...measure, machines: new Set(availableIn(other.world)) });
};

const companyOf = (base: World, open: Design, { money }: Measure): Company => {
  const stakesOfMachines = stakesIn(base);
  const stakesOf = (down: readonly Workload[]) => stakesOfMachines(down.map(({ id }) => id));
  const { startsAt, ...day } = WORKING_DAY;
  const lostDay = costOf(
    stakesOf(open.workloads).map((stake, i) => ({ ...stake, ...day, name: String(i) })),
    forAverageHour(money),
    startsAt,
  ).total;
  const basis = basisOf(base.money, versionIn(base));
  const { employees } = figuresIn(base);
  return {
    money,
    basis,
    employees,
    stakesOf,
    all: allAtStake(base, money),
    hourFrom: hourOriginIn(base),
    lostDay,
  };
};

const told = (base: World, played: readonly PlayedDesign[], measure: Measure): NonNullable<Plan> => {
  const [[{ design: open }], { money }] = [played, measure];
  const company = companyOf(base, open, measure);
  const plan = planOf(played, company);
  const isLater = can(versionIn(base), 'laterHardware');
  const circumstances = { open, money, isLater, mostHosts: MOST_HOSTS.any };
  return {
    ...plan,
    ...(played.length > 1 ? planText(plan, open.sites) : { verdict: '', breakEven: '', reasons: [] }),
    hour: hourText('average', company.stakesOf(open.workloads), forAverageHour(money)),
    working: hourText('working', company.all, money),
    assumptions: assumptionsOf(plan, circumstances),
  };
};

/** With more virtual machines, the whole answer takes more than a second. */
const MOST_WITHOUT_ESTIMATE = 32;

const isFirst = ({ standsFor }: Play): boolean => standsFor > 0;

const timesAsOften = (harm: Harm, times: number): Harm => ({ ...harm, perYear: times * harm.perYear });

/** Where no service has a cost, as in an import, an entered hour is shared equally by the machines that run. */
const withEnteredHour = (world: World): World => {
  const money = moneyIn(world);
  if (money.costOfWorkingHour === 0 || workingCost(allAtStake(world, money), money).total > 0) return world;
  const all = { ...USUAL_SERVICE, name: 'All virtual machines', machines: availableIn(world), split: true };
  return { ...world, services: [all] };
};

/** The datacenter at rest, with its design and what counts in it; null without virtual machines. Uses up `world`. */
const prepared = (world: World, part?: Part): { base: World; open: Design; measure: Measure } | null => {
  const rested = withEnteredHour(atRest(restoreEngine(world)));
  const open = openDesign(rested, part);
  if (open.workloads.length === 0) return null;
  const base = part ? limitedTo(rested, open.workloads) : rested;
  const available = new Set(availableIn(base));
  const measure = {
    money: moneyIn(rested),
    services: new Set(settingOf(base, base.seed).services.map(({ name }) => name)),
    machines: new Set(open.workloads.flatMap(({ id }) => (available.has(id) ? id : []))),
  };
  return { base, open, measure };
};

const designsBeside = (world: World, open: Design): Design[] => [
  open,
  ...usualDesigns(open, {
    movesLive: can(versionIn(world), 'liveMigration'),
    hasPools: can(versionIn(world), 'storagePools'),
    hasReplica: can(versionIn(world), 'replica'),
    sharedByGuests: sharedArrays(world, open.workloads),
  }),
];

/** The prices of all designs, which need no simulation; null without virtual machines. */
export const pricesIn = (
  world: World,
  part?: Part,
): (DesignPrices & Pick<CostPlan, 'workloads' | 'hourFrom'>) | null => {
  const open = openDesign(world, part);
  if (open.workloads.length === 0) return null;
  const pricing = { money: moneyIn(world), basis: basisOf(world.money, versionIn(world)) };
  const prices = pricesOf(designsBeside(world, open), pricing);
  return { ...prices, workloads: open.workloads.length, hourFrom: hourOriginIn(world) };
};

/** The same once all that is under way has ended, on a copy: what `changeValue` needs of each side of a change. */
export const pricesAtRest = (world: World) => pricesIn(atRest(restoreEngine(copy(world))));

/**
 * Yields after each failure that it has played, in a larger datacenter once with a first estimate. Returns null without
 * virtual machines. Uses up `world`. With `isAlone`, it plays no other design, and compares nothing.
 */
export function* planning(world: World, part?: Part, isAlone = false): Generator<PlanProgress, Plan> {
  const ready = prepared(world, part);
  if (ready === null) return null;
  const { base, open, measure } = ready;
  const all = (isAlone ? [open] : designsBeside(base, open)).map((design) => ({
    design,
    plays: playsFor(base, design, measure),
  }));
  // Where the standby does not take over, the harm is that of the host alone.
  const [alone, standby, replica] = ['host', 'standby', 'replica'].map((key) =>
    all.find(({ design }) => design.key === key),
  );
  if (standby)
    standby.plays = standby.plays.map((own, i) =>
      isTakenOver(own.name, standby.design, measure.money) ? own : alone!.plays[i],
    );
  // A replica differs from the standby only in its site.
  if (replica) replica.plays = replica.plays.map((own, i) => (isOfSite(own.name) ? own : standby!.plays[i]));
  const plays = [...new Set(all.flatMap((one) => one.plays))];
  const harms = new Map<Play, Harm>();
  function* playing(some: readonly Play[]): Generator<PlanProgress> {
    for (const one of some) yield { played: harms.set(one, one.play()).size, of: plays.length };
  }
  const planFrom = (harmsOf: (own: readonly Play[]) => Harm[]) =>
    told(
      base,
      all.map((one) => ({ design: one.design, harms: harmsOf(one.plays) })),
      measure,
    );
  if (open.workloads.length > MOST_WITHOUT_ESTIMATE) {
    yield* playing(plays.filter(isFirst));
    const estimate = planFrom((own) => [
      ...own.filter(isFirst).map((one) => timesAsOften(harms.get(one)!, one.standsFor)),
      ...unplayedOf(own).map((name) => totalOutage(base, name, measure)),
    ]);
    yield { played: harms.size, of: plays.length, estimate };
  }
  yield* playing(plays.filter((one) => !harms.has(one)));
  return planFrom((own) => own.map((one) => harms.get(one)!));
}

/** The same at once, on a copy. */
export const planIn = (world: World, part?: Part): Plan => {
  const steps = planning(copy(world), part);
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
};
