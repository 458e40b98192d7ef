/** The form of one command or fault: what it does, its fields, and each problem beside the field that it concerns. */
import { useEffect, useLayoutEffect, useRef, type SubmitEvent } from 'react';
import { withDefaults, type ActionForm } from '../../api-hooks/action-forms.ts';
import { ViewScript } from '../../api-hooks/view-script.tsx';
import type { ScriptAction } from '../../../api/client/script-action.ts';
import { FAULT_CATALOGUE } from '../../../simulation/domain/faults.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { Button } from '../../ui/controls/button.tsx';
import type { Notice } from '../../ui/layout/notices.tsx';
import { ActionForecastNote } from './action-forecast-note.tsx';
import { BackupForecastNote } from './backup-forecast-note.tsx';
import { CheckpointLosses } from './checkpoint-losses.tsx';
import { Field, ProblemText } from './field.tsx';
import { NewerConfiguration } from './newer-configuration.tsx';
import { WHOLE_FORM_KEY, type FormReadResult } from './read-form.ts';
import { ReplicaLosses } from '../../api-hooks/replica-losses.tsx';
import { RequestPreview } from './request-preview.tsx';
import { fieldKeyOf, type FormValues } from './start-values.ts';
import { forecastQuery, hasForecast } from './forecast-query.ts';
import { useFormState } from './use-form-state.ts';
import { ResyncLosses } from './resync-losses.tsx';
import { CopyThreats } from '../../api-hooks/copy-threats.tsx';
import { ACTIONS } from '../../../simulation/domain/actions.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import { SetupPreparations } from './setup-preparations.tsx';

type ActionFormProps = {
  form: ActionForm;
  /** The id of the preselected object, by kind of object. */
  chosen: ReadonlyMap<string, string>;
  /** Fields that the search has filled in. */
  prefilled?: FormValues;
  /** Receives the label for the submit button, which names the selected objects. */
  onLabel?: (label: string) => void;
  /** Called when the request was accepted, with the result and whether the user wants to inject another fault. */
  onDone: (notice: Notice, another: boolean) => void;
  /** The id of the form, for the buttons that submit it from outside. */
  id: string;
};

/**
 * Returns a ref for the form and moves the focus: to the first empty control, or else the first control. After a
 * refusal, it goes to the first invalid control. If the search prefilled the form and no control is empty, the submit
 * button gets the focus, so that a second Enter confirms.
 */
const useFocusWhereNeeded = (refusals: number, isPrefilled: boolean) => {
  const element = useRef<HTMLFormElement>(null);
  useEffect(() => {
    const wanted = refusals > 0 ? '[aria-invalid="true"]' : 'select, input:not([type="search"]), textarea';
    const controls = [...(element.current?.querySelectorAll<HTMLInputElement>(wanted) ?? [])];
    const open = refusals > 0 ? undefined : controls.find(({ value }) => value === '');
    const control = open ?? (isPrefilled && refusals === 0 ? undefined : controls.at(0));
    (
      control ?? document.querySelector<HTMLElement>(`[type="submit"][form="${element.current?.id}"]`)
    )?.focus();
  }, [refusals, isPrefilled]);
  return element;
};

const hostIn = ({ fields }: ActionForm, values: FormValues): string => {
  const field = fields.find(({ path }) => path[0] === 'host');
  return field === undefined ? '' : String(values[fieldKeyOf(field)] ?? '');
};

export function ActionFormBody({ id, form, onLabel, ...props }: ActionFormProps) {
  const { fields, values, problems, refusals, label, refusedIn, obstacle, change, submit, read } =
    useFormState({
      form,
      ...props,
    });
  useLayoutEffect(() => onLabel?.(label), [label, onLabel]);
  const element = useFocusWhereNeeded(
    refusals,
    form.present === null && Object.keys(props.prefilled ?? {}).length > 0,
  );
  const onSubmit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    submit((event.nativeEvent as { submitter?: HTMLElement }).submitter?.dataset.then === 'another');
  };
  return (
    <form
      ref={element}
      id={id}
      className="orders-form"
      aria-label={form.title}
      noValidate
      onSubmit={onSubmit}
    >
      <About form={form} />
      {form.operation === 'forceQuorum' && <NewerConfiguration host={hostIn(form, values)} />}
      {problems[WHOLE_FORM_KEY] && <ProblemText problem={problems[WHOLE_FORM_KEY]} />}
      {form.fields.length === 0 && <p className="orders-hint">This action has no options.</p>}
      {fields.map((field) => (
        <Field
          key={fieldKeyOf(field)}
          field={field}
          refused={refusedIn(field)}
          value={values[fieldKeyOf(field)] ?? ''}
          problem={problems[fieldKeyOf(field)]}
          onChange={(value) => change(field, value)}
        />
      ))}
      {hasForecast(form) && Object.keys(problems).length === 0 && (
        <ActionForecastNote query={forecastQuery(form, read())} />
      )}
      {!hasForecast(form) && obstacle && Object.keys(problems).length === 0 && (
        <p className="orders-note">This is not possible now. {obstacle}</p>
      )}
      {form.operation === 'upgradeHost' && (
        <SetupPreparations host={hostIn(form, values) as HostId} refused={obstacle} />
      )}
      <BackupForecastNote form={form} read={read()} />
      <FormThreats form={form} read={read()} />
      <ReplicaLosses action={form.operation} vms={[values['params.vm']]} />
      {form.operation === 'restoreCheckpoint' && (
        <CheckpointLosses vm={values['params.vm']} name={values['body.checkpoint']} />
      )}
      {form.operation === 'resyncReplication' && <ResyncLosses array={values['params.array']} />}
      <ViewScript orders={hasScript(form) ? () => scriptActions(form, read()) : null}>
        <RequestPreview form={form} read={read()} />
      </ViewScript>
    </form>
  );
}

