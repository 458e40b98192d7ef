/** An array below the hosts, with each disk below its owner, or the belt of a pool across its servers. */
import { memo, useContext } from 'react';
import { Glyph } from '../../components/picture/glyphs.tsx';
import { Shape } from '../../components/picture/shape.tsx';
import { same } from '../../../lib/same.ts';
import { cssPositionOf, type Point } from '../../view-models/layout/geometry.ts';
import { TONES } from '../../view-models/picture/part-state.ts';
import { HeadingChip, PlacedChip } from './chip.tsx';
import type { DrawnArray, PlacedDisk } from './drawing/storage.ts';
import { classes, PointingContext, Thing, variables } from './thing.tsx';

/** The width that the caption of a healthy array needs. */
const CAPTION_WIDTH = 130;

function Disk({ placed, origin }: { placed: PlacedDisk; origin: Point }) {
  const { selected } = useContext(PointingContext);
  const { id, tone, state, label, vms, saved } = placed.disk;
  return (
    <Thing
      id={id}
      part={{ id, kind: 'lun', state }}
      label={label}
      className={classes(
        'map-disk',
        placed.title && 'map-titled',
        `map-${tone}`,
        vms.some((vm) => vm === selected) && 'map-used',
        saved > 0 && 'map-filled',
        placed.disk.transfer && 'map-passed',
      )}
      style={{ ...cssPositionOf(placed, origin), ...(saved > 0 && variables({ '--level': saved })) }}
    >
      {tone === 'error' || tone === 'warning' ? (
        <Shape tone={tone} size={14} />
      ) : (
        <Glyph kind="lun" size={20} />
      )}
      {placed.title}
    </Thing>
  );
}

/** `caption` says what kind of storage this is. It is shown while there is nothing else to say. */
export const Storage = memo(({ drawn, caption }: { drawn: DrawnArray; caption: string }) => {
  const { box, array, disks, labels } = drawn;
  const [name, ...others] = labels;
  const hasCaption =
    caption !== '' && others.length === 0 && array.state === 'fine' && box.w - name.w >= CAPTION_WIDTH;
  return (
    <div
      role="group"
      aria-label={array.pool ? 'Storage pool' : 'Storage'}
      className={classes(
        'map-storage',
        `map-${TONES[array.state]}`,
        array.pool !== undefined && 'map-belt',
        array.isRuin && 'map-ruin',
      )}
      style={cssPositionOf(box)}
    >
      <HeadingChip label={name} box={others.length > 0 ? name : box.label} origin={box} className="map-title">
        {hasCaption && <span className="map-caption">{caption}</span>}
      </HeadingChip>
      {others.map((label) => (
        <PlacedChip key={label.part.id} label={label} origin={box} />
      ))}
      {disks.map((placed) => (
        <Disk key={placed.disk.id} placed={placed} origin={box} />
      ))}
    </div>
  );
}, same);
