/**
 * Finds the first mistake in a text that is not valid JSON, and how to correct it. The error messages of browsers differ,
 * are written for programmers, and do not always include the position.
 */
import { printParseErrorCode, visit } from 'jsonc-parser';
import { textPositionIn } from './text-position.ts';
import { withoutLongGaps } from './long-gaps.ts';

type Words = readonly [why: string, next: string];
type Mistake = readonly [at: number, ...Words];

/** The token at which the parser stopped. `open`: the brackets before it that are not closed. */
type Found = {
  code: ReturnType<typeof printParseErrorCode> | 'TooDeep';
  at: number;
  length: number;
  open: readonly string[];
};

/** The parser is recursive, so it must stop before the stack overflows. */
const MAX_LEVELS = 500;

/** Returns null if the text is valid JSON. */
const firstError = (text: string): Found | null => {
  const { short, original } = withoutLongGaps(text);
  const open: string[] = [];
  let found: Found | null = null;
  // Only an exception stops the parser, which would otherwise continue to the end of the text.
  const stop = (code: Found['code'], at: number, length: number) => {
    found = { code, at: original(at), length: original(at + length) - original(at), open };
    throw new SyntaxError(code);
  };
  const begin = (at: number) => {
    if (open.push(short[at]) > MAX_LEVELS) stop('TooDeep', at, 1);
  };
  const end = () => void open.pop();
  try {
    visit(
      short,
      {
        onObjectBegin: begin,
        onArrayBegin: begin,
        onObjectEnd: end,
        onArrayEnd: end,
        onError: (code, at, length) => stop(printParseErrorCode(code), at, length),
      },
      { disallowComments: true },
    );
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  return found;
};

const INCOMPLETE: Words = [
  'the text ends before it is complete',
  'Complete the text, or get a complete copy of it.',
];

const codeOf = (character: string): string =>
  `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;

const VALID_ESCAPES = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/g;

/** Explains a mistake inside a quoted string. The parser reports only where the string begins. */
const inText = (text: string, { at: from, length }: Found): Mistake => {
  const quoted = text.slice(from, from + length).replaceAll(VALID_ESCAPES, (it) => ' '.repeat(it.length));
  const at = from + quoted.search(/\\|[^ -\uFFFF]|$/);
  if (at === text.length) return [at, ...INCOMPLETE];
  if (text[at] === '\\')
    return [at, 'the text contains a single backslash', 'Write two backslashes instead of one.'];
  if (text[at] === '\n' || text[at] === '\r')
    return [at, 'this text has no closing double quote', 'Add the closing double quote.'];
  return [at, `the text contains the control character ${codeOf(text[at])}`, 'Remove that character.'];
};

/** Explanations of invalid tokens, matched by their first characters. */
const UNKNOWN: readonly [begins: RegExp, ...Words][] = [
  [/^(\/[/*]|#)/, 'JSON has no comments', 'Remove the comment.'],
  [/^```/, 'this marks a block of code and is not part of the JSON', 'Remove the lines that begin with ```.'],
  [/^['`´‘’“”„«»]/, 'this is not a straight double quote', 'Write " before and after each name and text.'],
  [
    /^[-+.\d]/,
    'JSON does not allow numbers in this format',
    'Use only digits and a decimal point, such as 4096 or 0.5.',
  ],
  [/^=/, 'a colon belongs between a field and its value', 'Write : instead of =.'],
];

const unknown = (text: string, at: number, wantsField: boolean): Words => {
  const rest = text.slice(at, at + 64);
  const known = UNKNOWN.find(([begins]) => begins.test(rest));
  if (known !== undefined) return [known[1], known[2]];
  const [word] = /^[\p{L}_$][\p{L}\p{M}\p{N}_$-]*/u.exec(rest) ?? [];
  if (word !== undefined)
    return wantsField
      ? ['the name of the field is not in double quotes', `Write "${word}".`]
      : [`${word} is not a JSON value`, 'Write text in double quotes, a number, true, false or null.'];
  const [character] = Array.from(rest);
  return /[\p{C}\p{Z}]/u.test(character)
    ? [`there is an invisible character here (${codeOf(character)})`, 'Delete it.']
    : [`${character} is not allowed here`, 'Remove it, or put the whole text in double quotes.'];
};

/** Explains a valid token in the wrong place. `before` is the end of the token before it, or -1. */
const misplaced = (text: string, { code, at }: Found, before: number, wantsField: boolean): Mistake => {
  const closes = text[at] === '}' || text[at] === ']';
  if (before === -1) return [at, `JSON cannot begin with ${text[at]}`, 'Begin with {.'];
  if (code === 'EndOfFileExpected')
    return closes
      ? [at, 'this closing bracket has no opening bracket', 'Remove it.']
      : [at, 'there is more text after the end of the JSON', 'Keep one { … } and remove the rest.'];
  if (text[before] === ',' && (closes || text[at] === ','))
    return [before, 'nothing follows this comma', 'Remove the comma.'];
  if (text[before] === ',' && /\d/.test(text[at]))
    return [before, 'this number contains a comma', 'Write numbers without separators, such as 16384.'];
  if (code === 'ColonExpected')
    return [at, 'a colon is missing before this', 'Write : between a field and its value.'];
  if (code === 'CommaExpected')
    return closes
      ? [
          at,
          'this closing bracket does not match the open one',
          `Write ${text[at] === '}' ? ']' : '}'} first.`,
        ]
      : [at, 'a comma is missing before this', 'Add the comma.'];
  return wantsField
    ? [at, 'the name of a field is missing here', 'Write the name in double quotes, a colon and the value.']
    : [at, 'a value is missing before this', 'Write the value, or remove the field.'];
};

/** Returns null if the text is valid JSON. */
const firstMistake = (text: string): Mistake | null => {
  const found = firstError(text);
  if (found === null) return null;
  const { code, at, open } = found;
  if (at >= text.length) return [text.length, ...INCOMPLETE];
  if (code === 'TooDeep') return [at, 'the brackets are nested too deeply', 'Remove brackets.'];
  // The parser splits `007` and `4GB` into two tokens, and stops at the second.
  const number = /[\w.+-]/.test(text[at]) ? /[\d.eE+-]*$/.exec(text.slice(Math.max(0, at - 64), at))![0] : '';
  if (/\d/.test(number)) return [at - number.length, ...unknown(text, at - number.length, false)];
  const before = text.slice(0, at).trimEnd().length - 1;
  const wantsField = open.at(-1) === '{' && (text[before] === '{' || text[before] === ',');
  if (code.endsWith('Expected')) return misplaced(text, found, before, wantsField);
  if (text[at] === '"') return inText(text, found);
  // The parser takes `true;` for one word, but only its end is wrong.
  const from = at + (/^(true|false|null)\b/.exec(text.slice(at, at + 6))?.[0].length ?? 0);
  return [from, ...unknown(text, from, wantsField)];
};

/** Returns 1 if there is no mistake or the text is empty. */
export const lineOfMistake = (text: string): number => {
  const found = text.trim() === '' ? null : firstMistake(text);
  return found === null ? 1 : textPositionIn(text, found[0]).line;
};

export type JsonMistake = { reason: string; next: string };

const OPEN_COMMENT = ['this comment has no end', 'End the comment with */.'] as const;

/** Explains why `JSON.parse` refused a text. `typed` is the original, if `plainJson` made the text from it. */
export const jsonMistake = (text: string, typed?: string): JsonMistake => {
  const found = firstMistake(text);
  // The text is valid, so the parser must have run out of memory.
  if (found === null)
    return { reason: 'There is not enough memory to read this text.', next: 'Make the text smaller.' };
  const [at, ...words] = found;
  const [why, next] = typed !== undefined && text.startsWith('/*', at) ? OPEN_COMMENT : words;
  const { line, column, near } = textPositionIn(typed ?? text, at);
  const place = `Line ${line}, column ${column}${near === '' ? '' : ` (${near})`}`;
  return { reason: `${place} is not valid JSON: ${why}.`, next };
};
