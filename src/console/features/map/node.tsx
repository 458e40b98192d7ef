/** A host on the Map. Its header is the button, with its virtual machines and notes below. */
import { memo, useContext } from 'react';
import { StateShape } from '../../components/picture/glyphs.tsx';
import { Shape } from '../../components/picture/shape.tsx';
import { same } from '../../../lib/same.ts';
import { Bar } from '../../ui/controls/bar.tsx';
import { Icon } from '../../ui/controls/icons.tsx';
import { cssPositionOf, type Box, type MeasureText } from '../../view-models/layout/geometry.ts';
import { TARGET, BAY } from '../../view-models/layout/structure.ts';
import { ENCRYPTED, NO_POWER } from '../../view-models/picture/host-rows.ts';
import { partAttributes } from '../../view-models/picture/part-state.ts';
import { shortName } from '../../view-models/picture/short-names.ts';
import { STUMP, type DrawnHost } from './drawing/hosts.ts';
import { MoveHere, useMore } from './lazy-parts.tsx';
import type { ServerPool } from './pool.tsx';
import { classes, PointingContext, Thing, variables } from './thing.tsx';
import { Outline, Tile } from './tile.tsx';

type NodeProps = {
  host: DrawnHost;
  /** The names of the hosts of its frame. */
  names: readonly string[];
  /** Those of its machines that are on the path of the clicked service. */
  onPath: readonly string[];
  pool: ServerPool | null;
  measure: MeasureText;
};

/** The least width of a load bar beside the name, and the height of the no-power icon with its margin. */
const MIN_BAR = 28;
const SIGN_HEIGHT = 32;
/** The font of a host's name, relative to the smallest font. */
const LARGE_NAME = 1.2;

function Head({ host: { row, box, hasPile }, names, measure }: NodeProps) {
  const { isStill } = useContext(PointingContext);
  const { id, name, look, bar, memory } = row;
  const isFine = look.tone === 'ok';
  const room = box.body.w - 4 - (hasPile ? BAY : isFine ? 0 : 17);
  const text = measure(name, true) <= room ? name : shortName(name, names);
  const isLarge = box.body.y - box.y > TARGET && measure(text, true) * LARGE_NAME <= room;
  const spare = room - measure(text, true) * (isLarge ? LARGE_NAME : 1) - 8;
  const hasMemory = isStill && bar && isFine && spare >= measure(memory);
  return (
    <Thing
      id={id}
      label={row.label}
      className={classes('map-node-head', isLarge && 'map-large', hasPile && 'map-with-bay')}
      style={{ height: box.body.y - box.y - 3 }}
    >
      {!isFine &&
        !hasPile &&
        (look.tone === 'good' ? <Shape tone="good" /> : <StateShape state={look.state} size={13} />)}
      <span className="map-node-name" translate="no" data-may-cut>
        {text}
      </span>
      {hasMemory && <span className="map-node-aside">{memory}</span>}
      {!hasMemory && bar && look.tone !== 'error' && spare >= MIN_BAR && <Bar {...bar} />}
    </Thing>
  );
}

function Stump({ host: { row, box, notes }, names, measure }: NodeProps) {
  const { id, name, label, look } = row;
  const word = notes.at(0)?.text ?? look.word!;
  return (
    <Thing id={id} label={label} className="map-node-head" style={{ height: STUMP.min - 6 }}>
      <span className="map-node-name" translate="no" data-may-cut>
        {measure(name, true) <= box.body.w ? name : shortName(name, names)}
      </span>
      {measure(word) <= box.w - 8 && <span>{word}</span>}
    </Thing>
  );
}

const stumpOf = ({ box, free }: DrawnHost) =>
  variables({ '--stump': `${Math.max(STUMP.min, Math.min(STUMP.min + free.h - 4, STUMP.share * box.h))}px` });

function Gauge({ host: { row } }: Pick<NodeProps, 'host'>) {
  const { heartbeats, countdown } = row;
  if (countdown) return <Bar fraction={countdown.fraction} tone="error" />;
  return (
    <span className="map-heartbeats">
      {Array.from({ length: heartbeats!.threshold }, (_, i) => (
        <span key={i} className={i < heartbeats!.missed ? 'map-missed' : undefined} />
      ))}
    </span>
  );
}

/** The room below the machines: the notes, and "Move here" while a machine is selected that the host would take. */
function FreeRoom({ host }: Pick<NodeProps, 'host'>) {
  const { drag, offer } = useContext(PointingContext);
  const { row, box, free, notes, hasGauge, room } = host;
  const isTarget = offer !== null && drag === null && offer.targets.includes(row.id) && room >= TARGET;
  if (!isTarget && !hasGauge && notes.length === 0) return null;
  return (
    <div className="map-notes" style={cssPositionOf(free, box)}>
      {isTarget && <MoveHere carried={offer} to={row.id} host={row.name} room={{ w: free.w, h: room }} />}
      {row.look.word === NO_POWER && room >= SIGN_HEIGHT && (
        <Icon name="power" size={36} className="map-sign" />
      )}
      {row.look.word === ENCRYPTED && room >= SIGN_HEIGHT && (
        <Icon name="lock" size={36} className="map-sign" />
      )}
      {notes.map(({ tone, text }) => (
        <p key={text} className={`map-${tone}`}>
          {tone === 'warning' && row.links.warnings.includes(text) && <Shape tone={tone} />} {text}
        </p>
      ))}
      {hasGauge && <Gauge host={host} />}
    </div>
  );
}

export const Node = memo((props: NodeProps) => {
  const { drag } = useContext(PointingContext);
  const more = useMore();
  const { host, names, onPath, pool, measure } = props;
  const { row, box, seats } = host;
  const { id, name, look } = row;
  const isAtRisk = (look.tone === 'ok' || look.state === 'planned') && row.links.warnings.length > 0;
  const drop = drag?.targets.includes(id) ? (drag.over === id ? 'map-drop-here' : 'map-drop-possible') : null;
  const inside = ({ x, y, w, h }: Box, bay = 0): Box => ({ x: x - box.x + bay, y: y - box.y, w: w - bay, h });
  return (
    <div
      role="group"
      aria-label={name}
      className={classes(
        'map-node',
        `map-${look.tone}`,
        look.isRuin && 'map-ruin',
        look.word === ENCRYPTED && 'map-follows',
        drop,
      )}
      style={{ ...cssPositionOf(box), ...(look.isRuin && stumpOf(host)) }}
      data-host={id}
      {...partAttributes({ id, kind: 'host', state: isAtRisk ? 'atRisk' : look.state })}
    >
      {look.isRuin ? <Stump {...props} /> : <Head {...props} />}
      <div className="map-node-body" data-id={id}>
        {seats.map((seat) => {
          const { occupant, isSquare, texts } = seat;
          const { tile } = occupant;
          if (tile.kind !== 'tile')
            return (
              <Outline
                key={tile.kind + tile.id}
                {...{ row: tile, isSquare, measure }}
                box={inside(seat)}
                hosts={names}
              />
            );
          return (
            <Tile
              key={tile.id}
              {...{ tile, texts }}
              box={inside(seat, texts?.bay)}
              isChosen={onPath.includes(tile.id)}
            />
          );
        })}
        {!look.isRuin && <FreeRoom host={host} />}
      </div>
      {pool && more && !look.isRuin && <more.InServer host={box} pool={pool} measure={measure} />}
    </div>
  );
}, same);
