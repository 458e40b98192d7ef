/**
 * The rows of "Where the time goes": the virtual machines of the current failover or migrations, or else of the last
 * one.
 */
import type { VmId } from '../../../simulation/domain/ids.ts';
import { stepsLeftMs } from '../../../simulation/domain/machines/countdown.ts';
import { afterFreeze, isFreeze } from '../../../simulation/domain/outages/freezes.ts';
import type {
  Migration,
  Outage as VmOutage,
  Vm,
} from '../../../simulation/domain/records/virtual-machines.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import type { Phase } from '../../ui/controls/phase-bar.tsx';
import { outagePhases } from './outage-phases.ts';
import type { CurrentOutage } from './outage.ts';
import { elapsedText, timeLeftText, recoveryOf } from './recovery.ts';

const lastUnplanned = ({ outage, pastOutages }: Vm) =>
  outage && !outage.planned ? outage : pastOutages.find(({ planned }) => !planned);

export type TimeRow = {
  id: VmId;
  name: string;
  phases: Phase[];
  /** Omitted once the failover or migration is over. */
  elapsedMs?: number;
  note: string;
};

/** The number of virtual machines on one node of the reference datacenter. */
const MAX_ROWS = 4;

const rowOf = (
  vm: Vm,
  { from, to }: Pick<VmOutage, 'from' | 'to'>,
  phases: Phase[],
  state: DatacenterState,
): TimeRow => {
  const row = { id: vm.id, name: vm.name, phases };
  if (to !== null) return { ...row, note: `took ${formatDuration(to - from)}` };
  const elapsedMs = state.at - from;
  const leftMs = recoveryOf(vm, state, state.at)?.leftMs ?? null;
  return {
    ...row,
    elapsedMs,
    note: leftMs === null ? `${elapsedText(elapsedMs)} so far` : `${timeLeftText(leftMs)} left`,
  };
};

const ofOutage = (vm: Vm, outage: VmOutage | null | undefined, state: DatacenterState): TimeRow[] =>
  outage ? [rowOf(vm, outage, outagePhases(vm, outage, state), state)] : [];

const ofMigration = (migration: Migration, state: DatacenterState): TimeRow[] => {
  const { startedAt, savedAt, endedAt, live } = migration;
  const vm = state.tables.vms.get(migration.vm);
  if (!vm) return [];
  if (!live)
    return ofOutage(
      vm,
      [vm.outage, ...vm.pastOutages].find(
        (one) => one && !isFreeze(one) && afterFreeze(one).from <= (savedAt ?? state.at),
      ),
      state,
    );
  const left = endedAt === null ? stepsLeftMs(state.countdowns.migration[vm.id], state.at) : null;
  const [copyLeftMs = 0, pauseLeftMs = 0] = savedAt === null ? (left ?? []) : [0, left?.[0]];
  const until = endedAt ?? state.at;
  const pausedAt = savedAt ?? until;
  const pauseMs = until - pausedAt + pauseLeftMs;
  const phases: Phase[] = [
    { label: 'Copy memory while running', ms: pausedAt - startedAt + copyLeftMs, tone: 'busy' },
    ...(pauseMs > 0 ? [{ label: 'Pause', ms: pauseMs, tone: 'busy' } as const] : []),
  ];
  return [rowOf(vm, { from: startedAt, to: endedAt }, phases, state)];
};

/** Returns the `MAX_ROWS` machines that are unavailable the longest. */
const slowest = (vms: Vm[], state: DatacenterState): Vm[] => {
  const endOf = (vm: Vm) => lastUnplanned(vm)?.to ?? state.at;
  const chosen = vms.toSorted((a, b) => endOf(b) - endOf(a)).slice(0, MAX_ROWS);
  return vms.filter((vm) => chosen.includes(vm));
};

/** `more`: how many virtual machines are left out. */
export const timeRows = (
  state: DatacenterState,
  outage: CurrentOutage | null,
): { rows: TimeRow[]; more: number } => {
  const { vms, migrations } = state.tables;
  const hit = outage?.hit.flatMap((id) => vms.get(id) ?? []) ?? [];
  const overAt = hit.length === 0 ? -1 : (outage?.overAt ?? Infinity);
  const later = [...migrations.values()].filter(
    ({ endedAt, phase }) => phase.kind !== 'failed' && (endedAt ?? Infinity) > overAt,
  );
  const moves = later.filter(({ endedAt }) => endedAt === null || endedAt > later.at(-1)!.startedAt);
  const rows =
    moves.length > 0
      ? moves.slice(-MAX_ROWS).flatMap((one) => ofMigration(one, state))
      : slowest(hit, state).flatMap((vm) => ofOutage(vm, lastUnplanned(vm), state));
  return { rows, more: (moves.length || hit.length) - rows.length };
};
