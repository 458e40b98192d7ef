/** Stores a screenshot as a PNG with a palette, at about a third of its size. pngjs reads that form, but cannot write it. */
import { crc32, deflateSync } from 'node:zlib';
import { PNG } from 'pngjs';
import { paletteOf, pixelsOf } from './palette.ts';

const SIGNATURE_BYTES = 8;
/** Eight bits for each pixel, a palette, the standard compression and filters, no interlacing. */
const FORMAT = Buffer.from([8, 3, 0, 0, 0]);

const uint32 = (value: number): Buffer => {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
};

const chunk = (type: string, ...data: Buffer[]): Buffer => {
  const body = Buffer.concat([Buffer.from(type), ...data]);
  return Buffer.concat([uint32(body.length - type.length), body, uint32(crc32(body))]);
};

export const smallPng = (screenshot: Buffer): Buffer => {
  const picture = PNG.sync.read(screenshot);
  const { width, height } = picture;
  const pixels = pixelsOf(picture);
  const { palette, entries } = paletteOf([pixels]);
  // Each row begins with a zero, which means that it is not filtered.
  const rows = Buffer.alloc((width + 1) * height);
  for (const [at, pixel] of pixels.entries()) rows[at + Math.floor(at / width) + 1] = entries.get(pixel)!;
  return Buffer.concat([
    screenshot.subarray(0, SIGNATURE_BYTES),
    chunk('IHDR', uint32(width), uint32(height), FORMAT),
    chunk('PLTE', Buffer.from(palette.flat())),
    chunk('IDAT', deflateSync(rows, { level: 9 })),
    chunk('IEND'),
  ]);
};
