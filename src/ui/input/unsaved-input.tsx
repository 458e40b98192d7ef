/** Keeps a dialog from dropping what was entered: only its own buttons close it without a question. */
import { useEffect, useEffectEvent, useId, useRef, useState, type FormEvent } from 'react';
import { Button } from '../controls/button.tsx';

/** Fields with text to keep. A search or a filter is typed again in a moment, and Escape is the usual way out of it. */
const TEXT_FIELD =
  'textarea, input:not([type=checkbox], [type=radio], [type=range], [type=file], [type=search], [role=combobox])';

/**
 * Input is unsaved while a field that was typed into is shown, or while the dialog says so with `hasDraft`. A field that
 * is gone was submitted or canceled.
 */
export function useUnsavedInput(hasDraft: boolean) {
  const typedInto = useRef(new Set<Element>());
  const [isAsking, setAsking] = useState(false);
  const isUnsaved = () => hasDraft || [...typedInto.current].some((field) => field.isConnected);

  const onLeave = useEffectEvent((event: Event) => isUnsaved() && event.preventDefault());
  // A file that is dropped on the window would replace this dialog with its own.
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

/** Takes the focus, and returns it to the field when the user keeps editing. */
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
