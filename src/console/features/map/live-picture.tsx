/** The Map of the open datacenter with its services, and the flow of their work. */
import { useMemo } from 'react';
import { useServiceTiles } from '../../components/work-flow/service-row.tsx';
import type { UsedService } from '../../../simulation/domain/services/work.ts';
import { useStableValue } from '../../store/hooks.tsx';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { hostBoxesIn, type PictureLayout } from '../../view-models/layout/layout.ts';
import { useMore } from './lazy-parts.tsx';
import { Picture, useNodeRows } from './picture.tsx';
import type { MapScene } from './scene.ts';
import { Services, tileIdOf, tileWithId, type ServiceProps } from './services.tsx';

type LiveProps = ServiceProps & {
  scene: MapScene;
  layout: PictureLayout;
  zoom: number;
  /** Chooses the tile by the name of a service. */
  chosenService?: string | undefined;
};

const NO_SERVICES: readonly UsedService[] = [];

export function LivePicture({ scene, layout, zoom, services, chosenService, ...props }: LiveProps) {
  const more = useMore();
  const tiles = useServiceTiles(services ?? NO_SERVICES, { count: layout.tiles.length, isPlain: false });
  const chosen = props.chosen ?? tileIdOf(tiles, chosenService);
  const key = tileWithId(tiles, chosen)?.key ?? null;
  const hasWork = services !== null;
  const flow = useDerived(
    useMemo(() => {
      const hosts = hostBoxesIn(layout).map(({ id }) => id);
      return stableValue((state) => (more && hasWork ? more.flowOf(state, tiles, hosts, key) : null));
    }, [more, hasWork, layout, tiles, key]),
  );
  const work = useStableValue(
    more && flow && { flow, tiles: tiles.map((tile) => tile.key), awaited: more.awaitedIn(flow, layout) },
  );
  return (
    <Picture scene={scene} layout={layout} rows={useNodeRows(scene)} zoom={zoom} work={work}>
      <Services tiles={tiles} boxes={layout.tiles} measure={scene.measure} chosen={chosen} />
    </Picture>
  );
}
