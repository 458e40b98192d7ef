/**
 * Chooses what the row of a virtual machine shows in its width. The glyph of its application gives way first, then the
 * width of the pile, then the icon of its state, and then the prefix that all names share.
 */
import type { MeasureText, Size } from '../../../view-models/layout/geometry.ts';
import { ROW_GAP } from '../../../view-models/layout/seats.ts';
import { BAY, NARROW_BAY, TWO_LINES } from '../../../view-models/layout/structure.ts';
import type { TileRow } from '../node-rows.ts';
import type { MapScene } from '../scene.ts';

/** The width of a row's padding, of its application's glyph, of a state icon, and of the gap between two texts. */
export const WIDTHS = { padding: 12, glyph: 22, shape: 15, gap: 4 };

/** `left` is the countdown, or another detail of the state. With `isLeftAbove`, it stands beside the name. */
type Status = { word: string; left: string; isLeftAbove?: true };
type Trim = { bay: number; hasGlyph: boolean; hasShape: boolean };

/** `isWhole`: the name, the state and the countdown all fit. */
export type RowTexts = Status & Trim & { title: string; hasTwoLines: boolean; isWhole: boolean };

/** `sharers` is the number of further machines whose wires end at this row. */
type RowInput = { tile: TileRow; hasNews: boolean; isAwaited: boolean; hasPile: boolean; sharers: number };

export type RowContext = Pick<MapScene, 'measure' | 'detail'> & { prefix: string };

export const hasTwoLinesIn = ({ h }: Size): boolean => h + ROW_GAP >= TWO_LINES;

const wordOf = ({ look, role }: TileRow): string =>
  look.tone === 'ok' ? role.replace(/^./, (first) => first.toUpperCase()) : look.word;

const leftOf = ({ look }: TileRow): string => (look.tone !== 'ok' && (look.left || look.more)) || '';

/** Returns the whole name and the brief one. */
const namesOf = ({ name, briefName }: TileRow, sharers: number, prefix: string): string[] =>
  [name, briefName ?? name.slice(prefix.length)].map((it) => (sharers > 0 ? `${it} +${sharers}` : it));

const widthOf = (texts: Omit<RowTexts, 'isWhole'>, measure: MeasureText): number => {
  const { title, word, left, isLeftAbove, bay, hasGlyph, hasShape, hasTwoLines } = texts;
  const name = measure(title, true) * 1.05;
  const state = (hasShape ? WIDTHS.shape : 0) + measure(word);
  const time = left === '' ? 0 : measure(left, true) + WIDTHS.gap;
  const lines = isLeftAbove ? [name + time, state] : [name, state + time];
  const text = hasTwoLines ? Math.max(...lines) : name + (state && WIDTHS.gap) + state + time;
  return bay + WIDTHS.padding + (hasGlyph ? WIDTHS.glyph : 0) + text;
};

export const rowTextsOf = (input: RowInput, box: Size, { measure, prefix, detail }: RowContext): RowTexts => {
  const { tile, hasNews, isAwaited, hasPile, sharers } = input;
  const { look } = tile;
  const word = wordOf(tile);
  const hasTwoLines = (hasNews || sharers > 0) && word !== '' && hasTwoLinesIn(box);
  const names = namesOf(tile, sharers, prefix);
  const [name] = names;

  const plain = { bay: hasPile ? BAY : 0, hasGlyph: false, hasShape: word !== '' && look.tone !== 'busy' };
  const narrow = { ...plain, bay: hasPile ? NARROW_BAY : 0 };
  const bare = { ...narrow, hasShape: false };
  const full = { word, left: leftOf(tile) };
  const brief = { word, left: look.briefLeft ?? '' };
  const above: Status = { ...brief, isLeftAbove: true };

  const firstOf = (titles: string[], trims: Trim[], statuses: Status[], isWhole = true) =>
    titles
      .flatMap((title) =>
        trims.flatMap((trim) =>
          statuses.map((status) => ({ title, hasTwoLines, isWhole, ...trim, ...status })),
        ),
      )
      .find((texts) => widthOf(texts, measure) <= box.w);
  const whole =
    firstOf([name], [{ ...plain, hasGlyph: !hasPile }], [full]) ??
    firstOf(
      isAwaited ? names : [name],
      [plain, narrow, bare],
      hasTwoLines ? [full, brief, above] : [full, brief],
    );
  if (whole) return whole;
  const last = { title: names[1], hasTwoLines, isWhole: false };
  const none = { word: '', left: '' };
  const parts = [...(look.left ? [{ word: '', left: look.left }] : []), { word, left: '' }, none];
  // An audience never sees half a word, and rather the state than the countdown.
  if (detail)
    return (
      firstOf(names, [plain, narrow, bare], [{ word, left: '' }], false) ??
      firstOf(names, [plain, narrow, bare], parts, false) ?? { ...last, ...narrow, ...none, title: '' }
    );
  // An awaited machine drops nothing. A word that is too long is cut.
  if (isAwaited && hasTwoLines) return { ...last, ...bare, ...above };
  return firstOf(names, [plain, narrow], parts, false) ?? { ...last, ...narrow, ...none };
};
