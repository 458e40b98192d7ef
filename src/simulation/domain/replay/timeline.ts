/** Branches of a datacenter's history, and the outline of it that the time strip draws. */
import { MINUTE, type SimMs } from '../units.ts';

/** `forkedAt`: until when the branch shares its history with the one that it was forked from. */
export type BranchInfo = { id: string; name: string; forkedAt: SimMs };

export const MAX_BRANCHES = 20;
export const LONGEST_BRANCH_NAME = 40;

/** Returns why a branch cannot have this name beside the others, or null if it can. */
export const branchNameProblem = (name: string, others: readonly { name: string }[]): string | null => {
  if (name.trim() === '') return 'A branch needs a name.';
  if (name.length > LONGEST_BRANCH_NAME) return `The name has more than ${LONGEST_BRANCH_NAME} characters.`;
  if (/[\p{Cc}\p{Cs}\p{Bidi_Control}]/u.test(name)) return 'The name contains a control character.';
  const twin = others.find((other) => other.name.toLowerCase() === name.toLowerCase());
  return twin ? `A branch with the name ${twin.name} already exists.` : null;
};

/** Returns `stem`, with a number if another branch has this name. */
export const freeBranchName = (stem: string, others: readonly { name: string }[]): string => {
  let name = stem;
  for (let n = 2; others.some((other) => other.name.toLowerCase() === name.toLowerCase()); n += 1)
    name = `${stem} ${n}`;
  return name;
};

/** A period in which up to `down` virtual machines were unavailable. */
export type DownInterval = { from: SimMs; to: SimMs; down: number };

export type TimelineMark = { at: SimMs; kind: 'fault' | 'action' | 'event'; text: string };

export type TimelineLane = {
  branch: string;
  end: SimMs;
  failures: DownInterval[];
  planned: DownInterval[];
  /** The time since `listedFrom` in which a failure kept at least one virtual machine unavailable. */
  outageMs: SimMs;
  /** The number of virtual machines that have failed and are still down at the end of the lane. */
  stillDown?: number;
  /** Outages that ended earlier are no longer listed. */
  listedFrom: SimMs;
  /** Before this time, a replay may differ from what happened. */
  exactFrom: SimMs;
};

/** A lane for each branch, and the marks of the current one. */
export type TimelineOutline = { lanes: TimelineLane[]; marks: TimelineMark[] };

/**
 * Returns the end of the time strip. It is capped, so that months of another branch do not squeeze the first minutes of
 * the current one.
 */
export const outlineEnd = (now: SimMs, otherEnds: readonly SimMs[]): SimMs =>
  Math.min(Math.max(now, ...otherEnds), Math.max(4 * now, 10 * MINUTE));
