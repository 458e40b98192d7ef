/**
 * Finds the warnings that an action causes: those that the Overview would show at some time with the action, but not at
 * that time without it. So a danger counts even if it ends before the action does, or if the action only prolongs it.
 */
import { NOTICED_SHIFT_MS } from '../../../domain/forecasts/action-forecast.ts';
import { capitalized, sentences } from '../../../domain/diagnosis/wording.ts';
import type { PredictedWarning } from '../../../domain/forecasts/forecast.ts';
import { worstFirst, type Ranked } from '../../../domain/outages/importance.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { listed } from '../../../domain/text/listed.ts';
import { MINUTE, type SimMs } from '../../../domain/units.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { poolsIn } from '../../hardware/pools.ts';
import { firstAt } from '../../kernel/queue.ts';
import type { World } from '../../kernel/world.ts';
import { poolWarnings } from '../diagnosis/warnings/pools.ts';
import { MAX_WORK, playTypical, type ForecastAction, type PlayResult } from './play.ts';
import {
  warningLineOf,
  shortagesIn,
  warningLog,
  type WarningLogEntry,
  type WarningLogLine,
} from './warning-log.ts';

/** A play continues after its job, until health checks and timeouts have detected the job's effects. */
const AFTERMATH = { ms: 10 * MINUTE, work: MAX_WORK / 8 };

/** These warnings are reported however briefly they last, and before others of the same importance. */
const GRAVE: ReadonlySet<string> = new Set(['pool/lastCopy', 'pool/detached', 'pool/noQuorum']);
const LOSES_WORK: ReadonlySet<string> = new Set(['volumesLost', 'replica/twoCopies']);
const MAX_NAMES = 4;

/**
 * An interval in which neither play's warnings change. `caused` holds the claims that only the play with the action
 * has.
 */
type WarningInterval = WarningLogEntry & { ms: SimMs; caused: string[] };

const intervalsOf = (
  entries: readonly WarningLogEntry[],
  idle: readonly WarningLogEntry[],
  end: SimMs,
): WarningInterval[] =>
  [...new Set([...entries, ...idle].map(({ at }) => at))]
    .filter((at) => at <= end)
    .toSorted((a, b) => a - b)
    .map((at, i, all) => {
      const [own, other] = [entries, idle].map((log) => log.findLast((entry) => entry.at <= at)!);
      const caused = [...own.claims].filter((claim) => !other.claims.has(claim));
      return { ...own, at, ms: (all[i + 1] ?? end) - at, caused };
    });

/** `during` is set only for a temporary warning. */
type Row = WarningLogLine & Pick<PredictedWarning, 'afterMs' | 'forMs'> & { during?: WarningInterval[] };

/** Returns a row for each line with a caused claim, timed by how long all its claims hold. */
const rowsOf = (intervals: readonly WarningInterval[]): Row[] => {
  const rows = new Map<string, Row>();
  for (const { at, lines, caused } of intervals)
    for (const line of lines) {
      const key = line.claims.join();
      if (rows.has(key) || !line.claims.some((claim) => caused.includes(claim))) continue;
      const holds = ({ claims }: WarningInterval) => line.claims.every((claim) => claims.has(claim));
      // A warning that the action merely prolongs began earlier.
      const from = intervals.findLastIndex((it) => it.at < at && !holds(it)) + 1;
      const during = holds(intervals.at(-1)!) ? undefined : intervals.slice(from).filter(holds);
      const forMs = during ? sumOf(during, ({ ms }) => ms) : null;
      rows.set(key, { ...line, afterMs: intervals[from].at - intervals[0].at, forMs, during });
    }
  return [...rows.values()];
};

/**
 * A line grows and shrinks as volumes or machines join and leave it. Keeps the highest-weighted versions that together
 * cover the claims.
 */
const withoutRepeats = (rows: readonly Row[], intervals: readonly WarningInterval[]): Row[] => {
  const unreportedMs = new Map<string, SimMs>();
  for (const { caused, ms } of intervals)
    for (const claim of caused) unreportedMs.set(claim, (unreportedMs.get(claim) ?? 0) + ms);
  const weight = ({ claims, forMs }: Row) => claims.length * (forMs ?? Number.MAX_SAFE_INTEGER);
  return rows
    .toSorted((a, b) => weight(b) - weight(a))
    .filter(({ claims, kind }) => {
      const isNew = claims.some(
        (claim) => (unreportedMs.get(claim) ?? 0) > (GRAVE.has(kind) ? 0 : NOTICED_SHIFT_MS),
      );
      if (isNew) for (const claim of claims) unreportedMs.delete(claim);
      return isNew;
    })
    .toSorted((a, b) => a.afterMs! - b.afterMs!);
};

