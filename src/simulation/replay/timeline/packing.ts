/** Compresses the text of large snapshots, so that the budget has room for many of them after months of history. */

/** Smaller snapshots stay uncompressed, because compression would only slow down a jump. */
const WORTH_PACKING = 1_500_000;
const PACKED = 'gzip:';
/** How many arguments a call can safely take. */
const CHUNK = 0x4000;

const through = (stream: GenericTransformStream, content: BodyInit) =>
  new Response(new Response(content).body!.pipeThrough(stream));

export const compressedText = async (text: string): Promise<string> => {
  if (text.length < WORTH_PACKING) return text;
  const bytes = new Uint8Array(await through(new CompressionStream('gzip'), text).arrayBuffer());
  const parts = [PACKED];
  for (let from = 0; from < bytes.length; from += CHUNK)
    parts.push(String.fromCharCode(...bytes.subarray(from, from + CHUNK)));
  return parts.join('');
};

export const decompressedText = async (text: string): Promise<string> => {
  if (!text.startsWith(PACKED)) return text;
  const bytes = new Uint8Array(text.length - PACKED.length).map((_, index) =>
    text.charCodeAt(PACKED.length + index),
  );
  return through(new DecompressionStream('gzip'), bytes).text();
};
