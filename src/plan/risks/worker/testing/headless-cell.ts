/** Computes the expected cell of a failure case from the trace of a headless run, using no code of the analysis. */
import { blockerLabel } from '../../../../simulation/domain/diagnosis/labels.ts';
import type { SimEventName } from '../../../../simulation/domain/events.ts';
import { stopOf } from '../../../../simulation/domain/outages/freezes.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { HOUR } from '../../../../simulation/domain/units.ts';
import { isServing } from '../../../../simulation/domain/machines/vm-status.ts';
import type { CaseCell } from '../../model/analysis.ts';
import { diagnose } from '../../../../simulation/engine/answers/diagnosis/diagnose.ts';
import { machineOutages } from '../../../../simulation/engine/business/figures/losses.ts';
import { runCase } from '../../../../simulation/replay/conditions/run-case.ts';
import { outagesInTrace } from '../../../../simulation/what-if/testing/trace-downtime.ts';

const OF_LIVE_MIGRATION: readonly SimEventName[] = [
  'livePaused',
  'liveMigrationCompleted',
  'liveRestored',
  'vmotionPaused',
  'vmotionCompleted',
];

/** How long the run continues after the cell ends, to show that nothing more would have happened. */
const LONGER_MS = 2 * HOUR;

const run = (file: Scenario, untilMs: number) => {
  const result = runCase({ ...file, untilMs });
  const refused = result.lines.find(({ data }) => 'refused' in data);
  if (refused ?? result.wrong.length > 0)
    throw new Error(`${file.seed}: ${refused?.text ?? result.wrong[0]}`);
  return result;
};

/**
 * Returns the stops and freezes of each virtual machine. Freezes are not in the trace, so they come from the final
 * world.
 */
const gapsIn = (file: Scenario, untilMs: number) => {
  const result = run(file, untilMs);
  const { world } = result.engine;
  const stops = outagesInTrace(file, untilMs, result).flatMap(({ name, outages }) =>
    outages
      .filter(
        ({ from, to, by }) =>
          to !== from && !(to !== null && by.every((it) => OF_LIVE_MIGRATION.includes(it))),
      )
      .map(({ from, to }) => ({ name, from, to, stops: true })),
  );
  const freezes = machineOutages(world)
    .filter(({ frozenUntil }) => frozenUntil !== undefined)
    .map(({ vm, from, frozenUntil = null }) => ({
      name: world.vms[vm]?.name,
      from,
      to: frozenUntil,
      stops: false,
    }));
  return Map.groupBy([...stops, ...freezes], ({ name }) => name);
};

/** Reduces a cell to the values that tests compare. */
export const claimsOf = ({ machines, reasons, applications, frozen = [] }: CaseCell) => ({
  frozen,
  downtimes: Object.fromEntries(machines.map(({ name, downtimeMs }) => [name, downtimeMs])),
  why: Object.fromEntries(reasons.flatMap(({ vms, label }) => vms.map((name) => [name, label]))),
  applicationsDown: applications.filter(({ downtimeMs }) => downtimeMs === null).map(({ name }) => name),
});

/** `file` has the actions that lead to the analyzed moment. `lastAt` is the latest end of any cell. */
export const headlessCells = (file: Scenario, startsAt: number, lastAt: number) => {
  const start = run(file, startsAt).engine.world;
  const available = Object.values(start.vms).filter(isServing);
  const anyway = gapsIn(file, lastAt + LONGER_MS);
  return ({ orders, failsAt, endsAt }: CaseCell): ReturnType<typeof claimsOf> => {
    const played = { ...file, orders: [...file.orders, ...orders] };
    const gaps = gapsIn(played, endsAt + LONGER_MS);
    const waits = available.flatMap(({ name }) => {
      const comesAnyway = (at: number) =>
        anyway.get(name)?.some(({ from, to }) => from <= at && at < (to ?? Infinity));
      const own = (gaps.get(name) ?? []).filter(
        ({ from, to }) => (to ?? Infinity) > failsAt && !comesAnyway(from),
      );
      const ms = own.reduce((sum, { from, to }) => sum + (to ?? Infinity) - Math.max(from, failsAt), 0);
      return own.length === 0 ? [] : { name, ms, stops: own.some(({ stops }) => stops) };
    });
    const downtimes = waits
      .filter(({ stops }) => stops)
      .map(({ name, ms }) => [name, ms === Infinity ? null : ms] as const);
    const frozen = waits.flatMap(({ name, ms, stops }) => (stops ? [] : { name, downtimeMs: ms }));
    const down = downtimes.flatMap(([name, ms]) => (ms === null ? name : []));
    const end = down.length > 0 || file.guestClusters?.length ? run(played, endsAt).engine.world : start;
    const diagnosis = diagnose(end);
    const why = diagnosis.machines.flatMap(({ vms, blocker }) =>
      vms.map((id) => [end.vms[id].name, blockerLabel(blocker, diagnosis) ?? 'Down'] as const),
    );
    const lost = Object.values(end.guestClusters).filter(
      (cluster) => stopOf(cluster) && !stopOf(start.guestClusters[cluster.id]),
    );
    return {
      frozen,
      downtimes: Object.fromEntries(downtimes),
      why: Object.fromEntries(why.filter(([name]) => down.includes(name))),
      applicationsDown: lost.map(({ name }) => name),
    };
  };
};
