/**
 * Draws memory as area. A host's tank fills from the bottom in rows, as an allocator fills addresses: a machine takes
 * the first gap that is large enough, and keeps it while others come and go.
 */
import { sum } from '../../../lib/format/numbers.ts';
import type { Box } from '../../../console/view-models/layout/geometry.ts';

export type MemoryBlock = { id: string; megabytes: number };
type Taken = MemoryBlock & { address: number };

/** `keptMB` is the host's reserve, drawn as a band at the bottom. */
export type MemoryTank = { rect: Box; ramMB: number; keptMB: number; minRow: number };

/** A change of the machines in a tank. */
export type TankChange = { leaves: string } | { arrives: MemoryBlock };

const heightOf = ({ rect, ramMB }: MemoryTank, megabytes: number): number => (rect.h * megabytes) / ramMB;

/** Returns the megabytes per row. It is a power of two, because most machines then fill their rows without gaps. */
const rowOf = (tank: MemoryTank): number => 2 ** Math.ceil(Math.log2(tank.minRow / heightOf(tank, 1)));

const endOf = ({ address, megabytes }: Taken, row: number): number =>
  address + (megabytes > row ? Math.ceil(megabytes / row) * row : megabytes);

const allocate = (taken: readonly Taken[], block: MemoryBlock, row: number): Taken[] => {
  const at = (address: number): Taken => {
    const staysInRow = (address % row) + block.megabytes <= row;
    return { ...block, address: staysInRow ? address : Math.ceil(address / row) * row };
  };
  let place = at(0);
  for (const other of taken) {
    if (endOf(place, row) <= other.address) break;
    place = at(Math.max(place.address, endOf(other, row)));
  }
  return [...taken, place].toSorted((a, b) => a.address - b.address);
};

const rectAt = (
  tank: MemoryTank,
  belowMB: number,
  highMB: number,
  share: { from: number; of: number },
): Box => {
  const { x, y, w, h } = tank.rect;
  return {
    x: x + w * share.from,
    y: y + h - heightOf(tank, tank.keptMB + belowMB + highMB),
    w: w * share.of,
    h: heightOf(tank, highMB),
  };
};

const rectOf = (tank: MemoryTank, { address, megabytes }: Taken, row: number): Box =>
  rectAt(tank, address - (address % row), Math.max(row, megabytes), {
    from: (address % row) / row,
    of: Math.min(1, megabytes / row),
  });

/**
 * Packs a tank that has no room for gaps: each row is as high as its machines need. They shrink only if the tank
 * overflows.
 */
const packed = (tank: MemoryTank, blocks: readonly MemoryBlock[], row: number): Map<string, Box> => {
  const sizeOf = (some: readonly MemoryBlock[]) => sum(some.map(({ megabytes }) => megabytes));
  const rows: MemoryBlock[][] = [[]];
  for (const block of blocks.toSorted((a, b) => b.megabytes - a.megabytes))
    if (sizeOf(rows.at(-1)!) < row) rows.at(-1)!.push(block);
    else rows.push([block]);
  const scale = Math.min(1, (tank.ramMB - tank.keptMB) / sizeOf(blocks));
  const places = new Map<string, Box>();
  rows.forEach((line, i) => {
    const [below, whole] = [sizeOf(rows.slice(0, i).flat()), sizeOf(line)];
    line.forEach(({ id, megabytes }, k) => {
      const share = { from: sizeOf(line.slice(0, k)) / whole, of: megabytes / whole };
      places.set(id, rectAt(tank, below * scale, whole * scale, share));
    });
  });
  return places;
};

/** Replays the changes, and returns the rectangles of the machines. */
export const placesIn = (tank: MemoryTank, changes: readonly TankChange[]): Map<string, Box> => {
  const row = rowOf(tank);
  let taken: Taken[] = [];
  for (const change of changes)
    if ('leaves' in change) taken = taken.filter(({ id }) => id !== change.leaves);
    else if (!taken.some(({ id }) => id === change.arrives.id)) taken = allocate(taken, change.arrives, row);
  const rects = taken.map((block) => [block.id, rectOf(tank, block, row)] as const);
  return rects.every(([, { y }]) => y >= tank.rect.y - 1e-6) ? new Map(rects) : packed(tank, taken, row);
};
