/** Adds or changes a service. A refusal appears at the field that it concerns. */
import { useId, useState } from 'react';
import { useCommand } from '../../api-hooks/commands.ts';
import type { ApiProblem } from '../../../api/client/problem.ts';
import { same } from '../../../lib/same.ts';
import { CLIENT_LABELS, CURVE_LABELS } from '../../../simulation/domain/services/setting-labels.ts';
import type { ServiceStatus } from '../../../simulation/domain/services/status.ts';
import { focusProblem } from '../../components/amount-field.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { FormProblem, FormRow } from '../../ui/controls/form-row.tsx';
import { DependencyRows } from './dependency-rows.tsx';
import {
  draftOf,
  serviceFieldOf,
  readServiceDraft,
  type ServiceDraft,
  type ServiceFieldProblems,
} from './draft.ts';
import { MachineChoice } from './machine-choice.tsx';

type ServiceDialogProps = {
  /** Null to add a service. */
  service: ServiceStatus | null;
  all: readonly ServiceStatus[];
  fromRoles: boolean;
  onDone: (name: string) => void;
  onClose: () => void;
};

const NUMBER_ROWS = [
  { field: 'users', label: 'Users', unit: 'at the peak of a working day' },
  {
    field: 'workLostPercent',
    label: 'Lost work',
    unit: '% of the work of its users, while it is unavailable',
  },
  { field: 'salesLostPercent', label: 'Lost sales', unit: '% of all sales' },
] as const;

const CHOICE_ROWS = [
  { field: 'curve', label: 'Use over the day', words: CURVE_LABELS },
  { field: 'client', label: 'Connection', words: CLIENT_LABELS },
] as const;

const FROM_ROLES =
  'So far, the services follow from the applications of the virtual machines, and their figures are our own assumptions. After your first change, new machines no longer join a service automatically.';

export function ServiceDialog({ service, all, fromRoles, onDone, onClose }: ServiceDialogProps) {
  const id = useId();
  const { mutateAsync, isPending } = useCommand();
  const [first] = useState(() => draftOf(service));
  const [draft, setDraft] = useState(first);
  const [problems, setProblems] = useState<ServiceFieldProblems & { other?: string }>({});
  const set = (change: Partial<ServiceDraft>) => {
    setDraft({ ...draft, ...change });
    setProblems(Object.fromEntries(Object.entries(problems).filter(([field]) => !(field in change))));
  };
  const submit = async (form: HTMLElement) => {
    const { settings, problems: found } = readServiceDraft(draft);
    setProblems(found);
    if (Object.keys(found).length > 0) return focusProblem(form);
    if (service && same(settings, readServiceDraft(first).settings)) return onClose();
    try {
      await mutateAsync(
        service
          ? { name: 'changeService', args: { service: service.name, ...settings } }
          : { name: 'addService', args: settings },
      );
      onDone(settings.name);
      onClose();
    } catch (problem) {
      const { field, message } = problem as ApiProblem;
      setProblems({ [serviceFieldOf(field) ?? 'other']: message });
      focusProblem(form);
    }
  };
  const title = service ? `Change ${service.name}` : 'Add service';
  return (
    <Dialog
      title={title}
      topic="Change service"
      description={fromRoles ? FROM_ROLES : undefined}
      open
      wide
      hasDraft={!same(draft, first)}
      onClose={onClose}
      buttons={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" submit form={id}>
            {title}
          </Button>
        </>
      }
    >
      <form
        id={id}
        className="services-form"
        onSubmit={(event) => {
          event.preventDefault();
          if (!isPending) void submit(event.currentTarget);
        }}
      >
        <FormRow label="Name" problem={problems.name}>
          {(control) => (
            <input {...control} value={draft.name} onChange={({ target }) => set({ name: target.value })} />
          )}
        </FormRow>
        <FormRow label="Runs on" problem={problems.machines}>
          {(control) => (
            <>
              <MachineChoice
                control={control}
                chosen={draft.machines}
                onChange={(machines) => set({ machines })}
              />
              <label className="services-check">
                <input
                  type="checkbox"
                  checked={!draft.split}
                  onChange={({ target }) => set({ split: !target.checked })}
                />
                Any of its machines can take over the users of the others
              </label>
            </>
          )}
        </FormRow>
        <FormRow
          label="Depends on"
          hint="Without a service that it needs, it is Degraded while it holds, and then Unavailable. Without one that it uses, it is Degraded."
          problem={problems.dependencies}
        >
          {(control) => (
            <DependencyRows
              control={control}
              others={all.map(({ name }) => name).filter((name) => name !== service?.name)}
              rows={draft.dependencies}
              onChange={(dependencies) => set({ dependencies })}
            />
          )}
        </FormRow>
        {NUMBER_ROWS.map(({ field, label, unit }) => (
          <FormRow key={field} label={label} problem={problems[field]}>
            {(control) => (
              <span className="ui-form-amount">
                <input
                  {...control}
                  inputMode="numeric"
                  value={draft[field]}
                  onChange={({ target }) => set({ [field]: target.value })}
                />{' '}
                {unit}
              </span>
            )}
          </FormRow>
        ))}
        {CHOICE_ROWS.map(({ field, label, words }) => (
          <FormRow key={field} label={label}>
            {(control) => (
              <select
                {...control}
                value={draft[field]}
                onChange={({ target }) => set({ [field]: target.value })}
              >
                {Object.entries(words).map(([value, text]) => (
                  <option key={value} value={value}>
                    {text}
                  </option>
                ))}
              </select>
            )}
          </FormRow>
        ))}
        {problems.other && <FormProblem>{problems.other}</FormProblem>}
      </form>
    </Dialog>
  );
}
