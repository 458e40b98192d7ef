/** The state and health of a replication (R-1807), and when they change next without an event. */
import { backlogMB } from '../array-replication/backlog.ts';
import { DAY, HOUR, MINUTE, SECOND, type SimMs } from '../units.ts';
import { cyclesOf, keepsUp, logAt, NOTHING_MB, peakMBs, type Clock, type LoggedReplica } from './log.ts';
import {
  isLocked,
  type CopyStatus,
  type Replica,
  type ReplicaHealth,
  type ReplicaLog,
  type ReplicaStage,
  type ReplicaState,
  type ReplicaProblem,
} from './replica.ts';

type Window = Readonly<Pick<Replica, 'resyncFromMinute' | 'resyncToMinute'>>;
type ReplicaStatusInput = LoggedReplica &
  Readonly<Pick<Replica, 'former' | 'autoResynchronize' | 'removedAt' | 'firstCopy'>> &
  Window;

const MAX_MISSED_SHARE = 0.2;
/** Hyper-V's default for automatic resynchronization, in minutes after midnight. */
export const DEFAULT_RESYNC_WINDOW = { from: 18 * 60 + 30, to: 6 * 60 };

const HEALTHS: Record<ReplicaProblem, ReplicaHealth> = {
  twoCopies: 'Warning',
  notReversed: 'Warning',
  failed: 'Critical',
  needsResync: 'Critical',
  interrupted: 'Critical',
  suspended: 'Warning',
  noCopy: 'Warning',
  firstCopy: 'Warning',
  resynchronizing: 'Critical',
  old: 'Warning',
  missed: 'Warning',
  error: 'Critical',
  suspendedAtReplica: 'Critical',
  removed: 'Critical',
};

/** Returns the problem of a replica that lags, if any. The age of the last copy is judged when a log closes. */
const lagOf = (replica: LoggedReplica, clock: Clock): ReplicaProblem | null => {
  const { at, lastCopyAt, missed } = replica.log;
  if (clock.last(at, replica.frequencySeconds * SECOND) - lastCopyAt! > HOUR) return 'old';
  return missed > MAX_MISSED_SHARE * cyclesOf(replica, clock) + 1e-9 ? 'missed' : null;
};

const problemOf = (replica: ReplicaStatusInput, clock: Clock): ReplicaProblem | null => {
  const { former, stage, paused, obstacle, log } = replica;
  if (former !== null && former.runsSince !== null) return 'twoCopies';
  if (replica.removedAt) return 'removed';
  if (former !== null) return 'notReversed';
  if (paused === 'failed' || paused === 'suspendedAtReplica') return paused;
  if (stage === 'waiting') return 'needsResync';
  if (stage === 'ready') return 'noCopy';
  if (paused !== null) return paused;
  if (obstacle?.isNoticed) return 'interrupted';
  if (stage === 'comparing' || stage === 'copying')
    return log.lastCopyAt === null ? 'firstCopy' : 'resynchronizing';
  return stage === 'replicating' ? lagOf(replica, clock) : null;
};

const STATES: Record<ReplicaStage, ReplicaState> = {
  ready: 'ReadyForInitialReplication',
  waiting: 'WaitingForStartResynchronize',
  comparing: 'Resynchronizing',
  copying: 'Resynchronizing',
  replicating: 'Replicating',
  preparing: 'Replicating',
  prepared: 'PreparedForFailover',
  failedOver: 'FailedOverWaitingCompletion',
  completed: 'FailedOver',
  marked: 'FailedOver',
};

const IN_ERROR: readonly (ReplicaProblem | null)[] = [
  'failed',
  'error',
  'interrupted',
  'suspendedAtReplica',
  'removed',
];

const stateOf = (
  { stage, log, former }: ReplicaStatusInput,
  problem: ReplicaProblem | null,
): ReplicaState => {
  if (former === null && !isLocked({ stage }) && IN_ERROR.includes(problem)) return 'Error';
  if (problem === 'suspended')
    return log.lastCopyAt !== null && STATES[stage] === 'Resynchronizing'
      ? 'ResynchronizeSuspended'
      : 'Suspended';
  return log.lastCopyAt === null && STATES[stage] === 'Resynchronizing'
    ? 'InitialReplicationInProgress'
    : STATES[stage];
};

export const replicaStatusOf = (
  replica: ReplicaStatusInput,
  clock: Clock,
): Pick<Replica, 'mode' | 'state' | 'health' | 'trouble'> => {
  const problem = problemOf(replica, clock);
  return {
    mode: replica.former === null ? 'Primary' : 'Replica',
    state: stateOf(replica, problem),
    health: problem === null ? 'Normal' : HEALTHS[problem],
    trouble: problem,
  };
};

const OF_PRIMARY: readonly ReplicaState[] = ['Error', 'Suspended', 'WaitingForStartResynchronize'];

/**
 * Returns the status that the host of the other copy shows. A former primary is not notified of a failover: it stays
 * prepared, or keeps trying to send its logs, until it is made the replica (R-1812, R-1813).
 */
