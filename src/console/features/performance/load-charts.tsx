/** The load of a virtual machine, a host or a LUN, from the last hour to the last year. */
import type { ReactNode } from 'react';
import { useLoadHistories } from '../../api-hooks/load.ts';
import {
  PERIOD_NAMES,
  type LoadHistory,
  type LoadSubject,
  type LoadPeriod,
} from '../../../simulation/domain/load/history.ts';
import { useDatacenter, useNameOf } from '../../store/hooks.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { Part } from '../../ui/loading/part.tsx';
import { useStored } from '../../ui/stored.ts';
import { ToolButton } from '../../ui/controls/tool-button.tsx';
import { ChartFrame } from './chart-card.tsx';
import type { ChartSpec } from './chart-specs.ts';
import { ChartTable } from './chart-table.tsx';
import { weightedAverageOf, loadSpecs, pointText, staysText } from './load-specs.ts';
import { SeriesChart } from './series-chart.tsx';
import { Swatch } from './swatch.tsx';
import { chartValueText } from './value-text.ts';
import './performance.css';

const LABELS: Record<LoadPeriod, string> = {
  hour: 'Hour',
  day: 'Day',
  week: 'Week',
  month: 'Month',
  year: 'Year',
};
const isPeriod = (value: unknown): value is LoadPeriod => PERIOD_NAMES.some((name) => name === value);

type LoadChartsProps = {
  of: LoadSubject;
  /** A second subject, drawn in the same charts so that both share one scale. */
  other: LoadSubject | undefined;
  tools: ReactNode;
  /** Additional charts that exist only for the period `hour`. */
  lastHour: ReactNode;
};

export function LoadCharts({ of, other, tools, lastHour }: LoadChartsProps) {
  const [period, setPeriod] = useStored<LoadPeriod>('failover-lab.load-period', 'hour', isPeriod);
  const { data: all, error } = useLoadHistories(other ? [of, other] : [of], period);
  const data = all?.[0].history;
  const beside = all?.slice(1).find((one) => one.of === other);
  return (
    <div className="performance-load">
      <div className="performance-tools">
        <div className="performance-periods" role="group" aria-label="Period of the charts">
          {PERIOD_NAMES.map((name) => (
            <ToolButton
              key={name}
              action={{ id: name, label: LABELS[name], checked: name === period, run: () => setPeriod(name) }}
            />
          ))}
        </div>
        {tools}
      </div>
      {data ? (
        <Cards of={of} history={data} period={data.period} beside={beside} />
      ) : (
        <EmptyState title={error ? 'The load could not be loaded' : 'Calculating the load…'}>
          {error?.detail}
        </EmptyState>
      )}
      {period === 'hour' && lastHour}
    </div>
  );
}

type Load = { of: LoadSubject; history: LoadHistory };
type CardsProps = Load & { period: LoadPeriod; beside: Load | undefined };

function Cards({ of, history, period, beside }: CardsProps) {
  const nameOf = useNameOf();
  const startsAt = useDatacenter(({ datacenter }) => datacenter!.startsAt);
  const timeText = (at: number) => pointText(startsAt, at, period);
  const exact = (at: number) => pointText(startsAt, at, period === 'hour' ? 'exact time' : 'exact date');
  const isAssumed = history.knownFrom > history.at[0];
  const why =
    history.knownFrom === 0
      ? 'when the simulation started'
      : 'which is as far back as the datacenter remembers';
  return (
    <>
      <div className="performance">
        {loadSpecs(
          history,
          beside && { names: [nameOf(of), nameOf(beside.of)], history: beside.history },
        ).map(({ spec, values }) => (
          <Part key={spec.id} name={`The chart "${spec.title}"`}>
            <LoadCard spec={spec} values={values} history={history} timeText={timeText} />
          </Part>
        ))}
      </div>
      <p className="ui-muted">
        {staysText(of, history.stays, nameOf, exact)}{' '}
        {beside && staysText(beside.of, beside.history.stays, nameOf, exact)}{' '}
        {isAssumed &&
          `The pale part before ${exact(history.knownFrom)}, ${why}, assumes that everything ran as it did then.`}
      </p>
    </>
  );
}

type LoadCardProps = {
  spec: ChartSpec;
  /** One array of values per line. */
  values: number[][];
  history: LoadHistory;
  timeText: (at: number) => string;
};

function LoadCard({ spec, values, history, timeText }: LoadCardProps) {
  const { at, to, knownFrom } = history;
  const rows = at.map((instant, i) => ({ at: instant, values: values.map((line) => line[i]) }));
  const drawn = [...rows, { at: to, values: values.map((line) => line.at(-1)!) }];
  return (
    <ChartFrame
      title={spec.title}
      chart={<SeriesChart spec={spec} rows={drawn} from={at[0]} to={to} long={{ timeText, knownFrom }} />}
      table={<ChartTable spec={spec} rows={rows.toReversed()} to={to} timeText={timeText} />}
    >
      {spec.lines.map((line, i) => (
        <li key={line.name}>
          {values.length > 1 && <Swatch line={line} look="lines" />}
          <span>
            {values.length > 1 ? `${line.name}, average` : 'Average'}:{' '}
            <strong>{chartValueText(spec.unit, weightedAverageOf(values[i], history))}</strong>, highest:{' '}
            <strong>{chartValueText(spec.unit, Math.max(...values[i]))}</strong>
          </span>
        </li>
      ))}
    </ChartFrame>
  );
}
