/**
 * Copies text with `execCommand`. A page loaded over plain HTTP has no Clipboard API, but can still handle the copy
 * event.
 */
const byCommand = (text: string): boolean => {
  const write = (event: ClipboardEvent) => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', write);
  // oxlint-disable-next-line typescript/no-deprecated
  const isCopied = 'execCommand' in document && document.execCommand('copy');
  document.removeEventListener('copy', write);
  return isCopied;
};

/** Returns false if the browser refuses. */
export const toClipboard = async (text: string): Promise<boolean> => {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return byCommand(text);
  }
};
