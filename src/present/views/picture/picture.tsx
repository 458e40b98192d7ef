/** The stage's picture of the datacenter, readable from the back row. */
import { Fragment, useRef } from 'react';
import { outagePhases } from '../../../console/view-models/outages/outage-phases.ts';
import { currentOutage } from '../../../console/view-models/outages/outage.ts';
import { hostBoxesIn } from '../../../console/view-models/layout/layout.ts';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { useDerived } from '../../../console/store/selectors/rows.ts';
import { voters } from '../../../console/store/selectors/clusters/voters.ts';
import { PhaseBar } from '../../../console/ui/controls/phase-bar.tsx';
import { FlowLayer } from '../../../console/components/work-flow/flow-layer.tsx';
import { ServiceRow } from '../../../console/components/work-flow/service-row.tsx';
import { drawingOf, type DrawnPanel } from './drawing.ts';
import { measureStageText, PIXEL, positionStyleOf } from './geometry.ts';
import { Heading, SideFrames, Walls } from './heading.tsx';
import type { StageView } from './panel.ts';
import { ServerBox } from './server-box.tsx';
import { Piled } from './shapes.tsx';
import { ArrayBoxView } from './array-box.tsx';
import { StoreBox } from './store-box.tsx';
import { TargetButtons, type PickedTarget } from './target-buttons.tsx';
import { clickTargetsOf } from './targets.ts';
import { useSize } from './use-size.ts';
import { WireLabel, Wires } from './wires.tsx';
import './picture.css';

/** `speed` is the playback speed of a story. */
type PictureProps = { view: StageView; speed?: number | undefined; onPick: (picked: PickedTarget) => void };

/** Returns the machine whose last outage is drawn step by step instead of the heading, or null. */
const explainedIn = ({ view: { camera }, machines }: DrawnPanel) => {
  const focus = machines.filter(({ isForward }) => isForward).map(({ vm }) => vm);
  const isAsked = camera.detail === 'downtime' && camera.sides.length === 1 && focus.length === 1;
  return isAsked && focus[0].pastOutages.length > 0 && !focus[0].outage ? focus[0] : null;
};

function Top({ panel }: { panel: DrawnPanel }) {
  const vm = explainedIn(panel);
  if (!vm) return <Heading panel={panel} />;
  return (
    <div className="stage-steps" style={positionStyleOf(panel.plan.heading)}>
      <PhaseBar label={`Downtime of ${vm.name}`} phases={outagePhases(vm, vm.pastOutages[0], panel.state)} />
    </div>
  );
}

export function StagePicture({ view, speed, onPick }: PictureProps) {
  const ref = useRef<HTMLDivElement>(null);
  const instant = {
    state: useDatacenter((state) => state),
    outage: useDerived(currentOutage),
    voters: useDerived(voters),
  };
  const { zoom, ...room } = useSize(ref);
  const { panels, stores, size, rows, marks } = drawingOf(instant, view, room);
  const inPixels = { zoom, width: size.w / PIXEL, height: Math.floor(size.h / PIXEL) };
  const staffed = rows.filter(({ tiles }) => tiles.length > 0);
  // A row of services is read out with the first panel that it covers.
  const rowOf = ({ hosts }: DrawnPanel) => {
    const row = staffed.find(({ layout }) => hosts.includes(hostBoxesIn(layout)[0].id));
    return (
      row && (
        <div className="stage-flow" style={inPixels}>
          <ServiceRow tiles={row.tiles} boxes={row.layout.tiles} measure={measureStageText} />
        </div>
      )
    );
  };
  return (
    <div ref={ref} className="stage-picture" data-people={staffed.length > 0 || undefined}>
      <Piled value={marks.piles.map(({ of }) => of)}>
        {panels.map((panel) => (
          <div key={panel.hosts[0]} className="stage-panel">
            <Top panel={panel} />
            {rowOf(panel)}
            {panel.rooms.map((room, i) => (
              <Fragment key={room.hosts[0]}>
                {(room.kind !== 'open' || panel.plan.rows > 1) && (
                  <Walls room={room} rect={panel.plan.rooms[i]} panel={panel} />
                )}
              </Fragment>
            ))}
            <SideFrames panel={panel} />
            <ul aria-label="Hosts">
              {panel.servers.map((server) => (
                <ServerBox key={server.id} server={server} />
              ))}
            </ul>
            {panel.shelves.map((arrayBox) => (
              <ArrayBoxView key={arrayBox.array.id} shelf={arrayBox} />
            ))}
            <Wires wires={panel.wires} size={size} />
            <Wires wires={panel.ties} size={size} isAbove />
            {panel.chips.map((chip, i) => (
              <WireLabel key={i} chip={chip} />
            ))}
          </div>
        ))}
      </Piled>
      {stores.map((store) => (
        <StoreBox key={store.id} store={store} />
      ))}
      <div className="stage-flow" style={inPixels}>
        <FlowLayer marks={marks} speed={speed} />
      </div>
      <TargetButtons targets={panels.flatMap(clickTargetsOf)} view={view} onPick={onPick} />
    </div>
  );
}
