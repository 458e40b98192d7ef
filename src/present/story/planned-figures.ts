/**
 * The figures that need the planner or another datacenter, and the texts that may name any figure. They are calculated only
 * while a story is played ahead. The stage shows their results, and so loads neither the planner nor the reader of files.
 */
import { billIn, planIn, yearlyPriceIn } from '../../plan/years/worker/averages/plan.ts';
import { hoursLostIn } from './hours-lost.ts';
import { rough } from '../../simulation/domain/business-figures/amount-text.ts';
import type { Vm } from '../../simulation/domain/records/virtual-machines.ts';
import { targetsIn } from '../../simulation/engine/business/figures/targets.ts';
import type { DesignKey, DesignName } from '../../simulation/domain/business-figures/designs.ts';
import { shortVerdict } from '../../simulation/domain/business-figures/plan-text.ts';
import { isPlannedFigure, type PlannedFigure, type StorySide } from '../../simulation/domain/replay/story.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import {
  FINDING,
  IN_BRACES,
  measuredNow,
  money,
  readFigure,
  figureScopeOf,
  spokenTime,
  type Measured,
  type Scope,
} from './figures.ts';
import { storyPartOf } from './parts.ts';
import { rebuildMsIn, rebuildOf, withBackup } from './rebuild.ts';
import type { Take } from './take.ts';
import { liveMigrationMs } from './today.ts';

/**
 * Caches each world's last plan. Several beats show the same plan, and playing its failures takes most of a story's
 * time.
 */
const lastPlans = new WeakMap<World, { key: string; label?: string; plan: ReturnType<typeof planIn> }>();

const keyOf = ({ engine: { world } }: Take, hosts?: readonly string[]) =>
  `${world.now} ${world.nextFact} ${hosts?.toSorted().join()}`;

/** Derives the in-sentence form of a side's label, which a story's author does not supply. */
export const nameOfSide = (name: string): DesignName => ({
  name,
  phrase: name.replace(/^Cluster /, 'a cluster ').replace(/^(One|This) /, (word) => word.toLowerCase()),
  isPlural: /^(?!1 )\d/.test(name),
});

const hostsOfSide = ({ hosts }: World, side: Pick<StorySide, 'hosts'>) =>
  new Set(Object.values(hosts).flatMap(({ id, name }) => (side.hosts.includes(name) ? id : [])));

/** The bill for a side's hosts, or else for the whole datacenter, bought new. */
export const billOfPart = ({ engine: { world } }: Take, side?: StorySide) =>
  billIn(world, side && hostsOfSide(world, side));

/**
 * Compares a side's hosts, or else the whole datacenter, with the other designs, or `only` some. Null without virtual
 * machines.
 */
export const planOfPart = (
  take: Take,
  side?: Pick<StorySide, 'label' | 'hosts'>,
  only?: readonly DesignKey[],
) => {
  const { world } = take.engine;
  const [last, key] = [lastPlans.get(world), keyOf(take, side?.hosts)];
  if (last?.key === key && last.label === side?.label) return last.plan;
  const plan = planIn(
    withBackup(take.engine),
    side && { ...nameOfSide(side.label), hosts: hostsOfSide(world, side) },
    only,
  );
  lastPlans.set(world, { key, label: side?.label, plan });
  return plan;
};

const verdict = (scope: Scope): Measured => {
  const { scenario, of } = scope;
  const side = of === null ? undefined : { label: of, ...storyPartOf(scenario, scenario.vms, [of]) };
  const last = lastPlans.get(scope.world);
  // The verdict does not name its side, so the plan of any label will do.
  const plan = last?.key === keyOf(scope, side?.hosts) ? last.plan : planOfPart(scope, side);
  return { amount: 0, value: plan ? shortVerdict(plan) : 'There are no virtual machines to compare.' };
};

/** Returns the yearly cost of buying and running the hosts of a part, or all hosts. */
const price = (scope: Scope): number => {
  const { scenario, world, of } = scope;
  const names = of === null ? null : storyPartOf(scenario, scenario.vms, [of]).hosts;
  const hosts = Object.values(world.hosts).flatMap(({ id, name }) => (names?.includes(name) ? id : []));
  return yearlyPriceIn(world, of === null ? undefined : new Set(hosts));
};

/** What it costs if machines wait for their site to be rebuilt, calculated as in the table of Averages. */
export const siteLossIn = ({ scenario, start }: Take, vms: readonly Pick<Vm, 'id'>[]): number => {
  const { world } = start().engine;
  const waits = new Map(
    rebuildOf(scenario)
      .machines.filter(({ isSpare }) => !isSpare)
      .map(({ name, downtimeMs }) => [name, downtimeMs]),
  );
  const down = vms.flatMap(({ id }) => {
    const ms = waits.get(world.vms[id]?.name);
    return ms ? { vm: id, ms } : [];
  });
  return hoursLostIn(world)(down) * targetsIn(world).workingHour;
};

const PLANNED: Record<PlannedFigure, (scope: Scope) => Measured> = {
  liveMigration: ({ scenario, of }) => {
    const ms = liveMigrationMs(scenario, of!);
    return ms === null ? { amount: 0, value: 'not possible' } : spokenTime(ms);
  },
  price: (scope) => money(scope, price(scope)),
  rebuild: ({ scenario }) => spokenTime(rebuildMsIn(scenario)),
  costOfSiteLoss: (scope) => money(scope, rough(siteLossIn(scope, scope.vms))),
  verdict,
};

export const measured = (written: string, take: Take, since?: SimMs): Measured => {
  const { name, of } = readFigure(written);
  return isPlannedFigure(name) ? PLANNED[name](figureScopeOf(take, of)) : measuredNow(written, take, since);
};

/** `finding`: the sentence of the board that is shown. */
export const withStoryFigures = (text: string, take: Take, finding = ''): string =>
  text.replaceAll(IN_BRACES, (_, figure: string) =>
    figure === FINDING ? finding : figure && measured(figure, take).value,
  );
