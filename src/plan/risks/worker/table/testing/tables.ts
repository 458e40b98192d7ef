/** Plays tables for tests, and measures the same failures on a running datacenter. */
import { runToCompletion } from '../../../../../lib/slices.ts';
import type { Scenario } from '../../../../../simulation/domain/scenario.ts';
import type { SimMs } from '../../../../../simulation/domain/units.ts';
import { expectedIntervals } from '../../../../../simulation/engine/business/services/states.ts';
import type { World } from '../../../../../simulation/engine/kernel/world.ts';
import { cellsIn } from '../../../model/table/columns.ts';
import type { RiskTable } from '../../../model/table/table.ts';
import { FAILS_AT } from '../../../../../simulation/replay/play/failures/stage.ts';
import { riskTableOf } from '../table.ts';
import type { Cell, Column } from '../../../../../simulation/domain/failures/outcome.ts';
import type { ProtectionKind } from '../../../../../simulation/domain/replay/changes.ts';
import { protectionsFor } from '../offers.ts';
import { RUNBOOK_FAILURES } from '../../../../../simulation/domain/failures/runbook.ts';
import type { Setting } from '../../../../../simulation/replay/play/failures/play.ts';
import { sumOf } from '../../../../../lib/format/numbers.ts';
import { UNNOTICED_MS } from '../../../../../simulation/engine/answers/recovery/rehearsal.ts';
import type { VmId } from '../../../../../simulation/domain/ids.ts';
import { backAfter } from '../../../../../simulation/domain/failures/back-after.ts';
import { Biller } from '../../../../bill/worker/biller.ts';

export const tableOf = (setup: Scenario, withoutPurchases = false): RiskTable =>
  runToCompletion(riskTableOf({ setup, withoutPurchases }));

export const cellAt = (table: Pick<RiskTable, 'columns'>, service: string, failure: Cell['failure']): Cell =>
  cellsIn(table).find((it) => it.service === service && it.failure === failure)!;

/** Returns a change that protects a setup, with its price and the setup that has it. */
export const offerFor = (kind: ProtectionKind, setup: Scenario) => {
  const { scenario, ...offer } = protectionsFor(new Biller(setup)).find((it) => it.kind === kind)!;
  return { ...offer, setup: scenario()! };
};

export const runbookColumnsIn = (table: RiskTable): Column[] =>
  RUNBOOK_FAILURES.map((failure) => table.columns[failure]!);

/**
 * Returns the time from the failure until all users of a row could work for good; null if some still cannot. For planned
 * work, it is the sum of the stops that are longer than a live migration. The row of the other machines needs `setting`.
 */
export const downtimeIn = (
  world: World,
  isPlanned = false,
  setting?: Setting,
): ((row: string) => SimMs | null) => {
  const { stretches } = runToCompletion(expectedIntervals(world, FAILS_AT, Infinity, { contention: false }));
  const timeOf = (stops: readonly { from: SimMs; to: SimMs | null }[]) => {
    const spans = stops.map(({ from, to }) => ({ from, to: to ?? Infinity }));
    if (isPlanned) return sumOf(spans, ({ from, to }) => (to - from > UNNOTICED_MS ? to - from : 0));
    const runs: typeof spans = [];
    for (const span of spans.sort((a, b) => a.from - b.from))
      if (runs.at(-1)?.to === span.from) runs.at(-1)!.to = span.to;
      else runs.push(span);
    return backAfter(runs, FAILS_AT).ms;
  };
  const ofMachine = (vm: VmId) =>
    timeOf([...world.outages.past.filter((it) => it.vm === vm), world.vms[vm].outage ?? []].flat());
  return (row) => {
    const ms =
      row === setting?.rest
        ? Math.max(...Array.from(setting.needed.get(row)!, ofMachine))
        : timeOf(stretches.filter((it) => it.service === row && it.lost > 0));
    return ms === Infinity ? null : ms;
  };
};
