/** A test, planned or unplanned failover to replicas, with the downtime and the work that it would lose. */
import { useState } from 'react';
import { useReplicaForecast } from '../../../client/data-protection.ts';
import { HIDDEN } from '../../../domain/hidden.ts';
import type { VmId } from '../../../domain/ids.ts';
import { forecastText, outlookRemarks } from '../../../domain/replica/forecast-text.ts';
import type { ReplicaFailoverChoice, ReplicaOutlook } from '../../../domain/replica/replica.ts';
import { formatDuration } from '../../../format/format.ts';
import { useClockText } from '../../../store/clock.ts';
import { useForecastBasis } from '../../../store/forecast-basis.ts';
import { useDatacenter, useNameOf } from '../../../store/hooks.tsx';
import { FormRow } from '../../../ui/form-row.tsx';
import { Outlook } from '../../../ui/outlook.tsx';
import { PlainTable } from '../../../ui/plain-table.tsx';
import { StatusShape } from '../../../ui/status-badge.tsx';
import { Frame, useSubject, type Machines, type ReplicaOrder } from './frame.tsx';
import './replica.css';

type Kind = ReplicaFailoverChoice['kind'];

const WORDS: Record<Kind, { title: string; verb: string; does: string }> = {
  test: {
    title: 'Test failover',
    verb: 'Test',
    does: 'Creates a test virtual machine from the replica, off and without a network. The primary keeps running, and replication continues.',
  },
  planned: {
    title: 'Planned failover',
    verb: 'Shut down and fail over',
    does: 'Shuts down the primary, sends its last writes, starts the replica and reverses replication.',
  },
  unplanned: {
    title: 'Unplanned failover',
    verb: 'Fail over',
    does: 'Starts the replica from a recovery point. The primary is not told, and may start again when its site returns.',
  },
};

const orderOf = (vm: VmId, kind: Kind, point: number): ReplicaOrder => {
  if (kind === 'test') return { name: 'startTestFailover', args: { vm, point } };
  if (kind === 'unplanned') return { name: 'failOverVm', args: { vm, point, start: true } };
  return { name: 'plannedFailover', args: { vm, shutDown: true, reverse: true, start: true } };
};

const pointLabel = (point: number): string =>
  point === 0 ? 'Latest' : `Hourly point ${point}${point === 1 ? ' (the newest)' : ''}`;

export function ReplicaFailoverDialog({ kind, vms, onClose }: Machines & { kind: Kind }) {
  const [point, setPoint] = useState(0);
  const isVeiled = useDatacenter(({ veiled }) => veiled);
  const hourly = useDatacenter(({ tables }) =>
    Math.max(...vms.map((vm) => tables.vms.get(vm)?.replica?.recoveryPoints ?? 0)),
  );
  const forecast = useReplicaForecast({ vms, kind, point }, useForecastBasis());
  const able = forecast?.machines.flatMap(({ vm, refusal }) => (refusal ? [] : vm)) ?? vms;
  const { title, verb, does } = WORDS[kind];
  const waiting =
    forecast === null ? 'The forecast could not be made.' : 'Playing it on a copy of the datacenter…';
  return (
    <Frame
      title={`${title}: ${useSubject(vms)}`}
      description={does}
      label={`${verb} ${useSubject(able.length > 0 ? able : vms)}`}
      orders={able.map((vm) => orderOf(vm, kind, point))}
      isDangerous={kind === 'unplanned'}
      blocked={able.length === 0 ? 'This failover is not possible now.' : undefined}
      onClose={onClose}
    >
      {kind !== 'planned' && hourly > 0 && (
        <FormRow label="Recovery point">
          {(control) => (
            <select {...control} value={point} onChange={({ target }) => setPoint(Number(target.value))}>
              {Array.from({ length: hourly + 1 }, (_, i) => (
                <option key={i} value={i}>
                  {pointLabel(i)}
                </option>
              ))}
            </select>
          )}
        </FormRow>
      )}
      <section className="replica-forecast" aria-label="Forecast" aria-live="polite">
        {forecast ? (
          <Forecast kind={kind} machines={forecast.machines} />
        ) : (
          <p className="ui-muted">{isVeiled ? HIDDEN.forecast : waiting}</p>
        )}
      </section>
    </Frame>
  );
}

const durationCell = (ms: number | null): string =>
  ms === 0 ? 'None' : ms === null ? '–' : formatDuration(ms);

function Forecast({ kind, machines }: { kind: Kind; machines: readonly ReplicaOutlook[] }) {
  const [nameOf, clock] = [useNameOf(), useClockText()];
  const played = machines.filter(({ pointAt }) => pointAt !== null);
  return (
    <>
      {played.length > 0 && <Outlook>{forecastText(kind, played, { nameOf })}</Outlook>}
      {outlookRemarks(machines, { nameOf }).map((text) => (
        <p key={text}>
          <StatusShape status="warning" title="Warning" /> {text}
        </p>
      ))}
      {played.length > 0 && (
        <PlainTable
          title="Virtual machines"
          rows={played}
          rowId={({ vm }) => vm}
          columns={[
            { title: 'Name', cell: ({ vm }) => nameOf(vm) },
            { title: 'Data as of', cell: ({ pointAt }) => clock(pointAt!) },
            { title: 'Work lost', numeric: true, cell: ({ workLostMs }) => durationCell(workLostMs) },
            { title: 'Downtime', numeric: true, cell: ({ downtimeMs }) => durationCell(downtimeMs) },
          ]}
        />
      )}
    </>
  );
}
