/** The facts of an import as form rows, each with a value that the user can confirm or change. */
import { useState, type ReactNode } from 'react';
import type { Answer, Answers, Fact, FigureFact, OpenFact, OptionFact } from '../model/fact.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { FormRow } from '../../../console/ui/controls/form-row.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { readTypedFigure } from './read-figure.ts';
import './answer-fields.css';

type RowProps<F extends OpenFact> = {
  fact: F;
  answer: Answer | undefined;
  onAnswer: (value: Answer) => void;
};

/** Marks the user's own answers, because an answer counts as a fact and a suggestion as a guess. */
const hintOf = ({ fact, answer, onAnswer }: RowProps<OpenFact>): ReactNode => {
  const { label, because, value, origin, isChoice } = fact;
  if (answer === undefined ? origin === 'answered' : answer !== 'unknown') return `Your answer. ${because}`;
  return (
    <>
      {because}{' '}
      {!isChoice && (answer ?? value) !== 'unknown' && (
        <LinkButton label={`Confirm ${label}`} onClick={() => onAnswer(value)}>
          Confirm
        </LinkButton>
      )}
    </>
  );
};

function OptionRow(props: RowProps<OptionFact>) {
  const { fact, answer, onAnswer } = props;
  // The answer is shown at once, while the result is still being calculated.
  const chosen = fact.options.some(([one]) => one === answer) ? answer : fact.value;
  return (
    <FormRow label={fact.label} hint={hintOf(props)}>
      {(control) => (
        <select
          {...control}
          title={fact.question}
          value={chosen}
          onChange={({ target }) => onAnswer(target.value)}
        >
          {fact.options.map(([one, text]) => (
            <option key={one} value={one}>
              {text}
            </option>
          ))}
        </select>
      )}
    </FormRow>
  );
}

function FigureRow(props: RowProps<FigureFact>) {
  const { fact, onAnswer } = props;
  /** Null until the user types, so that the field shows the current suggestion. */
  const [typed, setTyped] = useState<{ text: string; problem?: string } | null>(null);
  const type = (text: string) => {
    const read = readTypedFigure(text, fact);
    setTyped({ text, ...read });
    if ('value' in read) onAnswer(read.value);
  };
  return (
    <FormRow label={fact.label} hint={hintOf(props)} problem={typed?.problem}>
      {(control) => (
        <span className="ui-form-amount">
          <input
            {...control}
            title={fact.question}
            inputMode="numeric"
            value={typed?.text ?? fact.value}
            onChange={({ target }) => type(target.value)}
          />{' '}
          {fact.unit}
        </span>
      )}
    </FormRow>
  );
}

/** Moves the focus to the first field with a bad figure. Returns whether there is one. */
export const focusBadFigure = (list: Element | null): boolean => {
  const invalid = list?.querySelector<HTMLElement>('input[aria-invalid=true]');
  // A field inside a closed `<details>` cannot take the focus.
  invalid?.closest('details')?.setAttribute('open', '');
  invalid?.focus();
  return Boolean(invalid);
};

/** `answers` are those entered here, which `facts` may not reflect yet. */
type AnswerFieldsProps = { facts: readonly Fact[]; answers: Answers; onChange: (answers: Answers) => void };

export function AnswerFields({ facts, answers, onChange }: AnswerFieldsProps) {
  const rowOf = (editable: OpenFact) => {
    const row = {
      answer: answers[editable.key],
      onAnswer: (value: Answer) => onChange({ ...answers, [editable.key]: value }),
    };
    return 'options' in editable ? (
      <OptionRow key={editable.key} fact={editable} {...row} />
    ) : (
      <FigureRow key={editable.key} fact={editable} {...row} />
    );
  };
  const open = facts.filter((it) => it.origin !== 'read');
  const details = open.filter(({ isDetail }) => isDetail);
  const read = facts.flatMap(({ origin, label }) => (origin === 'read' ? label : []));
  return (
    <>
      <div className="fact-rows">{open.filter(({ isDetail }) => !isDetail).map(rowOf)}</div>
      {details.length > 0 && (
        <details className="fact-details">
          <summary>{formatQuantity(details.length, 'assumed detail')}</summary>
          <div className="fact-rows">{details.map(rowOf)}</div>
        </details>
      )}
      {read.length > 0 && <p className="ui-muted">Read from your files: {listed(read, Infinity)}.</p>}
    </>
  );
}
