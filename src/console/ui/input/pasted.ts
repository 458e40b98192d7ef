/** The file name that is shown for pasted text. */
export const PASTED_TEXT = 'Pasted text';

/**
 * Returns what was pasted outside of a field, as files. Text becomes a file called `name` if it has several lines or
 * looks like JSON.
 */
export const pastedIn = ({ target, clipboardData }: ClipboardEvent, name = PASTED_TEXT): File[] => {
  if (target instanceof Element && target.closest('input, textarea, [contenteditable]')) return [];
  // Excel also puts a picture of the cells on the clipboard, so text takes precedence.
  const text = clipboardData?.getData('text/plain') ?? '';
  const isTable = /[\r\n]|^[[{].*[\]}]$/.test(text.trim());
  return isTable ? [new File([text], name)] : Array.from(clipboardData?.files ?? []);
};
