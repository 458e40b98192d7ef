/**
 * The dialog for a cell of the Cost table. It states the result, and plays the failure on the Map if the cell has one
 * to show.
 */
import type { ReactNode } from 'react';
import { FIGURES } from '../../../simulation/domain/business-figures/figures.ts';
import { lostWorkSentence, noWayBackText, overloadTimeText } from '../model/cell-text.ts';
import { roundedTimeText } from '../../../simulation/domain/targets/time-text.ts';
import type { DesignColumn } from '../model/recommend.ts';
import { hasNoWayBack, targetRowOf, type DesignCandidate, type FailureOutcome } from '../model/table.ts';
import { TARGET_ROW_LABELS } from '../../../simulation/domain/targets/targets.ts';
import type { RisksJob } from '../../risks/model/analysis.ts';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import type { ComparedDesigns } from './compared.ts';

/** `job` is the Risks job of the open datacenter. */
export type ShownFailure = NonNullable<FailureOutcome['shown']> & {
  job: RisksJob;
  design: DesignCandidate;
  result: ReactNode;
  onClose: () => void;
};

export type ChosenCell = Pick<ComparedDesigns, 'job' | 'money'> & {
  column: DesignColumn;
  outcome: FailureOutcome & { service?: string };
};

type CellDialogProps = ChosenCell & {
  draw: (shown: ShownFailure) => ReactNode;
  onAssumptions: () => void;
  onClose: () => void;
};

const resultText = (outcome: ChosenCell['outcome']): string => {
  const { downtimeMs, machines, note, service } = outcome;
  const cause = note ? ` (${note})` : '';
  if (downtimeMs === null) return `the result is unknown${cause}`;
  if (hasNoWayBack(outcome)) return `${noWayBackText(outcome)}, because ${outcome.cause}`;
  if (outcome.overload)
    return `the virtual machines restart, but overload the processors for ${overloadTimeText(outcome)}${cause}`;
  if (downtimeMs === 0)
    return `no ${service ? 'service with a target' : 'virtual machine'} goes down${cause}`;
  return `${service ?? formatQuantity(machines, 'virtual machine')} down for ${outcome.assumed.length > 0 ? 'about' : 'up to'} ${roundedTimeText(downtimeMs)}${cause}`;
};

export function CellDialog({ job, money, column, outcome, draw, onAssumptions, onClose }: CellDialogProps) {
  const { shown, assumed, keepsData, kind, excess } = outcome;
  const result = (
    <>
      <strong>
        {column.name}: {resultText(outcome)}.
      </strong>
      {excess && ` That leaves ${excess.text}.`}
      {keepsData && ' The array keeps its data.'}
      {outcome.lostWorkMs > 0 && ` ${lostWorkSentence(outcome)}`}
      {assumed.map((name) => ` ${FIGURES[name].label}: ${formatCount(money[name])}.`)}{' '}
      {assumed.length > 0 && <LinkButton onClick={onAssumptions}>Change the assumed times.</LinkButton>}
    </>
  );
  if (shown) return draw({ ...shown, job, design: column.design, result, onClose });
  return (
    <Dialog
      title={TARGET_ROW_LABELS[targetRowOf(kind)]}
      topic="Cost"
      open
      onClose={onClose}
      buttons={<Button onClick={onClose}>Back to Cost</Button>}
    >
      <p>{result}</p>
    </Dialog>
  );
}
