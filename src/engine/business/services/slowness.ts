/** When services were too slow. Load has no events, so it is sampled at fixed instants and after each change. */
import type { VmId } from '../../../domain/ids.ts';
import {
  AT_REST,
  bottleneckText,
  DEGRADED_ABOVE,
  serviceSlowdown,
  type Slowdown,
} from '../../../domain/load/contention.ts';
import type { Service } from '../../../domain/services/service.ts';
import type { Evidence, Slow } from '../../../domain/services/stretches.ts';
import { MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { contentionIn } from '../../load/contention.ts';

const GRID_MS = 5 * MINUTE;
const NOTICED_MS = 5 * SECOND;
/** Samples times virtual machines: older samples are left out, so that a long period of a large datacenter answers soon. */
const MOST_WORK = 100_000;

/** The instants whose samples cover a period, which do not depend on where it begins. */
const instantsOf = (changes: readonly SimMs[], start: SimMs, from: SimMs, to: SimMs): SimMs[] => {
  const grid = Array.from({ length: Math.floor((to - start) / GRID_MS) + 1 }, (_, i) => start + i * GRID_MS);
  const noticed = changes.map((at) => Math.ceil(at / NOTICED_MS) * NOTICED_MS).filter((at) => at <= to);
  const all = [...new Set([...grid, ...noticed])].sort((a, b) => a - b);
  return all.filter((_, i) => (all[i + 1] ?? Infinity) > from);
};

const machinesOf = (world: ReadWorld, { machines }: Service): VmId[] =>
  machines.flatMap((id) =>
    Object.hasOwn(world.guestClusters, id)
      ? world.guestClusters[id].lastActive
      : Object.hasOwn(world.vms, id)
        ? (id as VmId)
        : [],
  );

const slowest = <S extends Slowdown>(a: S, b: S): S => (b.factor > a.factor ? b : a);

/** With a machine at or below the first factor and its database at or below the second, a service is not too slow. */
const HARMLESS = { own: 2, database: 3.5 };

const continues = (last: Slow | undefined, next: Slow): boolean =>
  last?.to === next.from && last.share === next.share && last.cause.member === next.cause.member;

/** The stretches in which each service was too slow, by its name. A machine that is down is not slow. */
export const slownessIn = (
  world: ReadWorld,
  services: readonly Service[],
  { lifeOf, downsOf }: Evidence,
  period: { from: SimMs; to: SimMs },
): Map<string, Slow[]> => {
  const most = Math.ceil(MOST_WORK / (world.nextId.vm ?? 1));
  const to = Math.min(period.to, world.now);
  const start = Math.floor(Math.max(period.from, to - most * GRID_MS) / GRID_MS) * GRID_MS;
  const { at, changes, canSlow } = contentionIn(world, start - 1);
  const nameOf = (id: string) => (Object.hasOwn(world.hosts, id) ? world.hosts : world.arrays)[id].name;
  const suspects = services.flatMap((service) => {
    const own = machinesOf(world, service);
    const databases = services
      .filter(({ name, client }) => client === 'sql' && service.needs.some((it) => it.service === name))
      .flatMap((database) => machinesOf(world, database));
    const mayBeSlow =
      own.some((vm) => canSlow(vm, databases.length > 0 ? HARMLESS.own : DEGRADED_ABOVE)) ||
      databases.some((vm) => canSlow(vm, HARMLESS.database));
    return mayBeSlow ? { service, own, databases, slows: [] as Slow[] } : [];
  });
  const instants = suspects.length === 0 ? [] : instantsOf(changes, start, period.from, to).slice(-most);
  for (const [i, from] of instants.entries()) {
    const slowdownOf = at(from);
    for (const { service, own, databases, slows } of suspects) {
      const isUp = (vm: VmId) =>
        (lifeOf(vm)?.from ?? Infinity) <= from &&
        !downsOf(vm, service).some((down) => down.from <= from && from < down.to);
      const database = databases.filter(isUp).map(slowdownOf).reduce(slowest, AT_REST);
      const up = own.filter(isUp).map((vm) => ({ vm, ...serviceSlowdown(slowdownOf(vm), database) }));
      const slow = up.filter(({ factor }) => factor > DEGRADED_ABOVE);
      if (slow.length === 0) continue;
      const { vm: member, factor, by } = slow.reduce(slowest);
      const cause = {
        kind: 'slow' as const,
        member,
        since: from,
        factor,
        reason: bottleneckText(by!, nameOf),
      };
      const next = { from, to: instants[i + 1] ?? Infinity, share: slow.length / up.length, cause };
      if (continues(slows.at(-1), next)) next.from = cause.since = slows.pop()!.from;
      slows.push(next);
    }
  }
  return new Map(suspects.map(({ service, slows }) => [service.name, slows]));
};
