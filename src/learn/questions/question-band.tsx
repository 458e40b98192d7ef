/** A band that shows the open datacenter's question, with its answer and the change that helps. */
import { CHANGES } from '../../simulation/domain/replay/changes.ts';
import type { CompareRequest } from '../../simulation/domain/replay/comparison.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { Button } from '../../console/ui/controls/button.tsx';
import { useIsColumn } from '../../console/ui/layout/column.ts';
import { ToolButton } from '../../console/ui/controls/tool-button.tsx';
import type { Question } from './questions.ts';
import './questions.css';

type QuestionBandProps = {
  question: Question;
  onCompare: (request: CompareRequest) => void;
  onRehearse: () => void;
  onMore: () => void;
  onHide: () => void;
};

export function QuestionBand({ question, onCompare, onRehearse, onMore, onHide }: QuestionBandProps) {
  const { title, answer, remedy, change, minutes } = question;
  // On a phone, the buttons are shortened, because each row of them takes space from the picture.
  const isColumn = useIsColumn();
  return (
    <section className="question-band" aria-label="Question">
      <div>
        <h2>{title}</h2>
        <p>
          {answer} <strong>{remedy}</strong>
        </p>
      </div>
      <div className="question-buttons">
        {change ? (
          <Button look="primary" onClick={() => onCompare({ change, until: minutes * MINUTE })}>
            Try: {CHANGES[change.kind].label}
          </Button>
        ) : (
          <Button look="primary" onClick={onRehearse}>
            Rehearse the upgrade…
          </Button>
        )}
        <Button onClick={onMore}>{isColumn ? 'More…' : 'More in Learn…'}</Button>
        {!isColumn && <Button onClick={onHide}>Hide answer</Button>}
      </div>
      {isColumn && (
        <ToolButton iconOnly action={{ id: 'hide', label: 'Hide answer', icon: 'close', run: onHide }} />
      )}
    </section>
  );
}
