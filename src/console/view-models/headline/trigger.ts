/**
 * Finds what triggered an outage, and decides when a headline may name it. What keeps the outage going comes from the
 * diagnosis, and is reported separately. A headline names causes only if each of them leads to each current reason.
 * `agreement.test.ts` checks the texts on random histories.
 */
import {
  causeOf,
  reworded,
  chainAmong,
  type Cause,
  REJOINED_FORCED,
} from '../../../simulation/domain/outages/causes.ts';
import type {
  AbsentHost,
  BlockedVms,
  Obstacle,
  StoppedCluster,
  Blocker,
  ObstacleBlocker,
} from '../../../simulation/domain/diagnosis.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import type { SimEvent, SimEventName } from '../../../simulation/domain/events.ts';
import { FAULT_CATALOGUE } from '../../../simulation/domain/faults.ts';
import type { SimEventId, VmId } from '../../../simulation/domain/ids.ts';
import { stopsAmong } from '../../../simulation/domain/outages/freezes.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { ActiveFault } from '../../../simulation/domain/records/management.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { compareTexts } from '../../ui/text/natural-order.ts';
import { downIn, isStuck, reportedBlockersIn, stoppedClustersIn } from '../outages/down.ts';
import { isDisaster } from '../../../simulation/domain/faults/disaster-faults.ts';

const isRepaired = ({ id, fault }: Cause, { faults }: Tables): boolean =>
  fault !== null &&
  FAULT_CATALOGUE[fault].heal !== null &&
  ![...faults.values()].some(({ because }) => because === id);

/**
 * Returns a clause about the repair, to show instead of the causes, if all their faults have been repaired and one
 * verb covers them; otherwise null.
 */
export const repairedText = (
  causes: readonly Cause[],
  { tables, events }: DatacenterState,
): string | null => {
  // The same kind of fault may have occurred again since.
  const isBack = ({ fault: { kind } }: ActiveFault) => causes.some(({ fault }) => fault === kind);
  if (causes.length === 0 || !causes.every((cause) => isRepaired(cause, tables))) return null;
  if ([...tables.faults.values()].some(isBack)) return null;
  // After a later fault, the repair is not worth reporting.
  if (events.some(({ kind, id }) => kind === 'faultInjected' && id > causes.at(-1)!.id)) return null;
  const verbs = causes.every(({ fault }) => fault === causes[0].fault)
    ? FAULT_CATALOGUE[causes[0].fault!].back
    : undefined;
  if (!verbs) return null;
  const names = [...new Set(causes.map(({ subject }) => subject))].sort(compareTexts);
  return sentences(listed(names), verbs[Number(names.length > 1)]);
};

type Began = { since: SimMs; causes: readonly Cause[] };

/** These obstacles keep a virtual machine down only once something else has stopped it. */
const ON_START: ReadonlySet<Obstacle['kind']> = new Set([
  'memory',
  'tooMany',
  'processors',
  'iso',
  'savedState',
]);

const isAbsentBy =
  ({ fault, ids }: Cause) =>
  ({ host, why }: AbsentHost): boolean =>
    fault === 'sitePowerLoss' || (host === ids.host && (why === 'noPower') === (fault === 'nodePowerLoss'));

const leadsToObstacle = ({ fault, ids }: Cause, { obstacle, hosts }: ObstacleBlocker): boolean => {
  if (obstacle.kind === 'pool') return [...obstacle.away, ...obstacle.behind].some((it) => it === ids.host);
  // The loss of one host has left the machines to other hosts, which have no path.
  if (obstacle.kind === 'noPath') return fault === 'nodePowerLoss' && !hosts.includes(ids.host!);
  if (obstacle.kind !== 'array') return ON_START.has(obstacle.kind);
  if (obstacle.why === 'noReservations') return ids.array === undefined;
  return fault === (obstacle.why === 'off' ? 'arrayDown' : 'secondDiskFailure');
};

/** Reasons for being idle that do not follow from the original cause: a later failure to start, or planned work. */
const IDLE_SINCE_LATER = new Set(['failed', 'hostStopped', 'failoverCanceled', 'volumeMaintenance']);

