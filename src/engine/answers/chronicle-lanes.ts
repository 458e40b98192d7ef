/** The lanes of a chronicle: what was broken, the services, and the virtual machines by where they went down. */
import type { Fact } from '../../domain/facts.ts';
import { FAULT_CATALOGUE, type FaultKind } from '../../domain/faults.ts';
import type { HostId, VmId } from '../../domain/ids.ts';
import {
  BAR_KINDS,
  LONGEST_PAUSE_MS,
  type Bar,
  type ChronicleLane,
  type Chronicle,
  wholeOutages,
} from '../../domain/outages/chronicle.ts';
import { downSpanOf, type RecentDowntime } from '../../domain/outages/recent.ts';
import { type SimMs, MINUTE } from '../../domain/units.ts';
import { formatCount, formatDuration } from '../../format/format.ts';
import { sumOf, clamp } from '../../format/numbers.ts';
import type { AnyOutage } from '../business/incidents.ts';
import { nameIn } from '../checks/names.ts';
import { chainOf, factOf, allFacts } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';
import { absencesIn, type Absence } from './absences.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';
import { witnessBackAt } from './comebacks.ts';

/** Only then can planned downtime that has just begun be a mere pause. */
export const hasLiveMove = ({ migrations }: World): boolean =>
  Object.values(migrations).some(({ live, endedAt }) => live && endedAt === null);

/** `pending`: what a part that needs no repair has yet to do. */
type Span = { from: SimMs; to: SimMs | null; kind: Bar['kind']; pending?: string | false };
/** `outages` differ from `spans` if one outage is drawn in several parts. */
type Row = { name: string; members: number; spans: Span[]; outages?: Span[] };
export type Homes = ReadonlyMap<VmId, HostId>;

const MOST = { broken: 4, services: 7, machines: 4, away: 3, all: 15 };
const OTHERS = { Broken: 'other parts', Services: 'other services', Machines: 'other machines' };

const lasts = ({ to, kind }: Span): boolean => to === null && (kind === 'failure' || kind === 'broken');

/** The subject of these faults is a whole host, array or cluster, which keeps working. */
const PARTS: Partial<Record<FaultKind, string>> = {
  witnessDiskFail: 'witness',
  witnessShareDown: 'witness',
  witnessSlow: 'witness',
  cloudKeyChanged: 'witness',
  nicFailure: 'adapter',
  partition: 'links',
  storagePathLoss: 'path',
  hostStorageLoss: 'paths',
  driveFailure: 'drive',
  drivePulled: 'drive',
  cacheDriveFailure: 'drive',
  diskFailure: 'disk',
  controllerFailover: 'controller',
};

const partOf = ({ ids, data }: Fact, world: World): string => {
  const part = PARTS[data!.kind as FaultKind];
  if (data!.kind === 'sitePowerLoss') return 'Power';
  if (data!.kind === 'networkDown' && !/net/i.test(String(data!.subject))) return `${data!.subject} network`;
  if (data!.kind === 'lunFill') return `${data!.subject} space`;
  if (!part) return String(data!.subject);
  if (part === 'witness' && Object.keys(world.clusters).length === 1) return 'Witness';
  const whole = ids.host ?? ids.array;
  return `${whole ? nameIn(world)(whole) : data!.subject} ${part}`;
};

/** A host is out until it has booted, and a site until one of its hosts has, which is minutes after its power is back. */
export const bootOf = ({ hosts }: World, { id, ids }: Fact, facts: readonly Fact[]): Fact | undefined =>
  facts.find(
    (it) =>
      it.id > id &&
      (it.kind === 'hostBooted' || it.kind === 'hostStarted') &&
      (ids.host ? it.ids.host === ids.host : hosts[it.ids.host!]?.site === ids.site),
  );

