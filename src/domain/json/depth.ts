const QUOTE = 0x22;
const BACKSLASH = 0x5c;

/** Returns the position of the quote that ends the text which begins at `from`. */
export const endOfText = (text: string, from: number): number => {
  let at = from + 1;
  while (at < text.length && text.charCodeAt(at) !== QUOTE) at += text.charCodeAt(at) === BACKSLASH ? 2 : 1;
  return at;
};

/**
 * Whether a text has more levels of nested brackets than `levels`. Check this before `JSON.parse`, which takes seconds
 * for ten million levels and fails in some browsers for far fewer.
 */
export const isNestedDeeper = (text: string, levels: number): boolean => {
  let open = 0;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) at = endOfText(text, at);
    else if (code === 0x7b || code === 0x5b) open += 1;
    else if (code === 0x7d || code === 0x5d) open -= 1;
    if (open > levels) return true;
  }
  return false;
};
