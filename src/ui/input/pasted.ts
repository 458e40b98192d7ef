/** The name under which pasted text is shown where files have theirs. */
export const PASTED_TEXT = 'Pasted text';

/** Returns what was pasted outside of a field, with text as a file of this name. A single line is not a table. */
export const pastedIn = ({ target, clipboardData }: ClipboardEvent, name = PASTED_TEXT): File[] => {
  if (target instanceof Element && target.closest('input, textarea, [contenteditable]')) return [];
  // Excel also puts a picture of the cells on the clipboard, so text comes first.
  const text = clipboardData?.getData('text/plain') ?? '';
  const isTable = /[\r\n]|^[[{].*[\]}]$/.test(text.trim());
  return isTable ? [new File([text], name)] : Array.from(clipboardData?.files ?? []);
};