const weighed = (row: Row): Row & Ranked => {
  const { kind, severity, forMs } = row;
  const ofSerious = LOSES_WORK.has(kind) ? 'workLost' : forMs === null ? 'stillDown' : 'outage';
  const size = GRAVE.has(kind) ? 2 : Number(forMs === null);
  return { ...row, importance: severity === 'serious' ? ofSerious : 'lostProtection', size };
};

/**
 * Merges rows with the same gist into one warning, with the times of the first object. An update repeats its rows for
 * each node.
 */
const merged = (alike: readonly Row[]): PredictedWarning => {
  const [{ kind, severity, name, text, gist = text, afterMs, forMs }] = alike;
  const own = alike.filter((row) => row.name === name);
  const others = alike.filter((row) => row.name !== name);
  const areLater = afterMs !== null && others.every((row) => row.afterMs! > afterMs + NOTICED_SHIFT_MS);
  const names = [...new Set(others.map((row) => row.name))];
  return {
    kind,
    severity: severity === 'serious' ? severity : 'warning',
    about: [...new Set(alike.flatMap(({ about }) => about))],
    text: sentences(
      `${capitalized(name)} ${own.length > 1 ? gist : text}.`,
      names.length > 0 && `The same ${areLater ? 'later ' : ''}applies to ${listed(names, MAX_NAMES)}.`,
    ),
    afterMs,
    forMs: forMs && sumOf([...new Set(own.flatMap(({ during = [] }) => during))], ({ ms }) => ms),
  };
};

const predictedWarnings = (rows: readonly Row[]): PredictedWarning[] =>
  [
    ...Map.groupBy(rows, ({ kind, gist, text, forMs }) =>
      [kind, gist ?? text, forMs === null].join(),
    ).values(),
  ].map(merged);

/** Returns the repairs in progress in the pools that the action endangers. Their lines tell the user how long to wait. */
const repairsBefore = (world: World, rows: readonly Row[]): Row[] => {
  const endangered = new Set(rows.flatMap(({ kind, about }) => (GRAVE.has(kind) ? about : [])));
  return poolsIn(world)
    .filter(({ id }) => world.arrays[id].luns.some((lun) => endangered.has(lun)))
    .flatMap((pool) => poolWarnings(world, pool))
    .filter(
      (it) => it.kind === 'pool' && it.until !== null && (it.why === 'stale' || it.why === 'rebuilding'),
    )
    .map((it) => ({ ...warningLineOf(world, it), afterMs: 0, forMs: null }));
};

const isAmong = (lines: readonly WarningLogLine[], { claims }: WarningLogLine): boolean =>
  claims.every((claim) => lines.some((line) => line.claims.includes(claim)));

/** A play that hit its work limit ends before `until`. */
const knownUntil = ({ queue }: World, until: SimMs): SimMs => Math.min(until, firstAt(queue) ?? until);

/** Like `playTypical`, but adds the warnings that the action causes. Most actions cause none, and need no baseline play. */
export function* playDiagnosed<T>(world: World, action: ForecastAction<T>): Sliced<PlayResult<T> | null> {
  const { clusters, limits } = action;
  const { entries, observe } = warningLog();
  const played = yield* playTypical(world, { ...action, observe });
  if (played === null) return null;
  const waiting = { clusters, start: () => true, isOver: () => false };
  // A short job leaves its unused work budget to other activity, such as a site failover.
  const work = Math.max(AFTERMATH.work, MAX_WORK / 2 - (played.world.nextSeq - world.nextSeq));
  const { world: after, until } = action.isOver(played.world, played.started)
    ? (yield* playTypical(played.world, { ...waiting, limits: { ...AFTERMATH, work }, observe }, null))!
    : played;
  const shortages = shortagesIn(after, clusters);
  if (shortages.length === 0 && entries.every(({ lines }) => lines.length === 0)) return played;
  const idle = warningLog();
  const without = (yield* playTypical(world, {
    ...waiting,
    limits: { ms: knownUntil(after, until) - world.now, work: limits?.work ?? MAX_WORK },
    observe: idle.observe,
  }))!;
  const intervals = intervalsOf(entries, idle.entries, knownUntil(without.world, without.until));
  const anyway = shortages.length > 0 ? shortagesIn(without.world, clusters) : [];
  const rows = [
    ...withoutRepeats(rowsOf(intervals), intervals),
    ...shortages.flatMap((line) => (isAmong(anyway, line) ? [] : { ...line, afterMs: null, forMs: null })),
  ];
  if (rows.length === 0) return played;
  const repairs = repairsBefore(world, rows);
  const [worst, ...rest] = predictedWarnings(
    worstFirst(rows.filter((row) => !isAmong(repairs, row)).map(weighed)),
  );
  const present = predictedWarnings(repairs).map((it) => ({ ...it, isPresent: true as const }));
  return { ...played, warnings: [worst, ...present, ...rest] };
}
