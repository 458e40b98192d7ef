/** The data for a virtual machine's phase bar: the steps of its current or last migration or outage. */
import { timeLeftText } from '../../../simulation/domain/diagnosis/wording.ts';
import { stepsLeftMs } from '../../../simulation/domain/machines/countdown.ts';
import { downSpanOf } from '../../../simulation/domain/outages/recent.ts';
import type { Migration, Outage, Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { isVmotion } from '../../../simulation/domain/vmware/esx.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import type { Phase } from '../../ui/controls/phase-bar.tsx';
import { addingUp, outagePhases } from '../outages/outage-phases.ts';
import { recoveryOf } from '../outages/recovery.ts';
import { doneMoves, moverOf } from '../picture/moves.ts';
import { downText } from './strips.ts';

export type VmCourse = {
  title: string;
  startedAt: SimMs;
  /** The source and target hosts as text; empty if the machine did not move. */
  way: string;
  phases: Phase[];
  /** Set only while the migration or outage is in progress. */
  elapsedMs?: number;
  figure: string;
  /** The start of the outage. Omitted for a migration, whose title already gives the cause. */
  outageFrom?: SimMs;
};

const migrationPhases = (migration: Migration, { at, countdowns }: DatacenterState): Phase[] => {
  const { vm, live, startedAt, savedAt, restoringAt, endedAt } = migration;
  const labels = live ? ['Copy memory', 'Pause'] : ['Save', 'Move', 'Restore'];
  const starts = [startedAt, savedAt, restoringAt].slice(0, labels.length).filter((start) => start !== null);
  const lengths = starts.map((start, i) => (starts[i + 1] ?? endedAt ?? at) - start);
  const ahead = endedAt === null ? (stepsLeftMs(countdowns.migration[vm], at) ?? []) : [];
  const later = ahead.slice(1, 1 + labels.length - starts.length);
  lengths[lengths.length - 1] += ahead.at(0) ?? 0;
  const phases = [...lengths, ...later].map((ms, i) => ({ label: labels[i], ms }));
  // Only the pause of a live migration is downtime, so its phases need not add up to a total.
  return live ? phases : addingUp(phases, false);
};

const migrationOf = (vm: Vm, outage: Outage | undefined, { migrations }: Tables): Migration | undefined => {
  const running = vm.migration && migrations.get(vm.migration);
  if (running?.endedAt === null) return running;
  if (!outage?.planned) return undefined;
  return [...migrations.values()].findLast(
    (one) =>
      one.vm === vm.id &&
      one.phase.kind === 'completed' &&
      (one.live ? one.savedAt : one.startedAt) === outage.from &&
      one.endedAt === outage.to,
  );
};

/** The last migration of a virtual machine, if it failed. */
export const failedMigration = (
  { id }: Vm,
  { tables }: Pick<DatacenterState, 'tables'>,
): Migration | undefined => {
  const last = [...tables.migrations.values()].findLast(({ vm }) => vm === id);
  return last?.phase.kind === 'failed' ? last : undefined;
};

const figureOf = (vm: Vm, outage: Outage | null | undefined, state: DatacenterState): string => {
  const leftMs = recoveryOf(vm, state, state.at)?.leftMs ?? null;
  const down =
    outage && `${downText([downSpanOf(outage)], state.at)} ${outage.to === null ? 'so far' : 'down'}`;
  return [down, leftMs !== null && `${timeLeftText(leftMs)} left`].filter(Boolean).join(', ');
};

/** Returns null if the virtual machine has never been down and is not migrating. */
export const vmCourse = (vm: Vm, state: DatacenterState): VmCourse | null => {
  const nameOf = nameOfIn(state.tables);
  const outage = vm.outage ?? vm.pastOutages.find(({ from, to }) => to !== from);
  const migration = migrationOf(vm, outage, state.tables);
  if (migration) {
    const { live, from, to, startedAt, endedAt } = migration;
    return {
      title: isVmotion(migration) ? 'VMotion' : `${live ? 'Live' : 'Quick'} migration`,
      way: `${nameOf(from)} → ${nameOf(to)}`,
      startedAt,
      phases: migrationPhases(migration, state),
      ...(endedAt === null && { elapsedMs: state.at - startedAt }),
      figure: figureOf(vm, endedAt === null ? vm.outage : outage, state),
    };
  }
  if (!outage) return null;
  const moves = doneMoves(moverOf(vm), state).filter(
    ({ done }) => done!.at >= outage.from && done!.at <= (outage.to ?? Infinity),
  );
  const stops = [...moves.slice(0, 1).map(({ from }) => from), ...moves.map(({ to }) => to)].map(nameOf);
  const way = (stops.length > 3 ? [stops[0], '…', stops.at(-1)] : stops).join(' → ');
  const isFailedMove = failedMigration(vm, state)?.startedAt === outage.from;
  return {
    startedAt: outage.from,
    title: isFailedMove
      ? 'Failed migration'
      : outage.planned
        ? 'Planned downtime'
        : way
          ? 'Failover'
          : 'Outage',
    way,
    phases: outagePhases(vm, outage, state),
    ...(outage.to === null && { elapsedMs: state.at - outage.from }),
    figure: figureOf(vm, outage, state),
    outageFrom: outage.from,
  };
};
