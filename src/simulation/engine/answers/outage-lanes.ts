/**
 * The lanes of the outage chart: broken components, services, and virtual machines grouped by the cause of their
 * outages.
 */
import type { SimEvent } from '../../domain/events.ts';
import { FAULT_CATALOGUE, type FaultKind } from '../../domain/faults.ts';
import {
  BAR_KINDS,
  LONGEST_PAUSE_MS,
  wholeOutages,
  machinesOfRow,
  type OutageBar,
  type OutageLane,
  type OutageChartData,
} from '../../domain/outages/outage-chart.ts';
import type { HostId } from '../../domain/ids.ts';
import { downSpanOf, type RecentDowntime } from '../../domain/outages/recent.ts';
import type { SimMs } from '../../domain/units.ts';
import { formatCount, formatDuration } from '../../../lib/format/format.ts';
import { nameIn } from '../checks/names.ts';
import { chainOf } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';
import { absencesIn, type Absence } from './absences.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';
import { brokenPartOf } from './broken-parts.ts';
import { witnessBackAt } from './comebacks.ts';
import { outageRowOf, type RowOutages } from './outage-rows.ts';

/** Only during a live migration can planned downtime that has just begun be a mere pause. */
const hasLiveMove = ({ migrations }: World): boolean =>
  Object.values(migrations).some(({ live, endedAt }) => live && endedAt === null);

/** `pending` says what is still outstanding for a component that needs no more repair. */
type Span = { from: SimMs; to: SimMs | null; kind: OutageBar['kind']; pending?: string };
/** `outages` differ from `spans` if one outage is drawn in several parts. */
type Row = { name: string; members: number; spans: Span[]; outages?: Span[] };

const MAX_LANES = { Broken: 3, Services: 5, away: 3, all: 15 };
const OTHERS = { Broken: 'other parts', Services: 'other services' };

const lasts = ({ to, kind }: Span): boolean => to === null && (kind === 'failure' || kind === 'broken');

/**
 * Finds the boot that ends a fault. A host is out until it has booted, and a site until one of its hosts has, minutes
 * after power is back.
 */
const bootOf = ({ hosts }: World, { id, ids }: SimEvent, events: readonly SimEvent[]): SimEvent | undefined =>
  events.find(
    (it) =>
      it.id > id &&
      (it.kind === 'hostBooted' || it.kind === 'hostStarted') &&
      (ids.host ? it.ids.host === ids.host : hosts[it.ids.host!]?.site === ids.site),
  );

type End = Pick<Span, 'to' | 'pending'>;

/** Returns when the host or the site of a fault ran again, or undefined for other faults. */
const bootEnd = (world: World, fault: SimEvent, events: readonly SimEvent[]): End | undefined => {
  const { ids, data } = fault;
  if (!['blueScreen', 'nodePowerLoss', 'siteLoss'].includes(String(data!.kind))) return undefined;
  const boot = bootOf(world, fault, events);
  if (boot) return { to: boot.at };
  const hosts = Object.values(world.hosts).filter(({ id, site }) =>
    ids.host ? id === ids.host : site === ids.site,
  );
  const isOut = hosts.length > 0 && hosts.every(({ power }) => power.kind !== 'on');
  return isOut ? { to: world.now, pending: 'Not booted yet' } : undefined;
};

const repairEnd = (world: World, repair: SimEvent, events: readonly SimEvent[]): End => {
  const onlineAt = witnessBackAt(world, repair, events);
  return onlineAt === Infinity ? { to: world.now, pending: 'Still offline' } : { to: onlineAt ?? repair.at };
};

/** A fault that needs no repair has only a mark, unless it stops a host. So has one whose stored event lacks its kind. */
const hasBar = ({ kind, data }: SimEvent): boolean =>
  kind === 'faultInjected' &&
  data!.kind !== undefined &&
  (data!.kind === 'blueScreen' || FAULT_CATALOGUE[data!.kind as FaultKind].heal !== null);

const brokenRows = (world: World, events: readonly SimEvent[]): Row[] => {
  const active = new Set(Object.values(world.faults).map(({ because }) => because));
  const repairs = events.filter(({ kind }) => kind === 'faultHealed');
  const endOf = (fault: SimEvent): End | undefined => {
    if (active.has(fault.id)) return { to: null };
    const { kind, subject } = fault.data!;
    const repair = repairs.find(
      ({ id, data }) => id > fault.id && data!.kind === kind && data!.subject === subject,
    );
    return bootEnd(world, fault, events) ?? (repair && repairEnd(world, repair, events));
  };
  const spansOf = (fault: SimEvent): Span[] => {
    const end = endOf(fault);
    return end ? [{ from: fault.at, kind: 'broken', ...end }] : [];
  };
  const byPart = Map.groupBy(events.filter(hasBar), (fault) => brokenPartOf(world, fault));
  return Array.from(byPart, ([name, faults]) => ({ name, members: 1, spans: faults.flatMap(spansOf) }));
};

const machineRow = (world: World, group: RowOutages): Row => {
  const row = outageRowOf(world, group);
  return { name: machinesOfRow(row), members: row.names.length, spans: group.outages.map(downSpanOf) };
};

