/**
 * The countdowns that frames carry. They are estimated from the records, and not played like a forecast, because every
 * change of a record needs new ones.
 */
import type { Countdown, Countdowns, CountdownTable } from '../../../domain/machines/countdown.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { migrationCountdowns } from './migration.ts';
import { startCountdowns } from './start.ts';

/** The copy of a move with the files, or of a restore from a backup, at its present rate. */
const copyCountdown = (world: World, { move, backupWork }: Vm): Countdown | null => {
  const id = backupWork?.stage === 'writing' ? backupWork.flow : move?.flow;
  const flow = id && world.flows[id];
  return flow ? { until: flow.since + (flow.total - flow.done) / flow.rate, laterMs: [] } : null;
};

const tableOf = (world: World, countdownOf: (vm: Vm) => Countdown | null): CountdownTable => {
  const table: CountdownTable = {};
  for (const vm of allOf(world.vms)) {
    const countdown = countdownOf(vm);
    if (countdown && Number.isFinite(countdown.until)) table[vm.id] = countdown;
  }
  return table;
};

export const countdownsIn = (world: World): Countdowns => ({
  start: tableOf(world, startCountdowns(world)),
  migration: tableOf(world, migrationCountdowns(world)),
  copy: tableOf(world, (vm) => copyCountdown(world, vm)),
});
