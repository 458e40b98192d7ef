/** The facilitator's window: the script, what each answer does, and the notes. The room does not see it. */
import { cardOf } from '../model/consequences.ts';
import { DEPUTY_QUESTION } from '../model/scenes.ts';
import { Actions, Durations, NoteField, StorageWarning } from './fields.tsx';
import type { Room } from './room.ts';

export const PLANNED_MINUTES = 45;

const AT_THE_END =
  'Nobody is scored. Costs follow the working hours, so a wait that ends on a weekend costs less. Ask what surprised the room, and which decision belongs in the runbook. Give each action an owner and a date.';

export function Facilitator(room: Room) {
  const { past, question, upcoming, currency } = room.step;
  return (
    <div className="tabletop-fields tabletop-script">
      <h2>
        {question
          ? `${past.length + 1} of ${past.length + 1 + upcoming.length}: ${question.title}`
          : 'Result'}
      </h2>
      <small>
        {room.tabletop.minutesUsed} of {PLANNED_MINUTES} minutes used
      </small>
      <StorageWarning {...room} />
      <p>{question ? `${question.script} ${DEPUTY_QUESTION}` : AT_THE_END}</p>
      {question && (
        <>
          <ol aria-label="Consequences">
            {question.answers.map((answer) => {
              const { lines, price, unseen } = cardOf(answer, question, currency);
              const told = [...lines, price, unseen].filter(Boolean).join('. ') || 'Recorded';
              return (
                <li key={answer.id}>
                  <b>{answer.label}.</b> {told}.
                </li>
              );
            })}
          </ol>
          <Durations question={question} change={room.change} />
          <NoteField {...room} {...question} />
        </>
      )}
      <Actions {...room} />
    </div>
  );
}
