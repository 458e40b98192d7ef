/** The Map for more than 16 hosts: one box per host, in the color of its state. */
import { memo, useMemo } from 'react';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { incrementalRows } from '../../store/memo/incremental.ts';
import { useDatacenter, useNameOf } from '../../store/hooks.tsx';
import { membershipIn } from '../../store/selectors/hosts/host-rows.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { farPartsOf } from '../../view-models/picture/far-parts.ts';
import { hostLinksOf } from '../../view-models/picture/links.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { stableRows, stableValue } from '../../store/memo/stable-rows.ts';
import { Chip } from './chip.tsx';
import { FrameHead } from './frame-head.tsx';
import { hostAppearance } from '../../view-models/picture/host-rows.ts';
import { FlowLayer } from '../../components/work-flow/flow-layer.tsx';
import { useServiceTiles } from '../../components/work-flow/service-row.tsx';
import { flowOf } from '../../view-models/flow/flow.ts';
import { tilePlacesOf } from '../../view-models/flow/places.ts';
import { workMarks } from '../../view-models/flow/work-marks.ts';
import type { MeasureText } from '../../view-models/layout/geometry.ts';
import type { ServiceRowLayout } from '../../view-models/layout/service-row.ts';
import { Services, type ServiceProps } from './services.tsx';
import { widestOf } from './structure.ts';
import type { PaneSize } from './use-pane.ts';
import { Shape } from '../../components/picture/shape.tsx';
import { classes, Thing, variables } from './thing.tsx';
import type { ClusterFrame } from '../../view-models/picture/topology.ts';
import { Zoomed } from './zoomed.tsx';
import type { RowPlace } from './use-equipment.ts';
import { Store } from './stores.tsx';
import './heat-map.css';

/** Passes no time, so that hundreds of rows are not rebuilt on every frame. The text therefore has no percentage. */
const rowOf = (host: Host, state: DatacenterState) => {
  const look = hostAppearance(host, state, null);
  const { warnings } = hostLinksOf(host, state.tables);
  const tone = look.tone === 'ok' && warnings.length > 0 ? 'warning' : look.tone;
  const text = [look.text, ...warnings].join(', ');
  const vms = host.vms.length;
  return {
    id: host.id,
    name: host.name,
    tone,
    isRuin: look.isRuin,
    vms,
    label: `${host.name}, ${text}, ${formatQuantity(vms, 'virtual machine')}`,
  };
};

const heatRows = incrementalRows('hosts', {
  shared: (state) => [membershipIn(state), state.diagnosis.clusters, state.versions.faults],
  touched: (_, { hosts = [] }) => hosts,
  rowOf,
});

const farParts = stableRows(farPartsOf);

/** More would push the hosts out of sight. The list of problems has them all. */
const MAX_PARTS = 6;

/** The width for the state icon and the number of virtual machines. */
const BESIDE_NAME = 52;

/** The services above a heat map, and the places that the layout gives them. */
type HeatWork = ServiceProps & { row: ServiceRowLayout; size: PaneSize };

/** No wire could be followed among so many hosts, so the piles stay under their tiles. */
function Work({ work, measure }: { work: HeatWork; measure: MeasureText }) {
  const { services, chosen, row, size } = work;
  const tiles = useServiceTiles(services!, { count: row.tiles.length, isPlain: false });
  const flow = useDerived(useMemo(() => stableValue((state) => flowOf(state, tiles, [])), [tiles]));
  const keys = tiles.map(({ key }) => key);
  return (
    <Zoomed size={{ w: size.w, h: row.lanes.waiting + 6 }} zoom={size.zoom}>
      <Services tiles={tiles} boxes={row.tiles} measure={measure} chosen={chosen} />
      <FlowLayer marks={workMarks(flow, keys, tilePlacesOf(row))} />
    </Zoomed>
  );
}

/** `work` is null in the small Map. */
type HeatMapProps = {
  frames: readonly ClusterFrame[];
  measure: MeasureText;
  work: HeatWork | null;
  stores?: readonly RowPlace[];
};

export function HeatMap(props: HeatMapProps) {
  const { work, measure } = props;
  return (
    <>
      {work?.services && <Work work={work} measure={measure} />}
      <Boxes {...props} />
    </>
  );
}

function Boxes({ frames, measure, work, stores = [] }: HeatMapProps) {
  const small = work === null;
  const nameOf = useNameOf();
  const rows = new Map(useDatacenter(heatRows).map((row) => [row.id, row]));
  const parts = useDerived(farParts).slice(0, MAX_PARTS);
  const names = small ? [] : frames.flatMap(({ hosts }) => hosts.map(nameOf));
  const width = widestOf(names, { measure }) * (work?.size.zoom ?? 1) + BESIDE_NAME;
  return (
    <div className="map-heat" style={variables({ '--width': `${width}px` })}>
      {parts.length + stores.length > 0 && (
        <div className="map-outside">
          {parts.map((part) => (
            <Chip key={part.id} part={part} />
          ))}
          {stores.map(({ id }) => (
            <Store key={id} id={id} />
          ))}
        </div>
      )}
      {frames.map(({ cluster, hosts, title }) => (
        <div key={hosts[0]}>
          {small ? (
            <p className="map-name" data-id={cluster}>
              {cluster ? nameOf(cluster) : (title ?? 'Not clustered')}
            </p>
          ) : (
            <FrameHead frame={{ cluster, hosts, title }} />
          )}
          <div className="map-heat-hosts">
            {hosts
              .flatMap((id) => rows.get(id) ?? [])
              .map((row) => (
                <HeatBox key={row.id} row={row} small={small} />
              ))}
          </div>
        </div>
      ))}
    </div>
  );
}

const HeatBox = memo(
  ({
    row: { id, name, tone, isRuin, vms, label },
    small,
  }: {
    row: ReturnType<typeof rowOf>;
    small: boolean;
  }) => (
    <Thing
      id={id}
      label={label}
      className={classes(small ? 'map-square' : 'map-heat-box', `map-${tone}`, isRuin && 'map-ruin')}
    >
      <Shape tone={tone} />
      {!small && (
        <>
          <span className="map-name" translate="no">
            {name}
          </span>
          <span>{vms}</span>
        </>
      )}
    </Thing>
  ),
);
