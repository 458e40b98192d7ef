/** The virtual machines that are down unintentionally, and the reasons that the diagnosis gives. */
import {
  isStopped,
  isProblem,
  type BlockedVms,
  type Diagnosis,
  type ObstacleBlocker,
  type StalledVms,
} from '../../../simulation/domain/diagnosis.ts';
import { aboutToStopText } from '../../../simulation/domain/diagnosis/cluster-text.ts';
import { explainMachines, type BlockedClaim } from '../../../simulation/domain/diagnosis/machine-text.ts';
import { EVERYWHERE } from '../../../simulation/domain/diagnosis/obstacle-text.ts';
import { needsHelp } from '../../../simulation/domain/diagnosis/warnings.ts';
import type { ClusterId } from '../../../simulation/domain/ids.ts';
import { stopOf } from '../../../simulation/domain/outages/freezes.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { needsFailback } from '../../../simulation/domain/replica/replica.ts';
import { joinedFlaws } from '../../../simulation/domain/array-replication/loss.ts';
import { blockedIn } from '../../store/selectors/blocked.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { numberOf } from '../../store/memo/incremental.ts';
import { recordsWhere } from '../../store/memo/records-where.ts';
import { hasReplicasIn } from '../../store/selectors/vms/vm-rows.ts';
import { textContextOf } from '../text-context.ts';
import { isAwayFromHome } from '../../../simulation/domain/array-replication/replication.ts';
import { obstacleKey, mergeObstacles } from '../../../simulation/domain/diagnosis/merged-obstacles.ts';

const failedVms = recordsWhere('vms', (vm) => stopOf(vm)?.planned === false);

/**
 * Returns the machines that failed and have not been stopped on purpose since, and those stuck in a downtime that began
 * as planned.
 */
export const downIn = (state: DatacenterState): Vm[] => {
  const stuck = state.diagnosis.machines.filter(isProblem).flatMap(({ vms }) => vms);
  const failed = failedVms(state).filter(({ id }) => {
    const blocked = blockedIn(state, id);
    return !blocked || (!isProblem(blocked) && blocked.blocker.kind !== 'stopped');
  });
  return [...failed, ...stuck.flatMap((id) => state.tables.vms.get(id) ?? [])].sort(
    (a, b) => numberOf(a.id) - numberOf(b.id),
  );
};

/**
 * Returns the machines that failed and were stopped on purpose before they recovered. Their downtime stays part of the
 * failure.
 */
export const stoppedAfterFailureIn = (state: DatacenterState): Vm[] =>
  failedVms(state).filter(({ id }) => blockedIn(state, id)?.blocker.kind === 'stopped');

/**
 * Returns the stopped clusters that explain an outage. If there are several clusters, those with none of its virtual
 * machines are omitted.
 */
export const stoppedClustersIn = (state: DatacenterState) => {
  const stopped = state.diagnosis.clusters.filter(isStopped);
  if (stopped.length === 0 || state.tables.clusters.size === 1) return stopped;
  const hit = new Set(downIn(state).map(({ lastHost }) => state.tables.hosts.get(lastHost)?.cluster));
  return hit.size === 0 ? stopped : stopped.filter(({ cluster }) => hit.has(cluster));
};

/**
 * Whether a blocker is more than the normal time in which a cluster notices a failure, decides, and waits for an
 * isolated node.
 */
export const isLasting = ({ blocker }: BlockedVms): boolean =>
  blocker.kind === 'haRestart'
    ? blocker.step === 'waiting'
    : isProblem({ blocker }) &&
      blocker.kind !== 'deciding' &&
      blocker.kind !== 'unnoticed' &&
      blocker.kind !== 'unmonitored';

/** Whether something will not simply fail over, so that a recovery plan is useful. */
export const isStuck = ({ clusters, machines, stalled }: Diagnosis): boolean =>
  stalled.length > 0 ||
  clusters.some(isStopped) ||
  machines.some((it) => isLasting(it) && it.blocker.kind !== 'hidden');

/** Whether a recovery plan has machines or applications to bring back, or protection to restore. A drill hides its plan. */
export const hasPlan = (state: DatacenterState): boolean =>
  isStuck(state.diagnosis) ||
  Boolean(state.diagnosis.applications?.some(({ step }) => step)) ||
  (!state.isRedacted && state.diagnosis.warnings.some(needsHelp)) ||
  isAwayIn(state);

/** Whether the plan may include a failback from a replica or from the copy of an array. */
export const isAwayIn = (state: DatacenterState): boolean =>
  !state.isRedacted &&
  ((hasReplicasIn(state) &&
    [...state.tables.vms.values()].some(({ replica }) => replica && needsFailback(replica))) ||
    [...state.tables.arrays.values()].some(
      ({ replication: it, site }) => it && isAwayFromHome(it, state.tables.sites.get(site!)?.failover),
    ));

/**
 * Returns the blocked machines to report. Brief blockers, such as a cluster that is deciding, count only if there is no
 * lasting one.
 */
export const reportedBlockersIn = ({ machines }: Diagnosis): BlockedVms[] =>
  machines.filter(machines.some(isLasting) ? isLasting : isProblem);

/**
 * Returns a grouping key that is equal for blockers that differ only in their host or time, and for those with the same
 * text.
 */
