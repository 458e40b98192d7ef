/**
 * The countdowns that frames carry. They are estimated from the records, not simulated like a forecast, because every
 * record change needs new ones.
 */
import type { FlowId } from '../../../domain/ids.ts';
import type { Countdown, Countdowns, CountdownTable } from '../../../domain/machines/countdown.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { migrationCountdowns } from './migration.ts';
import { startCountdowns } from './start.ts';

/** Assumes that the copy continues at its current rate. */
const copyCountdown = (world: World, id: FlowId | null | undefined): Countdown | null => {
  const flow = id && world.flows[id];
  return flow ? { until: flow.since + (flow.total - flow.done) / flow.rate, laterMs: [] } : null;
};

const tableOf = (vms: readonly Vm[], countdownOf: (vm: Vm) => Countdown | null): CountdownTable => {
  const table: CountdownTable = {};
  for (const vm of vms) {
    const countdown = countdownOf(vm);
    if (countdown && Number.isFinite(countdown.until)) table[vm.id] = countdown;
  }
  return table;
};

/** A cheap filter: even among thousands of virtual machines, few are busy at any time. */
const isBusy = ({ phase, migration, move, backupWork }: Vm): boolean =>
  phase.kind === 'starting' ||
  (phase.kind === 'running' && phase.guest.kind !== 'ready') ||
  Boolean(migration ?? move ?? backupWork);

export const countdownsIn = (world: World): Countdowns => {
  const vms = allOf(world.vms).filter(isBusy);
  return {
    start: tableOf(vms, startCountdowns(world)),
    migration: tableOf(vms, migrationCountdowns(world)),
    move: tableOf(vms, ({ move }) => copyCountdown(world, move?.flow)),
    backup: tableOf(vms, ({ backupWork }) => copyCountdown(world, backupWork?.flow)),
  };
};
