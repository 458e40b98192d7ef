/** A browser may refuse, and a page that was loaded over plain http has no clipboard at all. */
export const toClipboard = async (text: string): Promise<boolean> => {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
};
