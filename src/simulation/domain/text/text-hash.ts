/** Hashes of text in 32-bit integer arithmetic, which is the same in every browser. */

export const FNV_START = 0x811c9dc5;

/** Spreads the bits of a hash: the finalizer of MurmurHash3. */
export const mix = (h: number): number => {
  h ^= h >>> 16;
  h = Math.imul(h, 0x85ebca6b);
  h ^= h >>> 13;
  h = Math.imul(h, 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
};

/** FNV-1a over a text, continuing from the hash `start`. */
export const fold = (text: string, start: number): number => {
  let h = start;
  for (let i = 0; i < text.length; i += 1) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  return h;
};
