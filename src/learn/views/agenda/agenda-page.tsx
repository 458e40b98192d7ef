/** The page beside the steps of an agenda, on which the learner hands in the results. */
import { useState, type ReactNode } from 'react';
import type { Agenda } from '../../model/agenda.ts';
import { learnerCode } from '../../model/result.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { ResultForm } from '../trainer/result-form.tsx';

type AgendaPageProps = {
  learner: Pick<Agenda, 'learner' | 'learnerId'>;
  /** The number of agenda items that this browser does not have. */
  missing: number;
  /** A learning platform has the results, so that no file is needed. */
  isReported: boolean;
  /** Where the results are kept, or why they are not. */
  notes: ReactNode;
  handIn: (learner: string) => Promise<boolean>;
  /** Null on a learning platform, which decides whose agenda this is. */
  ownership: { onChange: () => void; onRemove: () => void } | null;
};

export function AgendaPage({ learner, missing, isReported, notes, handIn, ownership }: AgendaPageProps) {
  const [isRemoving, setRemoving] = useState(false);
  return (
    <div className="trainer-stack trainer-wrap">
      {learner.learner !== undefined && (
        <p>
          You are working as <b>{learner.learner}</b>
          {learner.learnerId && <span className="ui-muted"> ({learnerCode(learner)})</span>}.{' '}
          {ownership && <LinkButton onClick={ownership.onChange}>I am someone else</LinkButton>}
        </p>
      )}
      {notes}
      <h3>{isReported ? 'If your trainer asks, hand in a file too' : 'At the end, hand in one file'}</h3>
      <p className="topic-answer">
        It has your finished lessons, and your first and best attempt at each drill.
      </p>
      {missing > 0 && (
        <FormProblem>
          This browser lacks {formatQuantity(missing, 'item')} of the agenda. Open your trainer’s link or file
          again. If that does not help, tell your trainer.
        </FormProblem>
      )}
      <ResultForm label="Hand in" learner={learner.learner} save={handIn} />
      {ownership && (
        <p>
          <LinkButton onClick={() => (isRemoving ? ownership.onRemove() : setRemoving(true))}>
            {isRemoving ? 'Remove the agenda and my attempts permanently' : 'Remove the agenda'}
          </LinkButton>
        </p>
      )}
    </div>
  );
}
