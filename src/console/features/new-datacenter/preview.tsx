/** The picture of the draft under its forecast, and the memory of its hosts. All figures are the engine's. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { formWarningsOf } from '../../../simulation/domain/new-datacenter/advice.ts';
import type { DatacenterForecast } from '../../../simulation/domain/new-datacenter/forecast.ts';
import type { FormValues } from '../../../simulation/domain/new-datacenter/values.ts';
import { formatMB } from '../../../lib/format/format.ts';
import type { DatacenterStore } from '../../store/datacenter-store.ts';
import { DatacenterProvider } from '../../store/hooks.tsx';
import { Bar } from '../../ui/controls/bar.tsx';
import { PlainTable } from '../../ui/controls/plain-table.tsx';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import {
  forecastText,
  forecastWarningText,
  type ForecastText,
} from '../../view-models/forecasts/datacenter-forecast-text.ts';
import type { DraftPreview } from './use-preview.ts';

const CALCULATING: ForecastText = { sentence: 'Calculating the forecast…', detail: '', isWarning: false };
const BARE: ForecastText = {
  sentence: 'You set up the hosts, the disks and the cluster.',
  detail: 'The Overview lists the steps.',
  isWarning: false,
};

type PreviewProps = DraftPreview & { values: FormValues | null; map: ReactNode };

export function Preview({ drawn, outlook, error, values, map }: PreviewProps) {
  const known = error
    ? forecastWarningText('This datacenter cannot be built.', error.message)
    : values?.bare && BARE;
  return (
    <section className="draft-preview" aria-label="Preview" aria-busy={!outlook && !error}>
      <div role="status">
        {!known && drawn && outlook ? (
          <Forecast store={drawn.store} outlook={outlook} isOfForm={values !== null} />
        ) : (
          <Sentences {...(known || CALCULATING)} />
        )}
        {values &&
          formWarningsOf(values).map((warning) => (
            <p key={warning} className="draft-warning">
              {warning}
            </p>
          ))}
      </div>
      {drawn && !error && (
        <DatacenterProvider key={drawn.text} store={drawn.store}>
          {map}
        </DatacenterProvider>
      )}
    </section>
  );
}

type ForecastProps = { store: DatacenterStore; outlook: DatacenterForecast; isOfForm: boolean };

function Forecast({ store, outlook, isOfForm }: ForecastProps) {
  return <Sentences {...forecastText(outlook, useStore(store), isOfForm)} />;
}

function Sentences({ sentence, detail, isWarning }: ForecastText) {
  return (
    <>
      <h3>
        {isWarning && <StatusShape status="warning" title="Warning" />}
        <span>{sentence}</span>
      </h3>
      <p className="ui-muted">{detail}</p>
    </>
  );
}

export function HostMemory({ outlook, error }: DraftPreview) {
  if (!outlook) return <p className="ui-muted">{error?.message ?? CALCULATING.sentence}</p>;
  return (
    <PlainTable
      title="Memory of the hosts"
      rows={outlook.memory}
      rowId={({ host }) => host}
      columns={[
        { title: 'Host', cell: ({ host }) => host },
        { title: 'Memory', cell: ({ usedMB, totalMB }) => <Bar fraction={usedMB / totalMB} /> },
        {
          title: 'In use',
          numeric: true,
          cell: ({ usedMB, totalMB }) => `${formatMB(usedMB)} of ${formatMB(totalMB)}`,
        },
      ]}
    />
  );
}
