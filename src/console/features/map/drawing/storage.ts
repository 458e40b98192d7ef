/** Fills the box of an array: its disks, and a row with its name and with whatever of it is broken or selected. */
import { centerOf, spreadApart, type Box } from '../../../view-models/layout/geometry.ts';
import {
  dockOf,
  hostBoxesIn,
  type ArrayBox,
  type PictureLayout,
} from '../../../view-models/layout/layout.ts';
import { BAY, TARGET } from '../../../view-models/layout/structure.ts';
import type { ArrayPart } from '../../../view-models/picture/storage-parts.ts';
import type { DiskRow } from '../disk-rows.ts';
import { inAllFrames, isShown, type MapScene } from '../scene.ts';
import { partLabelOf, placeLabels, partTextsOf, type Label, type PlacedLabel } from './labels.ts';
import { sum, sumOf } from '../../../../lib/format/numbers.ts';

export type PlacedDisk = Box & { disk: DiskRow; title?: string | undefined };
export type DrawnArray = { box: ArrayBox; array: ArrayPart; disks: PlacedDisk[]; labels: PlacedLabel[] };

/** In one row, each disk stands as close as possible below its owner. Disks without an owner stand at the right. */
const placeDisks = (
  area: Box,
  disks: readonly DiskRow[],
  { layout, scene }: StorageContext,
): PlacedDisk[] => {
  const perRow = Math.floor(area.w / TARGET);
  const sized = { y: area.y, w: TARGET, h: TARGET };
  if (disks.length > perRow)
    return disks.map((disk, i) => ({
      ...sized,
      disk,
      x: area.x + (i % perRow) * TARGET,
      y: area.y + Math.floor(i / perRow) * TARGET,
    }));
  const titled = disks.map(({ id }) => scene.diskTitles?.[id]);
  const widths = titled.map((title) => (title ? TARGET + 10 + scene.measure(title) : TARGET));
  const sizeOf = (disk: DiskRow, i = disks.indexOf(disk)) =>
    sum(widths) <= area.w ? { ...sized, disk, w: widths[i], title: titled[i] } : { ...sized, disk };
  const hosts = hostBoxesIn(layout);
  const isDocked = ({ transfer }: DiskRow) => transfer === 'moves';
  const wanted = [...Map.groupBy(disks, (disk) => `${disk.host} ${isDocked(disk)}`).values()].map((own) => {
    const owner = hosts.find(({ id }) => id === own[0].host);
    const w = sumOf(own, (disk) => sizeOf(disk).w);
    return { own, w, x: owner ? (isDocked(own[0]) ? dockOf : centerOf)(owner) - w / 2 : area.x + area.w };
  });
  return spreadApart(wanted, area, 0).flatMap(({ own, x }) =>
    own.map((disk, i) => ({ ...sizeOf(disk), x: x + sumOf(own.slice(0, i), (it) => sizeOf(it).w) })),
  );
};

/** Whether a replication is drawn in the gap between two zones. */
export const gapOfCopy = ({ id, copy }: ArrayPart, { zones }: PictureLayout): number | null => {
  const [from, to] = [id, copy?.to].map((array) =>
    zones.findIndex(({ zone }) => zone.arrays.includes(array!)),
  );
  return from >= 0 && to >= 0 && Math.abs(from - to) === 1 ? Math.min(from, to) : null;
};

type StorageContext = {
  scene: MapScene;
  layout: PictureLayout;
  disks: readonly DiskRow[];
  piled: readonly string[];
  /** The labels of the memory that passes through the array. They replace those of its disks, unless these name several machines. */
  notes: readonly Label[];
};

const labelsOf = (
  array: ArrayPart,
  box: ArrayBox,
  { scene, layout, disks, notes }: StorageContext,
): Label[] => {
  const { id, name, state, controllers, copy } = array;
  if (array.isRuin) return [partLabelOf(array, { keepsName: true })];
  const hasControllers = id === scene.selected || controllers.some((one) => isShown(one, scene));
  // A failed controller has its own label.
  const isExplained = state !== 'failed' && controllers.some((one) => one.state !== 'fine');
  const forward = inAllFrames(scene.frames, ({ luns }) => luns).filter(
    (lun) => lun.array === id && lun.kind === 'lun',
  );
  const isForward = ({ id: lun, transfer, vms }: DiskRow) =>
    forward.some((one) => one.id === lun) &&
    (notes.length === 0 || !transfer || (transfer === 'moves' && vms.length > 1));
  const rows = disks
    .filter((disk) => disk.array === id && (disk.id === scene.selected || isForward(disk)))
    .filter((disk) => notes.every(({ part }) => part.id !== disk.id));
  return [
    partLabelOf(array, { texts: isExplained ? [name] : partTextsOf(array), keepsName: true }),
    ...(hasControllers ? controllers : []).map((part) =>
      partLabelOf(part, { texts: [...partTextsOf(part), part.name.split(' ').at(-1)!] }),
    ),
    ...(copy && gapOfCopy(array, layout) === null
      ? [partLabelOf(copy, { texts: [...partTextsOf(copy), 'Replication'] })]
      : []),
    ...notes,
    ...rows.map((disk) => {
      const owner = hostBoxesIn(layout).find((host) => host.id === disk.host);
      return partLabelOf(disk, {
        texts: disk.captions,
        near: centerOf(owner ?? box),
        use: box.disks ? 'echo' : undefined,
      });
    }),
    // The volumes of a pool have no disks.
    ...(array.pool ? forward : []).map((lun) =>
      partLabelOf({ ...lun, word: lun.brief }, { near: centerOf(box) }),
    ),
  ];
};

export const drawArray = (box: ArrayBox, context: StorageContext): DrawnArray => {
  const { scene, disks, piled } = context;
  const array = inAllFrames(scene.frames, ({ arrays }) => arrays).find(({ id }) => id === box.id)!;
  const bay = piled.includes(box.id) ? BAY : 0;
  const free = [{ x: box.label.x + bay, w: box.label.w - bay }];
  const own = disks.filter((disk) => disk.array === box.id);
  return {
    box,
    array,
    disks: box.disks && !array.isRuin ? placeDisks(box.disks, own, context) : [],
    labels: placeLabels(labelsOf(array, box, context), box.label, free, scene),
  };
};