/** A fault that needs no repair has only a mark, unless it stops a host. */
const brokenRows = (world: World, facts: readonly Fact[]): Row[] => {
  const active = new Set(Object.values(world.faults).map(({ because }) => because));
  const all = facts.filter(
    ({ kind, data }) =>
      kind === 'faultHealed' ||
      (kind === 'faultInjected' &&
        (data!.kind === 'blueScreen' || FAULT_CATALOGUE[data!.kind as FaultKind].heal !== null)),
  );
  return Array.from(
    Map.groupBy(all, (fact) => partOf(fact, world)),
    ([name, own]) => ({
      name,
      members: 1,
      spans: own.flatMap((fault, i): Span[] => {
        if (fault.kind !== 'faultInjected') return [];
        const repair = own.find(
          ({ kind, data }, j) => j > i && kind === 'faultHealed' && data!.fault === fault.data!.fault,
        );
        const stopsHost = fault.data!.kind === 'blueScreen' || fault.data!.kind === 'nodePowerLoss';
        const isOut = stopsHost && world.hosts[fault.ids.host!]?.power.kind !== 'on';
        const site =
          fault.data!.kind === 'siteLoss' &&
          Object.values(world.hosts).filter((it) => it.site === fault.ids.site);
        const isBooting =
          site &&
          repair === own.at(-1) &&
          site.length > 0 &&
          site.every(({ power }) => power.kind === 'booting');
        const backAt =
          stopsHost || site
            ? (bootOf(world, fault, facts)?.at ?? (isOut ? world.now : undefined))
            : undefined;
        const onlineAt = repair && witnessBackAt(world, repair, facts);
        const to = active.has(fault.id)
          ? null
          : isBooting || onlineAt === Infinity
            ? world.now
            : (backAt ?? onlineAt ?? repair?.at);
        const pending =
          isBooting || (isOut && to === world.now)
            ? 'Not booted yet'
            : onlineAt === Infinity && 'Still offline';
        return to === undefined ? [] : [{ from: fault.at, to, kind: 'broken', pending }];
      }),
    }),
  );
};

const isPause = ({ planned, from, to }: AnyOutage): boolean =>
  planned && to !== null && to - from <= LONGEST_PAUSE_MS;

/** Where the machine ran when it went down; where it is, or else began, if no event says so. */
const hostOf = (
  { history, migrations, vms }: World,
  { vm, because, from, to }: AnyOutage,
  homes: Homes,
): HostId | undefined => {
  // A move that became a failure keeps only the cause of that failure.
  const hasTurned = (factOf(history, because)?.at ?? 0) > from;
  const events = hasTurned ? allFacts(history).filter(({ at }) => at === from) : chainOf(history, because);
  const ids = events.findLast((it) => it.ids.vm === vm && it.ids.host)?.ids;
  return (
    (ids?.migration && migrations[ids.migration]?.from) ??
    ids?.host ??
    (to === null ? vms[vm].lastHost : homes.get(vm))
  );
};

/** A machine that failed by itself has its own lane if there is room. The others go by host if there are few, else by cluster, else by site. The pauses of live migrations have their own lane, as has planned downtime beside failures. */
const machineRows = (world: World, outages: readonly AnyOutage[], homes: Homes): Row[] => {
  const nameOf = nameIn(world);
  const hasFailures = outages.some(({ planned }) => !planned);
  const hosts = outages.map((it) => hostOf(world, it, homes));
  // These faults hit a whole cluster, so the host says nothing about a machine, even if a later fault hit that too.
  const together = new Set(
    outages.flatMap(({ because, from }) =>
      ['arrayDown', 'sitePowerLoss', 'networkDown'].includes(
        String(chainOf(world.history, because).at(0)?.data?.kind),
      )
        ? from
        : [],
    ),
  );
  const levels = (['id', 'id', 'cluster', 'site'] as const).map((level, rank) =>
    Map.groupBy(outages, (it, i) => {
      const host = hosts[i];
      if (isPause(it)) return 'moved live';
      if (it.planned && hasFailures) return 'with planned stops';
      const root = chainOf(world.history, it.because).at(0);
      if (
        rank === 0 &&
        !it.planned &&
        (root?.ids.vm === it.vm || (root?.ids.lun && world.luns[root.ids.lun]?.vms.length === 1))
      )
        return it.vm;
      const isOfAll = level === 'id' && [...together].some((at) => Math.abs(at - it.from) < MINUTE);
      const esx = (level !== 'id' || isOfAll) && host && world.hosts[host]?.esx?.cluster;
      if (esx) return `in ${esx}`;
      const place = host && (world.hosts[host]?.[isOfAll ? 'cluster' : level] ?? host);
      return place ? `${place === host ? 'on' : 'in'} ${nameOf(place)}` : 'added later';
    }),
  );
  const countOf = (own: readonly AnyOutage[]) => new Set(own.map(({ vm }) => vm)).size;
  const named = Map.groupBy(levels.find(({ size }) => size <= MOST.machines) ?? levels[2], ([where, own]) =>
    countOf(own) === 1 && !isPause(own[0])
      ? `${nameOf(own[0].vm)}${own[0].planned && outages.some(({ vm, planned }) => vm === own[0].vm && !planned) ? ', planned' : ''}`
      : `${formatCount(countOf(own))} ${where}`,
  );
  return Array.from(named, ([name, groups]) => ({
    name,
    members: countOf(groups[0][1]),
    spans: groups.flatMap(([, own]) => own.map(downSpanOf)),
  }));
};

