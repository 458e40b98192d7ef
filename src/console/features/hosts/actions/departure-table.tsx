/** The engine's forecast of what happens to each virtual machine when its host is evacuated. */
import type { Departure } from '../../../api-hooks/forecasts.ts';
import { useAnswer } from '../../../api-hooks/use-current.ts';
import type { NameOf } from '../../../../simulation/domain/outages/event-text.ts';
import { type DurationEstimate } from '../../../../simulation/domain/forecasts/forecast.ts';
import { priceText } from '../../../../simulation/domain/forecasts/move-price.ts';
import type { DepartureChoice } from '../../../../simulation/domain/hosts/maintenance.ts';
import { isServing } from '../../../../simulation/domain/machines/vm-status.ts';
import { SECOND } from '../../../../simulation/domain/units.ts';
import type { HostRow } from '../../../store/selectors/hosts/host-rows.ts';
import { useEntity, useNameOf } from '../../../store/hooks.tsx';
import { EmptyState } from '../../../ui/controls/empty-state.tsx';
import { formatDuration } from '../../../../lib/format/format.ts';
import { ForecastSentence } from '../../../ui/controls/forecast-sentence.tsx';
import { PhaseBar, type Phase } from '../../../ui/controls/phase-bar.tsx';
import { PlainTable, type TableColumn } from '../../../ui/controls/plain-table.tsx';
import { Stars } from '../../../ui/controls/stars.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import { ForecastWarnings } from '../../../components/forecast-warnings.tsx';
import { Estimate } from '../../../components/estimate.tsx';
import '../hosts.css';

/**
 * Fetches the outcome for each machine. `forecast` is the time until the host is empty; undefined if that is unknown or
 * not all can leave.
 */
export const useEvacuationForecast = (host: HostRow, choice: DepartureChoice) => {
  const { data, error } = useAnswer('departures', {
    params: { host: host.id },
    query: { machines: choice, price: 'true' },
    subject: host.id,
  });
  const failure = data?.failure ?? null;
  return {
    items: data?.items,
    warnings: data?.warnings,
    price: data?.price,
    error,
    failure,
    isNeededForQuorum: data?.isNeededForQuorum === true,
    staysPaused: data?.staysPaused === true,
    forecast: data && failure === null ? forecastOf(data.items) : undefined,
  };
};

const isUnmoved = ({ how, why, afterMs }: Departure): boolean =>
  how !== 'save' && (afterMs === null || why !== null);

const forecastOf = (items: readonly Departure[]): DurationEstimate | undefined => {
  if (items.length === 0 || items.some(isUnmoved)) return undefined;
  const last = items.reduce((one, other) => ((other.afterMs ?? 0) > (one.afterMs ?? 0) ? other : one));
  if (last.afterMs === null) return undefined;
  const { leastMs = last.afterMs, mostMs = last.afterMs } = last.afterRange ?? {};
  return { ms: last.afterMs, leastMs, mostMs };
};

type DepartureTableProps = {
  host: HostRow;
  emptying: ReturnType<typeof useEvacuationForecast>;
  /** The outcome if all machines leave. It follows "will": `be in maintenance mode`. */
  afterwards: string;
  /** The outcome if the job fails: `will stay in service`. */
  otherwise: string;
};

