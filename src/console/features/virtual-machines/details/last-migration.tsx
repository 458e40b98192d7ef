/** The current or last migration, with the forecast and actual duration of each phase. */
import { eventSentence } from '../../../../simulation/domain/outages/event-text.ts';
import { estimateText } from '../../../../simulation/domain/forecasts/forecast.ts';
import type { VmId } from '../../../../simulation/domain/ids.ts';
import type { Migration } from '../../../../simulation/domain/records/virtual-machines.ts';
import { isVmotion } from '../../../../simulation/domain/vmware/esx.ts';
import { useClockText } from '../../../store/clock.ts';
import type { DatacenterState } from '../../../store/datacenter-store.ts';
import { useDatacenter, useEntity, useNameOf, useNow } from '../../../store/hooks.tsx';
import { Bar } from '../../../ui/controls/bar.tsx';
import { Explained } from '../../../ui/text/explained.tsx';
import { StatusBadge, type Status } from '../../../ui/controls/status-badge.tsx';
import { gapMs, migrationPhasesOf, seconds, type MigrationPhaseRow } from './phases.ts';

const newestOf =
  (vm: VmId) =>
  ({ tables }: DatacenterState): Migration | undefined => {
    let newest: Migration | undefined;
    for (const migration of tables.migrations.values()) if (migration.vm === vm) newest = migration;
    return newest;
  };

export function LastMigration({ vm }: { vm: VmId }) {
  const migration = useDatacenter(newestOf(vm));
  return migration ? <Phases migration={migration} /> : null;
}

function Phases({ migration }: { migration: Migration }) {
  const now = useNow();
  const nameOf = useNameOf();
  const clock = useClockText();
  const phases = migrationPhasesOf(migration, now);
  const { from, to, startedAt, savedAt, endedAt, predicted } = migration;
  const job = useEntity('jobs', migration.job);
  // The job's forecast applies only to the requested machine, not to one that moves along with it.
  const shown = job?.vm === migration.vm ? job.forecast : null;
  const kind = migration.live ? 'live' : 'quick';
  const gapFrom = kind === 'live' ? (savedAt ?? null) : startedAt;
  const longest = Math.max(...phases.flatMap(({ predictedMs, actualMs }) => [predictedMs, actualMs ?? 0]), 1);
  return (
    <section className="vm-migration">
      <table className="ui-table vm-table">
        <caption>
          <Explained word={isVmotion(migration) ? 'vmotion' : `${kind}Migration`}>
            {isVmotion(migration) ? 'VMotion' : kind === 'live' ? 'Live migration' : 'Quick migration'}
          </Explained>
        </caption>
        <thead>
          <tr>
            <th scope="col">Step</th>
            <th scope="col" className="ui-numeric">
              Forecast
            </th>
            <th scope="col" className="ui-numeric">
              Actual
            </th>
            <td aria-hidden="true" />
          </tr>
        </thead>
        <tbody>
          {phases.map((phase) => (
            <PhaseLine key={phase.name} phase={phase} longest={longest} />
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">Downtime</th>
            <td className="ui-numeric">
              {shown ? estimateText(shown, seconds) : seconds(gapMs(predicted, kind))}
            </td>
            <td className="ui-numeric">{gapFrom === null ? '–' : seconds((endedAt ?? now) - gapFrom)}</td>
            <td aria-hidden="true" />
          </tr>
        </tfoot>
      </table>
      <div className="vm-notes">
        <Outcome migration={migration} />
        <p>
          From {nameOf(from)} to {nameOf(to)}, started at {clock(startedAt)}.
        </p>
        <p className="ui-muted">
          {shown
            ? 'This forecast was shown before the migration started.'
            : `The forecast assumes that the ${kind === 'live' ? 'network is' : 'storage links are'} idle. The migration takes longer if there are other transfers.`}
        </p>
      </div>
    </section>
  );
}

function PhaseLine({ phase, longest }: { phase: MigrationPhaseRow; longest: number }) {
  const { name, predictedMs, actualMs, running } = phase;
  return (
    <tr className={running ? 'vm-running' : undefined}>
      <th scope="row">{name}</th>
      <td className="ui-numeric">{seconds(predictedMs)}</td>
      <td className="ui-numeric">{actualMs === null ? '–' : seconds(actualMs)}</td>
      <td aria-hidden="true" className="vm-phase-bars">
        <Bar fraction={predictedMs / longest} />
        <Bar tone="busy" fraction={(actualMs ?? 0) / longest} />
      </td>
    </tr>
  );
}

function Outcome({ migration }: { migration: Migration }) {
  const { phase } = migration;
  const nameOf = useNameOf();
  const failure = useDatacenter((state) =>
    phase.kind === 'failed' ? state.events.find(({ id }) => id === phase.because) : undefined,
  );
  const shapes: Record<string, { status: Status; text: string }> = {
    completed: { status: 'good', text: 'Completed' },
    failed: { status: 'error', text: 'Failed' },
  };
  return (
    <p>
      <StatusBadge {...(shapes[phase.kind] ?? { status: 'busy', text: 'In progress' })} />
      {failure && <span> {eventSentence(failure, nameOf)}</span>}
    </p>
  );
}
