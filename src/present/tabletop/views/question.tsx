/** A question and the cards of its answers. They tell their consequences only once the room has chosen. */
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { cardOf } from '../model/consequences.ts';
import type { PlayedAnswer, RoomQuestion } from '../model/tabletop.ts';

/** `question` is null while time passes. `cursor` is the card that a clicker would choose. */
export type Asking = {
  question: RoomQuestion | null;
  choice: PlayedAnswer | null;
  cursor: number | null;
  choose: (index: number) => void;
};

export function QuestionCards({ question, choice, cursor, choose, currency }: Asking & { currency: string }) {
  if (!question) return <div />;
  const isRecorded = question.answers.every(({ inputs }) => !inputs);
  const hint = choice ? isRecorded && 'Recorded, not simulated' : 'Next points, the black button chooses';
  return (
    <section className="tabletop-question" aria-label="Question">
      <p className="tabletop-role">
        <Icon name="user" /> <span data-may-cut>{question.role}</span>
      </p>
      <h2>{question.question}</h2>
      {question.answers.map((answer, i) => {
        const { lines = [], price, unseen } = choice ? cardOf(answer, question, currency) : {};
        return (
          <button
            key={answer.id}
            type="button"
            aria-pressed={answer === choice}
            aria-keyshortcuts={String(i + 1)}
            data-pointed={i === cursor || undefined}
            onClick={() => choose(i)}
          >
            <i aria-hidden="true">{i + 1}</i>
            <span className="tabletop-answer">
              <b>{answer.label}</b> {price && <strong>{price}</strong>}
            </span>
            {[...lines, ...(unseen ? [unseen] : [])].map((line) => (
              <span key={line}> {line}</span>
            ))}
          </button>
        );
      })}
      {hint && <small>{hint}</small>}
    </section>
  );
}
