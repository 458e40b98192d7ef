/** Turns screenshots into a GIF in which each frame stores only what has changed. */
import gifenc from 'gifenc';
import { PNG } from 'pngjs';
import { COLORS, paletteOf, pixelsOf } from './palette.ts';

export type Still = { png: Buffer; shownMs: number };

const UNCHANGED = COLORS;
const KEEP_FRAME = 1;

export const gifOf = (stills: Still[]): Uint8Array => {
  const pictures = stills.map(({ png }) => PNG.sync.read(png));
  const frames = pictures.map(pixelsOf);
  const { palette, entries } = paletteOf(frames);
  const gif = gifenc.GIFEncoder();
  for (const [i, frame] of frames.entries()) {
    const indexes = new Uint8Array(frame.length).map((_, at) =>
      frame[at] === frames[i - 1]?.[at] ? UNCHANGED : entries.get(frame[at])!,
    );
    gif.writeFrame(indexes, pictures[0].width, pictures[0].height, {
      palette: i === 0 ? Array.from({ length: 256 }, (_, entry) => palette[entry] ?? [0, 0, 0]) : undefined,
      delay: stills[i].shownMs,
      transparent: i > 0,
      transparentIndex: UNCHANGED,
      dispose: KEEP_FRAME,
    });
  }
  gif.finish();
  return gif.bytes();
};
