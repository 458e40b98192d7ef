/** Fills the boxes of a layout with what they hold at one instant. */
import type { ClockText } from '../../../store/clock.ts';
import type { Flow } from '../../../view-models/flow/flow.ts';
import {
  arraysIn,
  hostBoxesIn,
  type ArrayBox,
  type PictureLayout,
} from '../../../view-models/layout/layout.ts';
import { sharedPrefix } from '../../../view-models/picture/short-names.ts';
import type { DiskRow } from '../disk-rows.ts';
import type { NodeRow } from '../node-rows.ts';
import type { MapScene } from '../scene.ts';
import { drawHost, type DrawnHost } from './hosts.ts';
import type { Label } from './labels.ts';
import { drawArray, type DrawnArray } from './storage.ts';

/** The flow of work, with the keys of its tiles and the machines that must keep their names for it. */
export type PictureWork = { flow: Flow; tiles: readonly string[]; awaited: readonly string[] };

/** `piled` are the things at which work piles up, and `onPath` the machines on the path of the clicked service. */
export type Drawn = {
  layout: PictureLayout;
  hosts: readonly DrawnHost[];
  arrays: readonly DrawnArray[];
  piled: readonly string[];
  onPath: readonly string[];
};

type DrawInput = {
  scene: MapScene;
  layout: PictureLayout;
  rows: readonly NodeRow[];
  disks: readonly DiskRow[];
  work: PictureWork | null;
  clock: ClockText;
  /** Labels the memory that passes through an array. It is loaded on demand. */
  notesIn: ((box: ArrayBox, hosts: readonly DrawnHost[]) => Label[]) | undefined;
};

export const drawnOf = ({ scene, layout, rows, disks, work, clock, notesIn }: DrawInput): Drawn => {
  const [ways, awaited] = [work?.flow.ways ?? [], work?.awaited ?? []];
  const piled = ways.flatMap((way) =>
    way.piled > 0 ? ((way.vm && awaited.includes(way.vm) ? way.vm : way.to) ?? []) : [],
  );
  const prefix = sharedPrefix(scene.frames.flatMap(({ places }) => places.names.vms));
  const context = { ...scene, seating: layout.seating, awaited, piled, prefix, clock };
  // The outline of a chosen machine would hide the color of its state.
  const isChosen = (it: NodeRow['tiles'][number]) =>
    it.kind === 'tile' && it.look.tone === 'ok' && scene.chosen?.includes(it.id);
  const storage = { scene, layout, disks, piled };
  const hosts = hostBoxesIn(layout).flatMap((box) => {
    const row = rows.find(({ id }) => id === box.id);
    return row ? drawHost(row, box, context) : [];
  });
  return {
    layout,
    hosts,
    arrays: arraysIn(layout).map((box) => drawArray(box, { ...storage, notes: notesIn?.(box, hosts) ?? [] })),
    piled,
    onPath: [
      ...ways.flatMap(({ tone, to }) => (tone === 'chosen' ? to! : [])),
      ...rows.flatMap(({ tiles }) => tiles.flatMap((it) => (isChosen(it) ? it.id : []))),
    ],
  };
};
