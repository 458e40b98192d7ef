/** The picture of a datacenter that is not open yet, under its forecast. An engine of its own gives all figures. */
import { useState, type ReactNode } from 'react';
import type { DatacenterForecast, DraftSubject } from '../../../simulation/domain/new-datacenter/forecast.ts';
import { applySideFrame } from '../../store/compare/comparison-player.ts';
import { useWhatIf, type StartWhatIf } from '../../store/compare/use-what-if.ts';
import { createDatacenterStore, type DatacenterStore } from '../../store/datacenter-store.ts';
import { DatacenterProvider, useDatacenter } from '../../store/hooks.tsx';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import {
  forecastText,
  forecastWarningText,
  type ForecastText,
} from '../../view-models/forecasts/datacenter-forecast-text.ts';
import './draft-preview.css';

export type DraftPicture = {
  /** Starts the worker that builds the draft. */
  start: StartWhatIf;
  /** Draws the datacenter of the enclosing store. */
  draw: (subject: DraftSubject | undefined) => ReactNode;
};

type PreviewProps = {
  /** The datacenter file. */
  text: string;
  picture: DraftPicture;
  /** The object that the picture marks, and whose host fails in the forecast. */
  subject?: DraftSubject | undefined;
  hidesPicture?: boolean;
  /** Stands in place of the forecast. */
  instead?: ForecastText | undefined;
  /** For the first page of New datacenter: a machine is off only if there was no room for it, and no disaster is played. */
  isOfForm?: boolean;
  children?: ReactNode;
};

const CALCULATING: ForecastText = { sentence: 'Calculating the forecast…', detail: '', isWarning: false };

export function DraftPreview({
  text,
  picture,
  subject,
  hidesPicture,
  instead,
  isOfForm = false,
  children,
}: PreviewProps) {
  // The last draft that could be built stays in sight until the next one is.
  const [drawn, setDrawn] = useState<{ text: string; store: DatacenterStore } | null>(null);
  const state = useWhatIf(picture.start, `${subject?.kind} ${subject?.name} ${text}`, async (whatIf) => {
    if (drawn?.text !== text) {
      const store = createDatacenterStore();
      applySideFrame(store, await whatIf.ask('draftFrame', { text }));
      setDrawn({ text, store });
    }
    return whatIf.ask('draftForecast', { text, subject, withDisasters: !isOfForm });
  });
  const known =
    'error' in state ? forecastWarningText('This datacenter cannot be built.', state.error.message) : instead;
  return (
    <section className="draft-preview" aria-label="Preview" aria-busy={'progress' in state}>
      <div role="status">
        {!known && drawn && 'value' in state ? (
          <DatacenterProvider store={drawn.store}>
            <Forecast forecast={state.value} isOfForm={isOfForm} />
          </DatacenterProvider>
        ) : (
          <Sentences {...(known ?? CALCULATING)} />
        )}
        {children}
      </div>
      {drawn && !('error' in state) && !hidesPicture && (
        <DatacenterProvider key={drawn.text} store={drawn.store}>
          {picture.draw(subject)}
        </DatacenterProvider>
      )}
    </section>
  );
}

type ForecastProps = { forecast: DatacenterForecast; isOfForm: boolean };

function Forecast({ forecast, isOfForm }: ForecastProps) {
  return (
    <Sentences
      {...forecastText(
        forecast,
        useDatacenter((state) => state),
        isOfForm,
      )}
    />
  );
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
