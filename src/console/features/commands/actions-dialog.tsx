/** The dialog that searches everything, and then shows the form or the forecast of the chosen action. */
import { useId, useState, type ReactNode } from 'react';
import type { CommandName } from '../../api-hooks/run-action.tsx';
import { actionForms } from '../../api-hooks/action-forms.ts';
import type { AnyId } from '../../../simulation/domain/ids.ts';
import { useConnect } from '../../store/window/connection.ts';
import { useOpeningState } from '../../store/hooks.tsx';
import type { Action } from '../../ui/menus/action.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { useNotify, type Notice } from '../../ui/layout/notices.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { ActionFormButtons, ActionFormBody, heightOfForm } from './action-form.tsx';
import { glossaryWordOf } from './glossary-word.ts';
import { relatedObjects, onlyOfTheirKind } from './related.ts';
import { allEntries, type SearchResult } from './search/entries.ts';
import type { HelpCallbacks } from './search/help.ts';
import { INITIAL_CURSOR } from './search/result-list.tsx';
import { SearchExample, SearchStep, type SearchState } from './search/search-step.tsx';
import { routeToObject } from './search/object-route.ts';
import { SubjectStep } from './search/subject-step.tsx';
import { useCanHit } from './applicable-faults.ts';
import { fieldKeyOf, type CurrentSettings } from './start-values.ts';
import { restartStep, stepFor, type ForecastRequest, type DialogStep } from './steps.ts';
import { useObjectExtras } from '../../components/picture/object-extras.tsx';
import './commands.css';

export type ActionsDialogProps = Pick<ViewProps, 'goTo'> & {
  /** The id of the object that the dialog was opened on, if any. */
  on: string | null;
  /** A command to open directly, skipping the search. */
  command?: CommandName;
  /** The target that the dialog of `command` begins with. */
  to?: string;
  /** The action and arguments of a job to restart. */
  again?: { name: string; fields: CurrentSettings };
  /** The actions of the window, in groups. */
  actions: readonly Action[];
  help?: HelpCallbacks;
  /** Renders the forecast dialog of another feature, which replaces this dialog. */
  forecast: (request: ForecastRequest) => ReactNode;
  onClose: () => void;
};

const NOTHING: ReadonlyMap<string, string> = new Map();

/** Whether a result injects or heals faults, which a drill does not allow. */
const isAboutFaults = ({ target }: SearchResult): boolean =>
  'form' in target && ['injectFault', 'healFault', 'healEverything'].includes(target.form.operation);

const useSteps = ({ on, command, to, again, actions, help, goTo, onClose }: ActionsDialogProps) => {
  const { tables, isRedacted } = useOpeningState();
  const onConnect = useConnect();
  const extras = useObjectExtras();
  const [forms] = useState(actionForms);
  // The entries and the related objects are computed when the dialog opens, so that they do not change while the user
  // is choosing.
  const [entries] = useState(() =>
    allEntries(tables, forms, [...(extras?.all() ?? []), ...actions]).filter(
      (entry) => !isRedacted || !isAboutFaults(entry),
    ),
  );
  const [related, setRelated] = useState(() => (on === null ? NOTHING : relatedObjects(tables, on)));
  const [state, onState] = useState<SearchState>({
    ...INITIAL_CURSOR,
    onlyRelated: on !== null,
  });
  const [step, setStep] = useState<DialogStep | null>(() => {
    if (again) return restartStep(forms, again.name, again.fields);
    const form = forms.find(({ id }) => id === command);
    return form ? stepFor({ form, values: to === undefined ? {} : { 'body.to': to } }, related) : null;
  });
  const isListing = step === null && state.query === '' && !isRedacted;
  const canHit = useCanHit(
    isListing ? forms.filter(({ fault }) => fault !== null) : [],
    state.onlyRelated ? related : undefined,
  );
  /** Navigates to the object, or lists its actions if no view shows it. */
  const show = (object: AnyId) => {
    const place = routeToObject(tables, object);
    if (place) {
      onClose();
      return goTo(...place);
    }
    setRelated(relatedObjects(tables, object));
    onState({ ...INITIAL_CURSOR, onlyRelated: true });
  };
  const onChoose = ({ id, target }: SearchResult) => {
    onState({ ...state, current: id });
    if ('object' in target) return show(target.object);
    if ('form' in target) return setStep(stepFor(target, related));
    if (target.action.disabled !== undefined) return;
    onClose();
    // Deferred until this dialog has restored the focus. It would otherwise take the focus from a dialog that the
    // action opens.
    setTimeout(() => target.action.run?.());
  };
  const [onlyOnes] = useState(() => onlyOfTheirKind(tables));
  const chosen = new Map([...onlyOnes, ...related]);
  const connect = isRedacted ? undefined : onConnect;
  return {
    step,
    setStep,
    chosen,
    search: { entries, canHit, related, help, connect, state, onState, onChoose },
  };
};

export function ActionsDialog(props: ActionsDialogProps) {
  const { command, forecast, onClose } = props;
  const id = useId();
  const notify = useNotify();
  const { step, setStep, chosen, search } = useSteps(props);
  const [notice, setNotice] = useState<Notice | null>(null);
  const [label, setLabel] = useState('');
  if (step?.kind === 'forecast') return forecast(step.request);

  const onDone = (notice: Notice, another: boolean) => {
    // An action without a job has already taken effect, and the console shows it.
    if (notice.text !== '') notify(notice);
    if (!another) return onClose();
    setNotice(notice);
    setStep(null);
  };
  return (
    <Dialog
      title={step?.form.title ?? 'Search'}
      topic={step?.form.fault ? 'Break something' : undefined}
      word={step ? glossaryWordOf(step.form) : undefined}
      open
      wide
      height={step?.kind === 'form' ? heightOfForm(step.form) : undefined}
      onClose={onClose}
      buttons={
        <>
          {!step && <SearchExample />}
          {step && !command && <Button onClick={() => setStep(null)}>Back</Button>}
          <Button onClick={onClose}>{step ? 'Cancel' : 'Close'}</Button>
          {step?.kind === 'subject' && (
            <Button onClick={() => setStep({ ...step, kind: 'form' })}>Skip the forecast</Button>
          )}
          {step?.kind === 'form' && <ActionFormButtons form={step.form} id={id} label={label} />}
        </>
      }
    >
      {step?.kind === 'form' && (
        <ActionFormBody
          id={id}
          form={step.form}
          prefilled={step.values}
          chosen={chosen}
          onLabel={setLabel}
          onDone={onDone}
        />
      )}
      {step?.kind === 'subject' && (
        <SubjectStep
          form={step.form}
          onChoose={(subject) =>
            setStep(stepFor({ ...step, values: { [fieldKeyOf(step.form.fields[0])]: subject } }, NOTHING))
          }
        />
      )}
      {!step && notice && (
        <p role="status">
          <strong>{notice.title}.</strong> Choose the next fault.
        </p>
      )}
      {!step && <SearchStep {...search} />}
    </Dialog>
  );
}
