/** The states of services against a second calculation, which watches a run from instant to instant and reads no outages. */
import { expect, it } from 'vitest';
import { isFrozen } from '../../../domain/outages/freezes.ts';
import { same } from '../../../../lib/same.ts';
import type { Service, ServiceState, ServiceInterval } from '../../../domain/services/service.ts';
import { MINUTE, type SimMs } from '../../../domain/units.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import { PRODUCT_DATACENTERS } from '../../../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { frozenIn } from '../../checks/stalls.ts';
import { createEngine } from '../../engine.ts';
import { isAnswering } from '../../guests/application.ts';
import type { World } from '../../kernel/world.ts';
import { randomHistory } from '../../testing/random-history.ts';
import { servicesIn } from './defined.ts';
import { intervalsIn, problemsNow } from './states.ts';

const answers = (world: World, id: string, { role }: Service): boolean => {
  const server = Object.values(world.servers).find((it) => it.id === id || it.vm === id);
  if (role && server?.stopped.includes(role)) return false;
  if (id in world.vms) return isServing(world.vms[id]) && !frozenIn(world).has(world.vms[id].id);
  return id in world.guestClusters
    ? isAnswering(world.guestClusters[id]) && !isFrozen(world.guestClusters[id])
    : world.now >= server!.reachableAt;
};

/** `wake` asks for another look at a time at which nothing else may happen. */
const observer = (services: readonly Service[], wake: (at: SimMs) => void) => {
  const started = new Set<string>();
  const downSince = new Map<string, SimMs>();
  const lastOutage = new Map<string, { ms: SimMs; to: SimMs }>();
  const judge = (world: World, service: Service, of: (name: string) => Judged): Judged => {
    const { now } = world;
    // A machine may be deleted already, or be created later in the history.
    const present = service.machines.filter(
      (id) => id in world.vms || id in world.guestClusters || id in world.servers,
    );
    for (const id of present) if (!(id in world.vms) || isServing(world.vms[id])) started.add(id);
    const members = present.filter((id) => started.has(id));
    const down = members.filter((id) => !answers(world, id, service)).length;
    let [isLost, isWeak, isPartial] = [down === members.length, down > 0, down > 0 && service.split];
    for (const { service: name, holdsMs, recoversMs } of service.needs) {
      const needed = of(name);
      const [since, last] = [downSince.get(name), lastOutage.get(name)];
      if (since !== undefined) wake(since + holdsMs);
      if (last) wake(last.to + recoversMs);
      isWeak ||= since !== undefined;
      isPartial ||= holdsMs === 0 && needed.isPartial;
      isLost ||= since !== undefined && now >= since + holdsMs;
      isLost ||= last !== undefined && last.ms >= MINUTE && last.ms > holdsMs && now < last.to + recoversMs;
    }
    isWeak ||= service.uses.some((name) => of(name).state === 'Unavailable');
    const exists = now >= (service.from ?? 0) && now < (service.until ?? Infinity);
    const state = !exists
      ? 'Available'
      : isLost
        ? 'Unavailable'
        : isWeak || isPartial
          ? 'Degraded'
          : 'Available';
    const since = downSince.get(service.name);
    if (state === 'Unavailable') downSince.set(service.name, since ?? now);
    else if (since !== undefined) {
      downSince.delete(service.name);
      if (now - since >= MINUTE) lastOutage.set(service.name, { ms: now - since, to: now });
    }
    return { state, isPartial: isPartial && state === 'Degraded' };
  };
  return (world: World): ServiceState[] => {
    const known = new Map<string, Judged>();
    const of = (name: string): Judged =>
      known.get(name) ??
      known
        .set(
          name,
          judge(
            world,
            services.find((it) => it.name === name)!,
            of,
          ),
        )
        .get(name)!;
    return services.map(({ name }) => of(name).state);
  };
};
type Judged = { state: ServiceState; isPartial: boolean };

const statesAt = (
  services: readonly Service[],
  intervals: readonly ServiceInterval[],
  at: SimMs,
): ServiceState[] =>
  services.map(
    ({ name }) =>
      intervals.find((it) => it.service === name && it.from <= at && at < it.to)?.state ?? 'Available',
  );

const WITHOUT_LOAD = { contention: false };

const check = (seed: string) => {
  const { scenario, journal, engine: first } = randomHistory(seed, PRODUCT_DATACENTERS.slice(0, 1));
  const end = first.world.now + 25 * MINUTE;
  first.runUntil(end);
  const services = servicesIn(first.world);
  const intervals = intervalsIn(first.world, 0, end, WITHOUT_LOAD);
  const engine = createEngine(scenario);
  const { world } = engine;
  // The edges of the stretches are looked at too, so that one that the observer does not expect is found.
  const wakes = new Set([...journal.map(({ at }) => at), ...intervals.flatMap(({ from, to }) => [from, to])]);
  for (const { reachableAt } of Object.values(world.servers)) wakes.add(reachableAt);
  const look = observer(services, (at) => wakes.add(at));
  const seen: [SimMs, ServiceState[]][] = [];
  let isSteady = true;
  let compared = 0;
  for (let at = 0; at < end; at = Math.min(engine.nextAt() ?? end, ...[...wakes].filter((it) => it > at))) {
    engine.runUntil(at);
    // A machine that an action stops at this instant was in service before it.
    if (at === 0) look(world);
    for (const { name, args } of journal.filter((entry) => entry.at === at)) engine.order(name, args);
    const states = look(world);
    const changed = !same(states, seen.at(-1)?.[1]);
    seen.push([at, states]);
    if (!changed) continue;
    isSteady &&= same(servicesIn(world), services);
    const now = [...problemsNow(world).values()].filter(({ cause }) => cause.kind !== 'slow');
    const isSlow = now.length < problemsNow(world).size;
    if (!isSteady || isSlow) continue;
    expect(statesAt(services, now, at), `${seed}: now at ${at}`).toEqual(states);
    compared += 1;
  }
  const wrong = seen.find(([at, states]) => !same(statesAt(services, intervals, at), states));
  expect(wrong, `${seed}: stretches`).toBeUndefined();
  return { intervals, compared };
};

it('given random histories, then the present and the intervals agree with an observer', () => {
  const histories = Array.from({ length: sampleSize(60, 2_000) }, (_, i) => check(`services-${i}`));
  const all = histories.flatMap(({ intervals }) => intervals);
  expect(histories.reduce((sum, { compared }) => sum + compared, 0)).toBeGreaterThanOrEqual(165);
  expect(all.some(({ recovering }) => recovering)).toBe(true);
  expect(all.some(({ state, through }) => state === 'Degraded' && through.length > 0)).toBe(true);
});
