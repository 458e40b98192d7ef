/** A pool has no array: its drives, and the copies of a volume, are at the bottom of each server, below its belt. */
import { volumeCopiesOf, worstVolume, type VolumeCopy } from '../../../console/view-models/picture/copies.ts';
import type { ArrayPart, PathsPart } from '../../../console/view-models/picture/storage-parts.ts';
import { bottomOf, divideEvenly, type Box } from '../../../console/view-models/layout/geometry.ts';
import type { HostCell } from './floor-plan.ts';
import { cellOf, isBare, type PlacedPanel } from './panel.ts';
import type { StageDisk } from './storage.ts';

/** `joins` are the lines between the copies of the same part in neighboring servers. */
export type VolumeCopies = { copies: (Box & VolumeCopy)[]; joins: Box[] };

const POOL = { row: 4, gap: 0.6, margin: 0.8, line: 0.3 };

const drivesIn = ({ box }: HostCell): Box => ({
  x: box.x + POOL.margin,
  y: bottomOf(box) - POOL.margin - POOL.row,
  w: box.w - 2 * POOL.margin,
  h: POOL.row,
});

const drivesOf = (part: PathsPart, panel: PlacedPanel): StageDisk => {
  // Every copy gets what a machine writes, so all hold its encrypted data.
  const isEncrypted = part.state === 'fine' && panel.machines.some((machine) => machine.isEncrypted);
  const { word, state } = part;
  const titles = state === 'fine' ? [`${word}, up to date`, word, 'OK'] : [word, word.split(' ').at(-1)!];
  return {
    ...drivesIn(cellOf(panel, part.host)!),
    part,
    cause: isEncrypted ? 'encrypted' : undefined,
    titles: isEncrypted
      ? ['Encrypted data', 'Encrypted']
      : isBare(panel.view) && state !== 'atRisk'
        ? ['Data']
        : titles,
    owner: '',
    level: 0,
    hasVote: null,
  };
};

/**
 * Each part has the same position in every server. Copies are joined only if there is a single part, because other
 * parts would be in the line's way.
 */
const copiesIn = ({ id }: ArrayPart, panel: PlacedPanel): VolumeCopies => {
  const { arrays, luns } = panel.state.tables;
  const volume = worstVolume(luns.values(), id);
  const hasRoom = panel.plan.cells.every(({ pool }) => pool && pool.h > 3 * POOL.row);
  const parts = volume && hasRoom ? volumeCopiesOf(arrays.get(id)!.pool!, volume) : [];
  const copies = panel.hosts.flatMap((host) => {
    const { x, y, w } = drivesIn(cellOf(panel, host)!);
    return divideEvenly({ x, w }, parts.length, POOL.gap).flatMap((span, i) => {
      const copy = parts[i].get(host);
      return copy ? { ...copy, ...span, y: y - POOL.gap - POOL.row, h: POOL.row } : [];
    });
  });
  const joins = copies.slice(1).flatMap((copy, i) => {
    const x = copies[i].x + copies[i].w;
    return parts.length === 1 && copy.x > x
      ? { x, w: copy.x - x, y: copy.y + (copy.h - POOL.line) / 2, h: POOL.line }
      : [];
  });
  return { copies, joins };
};

/** `rect` is the pool's box. Of a pool in two rooms, only the first has the drives. */
export const inServers = (
  pool: ArrayPart,
  rect: Box,
  panel: PlacedPanel,
): Partial<VolumeCopies> & { disks: StageDisk[] } =>
  panel.plan.shelves.find(({ id }) => id === pool.id)!.rect === rect
    ? {
        disks: panel.parts.paths.filter(({ isDrives }) => isDrives).map((part) => drivesOf(part, panel)),
        ...copiesIn(pool, panel),
      }
    : { disks: [] };
