/** What stands between two sites: their link, their replication, and the witness of a cluster that spans both. */
import { useMemo } from 'react';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { cssPositionOf } from '../../view-models/layout/geometry.ts';
import type { PictureLayout } from '../../view-models/layout/layout.ts';
import { TARGET } from '../../view-models/layout/structure.ts';
import { TONES, type PartCondition, failed, fine } from '../../view-models/picture/part-state.ts';
import { flowsBetween, type ReplicaFlow } from '../../view-models/picture/replica-flows.ts';
import { PlacedChip } from './chip.tsx';
import { crossingsOf, hostsOfZone } from './drawing/gaps.ts';
import type { MapScene } from './scene.ts';
import { classes } from './thing.tsx';
import { formatDuration } from '../../../lib/format/format.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import './sites.css';

/** To an audience, "Normal" says less than the interval, and "Critical" sounds like damage to the copies. */
const forAudience = (flow: ReplicaFlow): ReplicaFlow => {
  const replicas = flow.vms.map(({ replica }) => replica!);
  const [{ frequencySeconds }] = replicas;
  const said = (condition: PartCondition) => ({ ...flow, ...condition, shortWord: condition.word });
  // The health turns Critical only at the next replication cycle, so an obstacle alone counts as interrupted.
  if (flow.sends && replicas.every(({ health, obstacle }) => health === 'Critical' || obstacle !== null))
    return said(failed('Interrupted'));
  const isRegular = flow.state === 'fine' && replicas.every((it) => it.frequencySeconds === frequencySeconds);
  return isRegular ? said(fine(`Every ${formatDuration(frequencySeconds * SECOND)}`)) : flow;
};

export function Between({ gap, layout, scene }: { gap: number; layout: PictureLayout; scene: MapScene }) {
  const { detail } = scene;
  const [first, second] = [layout.zones[gap], layout.zones[gap + 1]];
  const flows = useDerived(
    useMemo(
      () =>
        stableValue(({ tables }) =>
          flowsBetween(tables, hostsOfZone(first), hostsOfZone(second)).map((flow) => ({
            ...(detail ? forAudience(flow) : flow),
            vms: [],
          })),
        ),
      [first, second, detail],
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
        (label.w >= TARGET || label.part.state !== 'fine') && (
          <PlacedChip label={label} className="map-pill" />
        )
      )}
    </div>
  ));
}
