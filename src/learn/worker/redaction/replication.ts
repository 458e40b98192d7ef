/** The site of a copy cannot see whether its source is gone or still being written to. */
import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import type { ReplicationReport } from '../../../simulation/domain/array-replication/replication.ts';
import { emptyLog, type Replica, type ReplicaReport } from '../../../simulation/domain/replica/replica.ts';
import type { CopyList } from '../../../simulation/domain/backup/copies.ts';

const UNKNOWN =
  'The arrays have lost contact. How much work a failover would lose is not known: users may still be writing to the source.';

/** Reduces an interrupted replication to what was known at the last contact. */
export const redactReplication = (report: ReplicationReport): ReplicationReport => {
  const { state, currentTo, lastContactAt = 0, chart } = report;
  if (state !== 'interrupted') return report;
  return {
    ...report,
    unknown: true,
    summary: UNKNOWN,
    currentTo: currentTo === null ? null : Math.min(currentTo, lastContactAt),
    backlogMB: 0,
    writesMBs: 0,
    workLostMs: null,
    worstLossMs: null,
    chart: chart.filter(({ at }) => at <= lastContactAt),
  };
};

/** Hyper-V shows state and health. The obstacle and the logs would reveal what has failed, and when. */
export const redactReplica = (replica: Replica): Replica => ({
  ...replica,
  obstacle: null,
  lookAt: null,
  because: 0,
  log: emptyLog(0),
});

/** Hyper-V shows the time of the last copy. It does not know when the primary last wrote, or why nothing arrives. */
export const redactReplicaReport = (report: ReplicaReport): ReplicaReport => ({
  ...report,
  points: report.points.map((point) => ({ ...point, workLostMs: report.at - point.at })),
  latencyMs: null,
  obstacle: null,
  summary: HIDDEN.forecast,
  stakes: undefined,
  mayReturn: undefined,
});

/**
 * An administrator sees which copies exist, but not which are clean, or when the last write was. The time of an array
 * copy would tell whether its source still writes, so only the report of its replication shows it.
 */
export const redactCopies = (list: CopyList): CopyList => ({
  ...list,
  encryptedAt: null,
  best: null,
  copies: list.copies
    .filter(({ kind }) => kind !== 'arrayCopy')
    .map((copy) => ({
      ...copy,
      isClean: null,
      workLostMs: list.at - copy.at,
      obstacle: copy.obstacle && 'This copy cannot be used now.',
    })),
});
