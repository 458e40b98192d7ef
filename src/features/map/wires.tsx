/** The lines around a row of nodes: heartbeat networks above, storage paths and arrows below. */
import type { NetworkId } from '../../domain/ids.ts';
import { useEntity } from '../../store/hooks.tsx';
import type { Layout } from './layout.ts';
import type { NodeRow } from './node-rows.ts';
import { Shape } from '../../explain/picture/shape.tsx';

const PORTS = {
  up: { tone: 'ok', text: 'connected' },
  weak: { tone: 'warning', text: 'partly connected' },
  cut: { tone: 'error', text: 'not connected' },
} as const;

export function NetworkLine({ id, rows }: { id: NetworkId; rows: readonly NodeRow[] }) {
  const name = useEntity('networks', id)?.name;
  return (
    <div className="map-columns map-network">
      {rows.map((row, i) => {
        const state = row.links.networks[id];
        const label = state && `${row.name} is ${PORTS[state].text} to ${name}`;
        return (
          <div key={row.id}>
            {i === 0 && <span className="map-name">{name}</span>}
            {state && (
              <span
                role="img"
                aria-label={label}
                title={label}
                className={`map-port map-${PORTS[state].tone}`}
              >
                <Shape tone={PORTS[state].tone} />
              </span>
            )}
          </div>
        );
      })}
    </div>
  );
}

const LINE_Y = 20;
const BEND = 8;
const STUB_X = 16;

/** Down from one node, along the lane, and up to another. */
const arrowPath = (from: number, to: number): string =>
  `M${from} 0V${LINE_Y - BEND}q0 ${BEND} ${Math.sign(to - from) * BEND} ${BEND}H${to}V6`;

/** Each label is below the node that receives, so labels never meet, however many nodes send. */
export function Lane({ rows, layout }: { rows: readonly NodeRow[]; layout: Layout }) {
  const { w, gap } = layout.nodes;
  const left = (i: number) => i * (w + gap);
  const arrows = rows.flatMap(({ id, arrow }, i) =>
    arrow && layout.arrows ? [{ ...arrow, id, x: left(i) + w / 2 }] : [],
  );
  const startOf = (host: string) => {
    const i = rows.findIndex(({ id }) => id === host);
    return left(i) + (rows[i].arrow ? w - STUB_X : w / 2);
  };
  return (
    <div className="map-lane" style={{ height: layout.lane }} aria-hidden="true">
      <svg>
        {layout.disks &&
          rows.map(({ id, links }, i) => (
            <path
              key={id}
              className={`map-stub map-${PORTS[links.storage].tone}`}
              d={`M${left(i) + STUB_X} 0V${layout.lane}`}
            />
          ))}
        {arrows.map(({ id, from, x }) => (
          <g key={id} className="map-arrow">
            <path d={from.map((host) => arrowPath(startOf(host), x)).join('')} />
            <polygon points={`${x},-1 ${x + 6},7 ${x - 6},7`} />
          </g>
        ))}
      </svg>
      {arrows.map(({ id, text, x }) => (
        <span key={id} className="map-arrow-label" style={{ left: x, top: LINE_Y, maxWidth: w + gap }}>
          {text}
        </span>
      ))}
    </div>
  );
}
