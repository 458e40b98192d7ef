/** The paths from the hosts of a group down to their storage. */
import { StateShape } from '../../components/picture/glyphs.tsx';
import { bottomOf, centerOf, overlaps, cssPositionOf, type Box } from '../../view-models/layout/geometry.ts';
import { hasPathLines } from '../../view-models/layout/layout.ts';
import { TARGET } from '../../view-models/layout/structure.ts';
import { TONES } from '../../view-models/picture/part-state.ts';
import type { ArrayPart } from '../../view-models/picture/storage-parts.ts';
import { frameOf, type GroupProps, type MapFrame } from './scene.ts';
import { classes, Thing } from './thing.tsx';

/** Returns the arrays below a group that its hosts use. */
const arraysBelow = ({ parts }: MapFrame, { group, layout }: GroupProps): ArrayPart[] => {
  const { zone } = layout.zones.find(({ groups }) => groups.includes(group))!;
  return parts.arrays.filter(({ id }) => zone.arrays.includes(id));
};

/** `covering` are the boxes of labels. A path below one is left to the pointer, because it is too small a target. */
export function Paths({ covering, ...props }: GroupProps & { covering: readonly Box[] }) {
  const { group, scene } = props;
  const { line, storageY, storageX, box } = group;
  const frame = frameOf(group.group, scene);
  const arrays = arraysBelow(frame, props);
  if (storageY === null || arrays.length === 0 || scene.detail === 'plain') return null;
  const isCut = arrays.every(({ state }) => state === 'failed');
  if (!hasPathLines(group)) {
    const [lefts, top] =
      storageX === null && line.isSpread
        ? [line.joints, line.y]
        : [[storageX ?? centerOf(box)], bottomOf(box)];
    return lefts.map((left) => (
      <span
        key={left}
        className={classes('map-joint', isCut && 'map-cut')}
        style={{ left, top, height: storageY - top }}
      />
    ));
  }
  return frame.parts.paths.flatMap((part) => {
    const { id, host, name, word, state, of, isDrives } = part;
    const x = line.joints[group.group.hosts.indexOf(host)];
    if (x === undefined || of === 0 || isDrives) return [];
    const top = line.y + TARGET / 2;
    const own = { x: x - TARGET / 2, y: top, w: TARGET, h: storageY - top };
    return (
      <Thing
        key={id}
        id={id}
        part={part}
        label={`${name}, ${word}`}
        echo={covering.some((label) => overlaps(label, own))}
        className={classes(`map-paths map-${TONES[state]}`, isCut && 'map-cut')}
        style={cssPositionOf(own)}
      >
        <StateShape state={state} size={14} />
      </Thing>
    );
  });
}
