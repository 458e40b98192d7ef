/** Converts hand-typed JSON to the strict JSON that `JSON.parse` accepts. */
import { createScanner } from 'jsonc-parser';

/** A character range; `to` is exclusive. */
type Span = readonly [from: number, to: number];

/** Of tokens and comments. */
const FIRST_CHARACTERS = '",:{}[]-0123456789tfn/#';
const LINE_END = /[\r\n]|$/g;
const SPACES = /[ \t]*/y;

/** Returns the comments and trailing commas, in the order of the text. */
const extrasIn = (text: string): Span[] => {
  const scanner = createScanner(text);
  const extras: Span[] = [];
  let [last, comma] = ['[', -1];
  while (scanner.getPosition() < text.length) {
    // The scanner would copy spaces one by one.
    SPACES.lastIndex = scanner.getPosition();
    SPACES.test(text);
    scanner.setPosition(SPACES.lastIndex);
    scanner.scan();
    const from = scanner.getTokenOffset();
    const first = text[from];
    if (first <= ' ') continue;
    // Only the first mistake is reported, so the rest of a large file of another kind is not scanned.
    if (scanner.getTokenError() || !FIRST_CHARACTERS.includes(first)) break;
    if (first === '/' && scanner.getTokenLength() > 1) {
      extras.push([from, scanner.getPosition()]);
      continue;
    }
    // The scanner takes a comment of PowerShell for a word, or for a part of the word before it.
    const hash = first === '"' ? -1 : scanner.getTokenValue().indexOf('#');
    if (hash !== -1) {
      LINE_END.lastIndex = from;
      scanner.setPosition(LINE_END.exec(text)!.index);
      extras.push([from + hash, scanner.getPosition()]);
      if (hash === 0) continue;
    }
    if (comma !== -1 && (first === ']' || first === '}')) extras.push([comma, comma + 1]);
    comma = first === ',' && !'[{,:'.includes(last) ? from : -1;
    last = first;
  }
  return extras.sort(([a], [b]) => a - b);
};

/**
 * Replaces comments and trailing commas with spaces. Everything else keeps its line and column, so positions in the
 * result match the typed text.
 */
export const plainJson = (text: string): string => {
  let result = '';
  for (const [from, to] of extrasIn(text))
    result +=
      text.slice(result.length, from) +
      text.slice(from, to).replaceAll(/[^\r\n]+/g, ({ length }) => ' '.repeat(length));
  return result + text.slice(result.length);
};
