/** The dialogs before an exercise, and that of its notes and its record. */
import { useState } from 'react';
import '../../../console/features/report/report.css';
import { Button } from '../../../console/ui/controls/button.tsx';
import { printAsShown } from '../../../console/ui/export/export-data.ts';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { formatQuantity } from '../../../lib/format/format.ts';
import { strikeTitle } from '../../../simulation/domain/failures/strike.ts';
import type { Tabletop } from '../model/tabletop.ts';
import { PLANNED_MINUTES } from './facilitator.tsx';
import { Actions, Durations, NoteField, Preparation, StorageWarning } from './fields.tsx';
import { dateText, RecordPages } from './record.tsx';
import type { Room } from './room.ts';

const TITLE = 'Tabletop exercise';

export type Opening = {
  earlier: (Tabletop & { id: number })[];
  onContinue: (id: number) => void;
  onRemove: (id: number) => void;
  onStart: () => void;
};

type Closing = { onClose: () => void };

/** Everything is stored as it is typed, so the dialog must not take it for unsaved input. */
const asSaved = { onChange: (event: { stopPropagation: () => void }) => event.stopPropagation() };

export function ObstacleDialog({ problem, onClose }: Closing & { problem: string }) {
  return (
    <Dialog
      title={TITLE}
      description={problem}
      open
      onClose={onClose}
      buttons={<Button onClick={onClose}>Close</Button>}
    />
  );
}

export function OpeningDialog(props: Opening & Closing & Omit<Room, 'step'>) {
  const { tabletop, earlier, onContinue, onRemove, onStart, onClose } = props;
  const [deleting, setDeleting] = useState<number | null>(null);
  return (
    <Dialog
      title={TITLE}
      description={`${strikeTitle(tabletop.strike)}, at ${tabletop.name}. For about ${PLANNED_MINUTES} minutes, management and IT decide, and the stage shows what each decision costs. Nobody is scored.`}
      open
      needsAnswer
      onClose={onClose}
      buttons={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" onClick={onStart}>
            Start
          </Button>
        </>
      }
    >
      <div className="tabletop-fields" {...asSaved}>
        <Preparation {...props} />
        <p>
          A clicker’s Next starts. Keys 1 to 3 or a click choose an answer. W opens a second window for the
          projector, and keeps your script and notes in this one.
        </p>
        <StorageWarning {...props} />
        {earlier.length > 0 && (
          <ul className="tabletop-earlier" aria-label="Earlier exercises">
            {earlier.map(({ id, name, strike, heldAt, answers }) => (
              <li key={id}>
                <span>
                  {dateText(heldAt)}: {strikeTitle(strike)}, at {name},{' '}
                  {formatQuantity(Object.keys(answers).length, 'answer')}
                </span>
                <Button onClick={() => onContinue(id)}>Continue</Button>
                {id === deleting ? (
                  <Button look="danger" onClick={() => onRemove(id)}>
                    Delete with its notes
                  </Button>
                ) : (
                  <Button onClick={() => setDeleting(id)}>Delete…</Button>
                )}
              </li>
            ))}
          </ul>
        )}
      </div>
    </Dialog>
  );
}

export function RecordDialog({ onClose, ...room }: Room & Closing) {
  const { past, question } = room.step;
  return (
    <Dialog
      title={question ? 'Notes and actions' : 'Record of the exercise'}
      description={question ? undefined : 'A clicker’s Next prints, and Back closes.'}
      open
      wide
      onClose={onClose}
      buttons={
        <>
          <Button onClick={onClose}>Close</Button>
          {!question && (
            <Button look="primary" onClick={printAsShown}>
              Print
            </Button>
          )}
        </>
      }
    >
      <div className="tabletop-record" data-pages={!question || undefined}>
        <div className="tabletop-fields" {...asSaved}>
          <StorageWarning {...room} />
          {question && <Durations question={question} change={room.change} />}
          <Actions {...room} />
          {[...past, ...(question ? [question] : [])].map((scene) => (
            <NoteField key={scene.id} {...room} {...scene} />
          ))}
          <Preparation {...room} />
        </div>
        {!question && <RecordPages {...room} />}
      </div>
    </Dialog>
  );
}
