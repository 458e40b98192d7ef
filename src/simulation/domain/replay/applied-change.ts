/** The fixes that were applied to a datacenter, as its file stores them. */
import type { Assumption } from '../import/assumptions.ts';
import type { ImportEvidence } from '../import/evidence.ts';
import type { Change } from './changes.ts';

/**
 * A change that applies only to an imported datacenter. `mend`: corrects the problem that the evidence shows. `memory`:
 * each node gets at least `gigabytes`, and the machines that did not fit are started.
 */
export type Fix =
  | { kind: 'mend'; evidence: ImportEvidence }
  | { kind: 'memory'; cluster: string; gigabytes: number }
  | { kind: 'answer'; assumption: Assumption; isYes: boolean };

/**
 * Changes to try together. `repairs`: everything that is now broken, paused or shut down is first put back into
 * service.
 */
export type FixCandidate = { repairs: boolean; changes: Change[]; fixes?: Fix[] };

/**
 * A fix candidate that was applied to a datacenter. `edited`: the datacenter file was changed by hand instead. `resumed`:
 * the hosts that its repairs put into service, which the file then no longer shows.
 */
export type AppliedChange = FixCandidate & { edited?: true; resumed?: string[] };

/** Whether an applied change departs from the real cluster, which a mere answer does not. */
export const isTried = ({ repairs, changes, fixes = [], edited }: AppliedChange): boolean =>
  repairs || edited === true || changes.length > 0 || fixes.some(({ kind }) => kind !== 'answer');
