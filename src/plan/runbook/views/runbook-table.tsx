/** The steps of a runbook down the page, and time across it. Owners and phone numbers are typed in place. */
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { useIsColumn } from '../../../console/ui/layout/column.ts';
import type { OwnRunbook } from '../../../simulation/domain/failures/runbook.ts';
import type { RunbookStep } from '../model/runbook.ts';
import { spanText } from '../../../simulation/domain/targets/time-text.ts';
import { InPlaceField } from './in-place-field.tsx';
import { ownerEntry, ownerIn, phoneEntry, stepFinder } from './owner-entry.ts';
import { axisOf } from '../model/axis.ts';
import { AxisLabels, isLate, StepBar, stepResultOf } from './step-bar.tsx';
import type { EditRunbook } from './use-runbook-edits.ts';

type Editing = { own: OwnRunbook; edit: EditRunbook };

function Contact({ step, own, edit }: Editing & { step: RunbookStep }) {
  const isColumn = useIsColumn();
  if (step.own === null && step.role === null)
    return (
      <td colSpan={2} className="ui-muted">
        Automatic
      </td>
    );
  const find = stepFinder(own, step);
  return (
    <>
      <td>
        <InPlaceField
          label={`Owner: ${step.text}`}
          placeholder="Add owner"
          valueIn={(runbook) => ownerIn(runbook, find)?.name}
          {...{ own, edit }}
          entryOf={(name, now) => ownerEntry(now, find, name)}
        />
      </td>
      <td>
        <InPlaceField
          label={`Phone: ${step.text}`}
          placeholder={step.owner ? 'Add phone' : ''}
          type="tel"
          valueIn={(runbook) => ownerIn(runbook, find)?.phone}
          {...{ own, edit }}
          entryOf={(phone) => phoneEntry(find, phone)}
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

type Props = Editing & { steps: readonly RunbookStep[]; onChangeStep: (own: number) => void };

export function RunbookTable({ steps, own, edit, onChangeStep }: Props) {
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
          <tr key={`${step.text} ${steps.slice(0, index).filter(({ text }) => text === step.text).length}`}>
            <td>{index + 1}</td>
            <th scope="row">
              {step.own === null ? (
                step.text
              ) : (
                <button type="button" onClick={() => onChangeStep(step.own!)}>
                  {step.text} <Icon name="pencil" title="Change your own step" />
                </button>
              )}
              {step.detail && <small> {step.detail}</small>}
            </th>
            <Contact {...{ step, own, edit }} />
            <td>{isColumn ? <StepTimes step={step} /> : <StepBar step={step} axis={axis} />}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
