/** Compares the design of a datacenter, or part of it, with standard designs for the same workloads. */
import { assumptionLinesOf } from '../../../../simulation/domain/business-figures/assumptions-text.ts';
import type { HostId } from '../../../../simulation/domain/ids.ts';
import { costOf, forAverageHour, workingCost } from '../../../../simulation/domain/business-figures/cost.ts';
import type { FailureImpact } from '../../../../simulation/domain/business-figures/design-downtime.ts';
import type {
  DesignKey,
  DesignName,
  DesignWorkload,
} from '../../../../simulation/domain/business-figures/designs.ts';
import { hourText } from '../../../../simulation/domain/business-figures/hour-text.ts';
import { planText } from '../../../../simulation/domain/business-figures/plan-text.ts';
import {
  costPlanOf,
  type Company,
  type PlayedDesign,
} from '../../../../simulation/domain/business-figures/plan.ts';
import type { CostAnswer, PlanProgress } from '../../../../simulation/domain/business-figures/planning.ts';
import type { MemberId } from '../../../../simulation/domain/services/service.ts';
import { DEFAULT_SERVICE } from '../../../../simulation/domain/services/settings.ts';
import { withMachines } from '../../../../simulation/domain/services/parts.ts';
import { workWeekOf } from '../../../../simulation/domain/business-figures/work-week.ts';
import {
  totalExposure,
  amountsIn,
  figuresIn,
  hourOriginIn,
  moneyIn,
} from '../../../../simulation/engine/business/figures/figures.ts';
import { exposuresIn } from '../../../../simulation/engine/business/figures/if-down.ts';
import { openDesign } from '../../../../simulation/engine/business/figures/open-design.ts';
import { presentServices } from '../../../../simulation/engine/business/services/defined.ts';
import { restoreEngine } from '../../../../simulation/engine/engine.ts';
import { copy } from '../../../../simulation/engine/kernel/copy.ts';
import type { World } from '../../../../simulation/engine/kernel/world.ts';
import { atRest, availableVmsIn } from '../../../../simulation/replay/play/repairs/at-rest.ts';
import { settingOf } from '../tasks.ts';
import type { Baseline } from '../../../bill/worker/baseline.ts';
import { billAsNew, listPriceShareIn } from '../../../bill/worker/bills.ts';
import { totalOutage, unplayedOf, type ImpactBasis, type FailurePlay } from './impacts.ts';
import { baselineIn, keyedOpenDesign, keyedOtherDesigns } from './keyed-designs.ts';
import { priceFieldsOf, usedFiguresOf } from './price-fields.ts';
import type { Bill } from '../../../bill/model/bill.ts';

/** Some hosts of a datacenter, with their machines. */
export type DatacenterPart = DesignName & { hosts: ReadonlySet<HostId> };

type Plan = CostAnswer['plan'];

/** The start at which simulated times are those of a work week. */
const EPOCH = '1970-01-01T00:00:00';

