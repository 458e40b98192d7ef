/** Answers the queries about services. */
import { costByName, rateAt } from '../../../domain/business-figures/cost.ts';
import { exposureOf } from '../../../domain/business-figures/exposure.ts';
import { countedUnder } from '../../../domain/services/counted-under.ts';
import type { Service, ServiceInterval } from '../../../domain/services/service.ts';
import { withMachines } from '../../../domain/services/parts.ts';
import { sessionsOf } from '../../../domain/services/people.ts';
import type { ServiceStatus } from '../../../domain/services/status.ts';
import {
  isUnavailable,
  runsOf,
  intervalsWithout,
  type MemberHistory,
} from '../../../domain/services/intervals.ts';
import { HOUR } from '../../../domain/units.ts';
import { mapInSlices, type Sliced } from '../../../../lib/slices.ts';
import type { ServiceQueries } from '../../../protocol/services.ts';
import type { World } from '../../kernel/world.ts';
import { lastIncidentIn, sharesOfIncident } from '../incident-period.ts';
import { moneyIn } from '../figures/figures.ts';
import { lossesIn } from '../figures/losses.ts';
import { presentServices, servicesIn } from './defined.ts';
import {
  intervalsLengthOf,
  outagesThrough,
  serviceRunsIn,
  serviceOutages,
  serviceProblems,
  describeRun,
} from './outages.ts';
import { expectedIntervals } from './states.ts';
import { workforceIn } from './workforce.ts';

/**
 * Returns the cost of an hour without one service, at the current rates. Each dependent service counts from when it
 * stops.
 */
const exposurePerHour = (world: World, services: readonly Service[], { name }: Service): number => {
  const alone = services.map((it): Service => ({
    ...it,
    parts: undefined,
    machines: [it.name === name ? 'vm:0' : 'vm:1'],
  }));
  const lost = intervalsWithout(alone, (member) => member === 'vm:0', HOUR).filter(({ from }) => from < HOUR);
  const money = moneyIn(world);
  const exposureFor = exposureOf(services, money);
  const turns = [...new Set(lost.map(({ from }) => from))].sort((a, b) => a - b);
  return turns.reduce((sum, at, i) => {
    const exposures = lost.filter(({ from, to }) => from <= at && at < to).map(exposureFor);
    const share = ((turns[i + 1] ?? HOUR) - at) / HOUR;
    return sum + share * rateAt(exposures, money, world.datacenter.startsAt, world.now);
  }, 0);
};

const stateOf = (
  world: World,
  service: Service,
  own: readonly ServiceInterval[],
  evidence: MemberHistory,
) => {
  const last = own.at(-1);
  if (last === undefined || last.to <= world.now)
    return { state: 'Available' as const, since: last?.to ?? service.from ?? null, trouble: null };
  const [{ from }] = runsOf(own, ({ state }) => state === last.state).at(-1)!;
  return {
    state: last.state,
    since: from,
    trouble: describeRun(world, serviceRunsIn(service, own, evidence).at(-1)!),
  };
};

function* statuses(world: World): Sliced<ServiceQueries['services']['answer']> {
  const { now, datacenter } = world;
  const all = servicesIn(world);
  const services = presentServices(world, all);
  const { stretches, knownFrom, evidence } = yield* expectedIntervals(world, 0, now + 1, { services: all });
  const past = stretches.map((it) => ({ ...it, to: Math.min(it.to, now) }));
  const losses = lossesIn(world, { from: 0, to: now }, past, all);
  yield;
  const costs = costByName(losses, moneyIn(world), datacenter.startsAt);
  yield;
  const partOfIncident = sharesOfIncident(world, all, yield* lastIncidentIn(world, all));
  const workforce = workforceIn(world);
  const exists = (id: string) => [world.vms, world.guestClusters, world.servers].some((it) => id in it);
  const items = yield* mapInSlices(services, (service): ServiceStatus => {
    const { from: _, until: __, ...settings } = service;
    const own = stretches.filter((it) => it.service === service.name);
    const degraded = own.filter((it) => !isUnavailable(it));
    return {
      ...withMachines(settings, service.machines.filter(exists)),
      ...stateOf(world, service, own, evidence),
      sessions: sessionsOf(service, workforce),
      down: service.machines.filter((id) => evidence.downsOf(id, service).some(({ to }) => to > now)),
      unavailableMs: intervalsLengthOf(world, own.filter(isUnavailable)),
      degradedMs: intervalsLengthOf(world, degraded),
      partialMs: intervalsLengthOf(
        world,
        degraded.filter(({ lost }) => lost > 0),
      ),
      cost: costs.get(service.name) ?? 0,
      isComplete: knownFrom === 0,
      inIncident: partOfIncident(service.name),
      stakePerHour: exposurePerHour(world, services, service),
      countedUnder: countedUnder(service, services),
    };
  });
  return { items, fromRoles: world.services === undefined, currency: moneyIn(world).currency };
}

/** The list is for a person to read, so it is capped. */
const MAX_OUTAGES = 200;

export const serviceAnswers: {
  [N in keyof ServiceQueries]: (
    world: World,
    args: ServiceQueries[N]['args'],
  ) => Sliced<ServiceQueries[N]['answer']>;
} = {
  services: statuses,
  serviceTroubles: serviceProblems,
  *serviceOutages(world, { from = 0, to, vm, service }) {
    const all = yield* vm === undefined
      ? serviceOutages(world, from, to)
      : outagesThrough(world, vm, from, to);
    const asked =
      service === undefined
        ? all
        : all.filter(({ name }) => name === service).sort((a, b) => b.from - a.from);
    return { items: asked.slice(0, MAX_OUTAGES), total: asked.length };
  },
};
