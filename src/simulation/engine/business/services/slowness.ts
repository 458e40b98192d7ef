/** Finds when services were too slow. Load emits no events, so it is sampled at fixed instants and after each change. */
import type { VmId } from '../../../domain/ids.ts';
import {
  AT_REST,
  bottleneckText,
  DEGRADED_ABOVE,
  serviceSlowdown,
  type Slowdown,
} from '../../../domain/load/contention.ts';
import { partsOf } from '../../../domain/services/parts.ts';
import type { MemberId, Service } from '../../../domain/services/service.ts';
import type { MemberHistory, SlowPeriod, SimSpan } from '../../../domain/services/intervals.ts';
import { MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { contentionSince } from '../../load/contention.ts';
import { activeNodesOf, hasWorkload, loadChanges, loadKnownFrom } from '../../load/past.ts';
import { clusteredAt } from './defined.ts';
import { forgottenUntil } from './evidence.ts';
import { samplesIn, type SlownessSample, type TooSlow } from './samples.ts';

export const GRID_MS = 5 * MINUTE;
/** A change of load is noticed at the next multiple of this time. */
export const NOTICED_MS = 5 * SECOND;
/**
 * The limit on samples times virtual machines, without which a long period would take minutes. Older samples are
 * omitted, and the answer says so.
 */
const MAX_WORK = 100_000;

const NONE_SLOW: SlownessSample = new Map();

/** Returns the sampling instants that cover a period. They do not depend on where it begins. */
const instantsOf = (changes: readonly SimMs[], start: SimMs, from: SimMs, to: SimMs): SimMs[] => {
  const grid = Array.from({ length: Math.floor((to - start) / GRID_MS) + 1 }, (_, i) => start + i * GRID_MS);
  const noticed = changes.map((at) => Math.ceil(at / NOTICED_MS) * NOTICED_MS).filter((at) => at <= to);
  const all = [...new Set([...grid, ...noticed])].sort((a, b) => a - b);
  return all.filter((_, i) => (all[i + 1] ?? Infinity) > from);
};

/** A machine that does the work of a service, except while it is a passive node of a guest cluster. */
type ServiceMachine = { vm: VmId; part: number; passive: SimSpan[] };

const machinesOfPart = (world: ReadWorld, machines: readonly MemberId[], part: number): ServiceMachine[] => {
  const vms = machines.flatMap((id) =>
    Object.hasOwn(world.guestClusters, id)
      ? activeNodesOf(world, world.guestClusters[id].id).map(({ vm }) => vm)
      : id,
  );
  return [...new Set(vms)].flatMap((vm) => {
    if (!hasWorkload(world, vm)) return [];
    const cluster = world.vms[vm]?.guestCluster ?? null;
    // A service that names a node of a cluster that always existed means that machine, whether it is active or not.
    const isNode = cluster !== null && (machines.includes(cluster) || clusteredAt(world, vm) !== undefined);
    return { vm, part, passive: isNode ? activeNodesOf(world, cluster).filter((it) => it.vm !== vm) : [] };
  });
};

const machinesOf = (world: ReadWorld, service: Service): ServiceMachine[] =>
  partsOf(service).flatMap((machines, part) => machinesOfPart(world, machines, part));

const slowest = <S extends Slowdown>(a: S, b: S): S => (b.factor > a.factor ? b : a);

/** With a machine at or below the first factor and its database at or below the second, a service is not too slow. */
const HARMLESS = { own: 2, database: 3.5 };

const continues = (last: SlowPeriod | undefined, next: SlowPeriod): boolean =>
  last?.to === next.from && last.share === next.share && last.cause.member === next.cause.member;

/** A machine of a service. It can be slow from `from` until it is deleted, except while it is down. */
type Member = { vm: VmId; part: number; from: SimMs; to: SimMs; downs: readonly SimSpan[] };
type Suspect = { service: Service; own: Member[]; databases: Member[] };

const isUp = (member: Member, at: SimMs): boolean =>
  member.from <= at && at < member.to && !member.downs.some(({ from, to }) => from <= at && at < to);

const tooSlowAt = (
  { own, databases }: Suspect,
  at: SimMs,
  slowdownOf: (vm: VmId) => Slowdown,
): TooSlow | null => {
  let database = AT_REST;
  for (const member of databases) if (isUp(member, at)) database = slowest(database, slowdownOf(member.vm));
  let worst: (Slowdown & { vm: VmId }) | null = null;
  const [up, slow] = [0, 0].map(() => new Map<number, number>());
  const count = (counts: typeof up, { part }: Member) => counts.set(part, (counts.get(part) ?? 0) + 1);
  for (const member of own) {
    if (!isUp(member, at)) continue;
    count(up, member);
    const { factor, by } = serviceSlowdown(slowdownOf(member.vm), database);
    if (factor <= DEGRADED_ABOVE) continue;
    count(slow, member);
    if (worst === null || factor > worst.factor) worst = { vm: member.vm, factor, by };
  }
  return worst && { ...worst, share: Math.max(...Array.from(slow, ([part, n]) => n / up.get(part)!)) };
};

/** The services that can be too slow at some time of day. */
function* suspectsAmong(
  world: ReadWorld,
  services: readonly Service[],
  { lifeOf, downsOf }: MemberHistory,
  canSlow: (vm: VmId, factor: number) => boolean,
): Sliced<Suspect[]> {
  const suspects: Suspect[] = [];
  for (const service of services) {
    yield;
    const own = machinesOf(world, service);
    const databases = services
      .filter(({ name, client }) => client === 'sql' && service.needs.some((it) => it.service === name))
      .flatMap((database) => machinesOf(world, database));
    const mayBeSlow =
      own.some(({ vm }) => canSlow(vm, databases.length > 0 ? HARMLESS.own : DEGRADED_ABOVE)) ||
      databases.some(({ vm }) => canSlow(vm, HARMLESS.database));
    const memberOf = ({ vm, part, passive }: ServiceMachine): Member => ({
      vm,
      part,
      from: lifeOf(vm)?.from ?? Infinity,
      to: world.removed[vm]?.served?.to ?? Infinity,
      // Samples are cached, so they must not depend on whether frozen time is counted.
      downs: [
        ...downsOf(vm, service).map(({ from, to, frozenUntil = from }) => ({ from: frozenUntil, to })),
        ...passive,
      ],
    });
    if (mayBeSlow) suspects.push({ service, own: own.map(memberOf), databases: databases.map(memberOf) });
  }
  return suspects;
}

function* sampleAt(
  suspects: readonly Suspect[],
  at: SimMs,
  slowdownOf: (vm: VmId) => Slowdown,
): Sliced<SlownessSample> {
  const sample = new Map<string, TooSlow>();
  for (const suspect of suspects) {
    yield;
    const found = tooSlowAt(suspect, at, slowdownOf);
    if (found) sample.set(suspect.service.name, found);
  }
  return sample;
}

/** Each sample lasts until the next one. */
const slowsFrom = (
  world: ReadWorld,
  samples: readonly { at: SimMs; sample: SlownessSample }[],
): Map<string, SlowPeriod[]> => {
  const nameOf = (id: string) => (Object.hasOwn(world.hosts, id) ? world.hosts : world.arrays)[id].name;
  const all = new Map<string, SlowPeriod[]>();
  for (const [i, { at: from, sample }] of samples.entries())
    for (const [service, { vm: member, factor, by, share }] of sample) {
      const cause = {
        kind: 'slow' as const,
        member,
        since: from,
        factor,
        array: 'array' in by! ? by.array : null,
        reason: bottleneckText(by!, nameOf),
        pastReason: bottleneckText(by!, nameOf, true),
      };
      const next = { from, to: samples[i + 1]?.at ?? Infinity, share, cause };
      const slows = all.get(service) ?? all.set(service, []).get(service)!;
      if (continues(slows.at(-1), next)) next.from = cause.since = slows.pop()!.from;
      slows.push(next);
    }
  return all;
};

/**
 * Returns the intervals in which each service was too slow, by service name. A machine that is down is not slow, so
 * `evidence` must begin `GRID_MS` before the period. Before `knownFrom`, load was not sampled or is no longer known.
 */
export function* slownessIn(
  world: ReadWorld,
  services: readonly Service[],
  evidence: MemberHistory,
  period: SimSpan,
): Sliced<{ slows: Map<string, SlowPeriod[]>; knownFrom: SimMs }> {
  const max = Math.ceil(MAX_WORK / (world.nextId.vm ?? 1));
  const to = Math.min(period.to, world.now);
  const start = Math.floor(Math.max(period.from, to - max * GRID_MS) / GRID_MS) * GRID_MS;
  const all = instantsOf(loadChanges(world, start - 1), start, period.from, to);
  const instants = all.slice(-max);
  const remembered = Math.max(loadKnownFrom(world), forgottenUntil(world, []));
  const known = samplesIn(world, services, remembered);
  const samples = instants.map((at) => ({ at, sample: at < world.now ? known.get(at) : undefined }));
  const missing = samples.filter(({ sample }) => sample === undefined);
  // Omitted samples do not matter if no service can be slow. One more than `max` only results from rounding `start`.
  const since = all.length > max + 1 ? start : missing.at(0)?.at;
  let sampledFrom = instants.at(0) ?? start;
  if (since !== undefined) {
    const { at: slowdownsAt, canSlow } = yield* contentionSince(world, since - 1);
    const suspects = yield* suspectsAmong(world, services, evidence, canSlow);
    if (suspects.length === 0 && all.length > max + 1) sampledFrom = start;
    for (const one of missing) {
      one.sample = suspects.length === 0 ? NONE_SLOW : yield* sampleAt(suspects, one.at, slowdownsAt(one.at));
      if (one.at < world.now) known.set(one.at, one.sample);
    }
  }
  return {
    slows: slowsFrom(
      world,
      samples.map(({ at, sample }) => ({ at, sample: sample! })),
    ),
    knownFrom: Math.max(sampledFrom, remembered),
  };
}
