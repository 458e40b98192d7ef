/** The row under the faults: the target of the selected one, its forecast, and the details on request. */
import { useLayoutEffect, useState, type SubmitEvent } from 'react';
import { useFaultForecast, type ForecastQuery } from '../../../api-hooks/forecasts.ts';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import { useReadOnly } from '../../../store/selectors/rows.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { StatusShape } from '../../../ui/controls/status-badge.tsx';
import { useChoice } from '../../../ui/input/use-choice.ts';
import type { Notice } from '../../../ui/layout/notices.tsx';
import { useVerdict } from '../../../ui/menus/checked.ts';
import { briefForecast } from '../../../view-models/forecasts/brief-forecast.ts';
import { useNameOf } from '../../../store/hooks.tsx';
import { ActionForecastNote } from '../action-forecast-note.tsx';
import { About } from '../action-form.tsx';
import { faultQuery } from '../applicable-faults.ts';
import { Field, ProblemText } from '../field.tsx';
import { forecastQuery, hasForecast } from '../forecast-query.ts';
import { WHOLE_FORM_KEY } from '../read-form.ts';
import { RequestPreview } from '../request-preview.tsx';
import { fieldKeyOf, type FormValues } from '../start-values.ts';
import { useFormState } from '../use-form-state.ts';
import { useOptions } from '../use-options.ts';
import { targetKindOf, type FaultForm } from './fault-list.ts';

const SEARCH_ABOVE = 12;

type FaultTargetProps = {
  /** The id of the form, for the button that submits it. */
  id: string;
  form: FaultForm;
  /** The fields that the search has filled in. */
  prefilled: FormValues;
  proposed: ReadonlyMap<string, string>;
  /** The object that the dialog was opened on. It stays selected even if the fault cannot hit it. */
  on: string | null;
  /** Shown if the fault has no forecast. */
  otherwise: string;
  onLabel: (label: string) => void;
  onDone: (notice: Notice) => void;
};

/** Replaces a proposed target that the engine would refuse by the first one that it accepts. */
const useTargets = ({ form, proposed, on }: FaultTargetProps): ReadonlyMap<string, string> => {
  const kind = targetKindOf(form) ?? '';
  const refused = useVerdict(faultQuery(form))?.refused;
  const all = [proposed.get(kind) ?? [], useOptions(kind).map(({ id }) => id)].flat();
  const withheld = new Set(refused);
  const best = all.find((id) => id === on || !withheld.has(id)) ?? all.at(0);
  const target = useChoice(refused && best !== undefined ? best : null)[0] ?? best;
  return target === undefined ? proposed : new Map([...proposed, [kind, target]]);
};

/** A fault that hits several hosts begins with one. */
const withFirstEntry = ({ form, prefilled, proposed }: FaultTargetProps): FormValues => {
  const [field, host] = [form.fields.at(0), proposed.get('host')];
  return field?.shape.is === 'list' && host ? { [fieldKeyOf(field)]: [host], ...prefilled } : prefilled;
};

export function FaultTarget(props: FaultTargetProps) {
  const { id, form, otherwise, onLabel, onDone } = props;
  const chosen = useTargets(props);
  const state = useFormState({ form, chosen, prefilled: withFirstEntry(props), onDone });
  const { fields, values, problems, label, obstacle } = state;
  const [showsDetails, setShowsDetails] = useState(false);
  const readOnly = useReadOnly();
  useLayoutEffect(() => onLabel(label), [label, onLabel]);
  const query =
    hasForecast(form) || form.fault === 'nodePowerLoss' ? forecastQuery(form, state.read()) : null;
  const blocker =
    (readOnly && `This window is read-only: ${readOnly}`) ??
    (obstacle && `This is not possible now. ${obstacle}`);
  const onSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    state.submit(false);
  };
  return (
    <form id={id} className="break-form" aria-label={form.title} noValidate onSubmit={onSubmit}>
      <div className="break-target">
        {fields.map((field) => (
          <Field
            key={fieldKeyOf(field)}
            field={field}
            searchAbove={SEARCH_ABOVE}
            refused={state.refusedIn(field)}
            value={values[fieldKeyOf(field)] ?? ''}
            problem={problems[fieldKeyOf(field)]}
            onChange={(value) => state.change(field, value)}
          />
        ))}
        <div className="break-outcome">
          <section aria-label="Outcome" aria-live="polite">
            {!blocker && query ? (
              <Forecast query={query} otherwise={otherwise} />
            ) : (
              <p>{blocker ?? otherwise}</p>
            )}
          </section>
          <Button aria-expanded={showsDetails} onClick={() => setShowsDetails(!showsDetails)}>
            Details
          </Button>
        </div>
      </div>
      {problems[WHOLE_FORM_KEY] && <ProblemText problem={problems[WHOLE_FORM_KEY]} />}
      {showsDetails && (
        <div className="orders-form" ref={reveal}>
          <About form={form} />
          {hasForecast(form) && <ActionForecastNote query={query} />}
        </div>
      )}
      <ViewScript orders={null}>
        <RequestPreview form={form} read={state.read()} />
      </ViewScript>
    </form>
  );
}

/** The details open below the pictures, out of sight. */
const reveal = (element: HTMLElement | null) => element?.scrollIntoView?.({ block: 'start' });

function Forecast({ query, otherwise }: { query: ForecastQuery; otherwise: string }) {
  const nameOf = useNameOf();
  const { forecast, isBeingReplaced } = useFaultForecast(query);
  if (forecast === undefined)
    return (
      <p className="ui-muted" aria-busy>
        Calculating the forecast…
      </p>
    );
  if (forecast === null) return <p>{otherwise}</p>;
  const { text, wait, warning } = briefForecast(forecast, nameOf);
  return (
    <p aria-busy={isBeingReplaced}>
      {warning && <StatusShape status="warning" title="Warnings under Details" />}
      <span>{text}</span>
      {wait && (
        <span>
          {' People wait about '}
          <strong>{wait}</strong>.
        </span>
      )}
    </p>
  );
}
