/**
 * Replaces real names with neutral ones in output that PowerShell has already formatted. A column may have truncated a
 * name or wrapped it onto further lines, and a name of another length would shift the columns after it.
 */
import { countBefore } from '../../lib/binary-search.ts';
import { spellings, type Rename, type Replacement } from '../../lib/format/renamer.ts';

const DOTS = '...';
/** A shorter prefix could belong to any word, so it is removed instead of replaced. */
const MIN_PREFIX_LENGTH = 4;
/** The ways in which a wrapped name can continue: how many lines further down, and the text that the line break hides. */
const CONTINUATIONS = [
  [1, ''],
  [1, ' '],
  [2, ' '],
] as const;
const IN_WORD = /^[\p{L}\p{N}]{2}$/u;

/** The part of a name that is on one line. */
type Piece = { line: number; start: number; end: number };
type Found = { pieces: Piece[]; after: string; length: number };

const isBoundary = (text: string, at: number): boolean =>
  at === 0 || !IN_WORD.test(text.slice(at - 1, at + 1));

const beginsOneOf = (sorted: readonly string[], text: string): boolean =>
  sorted[countBefore(sorted, (it) => it < text)]?.startsWith(text) ?? false;

const reversed = (text: string): string => text.split('').reverse().join('');

class Finder {
  readonly #table: Map<string, string>;
  readonly #sorted: string[];
  readonly #reversed: string[];
  readonly #lines: readonly string[];

  constructor(table: Map<string, string>, lines: readonly string[]) {
    this.#table = table;
    this.#sorted = [...table.keys()].sort();
    this.#reversed = this.#sorted.map(reversed).sort();
    this.#lines = lines;
  }

  /** Returns the longest name that starts at this position. `before` is its part on earlier lines. */
  at(line: number, start: number, before = ''): Found | null {
    const text = this.#lines[line];
    let best: Found | null = null;
    for (let end = start + 1; end <= text.length; end += 1) {
      const begun = before + text.slice(start, end);
      if (!beginsOneOf(this.#sorted, begun)) break;
      const piece = { line, start, end };
      const found = this.#wrapped(piece, begun) ?? this.#ending(piece, begun);
      if (found && found.length >= (best?.length ?? 0)) best = found;
    }
    return best;
  }

  /** Finds the tail of a truncated name, which a right-aligned column shows after three dots. */
  endAt(line: number, start: number): Found | null {
    const text = this.#lines[line];
    if (!/(^|\s)\.\.\.$/.test(text.slice(Math.max(0, start - 4), start))) return null;
    for (let end = text.length; end > start; end -= 1) {
      const rest = text.slice(start, end);
      if (isBoundary(text, end) && beginsOneOf(this.#reversed, reversed(rest)))
        return { pieces: [{ line, start, end }], after: this.#table.get(rest) ?? '', length: rest.length };
    }
    return null;
  }

  #ending(piece: Piece, begun: string): Found | null {
    const text = this.#lines[piece.line];
    const whole = isBoundary(text, piece.end) ? this.#table.get(begun) : undefined;
    // Dots at the end of a list in braces mean more items, not a truncated name.
    const isCut = text.startsWith(DOTS, piece.end) && !(whole && text[piece.end + DOTS.length] === '}');
    const after = isCut ? this.#meantBy(begun) : whole;
    return after === undefined ? null : { pieces: [piece], after, length: begun.length };
  }

  /**
   * Finds the rest of a wrapped name, which starts on the next line and no further right. A space at the break can take
   * up one position or a whole line.
   */
  #wrapped(piece: Piece, begun: string): Found | null {
    const text = this.#lines[piece.line];
    if ((text[piece.end] ?? ' ') !== ' ' || begun.endsWith(' ')) return null;
    for (const [down, space] of CONTINUATIONS) {
      const line = piece.line + down;
      const words = (this.#lines[line] ?? '').slice(0, piece.start + 2).matchAll(/(?<!\S)\S/g);
      // Tries the nearest word first, because a column further left may have the same name.
      for (const { index } of [...words].reverse()) {
        // A name that is already complete, such as SQL1, must not take the 0 of another column to become SQL10.
        if (this.#table.has(begun) && text.slice(index, piece.start).includes(' ')) continue;
        const rest = this.at(line, index, begun + space);
        if (rest) return { ...rest, pieces: [piece, ...rest.pieces] };
      }
    }
    return null;
  }

  /** Returns the neutral name for a prefix, or an empty string if the prefix is ambiguous or too short. */
  #meantBy(begun: string): string {
    const first = countBefore(this.#sorted, (it) => it < begun);
    const after = this.#table.get(this.#sorted[first])!;
    for (let i = first; this.#sorted[i]?.startsWith(begun); i += 1)
      if (this.#table.get(this.#sorted[i]) !== after) return '';
    return begun.length >= MIN_PREFIX_LENGTH ? after : '';
  }
}

/**
 * Returns the replacement for each character of each line, so that columns can still be found at their original
 * positions.
 */
const replaced = (lines: readonly string[], finder: Finder): string[][] => {
  const places = lines.map((text) => text.split(''));
  for (const [line, text] of lines.entries())
    for (let start = 0; start < text.length; start += 1) {
      if (places[line][start] !== text[start] || !isBoundary(text, start)) continue;
      const found = finder.endAt(line, start) ?? finder.at(line, start);
      if (!found) continue;
      for (const piece of found.pieces) places[piece.line].fill('', piece.start, piece.end);
      places[line][start] = found.after;
    }
  return places;
};

/** Returns where a table's columns start: after the last gap that all rows share before each heading's dashes. */
const columnsOf = (rows: readonly string[]): number[] => {
  const dashes = rows.find((row) => /^ *-+( +-+)+$/.test(row)) ?? '';
  const isGap = (at: number) => rows.every((row) => (row[at] ?? ' ') === ' ');
  return Array.from(dashes.matchAll(/(?<=-) +(?=-)/g)).flatMap(({ 0: gap, index }) => {
    for (let at = index + gap.length; at > index; at -= 1) if (isGap(at - 1)) return at;
    return [];
  });
};

/** Gives each column its old width, or more if a neutral name needs it. */
const aligned = (rows: readonly string[], places: readonly string[][]): string[] => {
  const starts = [0, ...columnsOf(rows)];
  if (starts.length === 1) return places.map((row) => row.join(''));
  const cells = places.map((row) =>
    starts.map((start, i) =>
      row
        .slice(start, starts[i + 1])
        .join('')
        .trimEnd(),
    ),
  );
  const widths = starts.map((start, i) =>
    cells.reduce((widest, row) => Math.max(widest, row[i].length + 1), (starts[i + 1] ?? start) - start),
  );
  return cells.map((row) =>
    row
      .map((cell, i) => cell.padEnd(widths[i]))
      .join('')
      .trimEnd(),
  );
};

export const outputRenamer = (replacements: readonly Replacement[]): Rename => {
  const table = spellings(replacements);
  return (text) => {
    const [lines, breaks] = [text.split(/\r?\n/), text.match(/\r?\n/g) ?? []];
    const places = replaced(lines, new Finder(table, lines));
    const blocks: string[][] = [];
    // An empty line ends a table, unless a name continues after it.
    for (let [from, to] = [0, 1]; to <= lines.length; to += 1) {
      if (lines[to] || places[to + 1]?.find((place) => place !== ' ') === '') continue;
      blocks.push(aligned(lines.slice(from, to), places.slice(from, to)));
      from = to;
    }
    return blocks
      .flat()
      .map((line, i) => line + (breaks[i] ?? ''))
      .join('');
  };
};
