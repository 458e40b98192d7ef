/** The drawer's output, kept in blocks of whole lines so that new output re-renders only the last block. */
import { SCROLLBACK, type OutputChunk } from '../worker/messages.ts';

/** The stream `input` holds what the user entered, with its prompt. */
export type ScrollbackPiece = Omit<OutputChunk, 'stream'> & { stream: OutputChunk['stream'] | 'input' };

export type ScrollbackBlock = {
  id: number;
  pieces: readonly ScrollbackPiece[];
  lines: number;
  characters: number;
};

export type Scrollback = { blocks: readonly ScrollbackBlock[]; isCut: boolean };

export const EMPTY: Scrollback = { blocks: [], isCut: false };

/** The limits of one block. A line longer than `characters` continues in the next block. */
const BLOCK = { lines: 100, characters: 20_000, pieces: 200 };

const accepts = ({ pieces, lines, characters }: ScrollbackBlock, { stream }: ScrollbackPiece): boolean => {
  const last = pieces.at(-1)!;
  if (characters >= BLOCK.characters || pieces.length >= BLOCK.pieces || stream === 'input') return false;
  return !last.text.endsWith('\n') || (lines < BLOCK.lines && last.stream === stream);
};

const withLine = (block: ScrollbackBlock, line: ScrollbackPiece): ScrollbackBlock => {
  const last = block.pieces.at(-1);
  const isAlike = last?.stream === line.stream && last.color === line.color;
  return {
    id: block.id,
    pieces: isAlike
      ? block.pieces.with(-1, { ...last, text: last.text + line.text })
      : [...block.pieces, line],
    lines: block.lines + Number(line.text.endsWith('\n')),
    characters: block.characters + line.text.length,
  };
};

const LINE = new RegExp(`[^\\n]{0,${BLOCK.characters}}\\n|[^\\n]{1,${BLOCK.characters}}`, 'g');

export const appended = (
  { blocks: before, isCut }: Scrollback,
  pieces: readonly ScrollbackPiece[],
): Scrollback => {
  const blocks = [...before];
  // Takes one line more than the limit, so that the code below detects the truncation.
  const lines = pieces.flatMap((piece) =>
    (piece.text.match(LINE) ?? []).slice(-SCROLLBACK.lines - 1).map((text) => ({ ...piece, text })),
  );
  for (const line of lines) {
    const last = blocks.at(-1);
    if (last && accepts(last, line)) blocks[blocks.length - 1] = withLine(last, line);
    else blocks.push(withLine({ id: (last?.id ?? 0) + 1, pieces: [], lines: 0, characters: 0 }, line));
  }
  const remaining = { ...SCROLLBACK };
  const dropped = blocks.findLastIndex(
    (block) =>
      (remaining.lines -= Math.max(1, block.lines)) < 0 || (remaining.characters -= block.characters) < 0,
  );
  return { blocks: blocks.slice(dropped + 1), isCut: isCut || dropped >= 0 };
};
