/** Between a row of nodes and its storage: the paths, the arrows of failovers, and memory on its way through a LUN. */
import type { HostId } from '../../domain/ids.ts';
import { StateShape } from '../../explain/picture/glyphs.tsx';
import { TONES } from '../../explain/picture/part-state.ts';
import type { Paths } from '../../explain/picture/storage-parts.ts';
import type { Transfer } from '../../explain/picture/transfers.ts';
import { formatQuantity } from '../../format/format.ts';
import { TARGET } from './bus-layout.ts';
import { leftOf, type Layout } from './layout.ts';
import type { NodeRow } from './node-rows.ts';
import { Thing } from './thing.tsx';

const LINE_Y = 20;
const BEND = 8;
const STUB_X = 16;

type Arrow = { id: string; path: string; head: string; text: string; x: number; transfer?: Transfer };

/** `direction`: 1 points down. */
const headAt = (x: number, y: number, direction: number, size: number): string =>
  `${x},${y} ${x + size},${y - direction * (size + 2)} ${x - size},${y - direction * (size + 2)}`;

/** Down from one node, along the lane, and up to another. */
const bow = (from: number, to: number): string =>
  `M${from} 0V${LINE_Y - BEND}q0 ${BEND} ${Math.sign(to - from) * BEND} ${BEND}H${to}V6`;

/** `drawn`: transfers that have arrows of their own. */
type LaneProps = {
  rows: readonly NodeRow[];
  paths: readonly Paths[];
  drawn: readonly Transfer[];
  layout: Layout;
};

/** Each label is below the node that receives, so labels never meet, however many nodes send. */
const arrivals = ({ rows, drawn, layout }: LaneProps): Arrow[] => {
  const { w } = layout.nodes;
  const coming = rows.map(({ arrivals: all }) => all.filter((one) => !drawn.some(({ vm }) => vm === one.vm)));
  const startOf = (host: HostId) => {
    const i = rows.findIndex(({ id }) => id === host);
    return leftOf(layout, i) + (coming[i].length > 0 ? w - STUB_X : w / 2);
  };
  return coming.flatMap((all, i) => {
    const x = leftOf(layout, i) + w / 2;
    const path = [...new Set(all.map(({ from }) => from))].map((host) => bow(startOf(host), x)).join('');
    const text = formatQuantity(all.length, 'machine');
    return all.length === 0 ? [] : [{ id: rows[i].id, path, head: headAt(x, -1, -1, 6), text, x }];
  });
};

const SHORT = { down: 'To disk', handover: 'Disk', up: 'From disk', across: '' };

/** Where the slot of a disk is below its node, but clear of the paths. */
const diskX = ({ disks: slots }: NodeRow, lun: string, { disks, nodes }: Layout): number => {
  const count = disks?.isAll ? slots.length : 1;
  const before = disks?.isAll
    ? Math.max(
        0,
        slots.findIndex(({ id }) => id === lun),
      )
    : 0;
  return Math.max(TARGET + 18, Math.min(nodes.w - TARGET, nodes.w / 2 + (before + 0.5 - count / 2) * TARGET));
};

/** One arrow for each node: down while it saves, over to the new owner while the LUN changes hands, up while it restores. */
const throughDisks = ({ rows, drawn, layout }: LaneProps): Arrow[] => {
  const { lane, nodes, measure } = layout;
  return rows.flatMap(({ id }, i): Arrow[] => {
    const own = drawn.filter(
      ({ way, step, from, to }) => way === 'quick' && (step === 'up' ? to : from) === id,
    );
    // A LUN changes hands only when all of its virtual machines are saved.
    const transfer = own.find(({ step }) => step !== 'handover') ?? own.at(0);
    if (!transfer) return [];
    const inside = diskX(rows[i], transfer.lun, layout);
    const x = leftOf(layout, i) + inside;
    const [before, after] = [inside - TARGET - 4, nodes.w - inside];
    const fits = (one: string) => measure(one, true) + 26 <= Math.max(before, after);
    const text = [transfer.text, transfer.text.split(',')[0], SHORT[transfer.step]].find(fits) ?? '';
    const label = {
      id: transfer.vm,
      transfer,
      text,
      x: x + (after >= before ? 1 : -1) * (19 + measure(text, true) / 2),
    };
    if (transfer.step === 'down')
      return [{ ...label, path: `M${x} 0V${lane - 6}`, head: headAt(x, lane + 4, 1, 9) }];
    if (transfer.step === 'up')
      return [{ ...label, path: `M${x} ${lane + 4}V9`, head: headAt(x, -2, -1, 9) }];
    const target = rows.findIndex((row) => row.id === transfer.to);
    const end = target < 0 ? x : leftOf(layout, target) + diskX(rows[target], transfer.lun, layout);
    const path = `M${x} ${lane + 4}V${lane / 2}H${end}V${lane - 4}`;
    return [{ ...label, path, head: headAt(end, lane + 5, 1, 7), x: end === x ? label.x : (x + end) / 2 }];
  });
};

export function Lane(props: LaneProps) {
  const { rows, paths, layout } = props;
  const memory = throughDisks(props);
  const arrows = [...(layout.arrows ? arrivals(props) : []), ...memory];
  const hasLabel = ({ text, x, transfer }: Arrow) =>
    text !== '' && (transfer || !memory.some((one) => Math.abs(one.x - x) < layout.nodes.w / 2));
  return (
    <div className="map-lane" style={{ height: layout.lane }}>
      {paths.map((part) => {
        const column = rows.findIndex(({ id }) => id === part.host);
        return (
          column >= 0 && (
            <PathLines key={part.id} part={part} left={leftOf(layout, column) + 4} echo={layout.small} />
          )
        );
      })}
      {arrows.length > 0 && (
        <div className="map-arrows" aria-hidden="true">
          <svg>
            {arrows.map(({ id, path, head, transfer }) => (
              <g
                key={id}
                className={transfer ? 'map-arrow map-memory' : 'map-arrow'}
                data-transfer={transfer?.vm}
                data-step={transfer?.step}
              >
                <path d={path} />
                <polygon points={head} />
              </g>
            ))}
          </svg>
          {arrows.filter(hasLabel).map(({ id, text, x, transfer }) => (
            <span
              key={id}
              className="map-arrow-label"
              style={{ left: x, top: transfer ? layout.lane / 2 : LINE_Y }}
            >
              {text}
            </span>
          ))}
        </div>
      )}
    </div>
  );
}

/** Healthy paths are one line. Otherwise there are two: what is left, and what is lost. */
function PathLines({ part, left, echo }: { part: Paths; left: number; echo: boolean }) {
  const { id, name, word, state, up } = part;
  return (
    <Thing
      id={id}
      part={part}
      label={`${name}, ${word}`}
      echo={echo}
      className={`map-paths map-${TONES[state]}`}
      style={{ left }}
    >
      {up > 0 && <span className="map-path" />}
      {state !== 'fine' && (
        <span className="map-path map-error">
          <StateShape state="failed" size={14} />
        </span>
      )}
    </Thing>
  );
}
