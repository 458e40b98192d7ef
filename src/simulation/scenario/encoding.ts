/** Reads the bytes of a datacenter file as text, or says why they cannot be read without damaging names. */
import { textPositionIn } from '../../lib/parsing/text-position.ts';
import { decodeText, utf16Of } from '../../lib/parsing/decode-text.ts';
import { binaryKind, kindProblem, SAVE_AS_UTF_8 } from './file-kind.ts';
import { MAX_BYTES } from './limits.ts';
import { TOO_LARGE, type ScenarioProblem } from './problems.ts';

export type FileText = { ok: true; text: string } | { ok: false; problem: ScenarioProblem };

const refused = (reason: string, next = SAVE_AS_UTF_8): FileText => ({
  ok: false,
  problem: { field: '', reason, next },
});

/** Refuses a code page, because a wrong guess would store wrong names. The quoted line shows the user whether it fits. */
export const readText = (bytes: Uint8Array): FileText => {
  if (bytes.length > MAX_BYTES) return { ok: false, problem: TOO_LARGE };
  const kind = utf16Of(bytes) === null ? binaryKind(bytes) : null;
  if (kind !== null) return { ok: false, problem: kindProblem(kind) };
  const { text, encoding, invalidAt } = decodeText(bytes);
  if (invalidAt === -1) return { ok: true, text };
  // A file that is cut off within a character gets the message for incomplete JSON.
  if (invalidAt === text.length - 1) return { ok: true, text: text.slice(0, -1) };
  const { line, near } = textPositionIn(text, invalidAt);
  return encoding === 'Windows-1252'
    ? refused(
        `Line ${line} (${near}) is not UTF-8. The file was probably saved as ANSI, such as Windows-1252.`,
      )
    : refused(
        `Line ${line} (${near}) contains a damaged character.`,
        'Type that character again, and save the file as UTF-8.',
      );
};