/** The pause of a live migration is left out, unless it joins other downtime. */
const serviceRow = (world: World, { of, spans: all }: RecentDowntime): Row => {
  const lengthOf = ({ from, to, kind }: Span) =>
    (to ?? (kind === 'failure' || (kind === 'planned' && !hasLiveMove(world)) ? Infinity : world.now)) - from;
  const touches = ({ from, to }: Span) =>
    all.some((it) => it.kind !== 'degraded' && (it.to === from || it.from === to));
  const spans = all.filter((span) => lengthOf(span) > LONGEST_PAUSE_MS || touches(span));
  return { name: of, members: 1, spans, outages: wholeOutages(spans) };
};

/**
 * Returns a bar for each interval in which the same number of members is in one state. A failure bar covers the others,
 * so it counts all members that are down.
 */
const barsOf = ({ spans, members }: Row, now: SimMs): OutageBar[] => {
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

const longestOf = (spans: readonly Span[], now: SimMs): SimMs =>
  spans.reduce((longest, { from, to }) => Math.max(longest, (to ?? now) - from), 0);

/** Returns the result text of a lane: what is still wrong, or else the longest duration. */
const resultOf = (
  group: OutageLane['group'],
  { spans, members, outages = spans }: Row,
  now: SimMs,
): string => {
  const open = (of: readonly Span[]) => of.filter(({ to }) => to === null).length;
  const still = (count: number, state: string) =>
    count < members ? `${formatCount(count)} still ${state}` : `Still ${state}`;
  const pending = spans.find((span) => span.pending)?.pending;
  if (group === 'Broken' && open(spans) > 0) return 'Not repaired';
  if (pending) return pending;
  if (open(outages) > 0) return still(open(outages), 'down');
  if (open(spans) > 0) return still(open(spans), 'degraded');
  if (outages.length > 0) return formatDuration(longestOf(outages, now));
  return `Degraded ${formatDuration(longestOf(spans, now))}`;
};

const laneOf = (group: OutageLane['group'], row: Row, now: SimMs): OutageLane => ({
  group,
  name: row.name,
  bars: barsOf(row, now),
  result: resultOf(group, row, now),
  isOpen: row.spans.some(lasts),
});

/** The worst rows come first and keep their names, and the others share the last lane. */
const lanesIn = (
  group: keyof typeof OTHERS,
  rows: readonly Row[],
  maxLanes: number,
  now: SimMs,
): OutageLane[] => {
  const ranked = rows
    .filter(({ spans }) => spans.length > 0)
    .map((row) => {
      const { spans, outages = spans } = row;
      return {
        ...row,
        outages,
        isOpen: outages.some(({ to }) => to === null),
        worstMs: longestOf(outages, now),
      };
    })
    .sort((a, b) => Number(b.isOpen) - Number(a.isOpen) || b.worstMs - a.worstMs);
  const rest = ranked.length > maxLanes ? ranked.splice(maxLanes - 1) : [];
  const others = {
    name: `${formatCount(rest.length)} ${OTHERS[group]}`,
    members: rest.length,
    spans: rest.flatMap(({ spans }) => spans),
    outages: rest.flatMap(({ outages }) => outages),
  };
  return [...ranked, ...(rest.length > 0 ? [others] : [])].map((row) => laneOf(group, row, now));
};

type Sources = {
  events: readonly SimEvent[];
  groups: readonly RowOutages[];
  services: readonly RecentDowntime[];
};

export const lanesOf = (
  world: World,
  { events, groups, services }: Sources,
  maxLanes: Record<keyof typeof OTHERS, number> = MAX_LANES,
): OutageLane[] => [
  ...lanesIn('Broken', brokenRows(world, events), maxLanes.Broken, world.now),
  ...lanesIn(
    'Services',
    services.map((service) => serviceRow(world, service)),
    maxLanes.Services,
    world.now,
  ),
  ...groups.map((group) => laneOf('Machines', machineRow(world, group), world.now)),
];

const AWAY = {
  evicted: 'Evicted',
  off: 'Not running',
  maintenance: 'Maintenance',
  paused: 'Paused',
} as const;

/** Whether a host lost power or crashed, which is no part of any plan. */
const stops = (event: SimEvent, host: HostId): boolean =>
  event.ids.host === host &&
  (event.kind === 'hostPowerLost' || faultOf(event) === 'nodePowerLoss' || faultOf(event) === 'blueScreen');

/** Ends the absence of a host that was shut down or restarted at a fault, after which it is drawn as broken. */
const untilFault = (it: Absence, events: readonly SimEvent[]): Absence & { isCutShort?: true } => {
  const end =
    it.why === 'off' &&
    events.find(
      (event) => it.begin.id < event.id && event.id < (it.end?.id ?? Infinity) && stops(event, it.host),
    );
  return end ? { ...it, end, isCutShort: true } : it;
};

/** Returns lanes for hosts that were out of service. If the `others` leave too few lanes, the hosts share one. */
export const awayLanesOf = (
  world: World,
  events: readonly SimEvent[],
  others: number,
): OutageChartData['away'] => {
  const [all, room] = [
    absencesIn(world, events).map((it) => untilFault(it, events)),
    Math.min(MAX_LANES.away, MAX_LANES.all - others),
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
    const state = Object.entries(AWAY).find(([why]) => open.some((it) => it.why === why))?.[1];
    const past = own.at(-1)!.isCutShort ? 'Interrupted' : formatDuration(longestOf(spans, world.now));
    return {
      name,
      bars: barsOf({ name, members: 1, spans }, world.now),
      result:
        state && own === all ? `${new Set(open.map(({ host }) => host)).size} still out` : (state ?? past),
    };
  });
};
