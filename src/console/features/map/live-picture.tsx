/** The Map of the open datacenter with its services, and the flow of their work. */
import { useMemo, type ReactNode } from 'react';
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
import { type NodeRow, onDeadHosts } from './node-rows.ts';

type LiveProps = ServiceProps & {
  scene: MapScene;
  layout: PictureLayout;
  zoom: number;
  /** Chooses the tile by the name of a service. */
  chosenService?: string | undefined;
};

const NO_SERVICES: readonly UsedService[] = [];

type WorkingProps = LiveProps & {
  rows: readonly NodeRow[];
  speed?: number | undefined;
  children?: ReactNode;
};

/** Draws the given rows. `children` lie over the picture, in the pixels of its layout. */
export function WorkingPicture({ scene, layout, services, chosenService, children, ...props }: WorkingProps) {
  const [more, { rows, zoom, speed }, { detail }] = [useMore(), props, scene];
  const tiles = useServiceTiles(services ?? NO_SERVICES, {
    count: layout.tiles.length,
    isPlain: detail !== undefined,
    isBare: detail === 'plain',
  });
  const chosen = props.chosen ?? tileIdOf(tiles, chosenService);
  const key = tileWithId(tiles, chosen)?.key ?? null;
  const hasWork = services !== null;
  const deadHosts = useStableValue(detail ? onDeadHosts(rows) : []);
  const flow = useDerived(
    useMemo(() => {
      const hosts = hostBoxesIn(layout).map(({ id }) => id);
      const quiet = detail === 'plain' || !layout.extras.hasLine ? { beats: [] } : {};
      return stableValue((state) =>
        more && hasWork
          ? more.atDeadHosts({ ...more.flowOf(state, tiles, hosts, key), ...quiet }, new Map(deadHosts))
          : null,
      );
    }, [more, hasWork, layout, tiles, key, detail, deadHosts]),
  );
  const work = useStableValue(
    more && flow && { flow, tiles: tiles.map((tile) => tile.key), awaited: more.awaitedIn(flow, layout) },
  );
  return (
    <Picture {...{ scene, layout, rows, zoom, work, speed }}>
      <Services tiles={tiles} boxes={layout.tiles} measure={scene.measure} chosen={chosen} />
      {children}
    </Picture>
  );
}

export function LivePicture(props: LiveProps) {
  return <WorkingPicture {...props} rows={useNodeRows(props.scene)} />;
}
