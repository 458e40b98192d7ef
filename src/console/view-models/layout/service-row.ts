/** Lays out the top of a picture: the tiles of the services, and the two lanes below them. */
import { clamp } from '../../../lib/format/numbers.ts';
import { divideEvenly, type Box, type Span } from './geometry.ts';

/** The y of the lane for work that waits, and of the lane for work that flows. */
export type Lanes = { waiting: number; working: number };

export type ServiceRowLayout = { tiles: Box[]; lanes: Lanes };

/** The people stand on a tile, and are part of its box. */
const TILE = { top: 4, h: 57, minWidth: 120, padding: 18, gap: 6 };
const TILES = { min: 3, max: 6 };

const LANES: Lanes = { waiting: 72, working: 90 };
const WITHOUT_SERVICES: Lanes = { waiting: 0, working: 14 };

/** `services` is null for a picture without the row. Fewer tiles give the `widest` name more room. */
export const serviceRowOf = (services: number | null, span: Span, widest = 0): ServiceRowLayout => {
  const lanes = services === null ? WITHOUT_SERVICES : LANES;
  if (services === null) return { tiles: [], lanes };
  const width = Math.max(TILE.minWidth, widest + TILE.padding);
  const fitting = clamp(Math.floor((span.w + TILE.gap) / (width + TILE.gap)), TILES.min, TILES.max);
  const columns = divideEvenly(span, Math.min(services, fitting), TILE.gap);
  return { tiles: columns.map((column) => ({ ...column, y: TILE.top, h: TILE.h })), lanes };
};
