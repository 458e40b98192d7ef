/** The phases of a migration, with their predicted and actual durations. */
import type { MigrationForecast } from '../../../api-hooks/forecasts.ts';
import type { DurationEstimate } from '../../../../simulation/domain/forecasts/forecast.ts';
import type { Migration } from '../../../../simulation/domain/records/virtual-machines.ts';
import { formatDuration } from '../../../../lib/format/format.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';

export type MigrationPhaseRow = {
  name: 'Saving' | 'Changing owner' | 'Restoring' | 'Copying memory' | 'Pause';
  predictedMs: number;
  /** Null until the phase begins. */
  actualMs: number | null;
  running: boolean;
};

const phase = (
  name: MigrationPhaseRow['name'],
  predictedMs: number,
  begun: SimMs | null,
  ended: SimMs | null,
  now: SimMs,
): MigrationPhaseRow => ({
  name,
  predictedMs,
  actualMs: begun === null ? null : Math.max(0, (ended ?? now) - begun),
  running: begun !== null && ended === null,
});

export const migrationPhasesOf = (migration: Migration, now: SimMs): MigrationPhaseRow[] => {
  const { startedAt, savedAt, restoringAt, endedAt, predicted, live } = migration;
  if (live)
    return [
      phase('Copying memory', predicted.saveMs, startedAt, savedAt ?? endedAt, now),
      phase('Pause', predicted.ownerMs, savedAt, endedAt, now),
    ];
  // A failure ends the phase that was in progress.
  return [
    phase('Saving', predicted.saveMs, startedAt, savedAt ?? endedAt, now),
    phase('Changing owner', predicted.ownerMs, savedAt, restoringAt ?? endedAt, now),
    phase('Restoring', predicted.restoreMs, restoringAt, endedAt, now),
  ];
};

/** Returns the longest downtime among the machines, or null if none of them arrives. */
export const longest = ({ machines }: MigrationForecast): DurationEstimate | null =>
  machines.reduce<DurationEstimate | null>(
    (longestSoFar, { downtime }) =>
      downtime && downtime.ms > (longestSoFar?.ms ?? -1) ? downtime : longestSoFar,
    null,
  );

export type MigrationMethod = 'quick' | 'live';

const totalMs = ({ saveMs, ownerMs, restoreMs }: Migration['predicted']): number =>
  saveMs + ownerMs + restoreMs;

/** Returns the predicted downtime of a migration. */
export const gapMs = (predicted: Migration['predicted'], kind: MigrationMethod): number =>
  kind === 'live' ? predicted.ownerMs : totalMs(predicted);

/** `8.3 s` or `1 min 33 s`. Below a minute there is always one decimal, so that the figures of a table line up. */
export const seconds = (ms: number): string =>
  Math.round(ms / 100) < 600 ? `${(ms / 1_000).toFixed(1)} s` : formatDuration(ms);
