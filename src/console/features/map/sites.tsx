/** What stands between two sites: their link, their replication, and the witness of a cluster that spans both. */
import { useMemo } from 'react';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { cssPositionOf } from '../../view-models/layout/geometry.ts';
import type { PictureLayout } from '../../view-models/layout/layout.ts';
import { TARGET } from '../../view-models/layout/structure.ts';
import { TONES } from '../../view-models/picture/part-state.ts';
import { flowsBetween } from '../../view-models/picture/replica-flows.ts';
import { PlacedChip } from './chip.tsx';
import { crossingsOf, hostsOfZone } from './drawing/gaps.ts';
import type { MapScene } from './scene.ts';
import { classes } from './thing.tsx';
import './sites.css';

export function Between({ gap, layout, scene }: { gap: number; layout: PictureLayout; scene: MapScene }) {
  const [first, second] = [layout.zones[gap], layout.zones[gap + 1]];
  const flows = useDerived(
    useMemo(
      () =>
        stableValue(({ tables }) =>
          flowsBetween(tables, hostsOfZone(first), hostsOfZone(second)).map((flow) => ({ ...flow, vms: [] })),
        ),
      [first, second],
    ),
  );
  return crossingsOf(gap, flows, layout, scene).map(({ label, line, heads }) => (
    <div
      key={label.part.id}
      className={classes('map-between', heads && `map-to-${heads}`, layout.areStacked && 'map-stacked')}
    >
      <span className={`map-line map-forward map-${TONES[label.part.state]}`} style={cssPositionOf(line)} />
      {label.h > TARGET ? (
        <PlacedChip label={label} className="map-upright" below={label.part.word} />
      ) : (
        <PlacedChip label={label} className="map-pill" />
      )}
    </div>
  ));
}
