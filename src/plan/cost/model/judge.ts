/** Judges the outcome of a failure against the targets. */

import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import { FAILURES, type FailureOutcome, type FailureOutcomes, targetRowOf } from './table.ts';
import { type TargetRow, TARGET_ROWS, type Targets } from '../../../simulation/domain/targets/targets.ts';

/** `unknown` counts as missed. Without targets, everything is `accepted`. */
export type TargetStatus = 'met' | 'missed' | 'unknown' | 'accepted';

export type JudgedOutcome = FailureOutcome & {
  status: TargetStatus;
  isTooLong: boolean;
  losesTooMuch: boolean;
  /** The target relies on a failover, which leaves the hosts beyond their limits. */
  isTooFull: boolean;
};

const exceeds = (ms: SimMs | null, minutes: number | null): boolean =>
  ms !== null && minutes !== null && ms > minutes * MINUTE;

export const judgeOutcome = (outcome: FailureOutcome, targets: Targets | null): JudgedOutcome => {
  const allowed = targets && targets[`${targetRowOf(outcome.kind)}Minutes`];
  if (targets === null || allowed === null)
    return { ...outcome, status: 'accepted', isTooLong: false, losesTooMuch: false, isTooFull: false };
  const isTooLong = exceeds(outcome.lacksStore?.replaceMs ?? outcome.downtimeMs, allowed);
  const losesTooMuch = exceeds(outcome.lostWorkMs, targets.lostWorkMinutes);
  const isTooFull = exceeds(outcome.excess?.repairMs ?? null, allowed);
  const known = isTooLong || losesTooMuch || isTooFull ? 'missed' : 'met';
  return {
    ...outcome,
    status: outcome.downtimeMs === null && !isTooFull && !isTooLong ? 'unknown' : known,
    isTooLong,
    losesTooMuch,
    isTooFull,
  };
};

/** An unknown result may be worse than any time, but not than having no way back. */
const severityOf = ({ downtimeMs }: FailureOutcome): number => downtimeMs ?? Number.MAX_VALUE;

/** Returns the outcome with the longest outage, combined with the largest lost work and any excess of the others. */
export const worstOutcomeOf = (outcomes: readonly FailureOutcome[]): FailureOutcome => ({
  ...outcomes.reduce((a, b) => (severityOf(b) > severityOf(a) ? b : a)),
  lostWorkMs: Math.max(...outcomes.map(({ lostWorkMs }) => lostWorkMs)),
  ...outcomes.flatMap(({ excess }) => (excess ? { excess } : [])).at(0),
});

/** A cell is null until all failures of its row have been simulated. */
export type OutcomeCells = Record<TargetRow, JudgedOutcome | null>;

export const outcomeCellsOf = (outcomes: Partial<FailureOutcomes>, targets: Targets | null): OutcomeCells => {
  const cellOf = (row: TargetRow) => {
    const own = FAILURES.filter((kind) => targetRowOf(kind) === row).map((kind) => outcomes[kind]);
    return own.every((one) => one !== undefined) ? judgeOutcome(worstOutcomeOf(own), targets) : null;
  };
  return {
    host: cellOf('host'),
    storage: cellOf('storage'),
    site: cellOf('site'),
    patching: cellOf('patching'),
  };
};

export const missedTargetsIn = (cells: OutcomeCells): TargetRow[] =>
  TARGET_ROWS.filter((row) => cells[row]?.status === 'missed' || cells[row]?.status === 'unknown');
