/** Describes migrations for display, with the predicted and the actual duration of each phase. */
import type { MigrationId, VmId } from '../../../simulation/domain/ids.ts';
import type { Migration } from '../../../simulation/domain/records/virtual-machines.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';

/** `actualMs` is null before the phase begins, and grows while it runs. */
export type PhaseRow = { name: string; predictedMs: number; actualMs: number | null };
export type MigrationRow = {
  id: MigrationId;
  vm: VmId;
  name: string;
  to: string;
  outcome: 'running' | 'completed' | 'failed';
  phases: PhaseRow[];
};

/** How long the last finished migration stays visible. */
const ENDED_SHOWN_MS = 10 * 60_000;

const phase = (
  name: string,
  predictedMs: number,
  [from, to]: [number | null, number | null],
  { endedAt }: Migration,
  now: number,
): PhaseRow => ({
  name,
  predictedMs,
  // A running phase counts whole seconds, because fractions would only flicker.
  actualMs: from === null ? null : (to ?? endedAt ?? now - ((now - from) % 1_000)) - from,
});

const rowOf = (migration: Migration, tables: Tables, now: number): MigrationRow => {
  const { startedAt, savedAt, restoringAt, endedAt, predicted, live } = migration;
  const span = (name: string, ms: number, from: number | null, to: number | null) =>
    phase(name, ms, [from, to], migration, now);
  return {
    id: migration.id,
    vm: migration.vm,
    name: tables.vms.get(migration.vm)?.name ?? migration.vm,
    to: nameOfIn(tables)(migration.to),
    outcome: endedAt === null ? 'running' : migration.phase.kind === 'failed' ? 'failed' : 'completed',
    phases: live
      ? [
          span('Copying', predicted.saveMs, startedAt, savedAt),
          span('Pause', predicted.ownerMs, savedAt, endedAt),
        ]
      : [
          span('Saving', predicted.saveMs, startedAt, savedAt),
          span('Moving disk', predicted.ownerMs, savedAt, restoringAt),
          span('Restoring', predicted.restoreMs, restoringAt, endedAt),
        ],
  };
};

/** Returns the running migrations, or else the last one if it ended recently. */
export const migrationRows = (tables: Tables, now: number): MigrationRow[] => {
  const all = [...tables.migrations.values()];
  const running = all.filter(({ endedAt }) => endedAt === null);
  if (running.length > 0) return running.map((migration) => rowOf(migration, tables, now));
  const last = all.reduce<Migration | null>(
    (best, one) => (best === null || (one.endedAt ?? 0) > (best.endedAt ?? 0) ? one : best),
    null,
  );
  const recent = last !== null && now - (last.endedAt ?? 0) < ENDED_SHOWN_MS;
  return recent ? [rowOf(last, tables, now)] : [];
};
