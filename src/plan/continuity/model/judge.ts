/** Judges what a failure does to a service by that service's targets, and finds the worst failure of a kind. */
import { sumOf } from '../../../lib/format/numbers.ts';
import { FAILURE_KINDS, type FailureKind } from '../../../simulation/domain/runbook/runbook.ts';
import type { TargetName, Targets } from '../../../simulation/domain/targets/targets.ts';
import { MINUTE, YEAR_MS, type SimMs } from '../../../simulation/domain/units.ts';
import type {
  Allowed,
  Cell,
  Column,
  Continuity,
  Play,
  ServiceResult,
  ServiceRow,
  Strike,
  Verdict,
} from './table.ts';
import { targetFor, type OwnTargets } from '../../../simulation/domain/targets/own-targets.ts';

/** Cost has no row for an attack. Like a fire, it takes the whole site. */
const TARGET_OF = {
  host: 'hostMinutes',
  array: 'storageMinutes',
  site: 'siteMinutes',
  ransomware: 'siteMinutes',
} as const satisfies Record<FailureKind, TargetName>;

const inMs = (minutes: number | null): SimMs | null => (minutes === null ? null : minutes * MINUTE);

export const allowedFor = (
  service: OwnTargets,
  failure: FailureKind,
  targets: Targets | undefined,
): Allowed => {
  const { minutes, lostWorkMinutes } = targetFor(service, TARGET_OF[failure], targets);
  return { downtimeMs: inMs(minutes), lostWorkMs: inMs(lostWorkMinutes) };
};

const exceeds = (ms: SimMs | null, allowedMs: SimMs | null): boolean =>
  allowedMs !== null && (ms ?? Infinity) > allowedMs;

const missesOf = (result: Allowed, allowed: Allowed): Cell['misses'] => ({
  downtime: exceeds(result.downtimeMs, allowed.downtimeMs),
  lostWork: exceeds(result.lostWorkMs, allowed.lostWorkMs),
});

export const cellOf = (row: ServiceRow, strike: Strike, result: ServiceResult): Cell => {
  const allowed = row.allowed[strike.failure];
  const misses = missesOf(result, allowed);
  const isJudged = (allowed.downtimeMs ?? allowed.lostWorkMs) !== null;
  const isMissed = misses.downtime || misses.lostWork || result.downtimeMs === null;
  const judged = isMissed ? 'missed' : isJudged ? 'met' : 'unjudged';
  const verdict = result.lostWorkMs === null ? 'noCopy' : judged;
  return { ...result, service: row.name, failure: strike.failure, strike, allowed, verdict, misses };
};

export const isMiss = ({ verdict }: Cell): boolean => verdict === 'missed' || verdict === 'noCopy';

export const SEVERITY: Record<Verdict, number> = { met: 0, unjudged: 0, missed: 1, noCopy: 2 };

/** Downtime and lost work together. Only to put results in order, never counts as a year. */
export const harmMs = ({ downtimeMs, lostWorkMs }: ServiceResult): SimMs =>
  (downtimeMs ?? YEAR_MS) + (lostWorkMs ?? YEAR_MS);

/** A service without a price still counts. */
export const weightOf = ({ costPerHour }: ServiceRow): number => Math.max(1, costPerHour);

export const worstFirst = (a: Cell, b: Cell): number =>
  SEVERITY[b.verdict] - SEVERITY[a.verdict] || harmMs(b) - harmMs(a);

export const cellsOfPlay = (rows: readonly ServiceRow[], { strike, services }: Play): Cell[] =>
  rows.map((row, i) => cellOf(row, strike, services[i]));

/** Orders whole failures by their services without a copy, then by their misses, and then by what they cost. */
export const worseFailureFirst =
  (rows: readonly ServiceRow[]) =>
  (a: readonly Cell[], b: readonly Cell[]): number => {
    const by = (amount: (cell: Cell, row: ServiceRow) => number) =>
      sumOf([...rows.keys()], (i) => amount(b[i], rows[i]) - amount(a[i], rows[i]));
    return (
      by(({ verdict }) => Number(verdict === 'noCopy')) ||
      by((cell) => Number(isMiss(cell))) ||
      by((cell, row) => harmMs(cell) * weightOf(row))
    );
  };

/** Services run on different hosts and arrays, so each cell has the failure that is worst for its own service. */
export const columnOf = (failure: FailureKind, rows: readonly ServiceRow[], plays: Play[]): Column => {
  const judged = plays.map((play) => cellsOfPlay(rows, play)).sort(worseFailureFirst(rows));
  const cells = judged.at(0)?.map((_, i) => judged.map((all) => all[i]).sort(worstFirst)[0]) ?? [];
  return { failure, worst: judged.at(0)?.at(0)?.strike ?? null, plays, cells };
};

export const columnsIn = ({ columns }: Pick<Continuity, 'columns'>): Column[] =>
  FAILURE_KINDS.flatMap((failure) => columns[failure] ?? []);

export const cellsIn = (table: Pick<Continuity, 'columns'>): Cell[] =>
  columnsIn(table).flatMap((it) => it.cells);
