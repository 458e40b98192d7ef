/**
 * Enlarges the tile of a machine that has something to report, so that its name fits, even if the tile then overstates
 * its memory.
 */
import { overlaps, type Box } from '../../../console/view-models/layout/geometry.ts';
import { SHAPE, textWidth } from './geometry.ts';
import type { Tile } from './tiles.ts';

export const HEIGHT = { oneLine: 3.25, twoLines: 6.5 };
export const PADDING = 1.6;

const TOUCH = 0.01;

const isBlank = ({ machine: { tone, titles, isForward }, rect }: Tile): boolean =>
  (isForward || (tone !== 'ok' && tone !== 'stopped')) &&
  (rect.h < HEIGHT.oneLine || rect.w < textWidth(titles.at(-1)!) + PADDING);

/**
 * Finds the lowest free rectangle for a tile: in its own row, or else above other tiles. Within a row, the longest name
 * that fits wins.
 */
const freeRectFor = ({ machine, rect }: Tile, others: readonly Box[], tank: Box): Box | undefined => {
  const h = Math.max(rect.h, HEIGHT.oneLine);
  const baselines = [rect.y + rect.h, ...others.map(({ y }) => y).filter((y) => y <= rect.y + TOUCH)];
  const edges = [rect.x, tank.x, ...others.map(({ x, w }) => x + w)];
  const widths = machine.titles.map((title) => textWidth(title) + PADDING + SHAPE + TOUCH);
  return baselines
    .toSorted((a, b) => b - a)
    .flatMap((baseline) => widths.flatMap((w) => edges.map((x) => ({ x, y: baseline - h, w, h }))))
    .find(
      (place) =>
        place.y >= tank.y &&
        place.x + place.w <= tank.x + tank.w &&
        !others.some((other) => overlaps(place, other)),
    );
};

/** Widens a tile that is a little too narrow for its name into free space beside it. */
const widened = (tile: Tile, all: readonly Tile[], tank: Box): Tile => {
  const rect = { ...tile.rect, w: textWidth(tile.machine.titles.at(-1)!) + PADDING + TOUCH };
  const helps = rect.h >= HEIGHT.oneLine && rect.w > tile.rect.w && rect.w < 2 * tile.rect.w;
  const isFree = () =>
    rect.x + rect.w <= tank.x + tank.w && all.every((it) => it === tile || !overlaps(rect, it.rect));
  return helps && isFree() ? { ...tile, rect } : tile;
};

/** Enlarges the tiles that need a name. No other tile moves to make room, so they stay small in a full host. */
export const withNames = (all: readonly Tile[], tank: Box): Tile[] => {
  const tiles = [...all];
  for (const [i, tile] of tiles.entries()) {
    if (!isBlank(tile)) continue;
    const others = tiles.filter((other) => other !== tile).map(({ rect }) => rect);
    tiles[i] = { ...tile, rect: freeRectFor(tile, others, tank) ?? tile.rect };
  }
  return tiles.map((tile) => widened(tile, tiles, tank));
};
