/** Where the time of an outage goes: its steps with their lengths, as `PhaseBar` shows them. */
import { phasesOf, stepsOf, type Step } from '../domain/outages/outage-steps.ts';
import type { Outage, Vm } from '../domain/records/virtual-machines.ts';
import type { SimMs } from '../domain/units.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';
import type { Phase } from '../ui/phase-bar.tsx';
import { elapsedText, recoveryOf } from './recovery.ts';
import { applicationMs, migrationLeftMs, type Mirror } from './time-left.ts';

/** Returns the steps that are to come and the expected end, as far as they can be known. */
const expected = (vm: Vm, state: Mirror, now: SimMs): { steps: Step[]; end: SimMs } => {
  const recovery = recoveryOf(vm, state, now);
  if (!recovery || recovery.leftMs === null) return { steps: [], end: now };
  const end = now + recovery.leftMs;
  if (recovery.word === 'Booting')
    return { steps: [{ label: 'App', at: end - applicationMs(vm, state) }], end };
  const migration = vm.migration && state.tables.migrations.get(vm.migration);
  const parts = migration && !migration.live ? migrationLeftMs(vm, migration, state, now) : null;
  if (!parts) return { steps: [], end };
  const steps = [
    { label: 'Disk', at: now + parts[0] },
    { label: 'Restore memory', at: end - parts.at(-1)! },
  ];
  return { steps: steps.slice(3 - parts.length), end };
};

/**
 * Returns the phases of a past or present outage; those of a present one include what is expected. An outage whose
 * beginning is no longer among `state.facts` is one phase.
 */
export const outagePhases = (
  vm: Vm,
  outage: Outage,
  state: Mirror & Pick<DatacenterState, 'facts'>,
  now: SimMs = state.at,
): Phase[] => {
  const isKnown = state.facts.some(({ id }) => id === outage.because);
  const cluster = vm.group ? state.tables.groups.get(vm.group)?.cluster : undefined;
  const past = stepsOf(vm, outage, isKnown ? state.facts : [], cluster);
  const last = past.at(-1)!;
  if (outage.to === null && vm.migration !== null && last.label === 'Saved') last.label = 'Disk';
  const { steps, end } = outage.to === null ? expected(vm, state, now) : { steps: [], end: outage.to };
  const isShared = state.tables.luns.get(vm.luns[0])?.kind === 'csv';
  const phases: Phase[] = phasesOf([...past, ...steps], end, isShared);
  const running = outage.to === null && end === now ? phases.at(-1) : undefined;
  // Rounded, it would be a second ahead of the stopwatch beside it.
  return running ? phases.with(-1, { ...running, length: elapsedText(running.ms) }) : phases;
};