/** Limits the services and hourly amounts to those of `workloads`, so that no other outage counts. */
const limitedTo = (world: World, workloads: readonly DesignWorkload[]): World => {
  const own = new Set<MemberId>(workloads.map(({ id }) => id));
  for (const { id, members } of Object.values(world.guestClusters))
    if (members.every(({ vm }) => own.has(vm))) own.add(id);
  const kept = presentServices(world)
    .map((one) =>
      withMachines(
        one,
        one.machines.filter((id) => own.has(id) || id in world.servers),
      ),
    )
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

const companyOf = (base: World, baseline: Baseline, { money }: ImpactBasis): Omit<Company, 'usedFigures'> => {
  const exposureOfMachines = exposuresIn(base);
  const exposureOf = (down: readonly DesignWorkload[]) => exposureOfMachines(down.map(({ id }) => id));
  const { day } = workWeekOf(money);
  const losses = exposureOf(baseline.open.workloads).map((exposure, i) => ({
    ...exposure,
    ...day,
    name: String(i),
  }));
  const all = totalExposure(base, money);
  return {
    money,
    basis: baseline.pricing.basis,
    quoteShare: listPriceShareIn(baseline),
    employees: figuresIn(base).employees,
    exposuresOf: exposureOf,
    all,
    directory: all[presentServices(base).findIndex(({ role }) => role === 'directory')],
    hourFrom: hourOriginIn(base),
    lostDay: costOf(losses, forAverageHour(money), EPOCH).total,
  };
};

const describedPlan = (played: readonly PlayedDesign[], company: Company): NonNullable<Plan> => {
  const [plan, { money }] = [costPlanOf(played, company), company];
  return {
    ...plan,
    ...planText(plan),
    hour: hourText('average', company.exposuresOf(played[0].design.workloads), forAverageHour(money)),
    working: hourText('working', company.all, money, company.directory),
    assumptions: assumptionLinesOf(plan, money),
  };
};

/** With more virtual machines, the full result takes over a second, so an estimate comes first. */
const MAX_WITHOUT_ESTIMATE = 32;

const isFirst = ({ standsFor }: FailurePlay): boolean => standsFor > 0;

const timesAsOften = (harm: FailureImpact, times: number): FailureImpact => ({
  ...harm,
  perYear: times * harm.perYear,
});

/** If no service has a cost, as in an import, splits the entered hourly cost equally among the running machines. */
const withEnteredHour = (world: World): World => {
  const money = moneyIn(world);
  if (money.costOfWorkingHour === 0 || workingCost(totalExposure(world, money), money).total > 0)
    return world;
  const all = {
    ...DEFAULT_SERVICE,
    name: 'All virtual machines',
    machines: availableVmsIn(world),
    split: true,
  };
  return { ...world, services: [all] };
};

/** Returns the repaired datacenter and the basis for measuring impacts; null without virtual machines. Mutates `world`. */
const prepared = (world: World, part?: DatacenterPart): { base: World; measure: ImpactBasis } | null => {
  const rested = withEnteredHour(atRest(restoreEngine(world)));
  const { workloads } = openDesign(rested, part?.hosts);
  if (workloads.length === 0) return null;
  const base = part ? limitedTo(rested, workloads) : rested;
  const available = new Set(availableVmsIn(base));
  const measure = {
    money: moneyIn(rested),
    services: new Set(settingOf(base, base.seed).services.map(({ name }) => name)),
    machines: new Set(workloads.flatMap(({ id }) => (available.has(id) ? id : []))),
  };
  return { base, measure };
};

/** Returns the bill for buying and running `hosts`, or all hosts. */
export const billIn = (world: World, hosts?: ReadonlySet<HostId>): Bill => {
  const baseline = baselineIn(world, hosts);
  return billAsNew(baseline.open, baseline);
};

export const yearlyPriceIn = (world: World, hosts?: ReadonlySet<HostId>): number =>
  billIn(world, hosts).total / figuresIn(world).termYears;

/**
 * Compares the designs. Yields after each played failure, and in a larger datacenter once with a first estimate.
 * Returns null without virtual machines. Mutates `world`. `only` limits the alternatives to the open design.
 */
export function* planning(
  world: World,
  part?: DatacenterPart,
  only?: readonly DesignKey[],
): Generator<PlanProgress, Plan> {
  const ready = prepared(world, part);
  if (ready === null) return null;
  const { base, measure } = ready;
  const baseline = baselineIn(base, part?.hosts);
  const designs = [
    keyedOpenDesign(base, baseline, measure, part),
    ...(only?.length === 0 ? [] : keyedOtherDesigns(base, baseline, measure)).filter(
      ({ key }) => only?.includes(key) ?? true,
    ),
  ];
  const all = designs.map((one) => ({ ...one, price: priceFieldsOf(one, baseline) }));
  const company = { ...companyOf(base, baseline, measure), usedFigures: usedFiguresOf(designs, baseline) };
  const plays = [...new Set(all.flatMap((one) => one.plays))];
  const harms = new Map<FailurePlay, FailureImpact>();
  function* playing(some: readonly FailurePlay[]): Generator<PlanProgress> {
    for (const one of some) yield { played: harms.set(one, one.play()).size, of: plays.length };
  }
  const planFrom = (harmsOf: (own: readonly FailurePlay[]) => FailureImpact[]) =>
    describedPlan(
      all.map((one) => ({ ...one, harms: harmsOf(one.plays) })),
      company,
    );
  if (baseline.open.workloads.length > MAX_WITHOUT_ESTIMATE) {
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

/** Runs `planning` synchronously on a copy. */
export const planIn = (world: World, part?: DatacenterPart, only?: readonly DesignKey[]): Plan => {
  const steps = planning(copy(world), part, only);
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
};
