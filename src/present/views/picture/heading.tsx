/** The heading of a panel, the walls of rooms with their votes, and the frames around the sides of a split. */
import { StateShape } from '../../../console/components/picture/glyphs.tsx';
import { partAttributes } from '../../../console/view-models/picture/part-state.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { HostCell } from './floor-plan.ts';
import type { Box } from '../../../console/view-models/layout/geometry.ts';
import { around, BAY_WIDTH, firstThatFits, positionStyleOf, SHAPE, textWidth } from './geometry.ts';
import { isAboutHeartbeats, type PlacedPanel } from './panel.ts';
import { looseSidesOf, type HostArea } from './host-areas.ts';
import { Bay } from './shapes.tsx';
import { tallyOf, toneOfSide } from './votes.ts';

export function Heading({ panel: { label, plan } }: { panel: PlacedPanel }) {
  return (
    label !== '' && (
      <div className="stage-heading" style={positionStyleOf(plan.heading)}>
        <h2>{label}</h2>
      </div>
    )
  );
}

export function Walls({ room, rect, panel }: { room: HostArea; rect: Box; panel: PlacedPanel }) {
  const { kind, label, side, site } = room;
  const width = rect.w - textWidth(label) - SHAPE - 4 - (site ? BAY_WIDTH : 0);
  return (
    <div
      className="stage-room"
      style={positionStyleOf(rect)}
      data-room={kind}
      {...(site && partAttributes(site))}
    >
      <div>
        {site && <Bay of={site} />}
        <b>{label}</b>
        {site?.state === 'failed' && (
          <p>
            <StateShape state="failed" /> {firstThatFits([site.word], width)}
          </p>
        )}
        {side && (
          <p data-tone={toneOfSide(side)} {...partAttributes(side)}>
            <StateShape
              state={side.state === 'halted' && isAboutHeartbeats(panel.view) ? 'atRisk' : side.state}
            />{' '}
            {firstThatFits(tallyOf(side, panel), width)}
          </p>
        )}
      </div>
    </div>
  );
}

/** Each run of neighboring hosts that are on the same side gets one frame. */
export function SideFrames({ panel }: { panel: PlacedPanel }) {
  const sides = looseSidesOf(panel);
  const sideOf = (id: HostId) => sides.findIndex(({ hosts }) => hosts.includes(id));
  const runs: HostCell[][] = [];
  for (const [i, cell] of panel.plan.cells.entries()) {
    const last = panel.plan.cells[i - 1];
    if (sideOf(cell.id) < 0) continue;
    if (i > 0 && sideOf(last.id) === sideOf(cell.id) && last.box.y === cell.box.y) runs.at(-1)!.push(cell);
    else runs.push([cell]);
  }
  return runs.map((run) => (
    <i
      key={run[0].id}
      className="stage-side"
      style={positionStyleOf(
        around(
          run.map(({ box }) => box),
          0.7,
        ),
      )}
    />
  ));
}
