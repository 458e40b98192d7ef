/** What becomes of each machine of a host that is emptied: as the datacenter itself would do it. */
import { useDepartures, type Departure } from '../../client/queries.ts';
import type { NameOf } from '../../domain/outages/fact-text.ts';
import { spanText, type Span } from '../../domain/forecast.ts';
import type { DepartureChoice } from '../../domain/hosts/maintenance.ts';
import type { HostRow } from '../../store/host-rows.ts';
import { leavingFrom } from '../../store/leaving.ts';
import { useDatacenter, useNameOf } from '../../store/hooks.tsx';
import { EmptyState } from '../../ui/empty-state.tsx';
import { formatDuration } from '../../format/format.ts';
import { Outlook } from '../../ui/outlook.tsx';
import { PhaseBar, type Phase } from '../../ui/phase-bar.tsx';
import { PlainTable, type TableColumn } from '../../ui/plain-table.tsx';
import { Stars } from '../../ui/stars.tsx';
import { StatusBadge } from '../../ui/status-badge.tsx';
import './hosts.css';

/** What becomes of each machine, and how long the host takes to be empty; undefined: not known, or not all can leave. */
export const useEmptying = (host: HostRow, choice: DepartureChoice) => {
  const { data, error } = useDepartures(host.id, choice, useDatacenter(leavingFrom(host.id)));
  const failure = data?.failure ?? null;
  return {
    items: data?.items,
    error,
    failure,
    isNeededForQuorum: data?.isNeededForQuorum === true,
    forecast: data && failure === null ? forecastOf(data.items) : undefined,
  };
};

const isStaying = ({ how, afterMs }: Departure): boolean => how !== 'save' && afterMs === null;

const forecastOf = (items: readonly Departure[]): Span | undefined => {
  if (items.length === 0 || items.some(isStaying)) return undefined;
  const last = items.reduce((one, other) => ((other.afterMs ?? 0) > (one.afterMs ?? 0) ? other : one));
  if (last.afterMs === null) return undefined;
  const { leastMs = last.afterMs, mostMs = last.afterMs } = last.afterRange ?? {};
  return { ms: last.afterMs, leastMs, mostMs };
};

type DepartureTableProps = {
  host: HostRow;
  emptying: ReturnType<typeof useEmptying>;
  /** Follows "will", for when all have left: `be in maintenance mode`. */
  afterwards: string;
  /** What it is if not all can leave. */
  otherwise: string;
};

export function DepartureTable({ host, emptying, afterwards, otherwise }: DepartureTableProps) {
  const nameOf = useNameOf();
  const { items, error, failure, forecast, isNeededForQuorum } = emptying;
  if (error?.type === '/problems/hidden') return <p className="ui-muted">{error.detail}</p>;
  if (error) return <EmptyState title="The forecast could not be loaded">{error.detail}</EmptyState>;
  if (!items) return <EmptyState title="Calculating the forecast…" />;
  const columns: TableColumn<Departure>[] = [
    { title: 'Virtual machine', cell: ({ vm }) => nameOf(vm) },
    {
      title: 'What happens',
      cell: ({ how, to, why, afterMs }) => {
        const isStill = to === null && afterMs === null;
        if (why !== null)
          return <StatusBadge status="warning" text={`${isStill ? 'Stays' : 'Fails'}: ${why}`} />;
        if (how === 'save') return 'State is saved';
        const way = how === 'live' ? 'Live migration' : 'Quick migration';
        return to === null ? 'Moves with another migration, not with this job' : `${way} to ${nameOf(to)}`;
      },
    },
    { title: 'Rating', cell: ({ stars }) => stars !== undefined && <Stars count={stars} /> },
    { title: 'Duration', numeric: true, cell: ({ ms }) => (ms === null ? '' : formatDuration(ms)) },
    { title: 'Downtime', numeric: true, cell: awayText },
  ];
  return (
    <div className="hosts-stack" role="status">
      {failure !== null ? (
        <StatusBadge
          status="warning"
          text={`This job will fail, and report that ${failure}. ${host.name} ${otherwise}.`}
        />
      ) : (
        forecast && (
          <div className="hosts-forecast">
            <Outlook>
              {host.name} will {afterwards} after <strong>{spanText(forecast, formatDuration)}</strong>.
            </Outlook>
            <PhaseBar label="Course of the job" phases={turnsOf(items, nameOf)} />
            {forecast.leastMs < forecast.mostMs && (
              <p className="ui-muted">Nine times out of ten, the actual time is within this range.</p>
            )}
          </div>
        )
      )}
      {isNeededForQuorum && host.cluster !== null && (
        <StatusBadge
          status="warning"
          text={`${nameOf(host.cluster)} needs ${host.name} for quorum now, and would stop without it.`}
        />
      )}
      {doubtsOf(items, nameOf).map((doubt) => (
        <StatusBadge key={doubt} status="warning" text={doubt} />
      ))}
      <PlainTable
        title={`Virtual machines running on ${host.name}`}
        rows={items}
        columns={columns}
        rowId={({ vm }) => vm}
        emptyText="No virtual machines have to be moved or saved."
      />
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

/** Migrations take turns. The saves follow at the same time, so they are one phase. */
const turnsOf = (items: readonly Departure[], nameOf: NameOf): Phase[] => {
  const inOrder = items.toSorted((a, b) => (a.afterMs ?? 0) - (b.afterMs ?? 0));
  return inOrder
    .filter(({ how }, i) => how !== 'save' || inOrder[i + 1]?.how !== 'save')
    .map(({ vm, how, afterMs }, i, turns) => ({
      label: how === 'save' ? 'Save memory' : nameOf(vm),
      ms: (afterMs ?? 0) - (turns[i - 1]?.afterMs ?? 0),
    }));
};

const awayText = ({ how, why, gapMs }: Departure): string => {
  if (why !== null) return '';
  if (how === 'save') return 'Until it is started again';
  return gapMs === null ? '' : formatDuration(gapMs);
};
