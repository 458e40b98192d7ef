/** Turns the bytes of a file into text, in the encodings that Excel, Notepad and PowerShell write. */
import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-lite.js';

export type DecodedText = {
  /** Without the byte-order mark. */
  text: string;
  encoding: 'UTF-8' | 'UTF-16LE' | 'UTF-16BE' | 'Windows-1252';
  /** The index of the first character that is not valid UTF-8 or UTF-16, or -1. */
  invalidAt: number;
};

/** Returns the kind of UTF-16 that a byte-order mark shows, or else the zeros between ASCII characters. */
export const utf16Of = (bytes: Uint8Array): 'UTF-16LE' | 'UTF-16BE' | null => {
  const head = String.fromCharCode(...bytes.subarray(0, 4));
  if (/^(\xFF\xFE(?!\0\0)|([^\0]\0){2})/.test(head)) return 'UTF-16LE';
  return /^(\xFE\xFF|(\0[^\0]){2})/.test(head) ? 'UTF-16BE' : null;
};

/** The number of characters on either side of the first invalid one that `isMostlyValid` examines. */
const SAMPLE = 10_000;

/** Distinguishes damaged UTF-8 from a code page, whose bytes form a valid UTF-8 character only now and then. */
const isMostlyValid = (text: string, at: number): boolean => {
  const near = text.slice(Math.max(0, at - SAMPLE), at + SAMPLE).replaceAll(/\p{ASCII}/gu, '');
  return 2 * near.replaceAll('\uFFFD', '').length > near.length;
};

export const decodeText = (bytes: Uint8Array): DecodedText => {
  const encoding = utf16Of(bytes) ?? 'UTF-8';
  try {
    return { text: new TextDecoder(encoding, { fatal: true }).decode(bytes), encoding, invalidAt: -1 };
  } catch {
    const text = legacyHookDecode(bytes, encoding);
    const at = text.indexOf('\uFFFD');
    if (encoding !== 'UTF-8' || getBOMEncoding(bytes) || isMostlyValid(text, at))
      return { text, encoding, invalidAt: at };
    // Windows-1252 has one character for each byte.
    const invalidAt = new TextEncoder().encode(text.slice(0, at)).length;
    return { text: legacyHookDecode(bytes, 'windows-1252'), encoding: 'Windows-1252', invalidAt };
  }
};
