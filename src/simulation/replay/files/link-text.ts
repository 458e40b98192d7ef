/** Converts a datacenter or a drill to a link and back. It is compressed and follows the `#`, so it is never sent to a server. */
import type { JsonFile } from '../../scenario/json-file.ts';
import { readBytes } from './file-bytes.ts';
import { LINK_START } from './link-start.ts';

/** Mail programs and chats cut off longer addresses. */
export const MAX_LINK_LENGTH = 8_000;
/** Limit for the decompressed content of a link, against links that would decompress to an enormous file. */
const MAX_BYTES = 4 * 1024 * 1024;

const toBase64Url = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replace(/=+$/, '');

const fromBase64Url = (encoded: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(encoded.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0));

/** Returns the part of a link that follows the address of the app, or null if it would be too long. */
export const linkText = async (bytes: Blob, start = LINK_START): Promise<string | null> => {
  const encoded = toBase64Url(new Uint8Array(await bytes.arrayBuffer()));
  return encoded.length + start.length > MAX_LINK_LENGTH ? null : start + encoded;
};

const DAMAGED: JsonFile = {
  ok: false,
  problems: [
    {
      field: '',
      reason: 'The link is damaged or incomplete.',
      next: 'Copy the whole link, or ask the sender for a file.',
    },
  ],
};

/** The characters that a mail program inserts where it wraps a line: white space, quotation markers or a soft hyphen. */
const LINE_BREAK = /[\s>\u00AD\u200B]+/;
/** Even the longest link wraps to fewer lines than this. */
const MAX_LINES = 200;

/** Decodes the percent-escapes that browsers use for spaces and punctuation. */
const unescaped = (hash: string): string =>
  hash.replaceAll(/(%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return escapes;
    }
  });

/**
 * Yields the candidates for the link's Base64 text, the most likely first. Punctuation and other parameters end the
 * text. A space is a wrapped line or the end of the link, and a final `-` or `_` may belong to the surrounding text.
 */
function* candidatesIn(hash: string): Generator<string> {
  const [body] = unescaped(hash.slice(hash.indexOf('=') + 1)).split(/[^\w\-\s>\u00AD\u200B]/, 1);
  const lines = body.split(LINE_BREAK, MAX_LINES);
  for (; lines.length > 0; lines.pop()) {
    const encoded = lines.join('');
    yield encoded;
    for (const cut of [1, 2]) if (/^[-_]+$/.test(encoded.slice(-cut))) yield encoded.slice(0, -cut);
  }
}

/** Decodes a link by trying each candidate. The gzip checksum rejects the wrong ones. */
export const contentOfLink = async (hash: string): Promise<JsonFile> => {
  for (const encoded of candidatesIn(hash)) {
    // No valid Base64 text has this length.
    if (encoded.length % 4 === 1) continue;
    const content = await readBytes(fromBase64Url(encoded), MAX_BYTES);
    if (content.ok) return content;
  }
  return DAMAGED;
};

/** Returns the value of `replay` in the link of a report, without punctuation after it; undefined in other links. */
export const replayIn = (hash: string): string | undefined => {
  const text = unescaped(hash).split(LINE_BREAK).join('');
  return /[&?;]replay=(\d+(?:\.\d+)?|[^&]*)/.exec(text)?.[1];
};
