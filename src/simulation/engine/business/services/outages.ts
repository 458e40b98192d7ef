/** Describes the outages of services: those in progress, those of a period, and those that one machine caused. */
import { sentences } from '../../../domain/diagnosis/wording.ts';
import type { VmId } from '../../../domain/ids.ts';
import type { Service, ServiceInterval } from '../../../domain/services/service.ts';
import { causesOf, causesText } from '../../../domain/services/causes-text.ts';
import { partsOf } from '../../../domain/services/parts.ts';
import { sessionsOf } from '../../../domain/services/people.ts';
import { brokenSessionsIn } from '../../../domain/services/sessions.ts';
import type { ServiceOutage, ServiceProblems, ProblemDescription } from '../../../domain/services/status.ts';
import { isUnavailable, recoveryMs, runsOf } from '../../../domain/services/intervals.ts';
import type { DownPeriod, MemberHistory, SimSpan } from '../../../domain/services/intervals.ts';
import {
  intervalCauseText,
  effectText,
  isPause,
  worstNoticedInterval,
  PART_MISSING,
  respondingText,
  sessionsText,
} from '../../../domain/services/text.ts';
import { MINUTE, type SimMs } from '../../../domain/units.ts';
import { mapInSlices, type Sliced } from '../../../../lib/slices.ts';
import type { World } from '../../kernel/world.ts';
import { nameIn } from '../../checks/names.ts';
import { isServicePresent, servicesIn } from './defined.ts';
import { expectedIntervals } from './states.ts';
import { workforceIn } from './workforce.ts';

/** Consecutive intervals (`stretches`) of a service, with the down periods of its own machines during them. `members`: the size of each part. */
type Run = { service: Service; stretches: ServiceInterval[]; downs: DownPeriod[]; members: number[] };

const overlaps = (a: SimSpan, b: SimSpan): boolean => Math.max(a.from, b.from) < Math.min(a.to, b.to);
const spanOf = (intervals: readonly ServiceInterval[]): SimSpan => ({
  from: intervals[0].from,
  to: intervals.at(-1)!.to,
});

/**
 * Returns the runs of a service in time order. It can have thousands of machines and runs, so each down period is
 * visited only once.
 */
export const serviceRunsIn = (
  service: Service,
  all: readonly ServiceInterval[],
  { lifeOf, downsOf }: MemberHistory,
): Run[] => {
  const runs = runsOf(all, (it) => it.service === service.name);
  if (runs.length === 0) return [];
  const parts = partsOf(service).map((part) => {
    const lives = part.flatMap((id) => lifeOf(id) ?? []);
    return { size: lives.length, changing: lives.filter(({ from, to }) => from > 0 || to < Infinity) };
  });
  const left = service.machines.flatMap((id) => downsOf(id, service)).sort((a, b) => b.from - a.from);
  return runs.map((intervals) => {
    const span = spanOf(intervals);
    const downs = left.splice(left.findLastIndex(({ from }) => from >= span.to) + 1);
    const members = parts.map(
      ({ size, changing }) => size - changing.filter((life) => !overlaps(life, span)).length,
    );
    return { service, stretches: intervals, downs: downs.filter((down) => overlaps(down, span)), members };
  });
};

/** Returns the external servers that keep a directory or DNS service running. No list of virtual machines shows them. */
const respondingIn = ({ servers }: World, { service, downs }: Run, span: SimSpan): string[] =>
  Object.values(servers)
    .filter(
      ({ id, vm, createdAt = 0 }) => vm === null && createdAt <= span.from && service.machines.includes(id),
    )
    .filter(({ id }) => !downs.some((it) => it.cause.member === id && overlaps(it, span)))
    .map(({ name }) => name);

/**
 * Whether an interval affects only some machines of a service whose machines do different jobs, such as files and
 * printing.
 */
const isUnlikePart = ({ vms }: World, service: Service, { cause, lost, through }: ServiceInterval): boolean =>
  cause.kind === 'down' &&
  through.length === 0 &&
  lost > 0 &&
  lost < 1 &&
  partsOf(service).some(
    (part) =>
      part.includes(cause.member) &&
      new Set(part.flatMap((id) => (Object.hasOwn(vms, id) ? vms[id].app : []))).size > 1,
  );

/**
 * Describes the effect of `noticed`, what remained of the service in the reported intervals (`told`), and the sessions
 * that the run has lost since `from`.
 */
