/**
 * Notifies the user when the browser silently truncates pasted text at a field's `maxLength`. One listener covers all
 * fields.
 */
import { useEffect } from 'react';
import { formatCount } from '../../../lib/format/format.ts';
import { useNotify } from '../layout/notices.tsx';

/**
 * Returns the field's limit if this input is truncated at it, else null. Single characters are ignored, since the user
 * notices a key that does nothing.
 */
const limitHitBy = ({ target: field, data }: InputEvent): number | null => {
  if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return null;
  const { value, selectionStart, selectionEnd, maxLength } = field;
  const added = data?.length ?? 0;
  const length = value.length - ((selectionEnd ?? 0) - (selectionStart ?? 0)) + added;
  return maxLength >= 0 && added > 1 && length > maxLength ? maxLength : null;
};

export const useCutInput = (): void => {
  const notify = useNotify();
  useEffect(() => {
    const onInput = (event: InputEvent) => {
      const limit = limitHitBy(event);
      if (limit === null) return;
      const text = `This field takes at most ${formatCount(limit)} characters.`;
      // The kind is `error` because only errors are shown inside a dialog.
      notify({ kind: 'error', title: 'The text was cut', text, fades: true });
    };
    addEventListener('beforeinput', onInput);
    return () => removeEventListener('beforeinput', onInput);
  }, [notify]);
};
