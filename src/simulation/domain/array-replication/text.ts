/** The texts that describe a replication between arrays. */
import { formatCount, formatDuration } from '../../../lib/format/format.ts';
import { sentences } from '../diagnosis/wording.ts';
import { cutOffText, copyLossText, type CopyFlaws } from './loss.ts';
import type { CopyState, Replication, ReplicationKind } from './replication.ts';

export const KIND_LABELS: Record<ReplicationKind, string> = {
  synchronous: 'Synchronous',
  asynchronous: 'Asynchronous',
  scheduled: 'Scheduled snapshots',
};

type Names = { source: string; target: string };

/** `why`: the reason that the arrays cannot reach each other, as a clause. */
export const replicationSummaryText = (
  copy: CopyState & CopyFlaws,
  { source, target }: Names,
  why: string | null,
): string => {
  const { state, workLostMs, drainMs } = copy;
  if (state === 'suspended' && workLostMs === null)
    return `${source} has the only current data. Resynchronize to make ${target} its copy.`;
  const stopped = why === null ? '' : `Nothing is sent, because ${why}. `;
  if (workLostMs !== null)
    return sentences(
      `${stopped}A failover to ${target} would lose ${copyLossText({ ...copy, workLostMs })}.`,
      cutOffText(copy),
    );
  const left = drainMs === null ? '' : ` The link needs at least ${formatDuration(drainMs)} to catch up.`;
  return `${stopped}${target} has no usable copy until all data has been sent.${left}`;
};

export const narrowLinkText = (kind: ReplicationKind, linkMbits: number, neededMbits: number): string => {
  const next = `Choose a link of at least ${formatCount(neededMbits)} Mbit/s.`;
  const link = `The link of ${formatCount(linkMbits)} Mbit/s`;
  return kind === 'synchronous'
    ? `${link} is slower than the writes of the busiest hour, so applications wait for it. ${next}`
    : `${link} never catches up: more is written in a week than it carries. ${next}`;
};

/**
 * Warns that resynchronizing overwrites the work that a forced failover lost, which the former source still has. Empty
 * if there is none.
 */
export const overwriteText = ({ suspended, interrupted, takenOver }: Replication, target: string): string =>
  suspended && !interrupted && takenOver?.workLostMs
    ? `Resynchronizing overwrites the ${copyLossText({ workLostMs: takenOver.workLostMs })} that only ${target} still has. Until it ends, no failover to ${target} is possible.`
    : '';
