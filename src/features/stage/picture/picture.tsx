/** The datacenter for the back row. */
import { currentOutage } from '../../../explain/outage.ts';
import { shortName } from '../../../explain/picture/short-names.ts';
import type { Camera } from '../../../domain/story.ts';
import { useDatacenter } from '../../../store/hooks.tsx';
import { useDerived } from '../../../store/rows.ts';
import { panelsOf, type Panel } from './panels.ts';
import { LETTER } from './room.ts';
import { ServerBox } from './server-box.tsx';
import { Strip } from './strip.tsx';
import './picture.css';

type PictureProps = { camera: Camera; selected: string | null; onSelect: (id: string | null) => void };

/** With more hosts, tiles that come and go would only be unrest. */
const MOST_WITH_NAMES = 8;

/** So few machines do not distract from what happens, and keep their names. */
const FEW_SERVICES = 8;

function Arrows({ arrows, grid: { columns } }: Pick<Panel, 'arrows' | 'grid'>) {
  const percent = (places: number) => `${(100 * places) / columns}%`;
  return (
    <div className="stage-arrows">
      {arrows.map(({ from, to }) => (
        <span
          key={`${from} ${to}`}
          data-to={to < from ? 'left' : 'right'}
          style={{ left: percent(Math.min(from, to) + 0.5), width: percent(Math.abs(to - from)) }}
        />
      ))}
    </div>
  );
}

const fittingName = (name: string, { servers, grid }: Panel): string => {
  const names = servers.map((server) => server.name);
  return names.some(({ length }) => length * LETTER > grid.node.w) ? shortName(name, names) : name;
};

export function Picture({ camera, selected, onSelect }: PictureProps) {
  const panels = panelsOf(
    useDatacenter((state) => state),
    useDerived(currentOutage),
    camera,
    selected,
  );
  const servers = panels.flatMap((panel) => panel.servers);
  const services = servers.flatMap((server) => server.services);
  const hasFocus = camera.sides.length === 1 && [...servers, ...services].some(({ isInFocus }) => isInFocus);
  const isCalm = !hasFocus && !services.some(({ tone }) => ['error', 'busy', 'good'].includes(tone));
  const naming =
    servers.length > MOST_WITH_NAMES
      ? 'focus'
      : isCalm || services.length <= FEW_SERVICES
        ? 'all'
        : 'affected';
  return (
    <div className="stage-picture">
      {panels.map((panel) => (
        <div key={panel.hosts[0]} className="stage-panel" style={{ flexGrow: panel.grid.weight }}>
          {panel.label !== '' && <h2>{panel.label}</h2>}
          <ul
            className="stage-servers"
            aria-label="Hosts"
            style={{ gridTemplateColumns: `repeat(${panel.grid.columns}, minmax(0, 1fr))` }}
          >
            {panel.servers.map((server) => (
              <ServerBox
                key={server.id}
                server={server}
                name={fittingName(server.name, panel)}
                room={panel.grid.node}
                naming={naming}
                selected={selected}
                onSelect={onSelect}
              />
            ))}
          </ul>
          <Arrows arrows={panel.arrows} grid={panel.grid} />
          <Strip panel={panel} detail={camera.detail} isAlone={panels.length === 1} />
        </div>
      ))}
    </div>
  );
}
