/** What a suggestion must achieve, and by how much a design falls short of it. */
import { type FailureKind, isEveryday } from '../../../simulation/domain/failures/strike.ts';
import {
  type ServiceRow,
  type Allowed,
  cellOf,
  isMiss,
  harmMs,
  allowedFor,
} from '../../../simulation/domain/failures/judge.ts';
import { PRESETS, TARGET_STEPS } from '../../../simulation/domain/targets/targets.ts';
import { type SimMs, MINUTE } from '../../../simulation/domain/units.ts';
import type { Play, ServiceResult, Cell } from '../../../simulation/domain/failures/outcome.ts';
import { sumOf } from '../../../lib/format/numbers.ts';

/** Those that rule out most designs come first. */
export const SEARCH_ORDER: readonly FailureKind[] = [
  'host',
  'patching',
  'storage',
  'site',
  'array',
  'ransomware',
];

/** `allowedOf` returns null where any result will do, even one without a copy. `isStrict`: a result must also be known. */
export type Goal = {
  failures: readonly FailureKind[];
  allowedOf: (row: ServiceRow, failure: FailureKind) => Allowed | null;
  acceptsLost?: ReadonlySet<FailureKind>;
  isStrict?: true;
};

const ANY_TIME: Allowed = { downtimeMs: null, lostWorkMs: null };
const CRITICAL = allowedFor({}, PRESETS.critical.targets);

const stricterOf = (a: SimMs | null, b: SimMs | null): SimMs | null =>
  a === null || b === null ? (a ?? b) : Math.min(a, b);

export const SUGGESTION_GOALS = {
  wayBack: { failures: SEARCH_ORDER.filter((it) => !isEveryday(it)), allowedOf: () => ANY_TIME },
  everyday: {
    failures: SEARCH_ORDER,
    allowedOf: (row, failure) => (isEveryday(failure) ? row.allowed[failure] : ANY_TIME),
  },
  all: { failures: SEARCH_ORDER, allowedOf: (row, failure) => row.allowed[failure] },
  critical: {
    failures: SEARCH_ORDER,
    allowedOf: ({ allowed }, failure) => ({
      downtimeMs: stricterOf(allowed[failure].downtimeMs, CRITICAL[failure].downtimeMs),
      lostWorkMs: stricterOf(allowed[failure].lostWorkMs, CRITICAL[failure].lostWorkMs),
    }),
  },
} satisfies Record<string, Goal>;

/** `cells` has each case of each service that falls short. `losesData`: a machine has no copy, in a service or not. */
export type Shortfall = { failure: FailureKind; cells: Cell[]; losesData: boolean; waitsForHosts: boolean };

/** What the files of an import cannot tell is no reason to buy. What was not entered counts by its worse case. */
const judgedAsKnown = (
  row: ServiceRow,
  { strike }: Play,
  result: ServiceResult,
  { isStrict }: Goal,
): Cell | [] => {
  const isOpen = result.unknown === 'files' || (result.unknown === 'role' && result.lostWorkMs === null);
  const cell = cellOf(row, strike, { ...result, unknown: undefined });
  return (isOpen ? isStrict : isMiss(cell)) ? cell : [];
};

/** Without hosts, no store helps in time. */
const waitsForHosts = ({ steps }: Play, { allowed, downtimeMs }: Cell): boolean =>
  steps.some(
    ({ kind, toMs }) =>
      kind === 'replace' && toMs > (allowed.downtimeMs ?? Infinity) && toMs <= (downtimeMs ?? 0),
  );

export const shortfallIn = (
  goal: Goal,
  failure: FailureKind,
  { rows, plays }: { rows: ServiceRow[]; plays: Play[] },
): Shortfall | null => {
  const judged = rows.map((row) => {
    const allowed = goal.allowedOf(row, failure);
    return allowed && { ...row, allowed: { ...row.allowed, [failure]: allowed } };
  });
  const ofPlays = plays.map((play) =>
    judged.flatMap((row, i) => (row ? judgedAsKnown(row, play, play.services[i], goal) : [])),
  );
  const losesData =
    !goal.acceptsLost?.has(failure) && plays.some(({ withoutCopy }) => withoutCopy.length > 0);
  const cells = ofPlays.flat();
  if (cells.length === 0 && !losesData) return null;
  return {
    failure,
    cells,
    losesData,
    waitsForHosts:
      failure === 'site' && plays.some((play, i) => ofPlays[i].some((it) => waitsForHosts(play, it))),
  };
};

const servicesIn = ({ cells }: Shortfall): number => new Set(cells.map(({ service }) => service)).size;

export const smallerFirst = (a: Shortfall, b: Shortfall): number =>
  Number(a.losesData) - Number(b.losesData) ||
  servicesIn(a) - servicesIn(b) ||
  a.cells.length - b.cells.length ||
  sumOf(a.cells, harmMs) - sumOf(b.cells, harmMs);

/** Returns the next target of the list that allows these times, so that a few minutes less are not worth a purchase. */
const stepFor = (allowed: SimMs | null, times: readonly SimMs[]): SimMs | null => {
  const longest = Math.max(...times);
  if (allowed === null || longest <= allowed) return allowed;
  return TARGET_STEPS.map((minutes) => minutes * MINUTE).find((ms) => ms >= longest) ?? null;
};

/** Eases a goal just enough to accept a shortfall. */
export const easedFor = (goal: Goal, { failure, cells, losesData }: Shortfall): Goal => {
  const byService = Map.groupBy(cells, ({ service }) => service);
  return {
    ...goal,
    ...(losesData && { acceptsLost: new Set(goal.acceptsLost).add(failure) }),
    allowedOf: (row, kind) => {
      const [allowed, own] = [goal.allowedOf(row, kind), kind === failure && byService.get(row.name)];
      if (!allowed || !own) return allowed;
      if (own.some(({ downtimeMs, lostWorkMs }) => downtimeMs === null || lostWorkMs === null)) return null;
      return {
        downtimeMs: stepFor(
          allowed.downtimeMs,
          own.map(({ downtimeMs, overload }) => Math.max(downtimeMs!, overload?.ms ?? 0)),
        ),
        lostWorkMs: stepFor(
          allowed.lostWorkMs,
          own.map(({ lostWorkMs }) => lostWorkMs!),
        ),
      };
    },
  };
};
