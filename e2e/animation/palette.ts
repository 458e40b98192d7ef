/** Reduces screenshots to the colors that one byte can name. */
import gifenc from 'gifenc';
import type { PNGWithMetadata } from 'pngjs';

/** One entry is left for the transparency of a GIF. */
export const COLORS = 255;
/** These get exact entries: the quantizer would merge the pale surfaces, which differ by little. */
const COMMON_COLORS = 48;

export const pixelsOf = ({ data }: PNGWithMetadata): Uint32Array =>
  new Uint32Array(new Uint8Array(data).buffer);
const rgbOf = (pixel: number): number[] => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255];

/** Returns one palette for all frames, so that nothing flickers, and the entry of each color. */
export const paletteOf = (frames: Uint32Array[]) => {
  const counts = new Map<number, number>();
  for (const frame of frames) for (const pixel of frame) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const colors = [...counts].toSorted((a, b) => b[1] - a[1]).map(([pixel]) => pixel);
  const rare = new Uint8Array(Uint32Array.from(colors.slice(COMMON_COLORS)).buffer);
  const palette = [
    ...colors.slice(0, COMMON_COLORS).map(rgbOf),
    ...gifenc.quantize(rare, COLORS - COMMON_COLORS),
  ];
  const nearest = ([r, g, b]: number[]) => {
    const distances = palette.map((one) => Math.hypot(one[0] - r, one[1] - g, one[2] - b));
    return distances.indexOf(Math.min(...distances));
  };
  return { palette, entries: new Map(colors.map((pixel) => [pixel, nearest(rgbOf(pixel))])) };
};
