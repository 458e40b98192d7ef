/** What the facilitator types. Every change is stored at once. */
import { useState } from 'react';
import { newKey } from '../../../api/new-key.ts';
import { AmountField } from '../../../console/components/amount-field.tsx';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { readAmount, typedText } from '../../../simulation/domain/business-figures/typed-amount.ts';
import { RUNBOOK_LIMITS } from '../../../simulation/domain/failures/runbook.ts';
import { HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import { actionsOf } from '../model/ending.ts';
import { toldAfter, type RoomAction, type RoomQuestion, type SceneId } from '../model/tabletop.ts';
import type { Room } from './room.ts';
import './fields.css';

const MAX = { text: 500, name: 80, deadlineHours: 8_760, rentHours: 2_400 };

type HoursProps = {
  label: string;
  hours: number | null;
  max: number;
  hint?: string;
  onChange: (hours: number | null) => void;
};

/** What is no number yet stays in the field, and changes nothing. */
function HoursField({ label, hours, max, hint, onChange }: HoursProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const read = (text: string) =>
    text.trim() === '' ? null : readAmount(text, { unit: 'number', min: 0.1, max }, '');
  const problem = typed === null ? null : read(typed);
  return (
    <AmountField
      {...{ label, hint }}
      unit="hours"
      value={typed ?? (hours === null ? '' : typedText(Math.round(100 * hours) / 100))}
      problem={problem && 'problem' in problem ? problem.problem : undefined}
      onBlur={() => setTyped(null)}
      onChange={(text) => {
        const parsed = read(text);
        setTyped(text);
        if (!parsed || 'value' in parsed) onChange(parsed?.value ?? null);
      }}
    />
  );
}

export function Preparation({
  tabletop: { participants, deadlineHours, strike },
  change,
}: Pick<Room, 'tabletop' | 'change'>) {
  return (
    <div className="tabletop-fields">
      <label>
        Participants
        <textarea
          rows={2}
          maxLength={MAX.text}
          value={participants}
          onChange={({ target: { value } }) => change(() => ({ participants: value }))}
        />
      </label>
      <HoursField
        label={`Deadline to tell the ${toldAfter(strike)}`}
        hours={deadlineHours}
        max={MAX.deadlineHours}
        hint={`It counts from the alarm, and is no legal advice. ${toldAfter(strike) === 'regulator' ? 'The EU allows 72 hours. ' : ''}If it is empty, finding it out becomes an action.`}
        onChange={(hours) => change(() => ({ deadlineHours: hours }))}
      />
    </div>
  );
}

/** The suggested durations of the open scene. An empty field returns to the suggestion. */
export function Durations({ question, change }: Pick<Room, 'change'> & { question: RoomQuestion }) {
  const set = (id: string, hours: number | null) =>
    change(({ durations }) => {
      const { [id]: _, ...others } = durations;
      return {
        durations:
          hours === null ? others : { ...others, [id]: Math.round((hours * HOUR) / MINUTE) * MINUTE },
      };
    });
  return (
    <div className="amount-fields">
      {question.answers.map(
        ({ id, suggestedMs, keeps }, i) =>
          suggestedMs !== undefined && (
            <HoursField
              key={id}
              label={`Duration of answer ${i + 1}`}
              hours={suggestedMs / HOUR}
              max={keeps ? RUNBOOK_LIMITS.minutes / 60 : MAX.rentHours}
              onChange={(hours) => set(id, hours)}
            />
          ),
      )}
    </div>
  );
}

export function NoteField({
  id,
  title,
  tabletop,
  change,
}: Pick<Room, 'tabletop' | 'change'> & { id: SceneId; title: string }) {
  return (
    <label>
      Note on {title}
      <textarea
        rows={2}
        maxLength={MAX.text}
        value={tabletop.notes[id] ?? ''}
        onChange={({ target: { value } }) => change(({ notes }) => ({ notes: { ...notes, [id]: value } }))}
      />
    </label>
  );
}

export function Actions({ step, tabletop, change }: Room) {
  const put = (action: RoomAction) =>
    change(({ actions }) => {
      const at = actions.findIndex(({ id }) => id === action.id);
      return { actions: at < 0 ? [...actions, action] : actions.with(at, action) };
    });
  return (
    <fieldset className="tabletop-actions">
      <legend>Actions</legend>
      {actionsOf(step, tabletop).map((action, i) => {
        const field = (key: 'text' | 'owner' | 'date', label: string) => ({
          value: action[key],
          placeholder: label,
          'aria-label': key === 'text' ? `Action ${i + 1}` : `${label} of action ${i + 1}`,
          onChange: ({ target }: { target: HTMLInputElement }) => put({ ...action, [key]: target.value }),
        });
        return (
          <div key={action.id}>
            <input maxLength={MAX.text} {...field('text', 'What is to be done')} />
            <input maxLength={MAX.name} {...field('owner', 'Owner')} />
            <input type="date" {...field('date', 'Date')} />
            <Button aria-label={`Remove action ${i + 1}`} onClick={() => put({ ...action, isRemoved: true })}>
              Remove
            </Button>
          </div>
        );
      })}
      <LinkButton onClick={() => put({ id: newKey(), text: '', owner: '', date: '' })}>
        + Add an action
      </LinkButton>
    </fieldset>
  );
}

/** Says so if the exercise would not outlast the page. The stage covers the line in which a local file asks for consent. */
export function StorageWarning({ isStored, change }: Pick<Room, 'isStored' | 'change'>) {
  const writes = globalThis.heldWrites;
  const [state, setState] = useState(writes?.mustHold(true) ? 'held' : 'stored');
  if (!isStored || state === 'failed')
    return <FormProblem>This browser cannot store the exercise, so a reload would lose it.</FormProblem>;
  const onAgreed = () => {
    setState('stored');
    change(() => ({}));
  };
  return (
    state === 'held' && (
      <p>
        A reload would lose the exercise.{' '}
        <LinkButton onClick={() => void writes!.agree().then(onAgreed, () => setState('failed'))}>
          Store real names and amounts
        </LinkButton>
      </p>
    )
  );
}
