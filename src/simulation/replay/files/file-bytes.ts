/** Reads and writes the bytes of files: JSON as text, or compressed, as in saved datacenters. */
import { readJsonFile, type JsonFile } from '../../scenario/json-file.ts';

/**
 * The maximum size of a file, and of its content if it is compressed. This is enough for 25,000 virtual machines with
 * their state.
 */
const MAX_BYTES = 256 * 1024 * 1024;

const refused = (reason: string, next: string): JsonFile => ({
  ok: false,
  problems: [{ field: '', reason, next }],
});

const TOO_LARGE = refused(
  'The file is larger than 256 MB.',
  'Open a datacenter file or a saved datacenter. Even one with 25,000 virtual machines is smaller.',
);
const CUT_OFF = refused(
  'The compressed file is incomplete or damaged.',
  'Copy the file again from its original location.',
);

const UNREADABLE = refused(
  'The browser cannot read this file. It may be a folder, or it was moved or changed after you chose it.',
  'Choose File, Open, and select the file itself.',
);

const isCompressed = ([first, second]: Uint8Array): boolean => first === 0x1f && second === 0x8b;

const joined = (parts: readonly Uint8Array[], length: number): Uint8Array => {
  const all = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
};

/**
 * Returns the decompressed bytes, or null if there are more than `maxBytes`. They are counted while they are read, because
 * a small file can decompress to any size.
 */
export const decompressed = async (
  bytes: Uint8Array<ArrayBuffer>,
  maxBytes: number,
): Promise<Uint8Array | null> => {
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  const parts: Uint8Array[] = [];
  let length = 0;
  // Uses a reader, because not every browser can iterate over a stream with `for await`.
  const reader = stream.getReader();
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    length += next.value.length;
    if (length > maxBytes) {
      await reader.cancel();
      return null;
    }
    parts.push(next.value);
  }
  return joined(parts, length);
};

export const readBytes = async (bytes: Uint8Array<ArrayBuffer>, maxBytes = MAX_BYTES): Promise<JsonFile> => {
  if (!isCompressed(bytes)) return readJsonFile(bytes);
  try {
    const plain = await decompressed(bytes, maxBytes);
    return plain === null ? TOO_LARGE : readJsonFile(plain, maxBytes);
  } catch {
    return CUT_OFF;
  }
};

/** Reads a file that the user chose. Its size is checked first. */
export const readBlob = async (blob: Blob): Promise<JsonFile> => {
  if (blob.size > MAX_BYTES) return TOO_LARGE;
  const bytes = await blob.arrayBuffer().catch(() => null);
  return bytes === null ? UNREADABLE : readBytes(new Uint8Array(bytes));
};

export const writeBytes = async (file: object): Promise<Blob> => {
  const text = new Blob([JSON.stringify(file)]);
  return new Response(text.stream().pipeThrough(new CompressionStream('gzip'))).blob();
};