/** A bar for each time in which the same number of members is in one state. That of a failure covers the others, and so counts all that are down. */
const barsOf = ({ spans, members }: Row, now: SimMs): Bar[] => {
  const steps = spans
    .flatMap(({ from, to, kind }) => [
      { at: from, by: 1, kind },
      { at: to ?? Infinity, by: -1, kind },
    ])
    .sort((a, b) => a.at - b.at || 0);
  const counts = { broken: 0, degraded: 0, planned: 0, failure: 0 };
  const bars = steps.flatMap(({ at, by, kind: changed }, i) => {
    counts[changed] += by;
    const next = steps.at(i + 1)?.at ?? at;
    const down = Math.min(1, (counts.failure + counts.planned) / members);
    return BAR_KINDS.filter(
      (kind) => next > at && counts[kind] > 0 && (kind === 'failure' || counts.failure === 0),
    ).map((kind) => ({
      from: at,
      to: Math.min(now, next),
      kind,
      share: kind === 'broken' ? 1 : kind === 'degraded' ? Math.min(1, counts.degraded / members) : down,
    }));
  });
  return BAR_KINDS.flatMap((kind) => bars.filter((it) => it.kind === kind));
};

const resultOf = (
  group: ChronicleLane['group'],
  { spans, members, outages = spans }: Row,
  now: SimMs,
): string => {
  if (group === 'Broken')
    return spans.some(lasts) ? 'Not repaired' : spans.find(({ pending }) => pending)?.pending || '';

  const down = outages.filter(({ to }) => to === null).length;
  if (down > 0) return down < members ? `${formatCount(down)} still down` : 'Still down';

  const degraded = spans.filter(({ to }) => to === null).length;
  if (members > 1 && degraded > 0 && outages.length === 0) return `${formatCount(degraded)} degraded`;
  const worstMs = outages.reduce((most, { from, to }) => Math.max(most, to! - from), 0);
  if (degraded > 0 && outages.length === 0) return 'Degraded';

  if (members > 1 && spans.some(({ from, to }) => to === null && now - from > 2 * worstMs))
    return `${formatCount(degraded)} still degraded`;
  return outages.length === 0 ? `${members > 1 ? 'Were' : 'Was'} degraded` : formatDuration(worstMs);
};

/** The worst rows keep their names, and the others share the last lane. */
const lanesIn = (
  group: ChronicleLane['group'],
  rows: readonly Row[],
  most: number,
  now: SimMs,
): ChronicleLane[] => {
  const ranked = rows
    .filter(({ spans }) => spans.length > 0)
    .map((row) => ({
      ...row,
      // The column beside the services shows this, so the longest must not end up in the shared lane.
      worstMs: (row.outages ?? []).reduce((most, { from, to }) => Math.max(most, (to ?? now) - from), 0),
      open: row.spans.filter(({ kind, to }) => to === null && kind !== 'degraded').length,
      ms: sumOf(
        row.spans,
        ({ from, to, kind }) => ((to ?? now) - from) * (kind !== 'degraded' ? 1 : to === null ? 0.001 : 0),
      ),
    }))
    .sort((a, b) => b.open - a.open || b.worstMs - a.worstMs || b.ms - a.ms);
  const rest = ranked.length > most ? ranked.splice(most - 1) : [];
  const members = sumOf(rest, (row) => row.members);
  const others = {
    name: `${formatCount(members)} ${OTHERS[group]}`,
    members,
    spans: rest.flatMap(({ spans }) => spans),
    outages: rest.flatMap(({ spans, outages = spans }) => outages),
  };
  return [...ranked, ...(members > 0 ? [others] : [])].map((row) => ({
    group,
    name: row.name,
    bars: barsOf(row, now),
    result: resultOf(group, row, now),
    isOpen: row.spans.some(lasts),
  }));
};

