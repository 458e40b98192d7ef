/** The figures that texts take from the run, such as `{longest}` or `{cost of SERVER01}`. */
import { ofCluster } from '../conditions/readings.ts';
import { lastOutageMs, sumsOf, type Service } from '../conditions/tally.ts';
import { grouped } from '../../domain/ranges.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import type { Figure } from '../../domain/story.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../domain/units.ts';
import { isServing } from '../../domain/vm-status.ts';
import type { World } from '../../engine/kernel/world.ts';
import { named } from '../../engine/names.ts';
import { partOf } from './parts.ts';
import type { Take } from './take.ts';

type Measured = Omit<Figure, 'label' | 'of'>;
type Scope = Take & { world: World; of: string | null; vms: Vm[]; services: Service[] };

/** Rounded as a speaker would: to seconds, and from an hour on to minutes. */
const time = (amount: SimMs): Measured => {
  const step = amount < SECOND ? 100 : amount < HOUR ? SECOND : MINUTE;
  const ms = Math.round(amount / step) * step;
  const parts = {
    h: Math.floor(ms / HOUR),
    min: Math.floor((ms % HOUR) / MINUTE),
    s: (ms % MINUTE) / SECOND,
  };
  const said = Object.entries(parts).flatMap(([unit, n]) => (n > 0 ? `${n} ${unit}` : []));
  return { amount, value: said.join(' ') || '0 s' };
};

const count = (amount: number): Measured => ({ amount, value: grouped(amount) });

const cost = ({ money, vms }: Scope, downtime: (vm: Vm) => SimMs): Measured => {
  const perHour = new Map(Object.entries(money!.perHour));
  const amount = Math.round(
    vms.reduce((sum, vm) => sum + (perHour.get(vm.name) ?? 0) * downtime(vm), 0) / HOUR,
  );
  return { amount, value: `${money!.currency}${grouped(amount)}` };
};

const sums = (scope: Scope, services = scope.services) => sumsOf(scope.world, scope.tally, services);

const FIGURES: Record<string, (scope: Scope) => Measured> = {
  machines: ({ vms }) => count(vms.length),
  available: ({ vms }) => count(vms.filter(isServing).length),
  unavailable: ({ vms }) => count(vms.filter((vm) => !isServing(vm)).length),
  outage: ({ world, services }) => time(Math.max(0, ...services.map((one) => lastOutageMs(world, one)))),
  longest: (scope) => time(sums(scope).longest),
  downtime: (scope) => time(sums(scope).downtime),
  lostMemory: (scope) => count(sums(scope, scope.vms).lostMemory),
  votes: ({ world, of }) => count(Number(ofCluster(world, { cluster: of! }).votes())),
  elapsed: ({ world }) => time(world.now),
  repair: ({ money }) => time(money!.repairMs),
  cost: (scope) => cost(scope, (vm) => sums(scope, [vm]).downtime),
  costWithoutCluster: (scope) =>
    cost(scope, (vm) => (sums(scope, [vm]).lostMemory > 0 ? scope.money!.repairMs : 0)),
};

export const FIGURE_NAMES = Object.keys(FIGURES);

export const readFigure = (written: string): { name: string; of: string | null } => {
  const [name, ...rest] = written.split(' of ');
  return { name, of: rest.length === 0 ? null : rest.join(' of ') };
};

/** A host stands for the machines that it had at the start, so that it has figures after it has failed. */
export const measured = (written: string, take: Take): Measured => {
  const { name, of } = readFigure(written);
  const {
    scenario,
    engine: { world },
  } = take;
  const only = of === null ? null : new Set(partOf(scenario, scenario.vms, [of]).vms);
  const vms = Object.values(world.vms).filter((vm) => only?.has(vm.name) ?? true);
  const application = of === null ? undefined : named(world, 'guestClusters', of);
  return FIGURES[name]({ ...take, world, of, vms, services: application ? [application] : vms });
};

const IN_BRACES = /\{([^{}]*)\}/g;

export const figuresIn = (text: string): string[] =>
  [...text.matchAll(IN_BRACES)].map(([, figure]) => figure);

export const filled = (text: string, take: Take): string =>
  text.replaceAll(IN_BRACES, (_, figure: string) => measured(figure, take).value);
