/** Computes outages and the figures of a period from a history's events, independently of the engine's incidents. */
import type { SimEvent } from '../../simulation/domain/events.ts';
import type { VmId } from '../../simulation/domain/ids.ts';
import { isFreeze, stopsAmong } from '../../simulation/domain/outages/freezes.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { SimSpan } from '../../simulation/domain/services/intervals.ts';
import { HOUR } from '../../simulation/domain/units.ts';
import { machineOutages } from '../../simulation/engine/business/figures/losses.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { formatDuration } from '../../lib/format/format.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import type { SavedAction } from '../../simulation/protocol/saved.ts';
import { outagesInEvents } from '../../simulation/what-if/testing/trace-downtime.ts';

/** One machine's downtime. */
type Gap = { vm: VmId; from: number; to: number | null; planned: boolean };

/** Merges adjacent gaps: a machine that arrives on a host without a link is available for zero time between two events. */
const joined = <G extends { from: number; to: number | null }>(
  gaps: readonly G[],
  isApart: (at: number) => boolean,
): G[] => {
  const all: G[] = [];
  for (const gap of gaps) {
    const last = all.at(-1);
    if (last?.to === gap.from && !isApart(gap.from)) last.to = gap.to;
    else all.push({ ...gap });
  }
  return all;
};

/**
 * Adds frozen time from the records, since no event reports it. The sweep checks those records against each instant's
 * diagnosis.
 */
const withFrozen = (gaps: Gap[], world: World): Gap[] => {
  for (const outage of machineOutages(world)) {
    const { vm, from, to, frozenUntil } = outage;
    if (isFreeze(outage)) gaps.push({ vm, from, to, planned: false });
    else if (frozenUntil !== undefined)
      gaps.find((it) => it.vm === vm && it.from === frozenUntil)!.from = from;
  }
  return gaps;
};

export const gapsOf = (file: Scenario, actions: readonly SavedAction[], now: number): Gap[] => {
  const engine = createEngine(file);
  const trace: SimEvent[] = [];
  const runUntil = (at: number) => {
    for (let next = engine.nextAt(); next !== null && next <= at; next = engine.nextAt()) {
      engine.runUntil(next);
      trace.push(...engine.takeChanges().events);
    }
    engine.runUntil(at);
    trace.push(...engine.takeChanges().events);
  };
  for (const { at, name, args } of actions) {
    runUntil(at);
    engine.order(name, args);
  }
  runUntil(now);
  const { world } = engine;
  // Events do not say whether downtime was planned, so that comes from the records.
  const stops = stopsAmong(machineOutages(world));
  const down = outagesInEvents(file, trace).flatMap(({ id: vm, outages }) =>
    joined(outages, (at) => stops.some((it) => it.vm === vm && it.from === at))
      .filter(({ from, to }) => from !== to)
      .map(({ from, to, by }) => {
        const record = stops.find((it) => it.vm === vm && it.from === from && it.to === to);
        if (!record)
          throw new Error(
            `the outage of ${vm} from ${from} to ${to} (${by.join(', ')}) is only in the trace of ${file.seed}`,
          );
        return { vm, from, to, planned: record.planned };
      }),
  );
  return withFrozen(down, world);
};

/** Returns the cost of the downtime in a period. `perHour` gives the hourly cost of a virtual machine's downtime. */
export const costWithin = (gaps: readonly Gap[], period: SimSpan, perHour: (vm: VmId) => number): number =>
  sumOf(gaps, ({ vm, from, to }) => {
    const ms = Math.min(to ?? Infinity, period.to) - Math.max(from, period.from);
    return (perHour(vm) * Math.max(0, ms)) / HOUR;
  });

/** Returns the most downtime that one machine had in a period, as text. Planned downtime counts only without a failure. */
export const longestWithin = (gaps: readonly Gap[], period: { from: number; to: number | null }): string => {
  const own = gaps.filter(({ from, to }) => to !== null && to > period.from && from <= (period.to ?? from));
  const counted = own.every(({ planned }) => planned) ? own : own.filter(({ planned }) => !planned);
  const sums = Array.from(Map.groupBy(counted, ({ vm }) => vm).values(), (its) =>
    its.reduce((sum, { from, to }) => sum + to! - from, 0),
  );
  return formatDuration(Math.max(0, ...sums));
};