export function DepartureTable({ host, emptying, afterwards, otherwise }: DepartureTableProps) {
  const nameOf = useNameOf();
  const { items, error, failure, forecast, price, isNeededForQuorum } = emptying;
  if (error?.type === '/problems/hidden') return <p className="ui-muted">{error.detail}</p>;
  if (error) return <EmptyState title="The forecast could not be loaded">{error.detail}</EmptyState>;
  if (!items) return <EmptyState title="Calculating the forecast…" />;
  const columns: TableColumn<Departure>[] = [
    { title: 'Virtual machine', cell: ({ vm }) => nameOf(vm) },
    { title: 'What happens', cell: (item) => <Course {...item} /> },
    { title: 'Rating', cell: ({ stars }) => stars !== undefined && <Stars count={stars} /> },
    { title: 'Duration', numeric: true, cell: ({ ms }) => (ms === null ? '' : formatDuration(ms)) },
    { title: 'Downtime', numeric: true, cell: (item) => <Downtime {...item} /> },
  ];
  return (
    <div className="hosts-stack" role="status">
      {failure !== null ? (
        <StatusBadge
          status="warning"
          text={`This job will fail, and report that ${failure}. ${host.name} ${otherwise}.${price ? ` ${priceText(price)}` : ''}`}
        />
      ) : (
        forecast && (
          <div className="hosts-forecast">
            <ForecastSentence>
              {host.name} will {afterwards} after <Estimate of={forecast} />.{price && ` ${priceText(price)}`}
            </ForecastSentence>
            {forecast.leastMs < forecast.mostMs && (
              <p className="ui-muted">Nine times out of ten, the actual time is within this range.</p>
            )}
            <PhaseBar label="Course of the job" phases={phasesOf(items, nameOf)} />
          </div>
        )
      )}
      <ForecastWarnings of={emptying} />
      {isNeededForQuorum && host.cluster !== null && (
        <StatusBadge
          status="warning"
          text={`${nameOf(host.cluster)} needs ${host.name} for quorum now. This job leaves the node in the cluster, but do not shut it down.`}
        />
      )}
      {doubtsOf(items, nameOf).map((doubt) => (
        <StatusBadge key={doubt} status="warning" text={doubt} />
      ))}
      {items.length === 0 ? (
        <p className="ui-muted">No virtual machines have to be moved or saved.</p>
      ) : (
        // On a phone the table scrolls, and the dialog may have nothing else that the keyboard can reach.
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        <div role="group" aria-label="Virtual machines" tabIndex={0}>
          <PlainTable
            title={`Virtual machines running on ${host.name}`}
            rows={items}
            columns={columns}
            rowId={({ vm }) => vm}
          />
        </div>
      )}
    </div>
  );
}

const doubtsOf = (items: readonly Departure[], nameOf: NameOf): string[] => [
  ...new Set(
    items.flatMap(({ doubt, to, isTargetAwaited }) => [
      ...(doubt ? [doubt] : []),
      ...(to && isTargetAwaited
        ? [`${nameOf(to)} cannot take virtual machines now. This forecast expects it back in time.`]
        : []),
    ]),
  ),
];

function Course({ how, to, why, afterMs, gapMs }: Departure) {
  const nameOf = useNameOf();
  const migration = to && `${how === 'live' ? 'Live' : 'Quick'} migration to ${nameOf(to)}`;
  if (why === null && how === 'save') return 'State is saved';
  if (why === null) return migration ?? 'Skipped: another operation moves it elsewhere or saves it';
  const text =
    gapMs === null
      ? `${to !== null ? 'Fails' : afterMs === null ? 'Stays' : 'Skipped'}: ${why}`
      : `${migration} instead of the chosen node. The job reports that as not moved.`;
  return <StatusBadge status="warning" text={text} />;
}

function Downtime({ vm, how, why, gapMs }: Departure) {
  const record = useEntity('vms', vm);
  if (how === 'save') return why === null ? 'Until it is started again' : '';
  if (gapMs === null) return '';
  return record && !isServing(record) ? 'Already unavailable' : formatDuration(gapMs);
}

/** A shorter wait between two migrations gets no phase. */
const NOTICED_WAIT_MS = 2 * SECOND;

/**
 * Returns the phases of the job. Migrations take turns, and may overlap or wait. The saves then run in parallel, so
 * they are one phase.
 */
const phasesOf = (items: readonly Departure[], nameOf: NameOf): Phase[] => {
  const inOrder = items.toSorted((a, b) => (a.afterMs ?? 0) - (b.afterMs ?? 0));
  const isAnySaved = items.some(({ how, why }) => how === 'save' && why === null);
  return inOrder
    .filter(({ how }, i) => how !== 'save' || inOrder[i + 1]?.how !== 'save')
    .flatMap(({ vm, how, afterMs, ms: ownMs }, i, turns): Phase[] => {
      const ms = (afterMs ?? 0) - (turns[i - 1]?.afterMs ?? 0);
      if (how === 'save') return [{ label: isAnySaved ? 'Save memory' : 'Waiting', ms }];
      if (ownMs === null) return [{ label: 'Waiting', ms }];
      const waitMs = ms - ownMs < NOTICED_WAIT_MS ? 0 : ms - ownMs;
      return [
        { label: 'Waiting', ms: waitMs },
        { label: nameOf(vm), ms: ms - waitMs, length: formatDuration(ownMs) },
      ];
    });
};
