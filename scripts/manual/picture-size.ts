import { existsSync, readFileSync } from 'node:fs';

export type Size = { width: number; height: number };

/** Reads the size from the header of a PNG or GIF. Returns null for another or a missing file. */
export const sizeOf = (path: string): Size | null => {
  if (!/\.(png|gif)$/.test(path) || !existsSync(path)) return null;
  const bytes = readFileSync(path);
  return path.endsWith('.png')
    ? { width: bytes.readUInt32BE(16), height: bytes.readUInt32BE(20) }
    : { width: bytes.readUInt16LE(6), height: bytes.readUInt16LE(8) };
};
