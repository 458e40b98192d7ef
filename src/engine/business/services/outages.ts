/** The outages of services in words: those in progress, those of a period, and those that one machine caused. */
import type { VmId } from '../../../domain/ids.ts';
import type { Service, Stretch } from '../../../domain/services/service.ts';
import { sessionsAt } from '../../../domain/services/sessions.ts';
import type { ServiceOutage, ServiceTroubles, Told } from '../../../domain/services/status.ts';
import { isUnavailable, memoryMs, runsOf } from '../../../domain/services/stretches.ts';
import { causeText, noticeOf } from '../../../domain/services/words.ts';
import type { SimMs } from '../../../domain/units.ts';
import { mapInSlices, type Sliced } from '../../../domain/slices.ts';
import type { World } from '../../kernel/world.ts';
import { nameIn } from '../../checks/names.ts';
import { isPresent, servicesIn } from './defined.ts';
import { expectedStretches, presentStretches } from './states.ts';

export const toldOf = (world: World, service: Service, stretch: Stretch): Told => {
  const { cause, to } = stretch;
  const sessions = sessionsAt(service, world.datacenter.startsAt, cause.since);
  return {
    cause: causeText(stretch, nameIn(world), to <= world.now),
    member: 'member' in cause ? cause.member : null,
    planned: cause.kind === 'down' && cause.planned,
    ...noticeOf(service, stretch, { sessions, gapMs: Math.min(to, world.now) - cause.since }),
  };
};

export function* serviceTroubles(world: World): Sliced<ServiceTroubles> {
  const all = servicesIn(world);
  const services = all.filter(isPresent);
  const now = new Map((yield* presentStretches(world, { services: all })).map((it) => [it.service, it]));
  const troubled = services
    .flatMap((service) => (now.has(service.name) ? { service, stretch: now.get(service.name)! } : []))
    .sort((a, b) => b.stretch.lost - a.stretch.lost)
    .map(({ service, stretch }) => ({
      name: service.name,
      state: stretch.state,
      ...toldOf(world, service, stretch),
    }));
  return { total: services.length, troubled };
}

export const lengthOf = ({ now }: World, stretches: readonly Stretch[]): SimMs =>
  stretches.reduce((sum, { from, to }) => sum + Math.min(to, now) - from, 0);

const outageOf = (world: World, service: Service, run: readonly Stretch[]): ServiceOutage => {
  const worst = run.reduce((a, b) => (b.lost > a.lost ? b : a));
  const { to } = run.at(-1)!;
  const unavailableMs = lengthOf(world, run.filter(isUnavailable));
  return {
    name: service.name,
    state: worst.state,
    ...toldOf(world, service, worst),
    from: run[0].from,
    to: to > world.now ? null : to,
    unavailableMs,
    degradedMs: lengthOf(world, run) - unavailableMs,
  };
};

/** The longest loss of service first. */
function* outagesOf(
  world: World,
  services: readonly Service[],
  stretches: readonly Stretch[],
): Sliced<ServiceOutage[]> {
  const runs = services.flatMap((service) =>
    runsOf(stretches, (it) => it.service === service.name).map((run) => ({ service, run })),
  );
  const outages = yield* mapInSlices(runs, ({ service, run }) => outageOf(world, service, run));
  return outages.sort((a, b) => b.unavailableMs - a.unavailableMs || b.degradedMs - a.degradedMs);
}

/** A period that reaches the present includes it, so that what lasts can be told from what has just ended. */
const endOf = ({ now }: World, to: SimMs): SimMs => (to < now ? to : now + 1);

export function* serviceOutages(
  world: World,
  from: SimMs = 0,
  to: SimMs = world.now,
): Sliced<ServiceOutage[]> {
  const services = servicesIn(world);
  const { stretches } = yield* expectedStretches(world, from, endOf(world, to), { services });
  return yield* outagesOf(world, services, stretches);
}

/** What an outage of a virtual machine did to its services and their dependents, including the time they took to follow. */
export function* outagesThrough(
  world: World,
  vm: VmId,
  from: SimMs,
  to: SimMs | undefined,
): Sliced<ServiceOutage[]> {
  const services = servicesIn(world);
  const members: (string | null)[] = [vm, Object.hasOwn(world.vms, vm) ? world.vms[vm].guestCluster : null];
  const own = services
    .filter(({ machines }) => machines.some((id) => members.includes(id)))
    .map(({ name }) => name);
  const end = to ?? Infinity;
  const until = endOf(world, end + memoryMs(services));
  const stretches = (yield* expectedStretches(world, from, until, { contention: false, services })).stretches
    .filter(({ service, through, cause }) => own.includes(through.at(-1) ?? service) && cause.since < end)
    .map((it) =>
      'member' in it.cause && members.includes(it.cause.member) ? it : { ...it, to: Math.min(it.to, end) },
    )
    .filter((it) => it.to > it.from);
  return yield* outagesOf(world, services, stretches);
}
