/** Stores a screenshot as a PNG with a palette, at about a third of its size. */
import { PNG } from 'pngjs';
import { paletteOf, pixelsOf } from './palette.ts';

const INDEXED = 3;

export const smallPng = (screenshot: Buffer): Buffer => {
  const picture = PNG.sync.read(screenshot);
  const pixels = pixelsOf(picture);
  const { palette, entries } = paletteOf([pixels]);
  const indexed = new PNG({ width: picture.width, height: picture.height });
  indexed.data = Buffer.from(pixels.map((pixel) => entries.get(pixel)!));
  indexed.palette = palette.map(([red, green, blue]) => [red, green, blue, 255]);
  return PNG.sync.write(indexed, {
    colorType: INDEXED,
    inputColorType: INDEXED,
    filterType: 0,
    deflateStrategy: 0,
  });
};
