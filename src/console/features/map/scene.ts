/** What the Map has to draw, before it is laid out. */
import type { HostId, NetworkId } from '../../../simulation/domain/ids.ts';
import type { MeasureText, Box } from '../../view-models/layout/geometry.ts';
import type { GroupLayout, PictureLayout } from '../../view-models/layout/layout.ts';
import type { HostGroup } from '../../view-models/layout/structure.ts';
import type { PicturePart } from '../../view-models/picture/part-state.ts';
import type { PictureParts } from '../../view-models/picture/parts.ts';
import type { FramePlacement } from './places.ts';
import type { RowPlace } from './use-equipment.ts';
import type { Label } from './drawing/labels.ts';

/** The hosts of one cluster, or those outside of clusters, with the parts around them. `partners` are hosts of another cluster that are drawn beside them, as Risks does with replicas. */
export type MapFrame = { places: FramePlacement; parts: PictureParts; partners?: readonly HostId[] };

export type MapScene = {
  frames: readonly MapFrame[];
  selected: string | null;
  /** The parts that are drawn although nothing is wrong with them, besides the selected one. */
  shown: readonly string[];
  /** The networks that have a spare lane of their own. */
  pinned: readonly NetworkId[];
  measure: MeasureText;
  /** The equipment and backup stores to draw. They belong to no frame. */
  stores?: readonly RowPlace[];
  /** Labels that stand for no part of the datacenter, such as the fixes of Risks. */
  extras?: readonly PicturePart[];
  /** The width that the marks of Risks add to the label of a part. */
  markWidth?: (id: string) => number;
  /** For an audience; see the README of the layout. Without it, the picture is that of the Overview. */
  detail?: 'stage' | 'plain';
  /** The machines that keep their names, and are outlined. */
  chosen?: readonly string[];
  /** Labels for the lane below a host, in place of the Map's own about votes and memory. They keep clear of what is `taken`. */
  notes?: readonly (Label & { host: HostId })[];
  taken?: readonly Box[];
  /** The disks that have a name, where all names fit into their row. */
  diskTitles?: Readonly<Record<string, string>>;
};

export type GroupProps = { group: GroupLayout; layout: PictureLayout; scene: MapScene };

/** Whether a part that is usually left out is drawn. */
export const isShown = ({ id, isForward }: PicturePart, { selected, shown }: MapScene): boolean =>
  isForward || id === selected || shown.includes(id);

export const frameOf = ({ hosts: [first] }: HostGroup, { frames }: Pick<MapScene, 'frames'>): MapFrame =>
  frames.find(({ places }) => places.hosts.includes(first))!;

/** Returns the parts of all frames that `pick` chooses. A part that several frames share is returned once. */
export const inAllFrames = <P extends PicturePart>(
  frames: readonly MapFrame[],
  pick: (parts: PictureParts) => readonly P[],
): P[] => [...new Map(frames.flatMap(({ parts }) => pick(parts)).map((part) => [part.id, part])).values()];

/** All parts that can be selected. */
export const partsIn = ({ parts }: MapFrame): PicturePart[] => [
  ...parts.switches.flatMap((one) => [one, ...one.cables]),
  ...parts.arrays.flatMap((one) => [one, ...one.controllers, ...(one.copy ? [one.copy] : [])]),
  ...parts.paths,
  ...parts.luns,
  ...(parts.witness ? [parts.witness] : []),
  ...parts.servers,
  ...parts.sides,
  ...parts.rooms,
  ...parts.links,
];
