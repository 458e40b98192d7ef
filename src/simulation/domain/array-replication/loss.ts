/** The data loss of a recovery from an array copy, a replica or a backup. `engine/manage/copy-loss.ts` calculates it. */
import { formatDuration } from '../../../lib/format/format.ts';
import { listed } from '../text/listed.ts';
import { SECOND, type SimMs } from '../units.ts';

/** What a copy lacks besides recent writes. Both lists contain names, and are left out if they are empty. */
export type CopyFlaws = {
  /** Such as "Data of SQL01". */
  missingDisks?: readonly string[] | undefined;
  /** The virtual machines whose copy would start without a network that its users reach. */
  cutOff?: readonly string[] | undefined;
};

export type CopyLoss = CopyFlaws & { workLostMs: SimMs };

export const joinedFlaws = (all: readonly CopyFlaws[]): CopyFlaws => {
  const missingDisks = all.flatMap((it) => it.missingDisks ?? []);
  const cutOff = all.flatMap((it) => it.cutOff ?? []);
  return { ...(missingDisks.length > 0 && { missingDisks }), ...(cutOff.length > 0 && { cutOff }) };
};

/** Combines the losses of several copies: the longest time, and the flaws of all. */
export const joinedLoss = (all: readonly CopyLoss[]): CopyLoss => ({
  workLostMs: all.reduce((max, { workLostMs }) => Math.max(max, workLostMs), 0),
  ...joinedFlaws(all),
});

export const disksText = (disks: readonly string[]): string =>
  `the whole ${disks.length === 1 ? 'disk' : 'disks'} ${listed(disks)}`;

/**
 * Returns the words that follow "loses". A missing disk is worse than any lost time, and so comes first. `machines`:
 * how many are affected.
 */
export const copyLossText = ({ workLostMs: ms, missingDisks = [] }: CopyLoss, machines = 1): string => {
  const time = `${machines > 1 ? 'up to ' : ''}${formatDuration(Math.ceil(ms / SECOND) * SECOND)} of`;
  if (missingDisks.length === 0) return ms === 0 ? 'no work' : `${time} work`;
  return `${disksText(missingDisks)}${ms === 0 ? '' : `, and ${time} other work`}`;
};

export const losesAnything = ({ workLostMs, missingDisks = [] }: CopyLoss): boolean =>
  workLostMs > 0 || missingDisks.length > 0;

/** Returns a sentence about the copies that users would not reach; empty if there are none. */
export const cutOffText = ({ cutOff = [] }: CopyFlaws): string =>
  cutOff.length === 0
    ? ''
    : `Users would not reach ${listed(cutOff)} there until ${cutOff.length === 1 ? 'its' : 'their'} network settings are corrected.`;

export const lostClause = (loss: CopyLoss): string =>
  loss.missingDisks ? `that lost ${copyLossText(loss)}` : `${copyLossText(loss)} was lost`;

/** Describes the disks that a failover left behind without deleting them. */
export const leftBehindText = (disks: readonly string[]): string =>
  disks.length === 0 ? '' : `A failback brings back ${listed(disks)}, which stayed with the former primary.`;
