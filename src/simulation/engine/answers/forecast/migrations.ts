/** Forecasts several migrations that are all started at this instant. */
import type { MigrationParts, VmDestination } from '../../../domain/forecasts/forecast.ts';
import type { HostId, JobId, VmId } from '../../../domain/ids.ts';
import type { Migration, Vm } from '../../../domain/records/virtual-machines.ts';
import { refusalText } from '../../../domain/refusals.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import type { PredictedMigration, MigrationForecast } from '../../../protocol/queries.ts';
import { eventOf } from '../../kernel/history.ts';
import type { World } from '../../kernel/world.ts';
import { plays, estimateOf } from './play.ts';
import { movePriceOf } from './price.ts';
import { playDiagnosed } from './warnings.ts';

type Started = { from: number; jobs: (JobId | null)[]; refused: (string | null)[] };

/** Returns the migrations numbered after `from`. Their ids are consecutive. */
export const migrationsSince = (world: World, from: number): Migration[] => {
  const begun: Migration[] = [];
  for (let number = from + 1; number <= (world.nextId.migration ?? 0); number += 1) {
    const migration = world.migrations[`migration:${number}`] as Migration | undefined;
    if (migration !== undefined) begun.push(migration);
  }
  return begun;
};

export const lastMigration = (world: World): number => world.nextId.migration ?? 0;

/** Returns the downtime of a finished migration. */
export const migrationDowntimeOf = ({ live, startedAt, savedAt, endedAt }: Migration): number =>
  endedAt! - (live === null ? startedAt : (savedAt ?? endedAt!));

const partsOf = ({ live, startedAt, savedAt, restoringAt, endedAt }: Migration): MigrationParts => {
  const saved = savedAt ?? endedAt!;
  const restoring = live === null ? (restoringAt ?? endedAt!) : endedAt!;
  return { saveMs: saved - startedAt, ownerMs: restoring - saved, restoreMs: endedAt! - restoring };
};

const reasonOf = (world: World, because: number | null): string | null =>
  because === null ? null : String(eventOf(world.history, because)?.data?.reason ?? '');

/** Returns why the virtual machine does not arrive, or null if it does. */
export const whyNot = (world: World, migration: Migration | undefined, job: JobId | null): string | null => {
  if (migration === undefined) return reasonOf(world, job === null ? null : world.jobs[job].error) ?? '';
  const { phase } = migration;
  if (phase.kind === 'completed') return null;
  return phase.kind === 'failed'
    ? (reasonOf(world, phase.because) ?? '')
    : 'the migration takes too long to predict';
};

export function* forecastMigrations(
  world: World,
  way: 'quick' | 'live',
  moves: readonly VmDestination[],
  isPriced = false,
): Sliced<MigrationForecast> {
  const actionName = way === 'live' ? 'liveMigrate' : 'quickMigrate';
  const clusters = moves.flatMap(({ vm }) => {
    const group = (world.vms[vm] as Vm | undefined)?.group ?? null;
    return group === null ? [] : [world.groups[group].cluster];
  });
  const played = (yield* plays<Started>(world, playDiagnosed, {
    clusters,
    start: (engine) => {
      const from = lastMigration(engine.world);
      const replies = moves.map((move) => engine.order(actionName, move));
      return {
        from,
        jobs: replies.map((reply) => (reply.ok ? reply.value.job : null)),
        refused: replies.map((reply) => (reply.ok ? null : refusalText(reply).reason)),
      };
    },
    isOver: (copy, { from, jobs }) =>
      jobs.every(
        (job) => job === null || copy.jobs[job].migration !== null || copy.jobs[job].endedAt !== null,
      ) && migrationsSince(copy, from).every(({ endedAt }) => endedAt !== null),
  }))!;
  const [typical] = played;
  const { from, jobs, refused } = typical.started;
  const begun = migrationsSince(typical.world, from);
  /** Estimates a figure of one migration across all plays, except those in which it is refused or fails by chance. */
  const all = (vm: VmId, to: HostId, figure: (migration: Migration) => number) =>
    estimateOf(
      played.flatMap(({ world: copy, started }) =>
        migrationsSince(copy, started.from)
          .filter((one) => one.vm === vm && one.to === to && one.phase.kind === 'completed')
          .map(figure),
      ),
    );
  const line = (
    vm: VmId,
    to: HostId,
    migration: Migration | undefined,
    why: string | null,
  ): PredictedMigration =>
    why === null && migration !== undefined
      ? {
          vm,
          to,
          why,
          downtime: all(vm, to, migrationDowntimeOf),
          after: all(vm, to, ({ endedAt }) => endedAt! - world.now),
          parts: partsOf(migration),
        }
      : { vm, to, why, downtime: null, after: null, parts: null };
  const ordered = moves.map(({ vm, to }, i) => {
    // While a machine waits for its turn, maintenance mode may move it to another node.
    const migration = begun.find((one) => one.vm === vm && one.to === to);
    return line(vm, to, migration, refused[i] ?? whyNot(typical.world, migration, jobs[i]));
  });
  const along = begun
    .filter(({ vm }) => !moves.some((move) => move.vm === vm))
    .map((one) => line(one.vm, one.to, one, whyNot(typical.world, one, one.job)));
  const ends = played.map(({ world: copy, started }) =>
    Math.max(
      0,
      ...migrationsSince(copy, started.from).map(({ endedAt }) => (endedAt ?? copy.now) - world.now),
    ),
  );
  const price = isPriced && begun.length > 0 && (yield* movePriceOf(world, typical.world, clusters));
  return {
    machines: [...ordered, ...along],
    all: estimateOf(ends),
    warnings: typical.warnings,
    ...(price && { price }),
  };
}
