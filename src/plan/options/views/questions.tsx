/** The questions above the table, each answer with its effect. */
import { useEffect, useId, useRef, useState, type FormEvent } from 'react';
import { readTypedFigure } from '../../inventory-facts/views/read-figure.ts';
import { RENEWAL, type Answer } from '../../inventory-facts/model/fact.ts';
import type { FigureQuestion, OptionQuestion } from '../model/questions/inquiry.ts';
import { answeredFigureText } from '../model/questions/text.ts';
import { formatCount } from '../../../lib/format/format.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import type { Asking } from './use-asking.ts';
import './questions.css';

type AnswersProps<Question> = {
  question: Question;
  given: Answer | undefined;
  /** False while the effects are those from before an answer or another change. */
  showsEffects: boolean;
  /** Why no answer can be given now. The controls stay enabled, so that they keep the focus. */
  disabled: string | undefined;
  onAnswer: (value: Answer) => void;
};

function Options({ question, given, showsEffects, disabled, onAnswer }: AnswersProps<OptionQuestion>) {
  return (
    <div className="cost-answers" data-many={question.answers.length > 2 || undefined}>
      {question.answers.map(({ value, label, effect }) => (
        <button
          key={value}
          type="button"
          aria-pressed={value === given}
          aria-disabled={disabled !== undefined}
          title={disabled}
          onClick={() => value !== given && onAnswer(value)}
        >
          <b>{label}</b>{' '}
          {value === given ? <Icon name="check" /> : showsEffects && <span>{effect?.text}</span>}
        </button>
      ))}
    </div>
  );
}

type Draft = { text: string; problem?: string };

function Figure({
  question: { fact, tipping },
  given,
  showsEffects,
  disabled,
  onAnswer,
  drafts,
}: AnswersProps<FigureQuestion> & Pick<Asking, 'drafts'>) {
  const [draft, showDraft] = useState<Draft | null>(() =>
    drafts.has(fact.key) ? { text: drafts.get(fact.key)! } : null,
  );
  const setDraft = (next: Draft | null) => {
    if (next) drafts.set(fact.key, next.text);
    else drafts.delete(fact.key);
    showDraft(next);
  };
  const about = useId();
  const text = draft?.text ?? (given === undefined ? '' : formatCount(Number(given)));
  const isEmpty = text.trim() === '';
  const estimate =
    fact.key === RENEWAL
      ? fact.unit + formatCount(fact.suggestion)
      : answeredFigureText(fact, fact.suggestion);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const read = isEmpty ? { value: fact.suggestion } : readTypedFigure(text, fact);
    if ('problem' in read) return setDraft({ text, ...read });
    if (disabled !== undefined) return;
    setDraft(null);
    if (read.value !== given) onAnswer(read.value);
  };
  return (
    <form className="cost-figure" onSubmit={submit}>
      <input
        aria-label={fact.unit ? `${fact.label} (${fact.unit})` : fact.label}
        aria-describedby={about}
        aria-invalid={draft?.problem !== undefined}
        autoComplete="off"
        inputMode="decimal"
        placeholder={`~${estimate}`}
        value={text}
        onChange={({ target }) => setDraft({ text: target.value })}
        onKeyDown={({ key }) => key === 'Escape' && setDraft(null)}
      />
      <Button
        submit
        aria-disabled={disabled !== undefined}
        title={disabled ?? (isEmpty ? `Use our estimate of ${estimate}` : undefined)}
      >
        {isEmpty ? 'Confirm' : 'Use'}
      </Button>
      <div id={about}>
        {draft?.problem ? <FormProblem>{draft.problem}</FormProblem> : showsEffects && tipping?.text}
      </div>
    </form>
  );
}

function Slot({ asking, place }: { asking: Asking; place: number }) {
  const { question, given } = asking.slots[place];
  const { key, question: text, because } = question.fact;
  const group = useRef<HTMLDivElement>(null);
  const title = useId();
  const isAnsweredHere = useRef(asking.answeredSlot === place);
  // The next question takes over the focus of the one that it replaces. None of its answers does, so that a repeated
  // key answers nothing.
  useEffect(() => {
    const isLost =
      document.activeElement === document.body || document.activeElement?.matches('.planning-headline h3');
    if (isAnsweredHere.current && isLost) group.current?.focus({ preventScroll: true });
  }, [key]);
  const props = {
    given,
    showsEffects: given === undefined && asking.hasEffects,
    disabled: asking.disabled,
    onAnswer: (value: Answer) => {
      isAnsweredHere.current = true;
      if (asking.disabled === undefined) asking.answer({ [key]: value }, place);
    },
  };
  return (
    <div
      ref={group}
      className="cost-question"
      data-answered={given !== undefined || undefined}
      role="group"
      aria-labelledby={title}
      tabIndex={-1}
    >
      <b id={title} title={because}>
        {text}
      </b>
      {'answers' in question ? (
        <Options key={key} question={question} {...props} />
      ) : (
        <Figure key={key} question={question} drafts={asking.drafts} {...props} />
      )}
      {question.hint && given === undefined && <small>{question.hint}</small>}
    </div>
  );
}

export function Questions({ asking }: { asking: Asking }) {
  return (
    asking.slots.length > 0 && (
      <section className="cost-questions" aria-label="Questions">
        {asking.slots.map((_, place) => (
          <Slot key={place} asking={asking} place={place} />
        ))}
      </section>
    )
  );
}
