/** The stage's picture: the Map, at a size and level of detail for the back row. */
import type { OpenCard } from '../../../console/components/picture/card-view.tsx';
import type { StageView } from './view.ts';
import { type StagePanel, stagePanelsOf } from './panels.ts';
import { partsIn } from '../../../console/features/map/scene.ts';
import { type Pane, sizeIn, usePane } from '../../../console/features/map/use-pane.ts';
import { useState, useMemo, useContext } from 'react';
import { useStableValue, useDatacenter } from '../../../console/store/hooks.tsx';
import { fittingOf, fitted } from './fit.ts';
import { overlaid } from './overlay.ts';
import type { Point } from '../../../console/view-models/layout/geometry.ts';
import { NETWORKS } from '../../../console/features/map/quiet-line.tsx';
import { MapStage } from '../../../console/features/map/stage.tsx';
import { isServiceId } from '../../../console/features/map/services.tsx';
import { WorkingPicture } from '../../../console/features/map/live-picture.tsx';
import { OverlayView } from './overlay-view.tsx';
import { lookUpId } from '../../../console/view-models/picture/topology.ts';
import { PhaseBar } from '../../../console/ui/controls/phase-bar.tsx';
import { outagePhases } from '../../../console/view-models/outages/outage-phases.ts';
import { useDerived } from '../../../console/store/selectors/rows.ts';
import { currentOutage } from '../../../console/view-models/outages/outage.ts';
import { MoreContext } from '../../../console/features/map/lazy-parts.tsx';
import type { Tables } from '../../../console/store/datacenter-store.ts';
import { PointingContext } from '../../../console/features/map/thing.tsx';
import * as more from '../../../console/features/map/more.ts';
import '../../../console/features/map/map.css';
import './picture.css';

/** `button` is the object that was clicked, which may stand for another. */
export type PickedTarget = Pick<OpenCard, 'id' | 'at'> & { button: string };

/** `speed` is the playback speed of a story. */
type PictureProps = { view: StageView; speed?: number | undefined; onPick: (picked: PickedTarget) => void };

type PanelProps = PictureProps & { panel: StagePanel };

const nothing = () => null;

/** In a story, only the hosts can be clicked. */
const idsIn = ({ rows, scene }: StagePanel, isLive: boolean): string[] => [
  ...rows.map(({ id }) => id),
  ...(isLive
    ? [...rows.flatMap(({ tiles }) => tiles), ...scene.frames.flatMap(partsIn)].map(({ id }) => id)
    : []),
];

function Drawn({ panel, view, speed, onPick, pane }: PanelProps & { pane: Pane }) {
  const [{ measure }, { isLive, selected }] = [pane, view];
  const [chosen, choose] = useState<string | null>(null);
  const fitting = useStableValue(fittingOf(panel, view, measure));
  const { layout, zoom } = useMemo(() => fitted(fitting, sizeIn(pane), pane.isUpright), [fitting, pane]);
  const placed = overlaid({ panel, layout, measure });
  const [scene, services, ids] = [
    useStableValue(placed.scene),
    useStableValue(panel.services),
    idsIn(panel, isLive),
  ];
  const pick = (button: string, at: Point | null) => {
    const networks = scene.frames.find(({ places }) => NETWORKS + places.hosts[0] === button)?.parts.switches;
    if (isLive || ids.includes(button)) onPick({ id: networks?.at(0)?.id ?? button, button, at });
  };
  return (
    <MapStage
      label="Parts of the datacenter"
      ids={ids}
      isLimited={!isLive}
      selected={chosen ?? selected}
      offer={null}
      onSelect={(id) => choose(isLive && isServiceId(id) ? id : null)}
      onCard={pick}
      onOpen={nothing}
      onMenu={nothing}
      carriedOf={nothing}
      onDrop={nothing}
    >
      <WorkingPicture
        {...{ scene, layout, zoom, speed, chosen }}
        rows={panel.rows}
        services={services.length > 0 ? services : null}
      >
        <OverlayView {...placed.overlay} />
      </WorkingPicture>
    </MapStage>
  );
}

/** With the camera detail `downtime`, the last outage of the one chosen machine stands above the picture, step by step. */
function Top({ panel: { heading, scene }, view: { camera } }: Pick<PanelProps, 'panel' | 'view'>) {
  const state = useDatacenter((all) => all);
  const isAsked = camera.detail === 'downtime' && camera.sides.length === 1 && scene.chosen?.length === 1;
  const vm = isAsked ? lookUpId(state.tables.vms, scene.chosen![0]) : undefined;
  if (!vm) return heading !== '' && <h2>{heading}</h2>;
  return (
    <div className="stage-steps">
      {vm.pastOutages.length > 0 && !vm.outage && (
        <PhaseBar label={`Downtime of ${vm.name}`} phases={outagePhases(vm, vm.pastOutages[0], state)} />
      )}
    </div>
  );
}

function Panel(props: PanelProps) {
  const { ref, pane } = usePane();
  return (
    <div className="stage-panel" data-voting={props.panel.isVoting || undefined}>
      <Top {...props} />
      <div ref={ref} className="map-pane">
        {pane && <Drawn {...props} pane={pane} />}
      </div>
    </div>
  );
}

const idsNamed = (names: readonly string[], { hosts, arrays, stores, vms }: Tables): string[] => {
  const wanted = new Set(names);
  return [hosts, arrays, stores, vms].flatMap((table) =>
    [...table.values()].flatMap(({ id, name }) => (wanted.has(name) ? id : [])),
  );
};

export function StagePicture(props: PictureProps) {
  const instant = { state: useDatacenter((state) => state), outage: useDerived(currentOutage) };
  const [pointing, { camera }] = [useContext(PointingContext), props.view];
  const added = camera.added && idsNamed(camera.added, instant.state.tables);
  return (
    <div className="stage-picture" data-subject={camera.detail ?? undefined} data-adds={added && ''}>
      <MoreContext value={more}>
        <PointingContext value={{ ...pointing, added }}>
          {stagePanelsOf(instant, props.view).map((panel, i) => (
            <Panel key={i} {...props} panel={panel} />
          ))}
        </PointingContext>
      </MoreContext>
    </div>
  );
}
