/** Converts a datacenter to a link and back. It is compressed and follows the `#`, so it is never sent to a server. */
import type { JsonFile } from '../../scenario/json-file.ts';
import { readBytes } from './file-bytes.ts';
import { LINK_START } from './link-start.ts';

/** Mail programs and chats cut off longer addresses. */
export const MOST_LETTERS = 8_000;
/** Limit for the decompressed content of a link, against links that would decompress to an enormous file. */
const MOST_BYTES = 4 * 1024 * 1024;

const toLetters = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replace(/=+$/, '');

const fromLetters = (letters: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(letters.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0));

/** Returns the part of a link that follows the address of the app, or null if it would be too long. */
export const linkText = async (bytes: Blob): Promise<string | null> => {
  const letters = toLetters(new Uint8Array(await bytes.arrayBuffer()));
  return letters.length + LINK_START.length > MOST_LETTERS ? null : LINK_START + letters;
};

const DAMAGED: JsonFile = {
  ok: false,
  problems: [
    {
      field: '',
      reason: 'The link is damaged or incomplete.',
      next: 'Copy the whole link, or ask the sender for the datacenter as a file.',
    },
  ],
};

export const contentOfLink = async (hash: string): Promise<JsonFile> => {
  try {
    const content = await readBytes(fromLetters(hash.slice(LINK_START.length)), MOST_BYTES);
    return content.ok ? content : DAMAGED;
  } catch {
    return DAMAGED;
  }
};