const noticeOf = (
  world: World,
  run: Run,
  noticed: ServiceInterval,
  { told, from }: { told: ServiceInterval[]; from: SimMs },
) => {
  const { now } = world;
  const { service, stretches, downs, members } = run;
  const responding =
    service.role && told.every(({ lost }) => lost === 0) ? respondingIn(world, run, spanOf(told)) : [];
  const { share, since } = brokenSessionsIn(service, stretches, { downs, members, from, now });
  const sessions = sessionsOf(service, workforceIn(world, since));
  const sessionsLost = Math.round(sessions * share);
  const isPart =
    noticed.cause.kind === 'slow' ? told.length > 1 : told.some(({ lost }) => lost < noticed.lost);
  const effect = effectText(service, noticed, now, isPart);
  const isBrief = isPause(service, noticed, now);
  if (!isBrief && isUnlikePart(world, service, noticed)) return { notice: PART_MISSING, sessionsLost };
  const last = told.at(-1)!;
  // A partial loss of sessions is reported only for a service's single machine, because no effect text explains any
  // other share.
  const isCounted =
    noticed.lost === 1 &&
    (sessionsLost === sessions || (members.every((size) => size === 1) && noticed.through.length === 0));
  // Beside "degraded so far", the effect would read as if it were current.
  const hasEased = !isBrief && isUnavailable(noticed) && last.to > now && !isUnavailable(last);
  return {
    notice: sentences(
      hasEased ? `While it was unavailable: ${effect}` : effect,
      responding.length > 0 && respondingText(responding, service.role!, last.to <= now),
      isCounted && sessionsLost > 0 && sessionsText(sessionsLost, sessions),
    ),
    sessionsLost,
  };
};

const memberOf = ({ cause }: ServiceInterval) => ('member' in cause ? cause.member : null);
export const isPlanned = (interval: ServiceInterval): boolean =>
  causesOf(interval).every((it) => it.kind === 'down' && it.planned);

/** Describes the current state of a service from a run in progress. */
export const describeRun = (world: World, run: Run): ProblemDescription => {
  const last = run.stretches.at(-1)!;
  // Slowness can join two outages into one run, but users have new sessions by the second.
  const between = run.stretches.findLast(
    (it) =>
      it !== last &&
      it.cause.kind === 'slow' &&
      !run.downs.some((down) => down.from < it.to && down.to >= it.to),
  );
  const from = last.cause.kind === 'slow' ? 0 : Math.min(between?.to ?? 0, last.cause.since);
  return {
    cause: intervalCauseText(last, nameIn(world)),
    member: memberOf(last),
    planned: isPlanned(last),
    ...noticeOf(world, run, last, { told: [last], from }),
  };
};

const slownessOf = ({ cause }: ServiceInterval) =>
  cause.kind === 'slow' && { slowAt: cause.array ?? cause.member };

/**
 * Returns the current service problems. Windows ask often, so this skips the past: only machines that are down now
 * count for lost sessions.
 */
export function* serviceProblems(world: World): Sliced<ServiceProblems> {
  const all = servicesIn(world);
  const services = all.filter(isServicePresent);
  const { stretches, evidence } = yield* expectedIntervals(world, world.now, world.now + 1, {
    services: all,
  });
  const runs = yield* mapInSlices(services, (service) => serviceRunsIn(service, stretches, evidence));
  const troubled = runs
    .flat()
    .sort((a, b) => b.stretches[0].lost - a.stretches[0].lost)
    .map((run) => ({
      name: run.service.name,
      state: run.stretches[0].state,
      ...describeRun(world, run),
      ...(run.stretches[0].recovering && { isRecovering: true as const }),
      ...slownessOf(run.stretches[0]),
    }));
  return { total: services.length, troubled };
}

export const intervalsLengthOf = ({ now }: World, intervals: readonly ServiceInterval[]): SimMs =>
  intervals.reduce((sum, { from, to }) => sum + Math.min(to, now) - from, 0);