const keyOf = (blocked: BlockedVms, state: DatacenterState): string => {
  const { blocker, behind } = blocked;
  const text = () => {
    const timeless = blocker.kind === 'obstacle' &&
      blocker.offAt && { blocker: { ...blocker, offAt: state.at } };
    const { reason, next } = explainMachines(
      { ...blocked, ...timeless, vms: ['vm:1', 'vm:2', 'vm:3'] },
      state.diagnosis,
      textContextOf(state),
    );
    return reason + next;
  };
  if (behind) return text();
  if (blocker.kind === 'noVirtualNetwork') return blocker.kind;
  if (
    blocker.kind === 'obstacle' &&
    (EVERYWHERE.has(blocker.obstacle.kind) || blocker.obstacle.kind === 'noPath')
  )
    return obstacleKey(blocker.obstacle);
  if (blocker.kind === 'obstacle' && blocker.obstacle.kind === 'memory')
    return `${obstacleKey(blocker.obstacle)} ${blocker.hosts.join()} ${blocker.others}`;
  if (blocker.kind === 'unmonitored') return JSON.stringify({ ...blocker, host: null });
  if (blocker.kind === 'noLink') return blocker.network;
  if (blocker.kind === 'idle') return JSON.stringify(blocker);
  if (blocker.kind === 'deciding' || blocker.kind === 'clusterStopped') return blocker.kind + blocker.cluster;
  return blocker.kind === 'guestHung' && blocker.resetAt !== null ? blocker.kind : text();
};

const ofObstacle = (
  all: readonly BlockedVms[],
  blocker: ObstacleBlocker,
): Omit<BlockedClaim, 'vms' | 'remedy' | 'retryAt'> => {
  const each = all.flatMap(({ vms, blocker: it }) => (it.kind === 'obstacle' ? { ...it, vms } : []));
  const paused = each.filter(({ offAt, isPaused }) => isPaused ?? offAt !== undefined);
  const backups = all.flatMap((it) => it.backups ?? []);
  const copies = all.flatMap((it) => it.copies ?? []);
  return {
    blocker: {
      ...blocker,
      obstacle: mergeObstacles(each.map(({ obstacle }) => obstacle)),
      hosts: [...new Set(each.flatMap(({ hosts }) => hosts))],
      ...(paused.some(({ isPaused }) => isPaused)
        ? { isPaused: true, offAt: undefined }
        : paused.length > 0 && { offAt: Math.min(...paused.map(({ offAt }) => offAt!)) }),
    },
    paused: paused.flatMap(({ vms }) => vms),
    ...(copies.length > 0 && { copies: { ...copies[0], vms: copies.flatMap(({ vms }) => vms) } }),
    ...(backups.length > 0 && {
      backups: {
        vms: backups.flatMap(({ vms }) => vms),
        partial: backups.flatMap(({ partial }) => partial),
        mostLostMs: Math.max(...backups.map(({ mostLostMs }) => mostLostMs)),
      },
    }),
  };
};

const together = (all: readonly BlockedVms[]): BlockedClaim => {
  const replicas = all.flatMap((it) => it.replicas ?? []);
  const ready = all.filter(({ remedy }) => remedy !== null);
  const first: BlockedClaim = {
    ...all[0],
    ...(ready.length > 0 && ready.length < all.length && { remedy: null, ready: together(ready) }),
    ...(replicas.length > 0 && {
      replicas: {
        vms: replicas.flatMap((it) => it.vms),
        ...joinedFlaws(replicas),
        former: replicas.flatMap((it) => it.former ?? []),
        mostLostMs: Math.max(...replicas.map(({ mostLostMs }) => mostLostMs)),
        ...(replicas.some(({ arePaused }) => arePaused) && { arePaused: true as const }),
      },
    }),
  };
  const vms = all.flatMap((it) => it.vms);
  const { blocker } = first;
  const hosts = new Set(
    all.flatMap(({ blocker: it }) => ('host' in it && typeof it.host === 'string' ? it.host : [])),
  );
  if (blocker.kind === 'obstacle') return { ...first, vms, ...ofObstacle(all, blocker) };
  if (blocker.kind === 'idle') {
    const times = all.flatMap(({ retryAt }) => retryAt ?? []);
    return { ...first, vms, retryAt: times.length < all.length ? null : Math.max(...times) };
  }
  // The loss of several nodes is one decision.
  if (blocker.kind === 'deciding')
    return { ...first, vms, blocker: hosts.size > 1 ? { ...blocker, host: null } : blocker };
  if (blocker.kind !== 'guestHung' || blocker.resetAt === null)
    return { ...first, vms, alike: [...hosts].slice(1) };
  const resetAt = Math.max(...all.map(({ blocker: it }) => (it.kind === 'guestHung' && it.resetAt) || 0));
  return { ...first, vms, blocker: { ...blocker, resetAt } };
};

/**
 * Merges blocked machines into one claim for each reason, largest first. The headline and the list of problems both
 * report these.
 */
export const claimsOf = (all: readonly BlockedVms[], state: DatacenterState): BlockedClaim[] =>
  [...Map.groupBy(all, (it) => keyOf(it, state)).values()]
    .map(together)
    .toSorted((a, b) => b.vms.length - a.vms.length);

/** Returns the frozen machines that will go down first, together with all that await the same end. */
export const firstStallIn = ({ stalled }: Diagnosis): StalledVms | undefined => {
  const first = stalled
    .toSorted((a, b) => Number(a.mayRedirect) - Number(b.mayRedirect) || a.until - b.until)
    .at(0);
  const alike = stalled.filter((it) => it.mayRedirect === first!.mayRedirect && it.pauses === first!.pauses);
  return first && { ...first, vms: alike.flatMap(({ vms }) => vms) };
};

/** Returns a warning if a cluster is about to stop; otherwise an empty text. */
export const stopWarning = (state: DatacenterState, cluster: ClusterId): string => {
  const found = state.diagnosis.clusters.find((it) => it.cluster === cluster);
  return found ? aboutToStopText(found, textContextOf(state)) : '';
};
