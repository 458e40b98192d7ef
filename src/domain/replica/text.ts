/** A replication of Hyper-V Replica in words. */
import { formatDuration } from '../../format/format.ts';
import { sentences } from '../diagnosis/wording.ts';
import { workText } from '../replication/text.ts';
import { listed } from '../text/listed.ts';
import type { ReplicaObstacle, ReplicaReport, ReplicaTrouble } from './replica.ts';

/** `server`: the host or cluster with the other copy. */
export const obstacleText = (why: ReplicaObstacle, server: string): string =>
  ({
    primary: 'the host of the primary is down, or cannot read its files',
    network: `${server} cannot be reached`,
    replica: `${server} cannot open the files of the other copy`,
    broker: 'a Replica Broker is missing or not online',
    server: `${server} does not accept replicas`,
    space: 'the volume of the replica is full',
    disk: 'a disk of the replica is smaller than that of the primary',
  })[why];

const TROUBLES: Record<ReplicaTrouble, string> = {
  twoCopies:
    'The former primary is running, too. Turn it off, mark it as the replica, then reverse replication.',
  notReversed: 'Nothing is replicated until replication is reversed.',
  failed:
    'Replication failed, because a disk of the replica was too small. Expand it, then resume replication.',
  needsResync: 'Nothing is sent until the replica is resynchronized.',
  interrupted: 'Hyper-V keeps trying to send the logs.',
  suspended: 'Replication is paused.',
  noCopy: 'The first copy has not been started.',
  firstCopy: 'The first copy is being made.',
  resynchronizing: 'The replica is being resynchronized.',
  old: 'The last copy is more than an hour old.',
  missed: 'More than a fifth of the logs arrived late.',
};

const lossText = ({ mode, points, lastFailover, at }: Omit<ReplicaReport, 'summary'>): string => {
  if (mode === 'Replica')
    return `The failover ${formatDuration(at - lastFailover!.at)} ago lost ${workText(lastFailover!.workLostMs)}.`;
  return points.length === 0
    ? 'No failover is possible yet.'
    : `A failover would lose ${workText(points[0].workLostMs)}.`;
};

export const summaryText = (report: Omit<ReplicaReport, 'summary'>): string => {
  const { trouble, state, obstacle, missingDisks } = report;
  return sentences(
    obstacle !== null && `Nothing can be sent, because ${obstacle}.`,
    trouble && TROUBLES[trouble],
    state === 'PreparedForFailover' && 'The primary is prepared for a planned failover, and cannot start.',
    lossText(report),
    missingDisks.length > 0 && `The other copy lacks ${listed(missingDisks)}.`,
  );
};