/** Describes the part of a run that lies in a period. The effect on users is derived from the uncut intervals. */
const outageOf = (
  world: World,
  whole: Run,
  period: SimSpan,
  stopping: readonly ServiceInterval[],
): ServiceOutage => {
  const intervals = whole.stretches.filter((it) => overlaps(it, period));
  const cut = intervals.map((it) => ({
    ...it,
    from: Math.max(it.from, period.from),
    to: Math.min(it.to, period.to),
  }));
  const { from, to } = spanOf(cut);
  const run = { ...whole, stretches: intervals, downs: whole.downs.filter((it) => overlaps(it, period)) };
  const stateAt = (at: SimMs) =>
    whole.stretches.find((it) => it.from <= at && at < it.to)?.state ?? 'Available';
  const noticed = worstNoticedInterval(run.service, intervals, world.now);
  const needed = stopping.filter((it) => overlaps(it, { from, to }));
  const unavailableMs = intervalsLengthOf(world, cut.filter(isUnavailable));
  return {
    name: run.service.name,
    state: intervals.some(isUnavailable) ? 'Unavailable' : 'Degraded',
    cause: causesText({ ...run, needed }, world.now, nameIn(world)),
    member: memberOf(intervals[0]),
    planned: intervals.every(isPlanned),
    ...noticeOf(world, run, noticed, { told: intervals, from }),
    from,
    to: to > world.now ? null : to,
    unavailableMs,
    degradedMs: intervalsLengthOf(world, cut) - unavailableMs,
    stateBefore: stateAt(from - 1),
    stateAfter: stateAt(Math.min(to, world.now)),
  };
};

/** A period that reaches the present includes it, to distinguish an outage in progress from one that has just ended. */
const endOf = ({ now }: World, to: SimMs): SimMs => (to < now ? to : now + 1);

/** Long enough to tell whether a pause that outlasts a period broke anything. */
const LOOK_AHEAD_MS = MINUTE;

/**
 * Returns the outages, longest loss of service first. `partOf` selects the part of each run to report, which can be
 * empty.
 */
function* outagesInSpan(
  world: World,
  services: readonly Service[],
  { from, to }: SimSpan,
  partOf: (run: Run) => SimSpan,
): Sliced<ServiceOutage[]> {
  const until = endOf(world, to + LOOK_AHEAD_MS);
  const { stretches, evidence } = yield* expectedIntervals(world, Math.max(0, from - 1), until, { services });
  const runs = yield* mapInSlices(services, (service) => serviceRunsIn(service, stretches, evidence));
  const unavailable = stretches.filter(isUnavailable);
  const stopping = new Map(
    services.map((service) => [
      service,
      unavailable.filter((it) =>
        service.needs.some((need) => need.service === it.service && need.holdsMs === 0),
      ),
    ]),
  );
  const outages = yield* mapInSlices(runs.flat(), (run) => {
    const part = partOf(run);
    return overlaps(part, spanOf(run.stretches))
      ? [outageOf(world, run, part, stopping.get(run.service)!)]
      : [];
  });
  return outages.flat().sort((a, b) => b.unavailableMs - a.unavailableMs || b.degradedMs - a.degradedMs);
}

export const serviceOutages = (
  world: World,
  from: SimMs = 0,
  to: SimMs = world.now,
): Sliced<ServiceOutage[]> => {
  const period = { from, to: endOf(world, to) };
  return outagesInSpan(world, servicesIn(world), period, () => period);
};

/**
 * Returns the outages of a virtual machine's services and their dependents, from when it went down until it was back
 * and they had recovered, whatever else was down meanwhile.
 */
export const outagesThrough = (
  world: World,
  vm: VmId,
  from: SimMs,
  to: SimMs = Infinity,
): Sliced<ServiceOutage[]> => {
  const services = servicesIn(world);
  const members: (string | null)[] = [vm, Object.hasOwn(world.vms, vm) ? world.vms[vm].guestCluster : null];
  const own = services
    .filter(({ machines }) => machines.some((id) => members.includes(id)))
    .map(({ name }) => name);
  const latest = to + recoveryMs(services);
  return outagesInSpan(world, services, { from, to: latest }, ({ stretches, downs }) => {
    const followed = stretches
      .filter((it) => own.includes(it.through.at(-1) ?? it.service))
      .filter(({ cause }) => cause.kind !== 'slow' && cause.since < to)
      .map((it) => (members.includes(memberOf(it)) ? it : { ...it, to: Math.min(it.to, to) }));
    const end = [
      ...followed,
      ...downs.filter(({ cause }) => members.includes(cause.member) && cause.since < to),
    ]
      .filter((it) => it.to > it.from)
      .reduce((last, it) => Math.max(last, it.to), from);
    return { from, to: Math.min(end, latest) };
  });
};
