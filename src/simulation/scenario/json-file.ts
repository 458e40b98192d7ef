/** Reads the JSON of a datacenter file; `parse.ts` checks its values. */
import { exceededJsonLimit, MAX_OUTER_FIELDS } from '../../lib/parsing/json-limits.ts';
import { jsonMistake } from '../../lib/parsing/json-mistake.ts';
import { plainJson } from '../../lib/parsing/plain-json.ts';
import { formatCount } from '../../lib/format/format.ts';
import { readText } from './encoding.ts';
import { kindProblem, textKind } from './file-kind.ts';
import { LIMITS } from './limits.ts';
import { TOO_LARGE, type ScenarioProblem } from './problems.ts';

export type JsonFile = { ok: true; file: unknown } | { ok: false; problems: ScenarioProblem[] };

export const ONE_OBJECT = 'Use one JSON object, { … }, with the fields of a datacenter file.';

const refused = (problem: ScenarioProblem): JsonFile => ({ ok: false, problems: [problem] });

const TOO_DEEP = refused({
  field: '',
  reason: `The file is nested more than ${LIMITS.levels} levels deep.`,
  next: ONE_OBJECT,
});

const TOO_WIDE = refused({
  field: '',
  reason: `The file has more than ${formatCount(MAX_OUTER_FIELDS)} fields in its outer two levels.`,
  next: ONE_OBJECT,
});

/** Returns null if the text is not JSON. */
const parsed = (text: string): JsonFile | null => {
  const excess = exceededJsonLimit(text, LIMITS.levels);
  if (excess !== null) return excess === 'levels' ? TOO_DEEP : TOO_WIDE;
  try {
    return { ok: true, file: JSON.parse(text) as unknown };
  } catch {
    return null;
  }
};

/** Reads JSON with comments, or with a comma after a last entry. */
const readTyped = (typed: string): JsonFile => {
  const text = plainJson(typed);
  const read = parsed(text);
  if (read !== null) return read;
  if (text.trim() === '')
    return refused({ field: '', reason: 'The file has only comments.', next: ONE_OBJECT });
  const kind = textKind(text);
  return refused(kind === null ? { field: '', ...jsonMistake(text, typed) } : kindProblem(kind));
};

/** Reads the text of a file with up to `maxCharacters` characters. Saved datacenters include their state and can be longer. */
export const readJsonText = (text: string, maxCharacters: number = LIMITS.characters): JsonFile => {
  if (text.length > maxCharacters) return refused(TOO_LARGE);
  // Programs that concatenate files leave the byte-order mark of each.
  const content = text.replace(/^\uFEFF+/, '');
  if (content.trim() === '') return refused({ field: '', reason: 'The file is empty.', next: ONE_OBJECT });
  // Tries plain JSON first, so that large generated files skip the search for comments.
  const read = parsed(content);
  return read?.ok ? read : readTyped(content);
};

/** Reads the bytes of a file in any encoding that can be detected reliably. */
export const readJsonFile = (bytes: Uint8Array, maxCharacters?: number): JsonFile => {
  const read = readText(bytes);
  return read.ok ? readJsonText(read.text, maxCharacters) : refused(read.problem);
};
