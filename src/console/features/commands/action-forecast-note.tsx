/** Forecasts the effect of a form's action on quorum and virtual machines, before the user submits it. */
import { useActionForecast, type ForecastQuery } from '../../api-hooks/forecasts.ts';
import type {
  ActionForecast,
  MachineForecast,
  QuorumForecast,
} from '../../../simulation/domain/forecasts/action-forecast.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { refusalText } from '../../../simulation/domain/refusals.ts';
import {
  endedSetupText,
  machineForecastText,
  machineSentences,
  poolForecastText,
  quorumForecastText,
} from '../../view-models/forecasts/action-forecast-text.ts';
import { downIn } from '../../view-models/outages/down.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import { useDatacenter, useEntity, useNameOf } from '../../store/hooks.tsx';
import { ForecastSentence } from '../../ui/controls/forecast-sentence.tsx';
import { PlainTable } from '../../ui/controls/plain-table.tsx';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import { ForecastWarnings } from '../../components/forecast-warnings.tsx';
import { Estimate } from '../../components/estimate.tsx';

const MAX_NAMES = 8;

/** `query` is null while the form has nothing to send. */
export function ActionForecastNote({ query }: { query: ForecastQuery | null }) {
  if (useDatacenter((state) => state.isRedacted)) return <p className="ui-muted">{HIDDEN.forecast}</p>;
  return (
    <section className="orders-forecast" aria-label="Forecast" aria-live="polite">
      {query ? (
        <Loaded query={query} />
      ) : (
        <p className="ui-muted">To see the forecast, complete the form or change a setting.</p>
      )}
    </section>
  );
}

function Loaded({ query }: { query: ForecastQuery }) {
  const forecast = useActionForecast(query);
  if (forecast === undefined) return <p className="ui-muted">Calculating the forecast…</p>;
  if (forecast === null) return <p className="ui-muted">The forecast could not be loaded.</p>;
  if (forecast.refusal)
    return <p className="orders-note">This is not possible now. {refusalText(forecast.refusal).reason}</p>;
  return <Consequences {...forecast} isOnGroup={'group' in query} />;
}

function Consequences({
  quorum,
  machines,
  offline,
  pool,
  endsSetup,
  warnings,
  isOnGroup,
}: ActionForecast & { isOnGroup: boolean }) {
  const nameOf = useNameOf();
  return (
    <>
      {quorum && quorum.outcome !== 'kept' && <Quorum quorum={quorum} />}
      {endsSetup && <p>{endedSetupText(endsSetup, nameOf)}</p>}
      <ForecastWarnings of={{ warnings }} />
      {quorum?.outcome === 'kept' && !isOnGroup && !pool && <Quorum quorum={quorum} />}
      {pool && <p>{poolForecastText(pool, offline !== undefined || pool.lost.length > 0, nameOf)}</p>}
      {machines.length === 0 && <Unaffected />}
      {machineSentences(machines).map(({ text, vms }) => (
        <div key={vms[0]}>
          <p>{text}</p>
          <p className="ui-muted">{listed(vms.map(nameOf), MAX_NAMES)}</p>
        </div>
      ))}
      <LongestDowntime machines={machines} />
      {machines.length > 0 && <EachMachine machines={machines} />}
    </>
  );
}

/**
 * Says that the action affects no virtual machine. The text is more cautious if some are already down: the forecast
 * only compares the action with doing nothing, and a later repair may help less after the action.
 */
function Unaffected() {
  return useDatacenter((state) => downIn(state).length > 0) ? (
    <p>If nothing is repaired, this changes nothing for any virtual machine. With a repair, it may.</p>
  ) : (
    <p>No virtual machine is affected.</p>
  );
}

function Quorum({ quorum }: { quorum: QuorumForecast }) {
  const text = quorumForecastText(quorum, useNameOf());
  const { outcome, count } = quorum;
  if (outcome === 'lost')
    return (
      <p className="orders-problem">
        <StatusShape status="error" title="The cluster stops" />
        <strong>{text}</strong>
      </p>
    );
  const isSafe = (outcome === 'kept' || outcome === 'starts') && count!.spare > 0;
  return (
    <p>
      {!isSafe && <StatusShape status="warning" title="Warning" />}
      {text}
    </p>
  );
}

type MachinesProps = { machines: readonly MachineForecast[] };

function LongestDowntime({ machines }: MachinesProps) {
  const nameOf = useNameOf();
  const back = machines.flatMap(({ vm, downtime }) => (downtime ? { vm, downtime } : []));
  const longest = back.toSorted((a, b) => b.downtime.ms - a.downtime.ms).at(0);
  const record = useEntity('vms', longest?.vm);
  if (longest === undefined) return null;
  const { vm, downtime } = longest;
  return (
    <div>
      <ForecastSentence>
        {nameOf(vm)} will be unavailable{' '}
        {back.length > 1 && back.length === machines.length && 'the longest, '}
        for about <Estimate of={downtime} />
        {record && !isServing(record) && ' from now'}.
      </ForecastSentence>
      {downtime.leastMs < downtime.mostMs && (
        <p className="ui-muted">Nine times out of ten, the actual time is within this range.</p>
      )}
    </div>
  );
}

function EachMachine({ machines }: MachinesProps) {
  const nameOf = useNameOf();
  return (
    <details className="orders-request">
      <summary>View each virtual machine</summary>
      <PlainTable
        title="Affected virtual machines"
        rows={machines}
        rowId={({ vm }) => vm}
        columns={[
          { title: 'Virtual machine', cell: ({ vm }) => nameOf(vm) },
          { title: 'What happens', cell: (machine) => machineForecastText(machine, nameOf) },
          {
            title: 'Downtime',
            numeric: true,
            cell: ({ downtime }) => downtime && formatDuration(downtime.ms),
          },
        ]}
      />
    </details>
  );
}
