/** Asks whose work an agenda is, because classrooms share computers. */
import { useId, useState, type ReactNode } from 'react';
import type { Agenda, SavedAgenda } from '../../model/agenda.ts';
import { LONGEST_NAME } from '../../model/result.ts';
import { cleanLine, isReadable } from '../../../simulation/domain/names.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { DraftTextField } from '../trainer/fields.tsx';
import { localTime } from '../trainer/local-time.ts';
import { NAME_MISSING } from '../trainer/result-form.tsx';
import './agenda.css';

type LearnerDialogProps = {
  /** The agenda that a new learner begins. */
  agenda: Pick<Agenda, 'title' | 'items' | 'datacenter'>;
  begun: readonly SavedAgenda[];
  onContinue: (id: string) => void;
  onBegin: (name: string) => void;
  onClose: () => void;
  /** The alternative to choosing a learner. */
  otherButton: ReactNode;
  children?: ReactNode;
};

function Begun({ agenda, onContinue }: { agenda: SavedAgenda; onContinue: () => void }) {
  const { learner, title, begunAt } = agenda;
  const about = useId();
  return (
    <li>
      <Button aria-describedby={about} onClick={onContinue}>
        {learner === undefined ? 'Continue the earlier work' : `Continue as ${learner}`}
      </Button>
      <span id={about} className="ui-muted">
        {[title, begunAt && `begun ${localTime(begunAt)}`].filter(Boolean).join(', ')}
      </span>
    </li>
  );
}

export function LearnerDialog(props: LearnerDialogProps) {
  const { agenda, begun, onContinue, onBegin, onClose, otherButton, children } = props;
  const [name, setName] = useState('');
  const [isRefused, setRefused] = useState(false);
  return (
    <Dialog
      title={agenda.title ? `Agenda: ${agenda.title}` : 'Agenda'}
      open
      onClose={onClose}
      description={`Your trainer has chosen ${formatQuantity(agenda.items.length, 'item')} for you${agenda.datacenter ? `, on “${agenda.datacenter.name}”` : ''}. This browser keeps the work of each learner apart.`}
      buttons={otherButton}
    >
      <form
        className="trainer-stack"
        onSubmit={(event) => {
          event.preventDefault();
          if (isReadable(cleanLine(name))) onBegin(name);
          else setRefused(true);
        }}
      >
        <div className="trainer-save">
          <DraftTextField
            label={begun.length > 0 ? 'Your name, if you are new here' : 'Your name'}
            max={LONGEST_NAME}
            value={name}
            onChange={setName}
          />
          <Button submit look="primary">
            Begin the agenda
          </Button>
        </div>
        {isRefused && <FormProblem>{NAME_MISSING}</FormProblem>}
      </form>
      {begun.length > 0 && (
        <ul className="agenda-learners" aria-label="Learners at this computer">
          {begun
            .toSorted((a, b) => b.begunAt.localeCompare(a.begunAt))
            .map((one) => (
              <Begun key={one.id} agenda={one} onContinue={() => onContinue(one.id)} />
            ))}
        </ul>
      )}
      {children}
    </Dialog>
  );
}
