/** The steps of a runbook down the page, and time across it. Owners and phone numbers are typed in place. */
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { useIsColumn } from '../../../console/ui/layout/column.ts';
import { contactOf, withOwner, withPhone } from '../../../simulation/domain/runbook/edits.ts';
import type { OwnRunbook, StepRole } from '../../../simulation/domain/runbook/runbook.ts';
import type { RunbookStep } from '../model/runbook.ts';
import { spanText } from '../../../simulation/domain/targets/time-text.ts';
import { InPlaceField } from './in-place-field.tsx';
import { axisOf } from '../model/axis.ts';
import { AxisLabels, isLate, StepBar, stepResultOf } from './step-bar.tsx';
import type { EditRunbook } from './use-runbook-edits.ts';

const ROLE_NAMES: Record<StepRole, string> = {
  manager: 'Manager',
  administrator: 'Administrator',
  supplier: 'Supplier',
};

/** A number belongs to a person. A step without an owner gets its role as one. */
const withPhoneOf = (runbook: OwnRunbook, step: RunbookStep, phone: string): OwnRunbook => {
  const owner = contactOf(runbook, step)?.name;
  if (owner) return withPhone(runbook, owner, phone);
  const name = step.role ? ROLE_NAMES[step.role] : `Owner of own step ${step.own! + 1}`;
  return withPhone(withOwner(runbook, step, name), name, phone);
};

function Contact({ step, edit }: { step: RunbookStep; edit: EditRunbook }) {
  const isColumn = useIsColumn();
  if (step.own === null && step.role === null)
    return (
      <td colSpan={2} className="ui-muted">
        Automatic
      </td>
    );
  return (
    <>
      <td>
        <InPlaceField
          label={`Owner: ${step.text}`}
          placeholder="Add owner"
          value={step.owner ?? ''}
          onEnter={(name) => edit((runbook) => withOwner(runbook, step, name))}
        />
      </td>
      <td>
        <InPlaceField
          label={`Phone: ${step.text}`}
          placeholder={step.owner ? 'Add phone' : ''}
          type="tel"
          value={step.phone ?? ''}
          onEnter={(phone) => edit((runbook) => withPhoneOf(runbook, step, phone))}
        />
        {isColumn && step.phone && <a href={`tel:${step.phone.replaceAll(/[^\d+]/g, '')}`}>Call</a>}
      </td>
    </>
  );
}

function StepTimes({ step }: { step: RunbookStep }) {
  const { names, time } = stepResultOf(step);
  return (
    <span data-late={isLate(step) || undefined}>
      {step.fromMs === 0 ? 'At once' : `From ${spanText(step.fromMs)}`}
      {time && '; '}
      {names && <b>{names} back</b>} {time}
      {isLate(step) && ', too late'}
    </span>
  );
}

type Props = { steps: readonly RunbookStep[]; edit: EditRunbook; onChangeStep: (own: number) => void };

export function RunbookTable({ steps, edit, onChangeStep }: Props) {
  const isColumn = useIsColumn();
  const axis = axisOf(steps);
  return (
    <table className="runbook" aria-label="Runbook">
      <thead>
        <tr>
          <th scope="col">
            <span className="ui-visually-hidden">Number</span>
          </th>
          <th scope="col">Step</th>
          <th scope="col">Owner</th>
          <th scope="col">Phone</th>
          <th scope="col">{isColumn ? 'Time' : <AxisLabels axis={axis} />}</th>
        </tr>
      </thead>
      <tbody>
        {steps.map((step, index) => (
          <tr key={step.own ?? `${step.text} ${step.fromMs}`}>
            <td>{index + 1}</td>
            <th scope="row">
              {step.own === null ? (
                step.text
              ) : (
                <button type="button" onClick={() => onChangeStep(step.own!)}>
                  {step.text} <Icon name="pencil" title="Change your own step" />
                </button>
              )}
            </th>
            <Contact step={step} edit={edit} />
            <td>{isColumn ? <StepTimes step={step} /> : <StepBar step={step} axis={axis} />}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