/** Whether a blocker follows from a cause. Other blockers are faults themselves, and their reason names them. */
const FOLLOWS: {
  [K in Blocker['kind']]?: (cause: Cause, blocker: Extract<Blocker, { kind: K }>) => boolean;
} = {
  obstacle: leadsToObstacle,
  noOwner: (cause, { owners }) => owners.some(isAbsentBy(cause)),
  noEsxHost: (cause, { hosts }) => hosts.some(isAbsentBy(cause)),
  notClustered: (cause, { host }) => isAbsentBy(cause)(host),
  site: ({ fault, ids }, { why, site }) =>
    why === 'lost' ? site === ids.site : why !== 'nodesOff' && fault === 'siteLinkLoss',
  guestHung: ({ fault }) => fault === 'guestHang',
  unnoticed: ({ ids }) => ids.vm !== undefined,
  parked: ({ fault }) => fault !== null,
  otherSubnet: ({ fault }) => fault !== null,
  idle: ({ fault }, { why }) => (why === 'paused' ? fault === 'lunFill' : !IDLE_SINCE_LATER.has(why)),
  filesLost: ({ fault }) => fault !== null && isDisaster({ kind: fault }),
  deciding: () => true,
  unmonitored: ({ ids }, { host }) => ids.vm === undefined && (ids.host ?? host) === host,
  haRestart: ({ ids }, { host }) => (ids.host ?? host) === host,
};

const leadsTo = (cause: Cause, { vms, blocker }: BlockedVms): boolean => {
  // The cast is needed because the compiler cannot correlate the table's entries with a union of kinds.
  const follows = FOLLOWS[blocker.kind] as ((cause: Cause, blocker: Blocker) => boolean) | undefined;
  return vms.every((vm) => vm === (cause.ids.vm ?? vm)) && follows?.(cause, blocker) === true;
};

/** Returns the triggers of a stopped cluster: the node losses, if they explain everything that it lacks. */
const ofStopped = ({ stop, absent }: StoppedCluster, outage: Began, state: DatacenterState): Cause[] => {
  if (stop.witness !== null || stop.array !== null || stop.cuts.length > 0) return [];
  const losses = absent.flatMap(({ host, why }) => {
    const loss = state.events.findLast(({ kind, ids }) => LOSSES.has(kind) && ids.host === host);
    return loss && (why === 'noPower' || (isBackSoon(why) && loss.at >= outage.since)) ? loss.id : [];
  });
  const causes = losses.length === absent.length ? causesAt(losses, state) : [];
  // A node whose service is restarting is not absent, but its loss is what stopped the cluster.
  if (
    outage.causes.some(({ id, fault }) => fault === 'clusterServiceKill' && causes.every((it) => it.id < id))
  )
    return [];
  // Omit the power loss of a host whose whole site was then lost: it adds nothing.
  const isCovered = ({ fault, ids: { host } }: Cause) =>
    fault === 'nodePowerLoss' &&
    causes.some((it) => it.fault === 'siteLoss' && it.ids.site === state.tables.hosts.get(host!)?.site);
  return causes.filter((cause) => !isCovered(cause));
};

const isBackSoon = (why: AbsentHost['why']): boolean => why === 'booting' || why === 'serviceRestarting';

/** A crash needs no repair. It is over once its node is a member again. */
const hasRejoined = ({ fault, ids }: Cause, { diagnosis }: DatacenterState): boolean =>
  (fault === 'blueScreen' || fault === 'clusterServiceKill' || fault === 'clusterServiceHang') &&
  diagnosis.clusters.every(
    ({ stop, absent }) => stop === null && absent.every(({ host }) => host !== ids.host),
  );

/** Whether a later fault is what stops the cluster. */
const isOvertaken = (causes: readonly Cause[], { diagnosis, tables }: DatacenterState): boolean =>
  diagnosis.clusters.some(({ isAboutToStop }) => isAboutToStop) &&
  [...tables.faults.values()].some(({ because }) => causes.every(({ id }) => id < because));

/**
 * Returns the causes that a headline may put in front of the present reasons: all of them if each leads to each reason, and
 * otherwise none, since a reader would blame them for virtual machines that they have nothing to do with.
 */