/** The room in em for title, summary and buttons, for each field, and for the forecast or note that the engine adds. */
const ROOM = { frame: 13, field: 5.5, forecast: 16, note: 5 };

/** Returns the height of the form's dialog. It is known before the settings, choices and forecasts have arrived. */
export const heightOfForm = (form: ActionForm): number =>
  ROOM.frame +
  ROOM.field * form.fields.length +
  (hasForecast(form) || form.operation === 'upgradeHost' ? ROOM.forecast : ROOM.note);

function FormThreats({ form: { operation, fault }, read }: { form: ActionForm; read: FormReadResult }) {
  if (!read.ok || fault !== null || !(operation in ACTIONS)) return null;
  const fields = { ...(read.parts.params as object), ...(read.parts.body as object) };
  return <CopyThreats action={{ name: operation, fields }} />;
}

/**
 * The submit buttons, which sit in the dialog's button row outside the form. The main button names the action and its
 * object, so that the user need not read the title to know what a click does.
 */
export function ActionFormButtons({ form, id, label }: { form: ActionForm; id: string; label: string }) {
  const disabled = useReadOnly() !== undefined;
  return (
    <>
      {form.fault !== null && (
        // Not a submit button: Enter in a field presses the first submit button, which must be the main one.
        <Button
          form={id}
          disabled={disabled}
          onClick={({ currentTarget }) => submitFrom(currentTarget)}
          data-then="another"
        >
          Inject and add another
        </Button>
      )}
      <Button submit form={id} look={form.fault === null ? 'primary' : 'danger'} disabled={disabled}>
        {label}
      </Button>
    </>
  );
}

const submitFrom = (submitter: HTMLButtonElement) =>
  submitter.form?.dispatchEvent(
    new window.SubmitEvent('submit', { bubbles: true, cancelable: true, submitter }),
  );

/** The API tags of commands that control the lab. They take effect immediately, even while the clock is paused. */
const NOT_IN_THE_DATACENTER: ReadonlySet<string> = new Set(['Time', 'Datacenter']);

/**
 * Whether Windows has commands for the form. Faults, the clock and opening a datacenter exist only in the lab, so their
 * script is the API request alone.
 */
const hasScript = ({ fault, tag }: ActionForm): boolean =>
  fault === null && tag !== 'Faults' && !NOT_IN_THE_DATACENTER.has(tag);

/**
 * Returns the form's action for View Script, or null if the form is invalid. The contract's defaults are filled in,
 * because a script needs every value that a request can leave out.
 */
const scriptActions = (form: ActionForm, read: FormReadResult): ScriptAction[] | null => {
  if (!read.ok) return null;
  const { params, body } = withDefaults(form, read.parts) as Record<'params' | 'body', object>;
  // The contract has validated the arguments. The cast is needed because the action's name is known only at run time.
  return [{ name: form.operation, args: { ...params, ...body } } as ScriptAction];
};

/** Warnings for commands that cannot be undone or may do more harm than expected. */
const WARNINGS: Partial<Record<ActionForm['operation'], string>> = {
  forceQuorum:
    'This node starts the cluster even without a majority. If other nodes are still running the cluster, both sides may start the same virtual machines, and the changes of one side will be lost. Make sure that every other node is down, and start them only after this node is up.',
  evictNode:
    'The node leaves the cluster permanently. Its services and applications move to other nodes, and its vote no longer counts toward quorum. For maintenance, pause the node instead.',
};

export function About({ form }: { form: ActionForm }) {
  const readOnly = useReadOnly();
  const paused = useDatacenter((state) => state.transport.mode === 'paused');
  const heal = form.fault === null ? undefined : FAULT_CATALOGUE[form.fault].heal;
  return (
    <>
      {form.summary !== '' && <p>{form.summary}</p>}
      {form.fault === null && WARNINGS[form.operation] && (
        <p className="orders-note">{WARNINGS[form.operation]}</p>
      )}
      {heal !== undefined && (
        <p className="orders-hint">
          {heal === null
            ? 'This fault occurs once. There is no fault to heal afterward, only what it has caused.'
            : `To heal this fault: ${heal}.`}
        </p>
      )}
      {readOnly !== undefined && <p role="status">This window is read-only: {readOnly}</p>}
      {paused && !NOT_IN_THE_DATACENTER.has(form.tag) && (
        <p className="orders-hint">
          The simulation is paused. To see the effect, resume it afterward (Ctrl+Space).
        </p>
      )}
    </>
  );
}
