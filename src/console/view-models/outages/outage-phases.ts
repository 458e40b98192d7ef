/** Splits an outage into phases with their durations, as `PhaseBar` shows them. */
import { stepsLeftMs } from '../../../simulation/domain/machines/countdown.ts';
import {
  outagePhasesOf,
  outageStepsOf,
  type OutageStep,
} from '../../../simulation/domain/outages/outage-steps.ts';
import type { Outage, Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import type { Phase } from '../../ui/controls/phase-bar.tsx';
import { recoveryOf, type RecoveryInput } from './recovery.ts';

/** Returns the steps that are to come and the expected end, as far as they can be known. */
const expected = (vm: Vm, state: RecoveryInput, now: SimMs): { steps: OutageStep[]; end: SimMs } => {
  const recovery = recoveryOf(vm, state, now);
  if (!recovery || recovery.leftMs === null) return { steps: [], end: now };
  const end = now + recovery.leftMs;
  if (recovery.word === 'Booting')
    return { steps: [{ label: 'App', at: end - state.countdowns.start[vm.id]!.laterMs[0] }], end };
  const migration = vm.migration && state.tables.migrations.get(vm.migration);
  const parts = migration && !migration.live ? stepsLeftMs(state.countdowns.migration[vm.id], now) : null;
  if (!parts) return { steps: [], end };
  const steps = [
    { label: 'Disk', at: now + parts[0] },
    { label: 'Restore memory', at: end - parts.at(-1)! },
  ];
  return { steps: steps.slice(3 - parts.length), end };
};

/** Labels phases with rounded durations that add up to the rounded total. It does so by rounding their end times. */
export const addingUp = (phases: readonly Phase[], isRunning: boolean): Phase[] => {
  let end = 0;
  const ends = phases.map(({ ms }) => (end += ms));
  const unit = isRunning || end >= 9_950 ? SECOND : end < SECOND ? 1 : 100;
  // A running time is rounded down, as on a stopwatch.
  const rounded = (ms = 0) => unit * (isRunning ? Math.floor : Math.round)(ms / unit);
  return phases.map((phase, i) => {
    const ms = rounded(ends[i]) - rounded(ends[i - 1]);
    return { ...phase, length: ms === 0 ? `< ${formatDuration(unit)}` : formatDuration(ms) };
  });
};

/**
 * Returns the phases of a past or current outage; a current one includes the expected phases. An outage whose first
 * event has been trimmed from `state.events` is one phase.
 */
export const outagePhases = (
  vm: Vm,
  outage: Outage,
  state: RecoveryInput & Pick<DatacenterState, 'events'>,
  now: SimMs = state.at,
): Phase[] => {
  const isKnown = state.events.some(({ id }) => id === outage.because);
  const cluster = vm.group ? state.tables.groups.get(vm.group)?.cluster : undefined;
  const past = outageStepsOf(vm, outage, isKnown ? state.events : [], cluster);
  const last = past.at(-1)!;
  if (outage.to === null && vm.migration !== null && last.label === 'Saved') last.label = 'Disk';
  const { steps, end } = outage.to === null ? expected(vm, state, now) : { steps: [], end: outage.to };
  const isShared = state.tables.luns.get(vm.luns[0])?.kind === 'csv';
  return addingUp(outagePhasesOf([...past, ...steps], end, isShared), outage.to === null);
};