export const triggersOf = (outage: Began, state: DatacenterState): readonly Cause[] => {
  const stopped = stoppedClustersIn(state);
  const { causes } = outage;
  const found =
    stopped.length > 0
      ? stopped.flatMap((cluster) => ofStopped(cluster, outage, state))
      : downIn(state).every((vm) => vm.outage?.planned === false) &&
          reportedBlockersIn(state.diagnosis).every((blocked) =>
            causes.every((cause) => leadsTo(cause, blocked)),
          )
        ? causes
        : [];
  const isOver = (cause: Cause) => isRepaired(cause, state.tables) || hasRejoined(cause, state);
  return (isStuck(state.diagnosis) && found.some(isOver)) || isOvertaken(found, state) ? [] : found;
};

/** The events by which a host is lost suddenly, whether or not anything ran on it. */
export const LOSSES: ReadonlySet<SimEventName> = new Set(['hostPowerLost', 'hostStopError', 'serviceKilled']);

const STOPS: ReadonlySet<SimEventName> = new Set([
  'vmDied',
  'vmWorkerCrashed',
  'vmVolumeLost',
  'vmPausedWithoutStorage',
  'vmReset',
  'guestStopError',
  'vmShutDownInside',
]);

/**
 * Returns the events that the current outages of these virtual machines trace back to. If a machine was hit twice, the
 * later event counts.
 */
export const lastCauses = (vms: readonly Vm[], events: readonly SimEvent[]): SimEventId[] => {
  const stops = new Map(events.filter(({ kind }) => STOPS.has(kind)).map(({ ids, id }) => [ids.vm, id]));
  return vms.flatMap(({ id, outage }) => (outage ? Math.max(outage.because, stops.get(id) ?? 0) : []));
};

/** Returns the causes that led to these events, each once and in chronological order. */
export const causesAt = (ids: readonly SimEventId[], { events, tables }: DatacenterState): Cause[] => {
  const found = new Map<SimEventId, Cause>();
  for (const id of new Set(ids)) {
    const cause = causeOf(chainAmong(events, id), nameOfIn(tables));
    if (cause) found.set(cause.id, asOutage(cause, tables, events));
  }
  return [...found.values()].toSorted((a, b) => a.id - b.id);
};

/**
 * Rewords a cause to explain why it took virtual machines down: a lost storage path was the last one, or a host
 * reconnected after quorum was forced.
 */
const asOutage = (cause: Cause, tables: Tables, events: readonly SimEvent[]): Cause => {
  const { faults } = tables;
  const before = cause.fault === null && cause.ids.host ? events.filter(({ id }) => id <= cause.id) : [];
  if (
    before.at(-1)?.kind === 'faultHealed' &&
    before.at(-1)!.data!.kind === 'partition' &&
    before.some(({ kind }) => kind === 'clusterForced')
  ) {
    const name = nameOfIn(tables)(cause.ids.host!);
    return reworded(
      { ...cause, subject: name, name },
      REJOINED_FORCED,
      REJOINED_FORCED.replace('was', 'were'),
    );
  }
  const lost = [...faults.values()].filter(
    ({ fault }) => fault.kind === 'storagePathLoss' && fault.host === cause.ids.host,
  );
  if (cause.fault !== 'storagePathLoss' || lost.length < 2) return cause;
  return reworded(cause, 'lost its last storage path', 'lost their last storage paths');
};

/**
 * Returns the events that stopped or moved these virtual machines while they were already down, in the failures since
 * an instant.
 */
export const laterCauses = (
  vms: readonly VmId[],
  since: SimMs,
  { events, tables }: DatacenterState,
): SimEventId[] => {
  const hit = new Set<unknown>(vms);
  return events.flatMap(({ id, kind, ids, at }) =>
    at > since &&
    (STOPS.has(kind) || kind === 'migrationStarted') &&
    hit.has(ids.vm) &&
    stopsAmong(tables.vms.get(ids.vm!)?.pastOutages ?? []).some(
      ({ planned, memory, from, to }) =>
        !planned && (STOPS.has(kind) || memory === 'lost') && from < at && at < to!,
    )
      ? id
      : [],
  );
};