export const otherCopyStatus = (
  replica: Readonly<
    Pick<Replica, 'state' | 'health' | 'stage' | 'former' | 'lastFailover' | 'paused' | 'log'>
  >,
): CopyStatus => {
  const { state, health, stage, former, lastFailover } = replica;
  if (stage === 'ready' || stage === 'marked')
    return { mode: 'Replica', state: 'WaitingForInitialReplication', health };
  if (replica.paused === 'suspendedAtReplica') return { mode: 'Replica', state: 'Suspended', health };
  // The replica only notices that nothing arrives.
  const receiving = replica.log.lastCopyAt === null ? 'InitialReplicationInProgress' : 'Replicating';
  if (former === null)
    return { mode: 'Replica', state: OF_PRIMARY.includes(state) ? receiving : state, health };
  if (lastFailover!.isPlanned) return { mode: 'Primary', state: 'PreparedForFailover', health };
  return {
    mode: 'Primary',
    state: former.needsResync ? 'WaitingForStartResynchronize' : 'Replicating',
    health: 'Critical',
  };
};

/** R-1809: the next instant from `at` on at which an automatic resynchronization may begin. */
export const resyncOpensAt = (
  { resyncFromMinute = DEFAULT_RESYNC_WINDOW.from, resyncToMinute = DEFAULT_RESYNC_WINDOW.to }: Window,
  clock: Clock,
  at: SimMs,
): SimMs => {
  const from = resyncFromMinute * MINUTE;
  const lengthMs = (resyncToMinute * MINUTE - from + DAY) % DAY || DAY;
  return at - clock.last(at, DAY, from) < lengthMs ? at : clock.next(at, DAY, from);
};

/** R-1808: whether the logs have outgrown half of the replicated disks. */
export const isOverflowing = (log: ReplicaLog, disksMB: number): boolean =>
  backlogMB(log) >= disksMB / 2 - NOTHING_MB;

/** R-1806: when Hyper-V notices an obstacle; null if it has, or is not trying to send. */
export const obstacleNoticedAt = (
  { obstacle, paused, stage, frequencySeconds }: LoggedReplica,
  clock: Clock,
): SimMs | null =>
  obstacle?.isNoticed === false && paused === null && ['comparing', 'copying', 'replicating'].includes(stage)
    ? clock.next(obstacle.since, frequencySeconds * SECOND)
    : null;

/** Returns when the current step of a copy, a resynchronization or a preparation ends; null while it is stalled. */
export const stepEndsAt = ({ stage, paused, obstacle, log }: LoggedReplica): SimMs | null => {
  if (paused !== null || obstacle !== null) return null;
  if (stage === 'comparing') return log.at + log.compareMs;
  if (log.sendsMBs === 0 || (stage !== 'copying' && stage !== 'preparing')) return null;
  const megabytes = stage === 'copying' ? log.resyncMB : backlogMB(log);
  return log.at + Math.max(1, Math.ceil(((megabytes - NOTHING_MB / 2) / log.sendsMBs) * SECOND));
};

const wholeSecond = (at: number): SimMs => Math.ceil(at / SECOND - 1e-6) * SECOND;

type Lookahead = { disksMB: number; cycles: number };

/**
 * Plays the logs ahead for some cycles to find the next change. If the link is too slow for the peak, the end of those
 * cycles is returned for another check.
 */
const logsChangeAt = (
  replica: ReplicaStatusInput,
  clock: Clock,
  { disksMB, cycles }: Lookahead,
): SimMs | null => {
  const { log: start, frequencySeconds } = replica;
  const problem = problemOf(replica, clock);
  const isCalm = (log: ReplicaLog) =>
    problem === null &&
    peakMBs(log.load) * frequencySeconds < disksMB / 4 &&
    keepsUp({ ...replica, log }, clock);
  const until = start.at + cycles * frequencySeconds * SECOND;
  if (isCalm(start)) return null;
  if (start.sendsMBs === 0) {
    const soonest = start.at + ((disksMB / 2 - backlogMB(start)) / peakMBs(start.load)) * SECOND;
    if (soonest > until) return soonest === Infinity ? null : Math.floor(soonest);
  }
  let before = { at: start.at, megabytes: backlogMB(start) };
  const end = logAt(replica, clock, until, (log) => {
    if (isOverflowing(log, disksMB) || problemOf({ ...replica, log }, clock) !== problem) return true;
    before = { at: log.at, megabytes: backlogMB(log) };
    return isCalm(log);
  });
  if (!isOverflowing(end, disksMB)) return before.at === end.at && isCalm(end) ? null : end.at;
  const part = (disksMB / 2 - before.megabytes) / (backlogMB(end) - before.megabytes);
  return Math.max(start.at + 1, wholeSecond(before.at + part * (end.at - before.at)));
};

/** Returns the next instant at which the stage, state or health may change with no other event; null if there is none. */
export const changesAt = (replica: ReplicaStatusInput, clock: Clock, lookahead: Lookahead): SimMs | null => {
  const { stage, paused, obstacle, autoResynchronize, log, firstCopy } = replica;
  const resyncs = stage === 'waiting' && autoResynchronize && paused === null && obstacle === null;
  const instants = [
    obstacleNoticedAt(replica, clock),
    stepEndsAt(replica),
    firstCopy?.step === 'scheduled' && paused === null && obstacle === null ? firstCopy.at : null,
    resyncs ? resyncOpensAt(replica, clock, log.at) : null,
    stage === 'replicating' ? logsChangeAt(replica, clock, lookahead) : null,
  ].filter((at) => at !== null);
  return instants.length === 0 ? null : Math.min(...instants);
};
