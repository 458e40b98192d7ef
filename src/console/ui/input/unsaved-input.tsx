/** Protects unsaved input in a dialog: only the dialog's own buttons close it without asking for confirmation. */
import { useEffect, useEffectEvent, useId, useRef, useState, type FormEvent } from 'react';
import { Button } from '../controls/button.tsx';

/**
 * Matches the fields whose text is protected. Search and filter fields are not: they are quickly retyped, and Escape is
 * the usual way to leave them.
 */
const TEXT_FIELD =
  'textarea, input:not([type=checkbox], [type=radio], [type=range], [type=file], [type=search], [role=combobox])';

/**
 * Tracks unsaved input. Input is unsaved while an edited field is still in the DOM, or while `hasDraft` is set. A
 * removed field was submitted or canceled.
 */
export function useUnsavedInput(hasDraft: boolean) {
  const typedInto = useRef(new Set<Element>());
  const [isAsking, setAsking] = useState(false);
  const isUnsaved = () => hasDraft || [...typedInto.current].some((field) => field.isConnected);

  const onLeave = useEffectEvent((event: Event) => isUnsaved() && event.preventDefault());
  // A file dropped on the window would open its own dialog in place of this one.
  const onDrop = useEffectEvent((event: DragEvent) => {
    if (!isUnsaved() || !event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    event.stopPropagation();
    setAsking(true);
  });
  useEffect(() => {
    const closed = new AbortController();
    addEventListener('beforeunload', onLeave, { signal: closed.signal });
    addEventListener('drop', onDrop, { signal: closed.signal, capture: true });
    return () => closed.abort();
  }, []);

  const onChange = ({ target }: FormEvent) => {
    if (target instanceof Element && target.matches(TEXT_FIELD)) typedInto.current.add(target);
    setAsking(false);
  };
  return { isUnsaved, isAsking, setAsking, onChange };
}

type DiscardQuestionProps = { onKeep: () => void; onDiscard: () => void };

/** Asks whether to discard the input. Takes the focus, and returns it to the field if the user keeps editing. */
export function DiscardQuestion({ onKeep, onDiscard }: DiscardQuestionProps) {
  const id = useId();
  const keep = useRef<HTMLButtonElement>(null);
  const [field] = useState(() => document.activeElement);
  useEffect(() => {
    keep.current?.focus();
    return () => {
      if (field instanceof HTMLElement && field.isConnected) field.focus();
    };
  }, [field]);
  return (
    <div className="ui-dialog-buttons" role="group" aria-labelledby={id}>
      <strong id={id} role="alert" style={{ margin: 'auto auto auto 0' }}>
        Discard what you entered?
      </strong>
      <Button look="danger" onClick={onDiscard}>
        Discard
      </Button>
      <Button ref={keep} look="primary" onClick={onKeep}>
        Keep editing
      </Button>
    </div>
  );
}
