/**
 * The Map of one cluster with the marks of Risks. It reads the enclosing store, which holds the datacenter on which
 * the failures are played.
 */
import { useMemo, type MouseEvent } from 'react';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { useDatacenter } from '../../../../console/store/hooks.tsx';
import { StatusBadge } from '../../../../console/ui/controls/status-badge.tsx';
import { useMedia } from '../../../../console/ui/layout/use-media.ts';
import type { MarkedMapProps } from './marks.ts';
import { hostBoxesIn, pictureLayoutOf } from '../../../../console/view-models/layout/layout.ts';
import { FULL, SMALL, type Measures } from '../../../../console/view-models/layout/structure.ts';
import { shortName } from '../../../../console/view-models/picture/short-names.ts';
import { Picture } from '../../../../console/features/map/picture.tsx';
import { structureOf, widestOf } from '../../../../console/features/map/structure.ts';
import { PointingContext, thingOf } from '../../../../console/features/map/thing.tsx';
import { sizeIn, usePane, type Pane } from '../../../../console/features/map/use-pane.ts';
import { useRoving } from '../../../../console/features/map/use-roving.ts';
import { markedScene } from './marked-scene.ts';
import { drawMarked, isChoosable, MarkedContext, markWidthOf } from './marked-thing.tsx';
import { markedClusterOf, type MarkedCluster } from './subject.ts';
import { useEquipment } from '../../../../console/features/map/use-equipment.ts';
import { useShownStores } from '../../../../console/store/selectors/storage/shown-stores.ts';
import './marked-map.css';

/** The height for the layout when the picture is below the card. The page then scrolls, and the picture can grow. */
const HEIGHT_BELOW = 480;
/** From this height on, virtual machines have their names if these fit. In a lower pane, they would be too many words. */
const FOR_NAMES = 520;

/** A narrower host has no room for the line that counts its virtual machines. */
const MIN_FOR_WORDS = 84;

const NAMED: Measures = { ...FULL, margin: 4, square: { min: 8, max: 56 }, besideName: null };
const UNNAMED: Measures = { ...SMALL, margin: 4, head: 28, square: { min: 7, max: 56 }, hasNames: false };

export function MarkedMap({ cluster, marks, onChoose }: MarkedMapProps) {
  const state = useDatacenter((all) => all);
  const subject = useMemo(() => markedClusterOf(state, cluster), [state, cluster]);
  const { ref, pane } = usePane();
  const isBelow = useMedia('(max-width: 999px)');
  const missing = sumOf(marks.missing ?? [], (it) =>
    (it.cluster ?? cluster) === cluster ? (it.count ?? 0) : 0,
  );
  return (
    <div className="map-marked">
      <div className="map-pane" ref={ref}>
        {pane && subject && (
          <Marked
            {...{ subject, cluster, marks, onChoose }}
            pane={isBelow ? { ...pane, h: HEIGHT_BELOW } : pane}
          />
        )}
      </div>
      {missing > 0 && (
        <StatusBadge
          status="warning"
          text={`${formatQuantity(missing, 'running machine is', 'running machines are')} not in the file`}
        />
      )}
    </div>
  );
}

function Marked({
  subject,
  cluster,
  marks,
  pane,
  onChoose,
}: MarkedMapProps & { subject: MarkedCluster; pane: Pane }) {
  const stores = [...useEquipment(), ...useShownStores(undefined, null)];
  const drawn = markedScene(subject, cluster, marks);
  const { rows, on } = drawn;
  const marked = {
    ...drawn,
    marks,
    named: subject.named,
    down: new Map(marks.down?.map((it) => [it.name, it])),
    machines: new Map(
      rows.flatMap(({ tiles }) => tiles.flatMap((it) => ('name' in it ? [[it.id, it.name] as const] : []))),
    ),
  };
  const ids = [...subject.named.keys()].filter((id) => isChoosable(id, marked));
  const { ref, stop, ...keys } = useRoving(ids, ids.find((id) => on(id).failing) ?? null);
  const { measure } = pane;
  const scene = {
    ...drawn.scene,
    stores,
    measure,
    markWidth: (id: string) => markWidthOf(id, marked, measure),
  };
  const size = sizeIn(pane);
  const structure = structureOf(scene, { services: null, disks: false, isMarked: true });
  // Hosts rather shorten their names than wrap, because the pane is low.
  const { hosts } = subject.places.names;
  const widest = {
    ...structure.widest,
    host: widestOf(
      hosts.map((name) => shortName(name, hosts)),
      scene,
    ),
  };
  const layout = pictureLayoutOf({ ...structure, widest }, size, size.h >= FOR_NAMES ? NAMED : UNNAMED);
  const choose = ({ target }: MouseEvent) => {
    const part = subject.named.get(thingOf(target)?.id ?? '');
    if (part) onChoose(part);
  };
  return (
    <div
      ref={ref}
      role="toolbar"
      tabIndex={-1}
      aria-label={`Picture of ${cluster ?? 'the hosts outside of clusters'}`}
      className={hostBoxesIn(layout).some(({ w }) => w < MIN_FOR_WORDS) ? 'map-wordless' : undefined}
      onClick={choose}
      onKeyDown={keys.onKeyDown}
      onFocus={keys.onFocus}
    >
      <MarkedContext value={marked}>
        <PointingContext value={{ selected: null, stop, drag: null, offer: null, draw: drawMarked }}>
          <Picture scene={scene} layout={layout} rows={rows} zoom={size.zoom} isMarked />
        </PointingContext>
      </MarkedContext>
    </div>
  );
}
