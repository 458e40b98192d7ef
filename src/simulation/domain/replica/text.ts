/** The texts that describe a replication of Hyper-V Replica. */
import { formatDuration, formatMB, formatMinute } from '../../../lib/format/format.ts';
import { sentences, capitalized } from '../diagnosis/wording.ts';
import { cutOffText, leftBehindText, copyLossText } from '../array-replication/loss.ts';
import { listed } from '../text/listed.ts';
import type { SimMs } from '../units.ts';
import { isUnawareOfFailover, type Replica, type ReplicaObstacle, type ReplicaReport } from './replica.ts';
import { DEFAULT_RESYNC_WINDOW } from './status.ts';
import { FIRST_COPY_TEXTS } from './diagnosis-text.ts';

/** `isOutgrown`: a disk of the replica is smaller than that of the primary. */
type Position = Readonly<Pick<Replica, 'stage' | 'paused' | 'former' | 'lastFailover' | 'firstCopy'>> & {
  isOutgrown: boolean;
};

export const START_OVER = 'Delete the other copy, then enable replication again.';

const wayBackText = (it: Position): string => {
  if (it.former!.runsSince !== null)
    return 'Turn off the former primary, mark it as the replica, then reverse replication.';
  return isUnawareOfFailover(it)
    ? 'Mark the former primary as the replica, then reverse replication.'
    : 'Reverse replication.';
};

/** Returns the next step toward the state Replicating; empty in that state. */
export const replicaNextStepText = (it: Position): string => {
  const { stage, paused, former, isOutgrown } = it;
  if (former !== null) return wayBackText(it);
  if (stage === 'prepared') return 'Finish the planned failover, or cancel it.';
  const step =
    stage === 'waiting'
      ? 'resynchronize it'
      : stage === 'ready'
        ? 'start the first copy'
        : 'resume replication';
  if (isOutgrown)
    return paused === null && step === 'resume replication'
      ? 'Expand the replica.'
      : `Expand the replica, then ${step}.`;
  if (stage === 'waiting') return 'Resynchronize the replica.';
  if (stage === 'ready') return 'Start the first copy.';
  if (paused !== null) return 'Resume replication.';
  if (it.firstCopy?.step === 'exported') return 'Import the first copy.';
  return stage === 'comparing' || stage === 'copying' ? 'Wait until the replica has a complete copy.' : '';
};

type Report = Omit<ReplicaReport, 'summary'>;

/** `endsAt`: the end of the running comparison or copy. `isReached`: a host can open the files of the other copy. */
type Circumstances = Position & {
  why: ReplicaObstacle | null;
  endsAt: SimMs | null;
  isReached: boolean;
  isRemoved: boolean;
  /** The primary has encrypted data, which every step toward replicating again would spread. */
  isEncrypted: boolean;
  /** Sentences on a latest recovery point with encrypted data; empty if it has none. */
  encryptedPoint: string;
  disksLeft: string[];
  test: string | null;
  logs: { lun: string; megabytes: number } | null;
};

const progressText = ({ at }: Report, { stage, endsAt, firstCopy }: Circumstances): string => {
  if (firstCopy?.step === 'scheduled')
    return `The first copy starts ${firstCopy.at > at ? `in ${formatDuration(firstCopy.at - at)}` : 'as soon as it can'}.`;
  if (endsAt === null) return '';
  const left = formatDuration(Math.ceil((endsAt - at) / 1_000) * 1_000);
  return stage === 'comparing'
    ? `The comparison of all blocks ends in ${left}, and then the differences are sent.`
    : `At the present rate, the rest is ${firstCopy ? 'copied' : 'sent'} in ${left}.`;
};

const problemText = (
  { trouble, autoResynchronize, resyncFromMinute = DEFAULT_RESYNC_WINDOW.from }: Report,
  it: Circumstances,
): string => {
  const next = it.isEncrypted ? '' : replicaNextStepText(it);
  switch (trouble) {
    case 'twoCopies':
      return `The former primary is running, too. ${it.isRemoved ? 'Turn it off.' : next}`;
    case 'notReversed':
      return it.isReached
        ? `Nothing is replicated. ${next}`
        : 'Nothing is replicated until the former primary is available again and replication is reversed.';
    case 'failed':
      return it.why === 'disk'
        ? next
        : `Replication failed, because a disk of the replica was too small. ${next}`;
    case 'needsResync':
      return autoResynchronize && it.paused === null && it.why === null
        ? `Nothing is sent until the replica is resynchronized, which starts automatically at ${formatMinute(resyncFromMinute)}.`
        : `The replica must be resynchronized${it.paused === null ? '' : ' by hand, because replication is stopped'}.`;
    case 'interrupted':
      return it.why === 'primary' ? '' : 'Hyper-V keeps trying.';
    case 'suspended':
      return 'Replication is paused.';
    case 'suspendedAtReplica':
      return 'Replication is paused at the replica.';
    case 'error':
      return `Replication stopped with an error, and Hyper-V does not try again. ${next}`;
    case 'removed':
      return `Both copies were kept. ${START_OVER}`;
    case 'noCopy':
      return it.firstCopy ? '' : 'The first copy has not been started.';
    case 'firstCopy':
      if (it.firstCopy && it.why === null) return `${capitalized(FIRST_COPY_TEXTS[it.firstCopy.step])}.`;
      return it.why === null ? 'The first copy is being made.' : 'The first copy has not ended.';
    case 'resynchronizing':
      return it.why === null
        ? 'The replica is being resynchronized.'
        : 'The resynchronization has not ended.';
    case 'old':
      return 'The last copy is more than an hour old.';
    case 'missed':
      return 'More than a fifth of the logs arrived late.';
    case null:
      return it.why === 'disk' ? next : '';
  }
};

const failoverLossText = (
  { mode, points, lastFailover, at }: Report,
  { isReached, encryptedPoint }: Circumstances,
): string => {
  if (encryptedPoint !== '') return encryptedPoint;
  if (mode === 'Replica')
    return `The failover ${formatDuration(at - lastFailover!.at)} ago lost ${copyLossText(lastFailover!)}.`;
  if (points.length === 0) return 'No failover is possible yet.';
  const work = copyLossText(points[0]);
  return isReached
    ? sentences(`A failover would lose ${work}.`, cutOffText(points[0]))
    : `The replica lacks ${work}, and no failover is possible until it is available again.`;
};

export const replicaSummaryText = (report: Report, it: Circumstances): string => {
  const { obstacle, missingDisks } = report;
  return sentences(
    obstacle !== null && `Nothing can be sent, because ${obstacle}.`,
    report.mayReturn && it.isReached
      ? `The copy that took over is unavailable. Repair it, or return to the former primary, which loses ${copyLossText(report.points[0])}.`
      : problemText(report, it),
    it.stage === 'preparing' && 'The primary is being prepared for a planned failover.',
    progressText(report, it),
    it.stage === 'prepared' && 'The primary is prepared for a planned failover, and cannot start.',
    failoverLossText(report, it),
    it.isReached && leftBehindText(it.disksLeft),
    it.logs !== null && `Logs that were not sent take ${formatMB(it.logs.megabytes)} of ${it.logs.lun}.`,
    it.test !== null && `The test failover with ${it.test} must be stopped before any other failover.`,
    missingDisks.length > 0 &&
      (report.mode === 'Replica' || report.points.length === 0) &&
      `The other copy lacks ${listed(missingDisks)}.`,
  );
};