type Sources = {
  facts: readonly Fact[];
  outages: readonly AnyOutage[];
  services: readonly RecentDowntime[];
  homes: Homes;
  /** How many events are told beside the lanes, on a page of limited size. */
  events: number;
};

export const lanesOf = (
  world: World,
  { facts, outages, services, homes, events }: Sources,
): ChronicleLane[] => {
  const broken = lanesIn('Broken', brokenRows(world, facts), MOST.broken, world.now);
  // Beside anything else, the second of a live migration only distracts.
  const drawn =
    broken.length === 0 && outages.every(isPause) ? outages : outages.filter((it) => !isPause(it));
  const machines = lanesIn('Machines', machineRows(world, drawn, homes), MOST.machines, world.now);
  const rows = services.map(({ of, spans: all }) => {
    const spans = all.filter(
      ({ from, to, kind }) =>
        (to ?? (kind === 'failure' || (kind === 'planned' && !hasLiveMove(world)) ? Infinity : world.now)) -
          from >
          LONGEST_PAUSE_MS || all.some((it) => it.kind !== 'degraded' && (it.to === from || it.from === to)),
    );
    return { name: of, members: 1, spans, outages: wholeOutages(spans) };
  });
  const room = clamp(MOST.all - 1 - events - broken.length - machines.length, MOST.machines, MOST.services);
  return [...broken, ...lanesIn('Services', rows, room, world.now), ...machines];
};

const AWAY = {
  evicted: 'Evicted',
  off: 'Not running',
  maintenance: 'Maintenance',
  paused: 'Paused',
} as const;

/** From a loss of power on, a host that was restarting is drawn as broken. */
const untilFault = (world: World, it: Absence, facts: readonly Fact[]): Absence => {
  const end =
    it.why === 'off' &&
    facts.find(
      (fact) =>
        (faultOf(fact) === 'nodePowerLoss'
          ? fact.ids.host === it.host
          : faultOf(fact) === 'siteLoss' &&
            fact.ids.site === world.hosts[it.host]?.site &&
            facts.some(({ kind, at }) => kind === 'jobFailed' && at === fact.at)) &&
        it.begin.id < fact.id &&
        fact.id < (it.end?.id ?? Infinity),
    );
  return end ? { ...it, end } : it;
};

/** The lanes of the hosts that were out of service, in the room that the `others` leave. If it is too little, the hosts share a lane. */
export const awayLanesOf = (world: World, facts: readonly Fact[], others: number): Chronicle['away'] => {
  const [all, room] = [
    absencesIn(world, facts).map((it) => untilFault(world, it, facts)),
    Math.min(MOST.away, MOST.all - others),
  ];
  const byHost = [...Map.groupBy(all, ({ host }) => nameIn(world)(host))];
  const rows =
    byHost.length <= room ? byHost : [[`Some of ${formatCount(byHost.length)} hosts`, all] as const];
  return rows.slice(0, room).map(([name, own]) => {
    const open = own.filter(({ end }) => !end);
    const spans = own.map(({ why, begin, end }): Span => ({
      from:
        (why === 'maintenance' &&
          chainOf(world.history, begin.id).find(({ kind }) => kind === 'ordered')?.at) ||
        begin.at,
      to: end?.at ?? null,
      kind: 'planned',
    }));
    const state = Object.entries(AWAY).find(([why]) => open.some((it) => it.why === why))?.[1] ?? '';
    return {
      name,
      bars: barsOf({ name, members: 1, spans }, world.now),
      result: state && own === all ? `${new Set(open.map(({ host }) => host)).size} still out` : state,
    };
  });
};
