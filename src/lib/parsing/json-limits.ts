const QUOTE = 0x22;
const COLON = 0x3a;
const BACKSLASH = 0x5c;

/** Returns the index of the quote that closes the JSON string beginning at `from`. */
const endOfText = (text: string, from: number): number => {
  let at = from + 1;
  while (at < text.length && text.charCodeAt(at) !== QUOTE) at += text.charCodeAt(at) === BACKSLASH ? 2 : 1;
  return at;
};

/** No file or request has so many fields in its outer two levels. Deeper ones can: a saved state has tables by id. */
export const MAX_OUTER_FIELDS = 10_000;

/**
 * Returns which limit a JSON text exceeds: nesting levels, or outer fields. Check this before `JSON.parse`, which takes
 * seconds for ten million levels and fails in some browsers for far fewer. 200,000 unknown fields take a second to
 * parse and check.
 */
export const exceededJsonLimit = (text: string, levels: number): 'levels' | 'fields' | null => {
  let open = 0;
  let fields = 0;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) at = endOfText(text, at);
    else if (code === 0x7b || code === 0x5b) open += 1;
    else if (code === 0x7d || code === 0x5d) open -= 1;
    // Outside of brackets, a colon belongs to text that is not JSON.
    else if (code === COLON && (open === 1 || open === 2) && ++fields > MAX_OUTER_FIELDS) return 'fields';
    if (open > levels) return 'levels';
  }
  return null;
};
