import { useRef, useState, type ChangeEvent, type KeyboardEvent } from 'react';
import { QuestionDialog, type Question } from '../../../console/ui/layout/question-dialog.tsx';
import { RUNBOOK_LIMITS, type OwnRunbook } from '../../../simulation/domain/failures/runbook.ts';
import { useFieldDraft, type EditRunbook } from './use-runbook-edits.ts';

export type RunbookChange = (runbook: OwnRunbook) => OwnRunbook;

/** What an entered text does: a change, or the choice between several. */
export type FieldEntry =
  | RunbookChange
  | (Omit<Question, 'answers'> & { answers: { label: string; change: RunbookChange }[] });

type Props = {
  edit: EditRunbook;
  label: string;
  /** Its draft is stored under this and its label. */
  prefix?: string;
  placeholder: string;
  type?: 'tel' | 'notes' | 'new';
  own: OwnRunbook;
  valueIn: (runbook: OwnRunbook) => string | undefined;
  /** Gets the runbook that is about to be changed, which can be newer than `own`. */
  entryOf: (text: string, now: OwnRunbook) => FieldEntry;
};

/** `over` is the text that was typed over. `shown` is the value that the page had when the text was sent. */
type Typed = { text: string; over: string; shown?: string; isSent: boolean };

const askedAgain = (entry: FieldEntry, value: string): FieldEntry =>
  typeof entry === 'function'
    ? {
        title: 'Replace the entry of another window?',
        text: `While you typed, another window changed this field to “${value}”.`,
        answers: [{ label: 'Replace it with mine', change: entry }],
      }
    : entry;

/**
 * A text that is typed over where it stands. Enter or leaving the field saves it, and Escape takes it back. A refused text
 * stays in the field. One of the type `new` adds something, and is empty again afterward.
 */
export function InPlaceField({ edit, label, prefix = '', placeholder, type, own, valueIn, entryOf }: Props) {
  const value = valueIn(own) ?? '';
  const field = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const [typed, setTyped] = useState<Typed | null>(null);
  const [question, setQuestion] = useState<Question | null>(null);
  const draft = useFieldDraft(edit, prefix + label, ({ text }) => {
    setTyped({ text, over: value, isSent: false });
    field.current!.focus();
  });
  // An accepted text is shown until the value arrives that replaces the one that it was typed over.
  if (typed?.isSent && typed.shown !== value) setTyped(null);
  const takeBack = () => {
    setTyped(null);
    draft.discard();
  };
  const send = async (unsent: Typed, change: Parameters<EditRunbook['apply']>[0]) => {
    const sent = type === 'new' ? null : { ...unsent, shown: value, isSent: true };
    setTyped(sent);
    if (!(await draft.save(change))) setTyped((now) => (now === sent ? unsent : now));
  };
  const save = () => {
    if (!typed || typed.isSent || question) return;
    const text = typed.text.trim();
    if (text === typed.over) return takeBack();
    void send(typed, (now) => {
      const [made, present] = [entryOf(text, now), valueIn(now) ?? ''];
      const entry = [typed.over, text].includes(present) ? made : askedAgain(made, present);
      if (typeof entry === 'function') return entry(now);
      const answers = entry.answers.map((it) => ({
        label: it.label,
        run: () => void send(typed, it.change),
      }));
      setQuestion({ ...entry, answers });
      return null;
    });
  };
  const control = {
    ref: field,
    'aria-label': label,
    placeholder,
    autoComplete: 'off',
    value: typed?.text ?? value,
    onChange: (event: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => {
      // Hides the change from a dialog, which would count the field as unsaved even after it was entered.
      event.stopPropagation();
      const text = event.target.value;
      const over = typed?.isSent ? typed.text.trim() : (typed?.over ?? value);
      setTyped({ text, over, isSent: false });
      draft.keep({ text });
    },
    // A window that loses the focus leaves the text as it is, because it may be half typed.
    onBlur: () => document.activeElement !== field.current && save(),
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key === 'Enter' && type !== 'notes') {
        event.preventDefault();
        save();
      }
      if (event.key !== 'Escape' || !typed || typed.isSent) return;
      // Notes are too long to lose by a key, which also closes their dialog.
      if (type === 'notes') return save();
      event.stopPropagation();
      takeBack();
    },
  };
  return (
    <>
      {type === 'notes' ? (
        <textarea {...control} rows={3} maxLength={RUNBOOK_LIMITS.notes} />
      ) : (
        <input {...control} type={type === 'tel' ? type : 'text'} maxLength={RUNBOOK_LIMITS.name} />
      )}
      {question && (
        <QuestionDialog {...question} topic="Runbook" onCancel={takeBack} onClose={() => setQuestion(null)} />
      )}
    </>
  );
}
