/** The arrows of failovers and of memory on its way: through a LUN below the nodes, or over a network above them. */
import type { HostId } from '../../domain/ids.ts';
import type { Parts } from '../../explain/picture/parts.ts';
import type { Transfer } from '../../explain/picture/transfers.ts';
import { formatQuantity } from '../../format/format.ts';
import { BESIDE_SWITCH, TARGET } from './bus-layout.ts';
import { lineOf } from './buses.tsx';
import { leftOf, SITE, type Layout } from './layout.ts';
import type { NodeRow } from './node-rows.ts';
import './arrows.css';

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

/** `all`: the hosts of the frame. `drawn`: transfers that have arrows of their own. */
type LaneProps = {
  rows: readonly NodeRow[];
  all: readonly HostId[];
  drawn: readonly Transfer[];
  layout: Layout;
};

/** Each label is below the node that receives, so labels never meet, however many nodes send. */
const arrivals = ({ rows, all: hosts, drawn, layout }: LaneProps): Arrow[] => {
  const { w } = layout.nodes;
  const coming = rows.map(({ arrivals: all }) => all.filter((one) => !drawn.some(({ vm }) => vm === one.vm)));
  const wayFrom = (host: HostId, x: number) => {
    const i = rows.findIndex(({ id }) => id === host);
    if (i >= 0) return bow(leftOf(layout, i) + (coming[i].length > 0 ? w - STUB_X : w / 2), x);
    // From the wall of another site.
    const far = SITE.padding + SITE.between;
    const isBefore = hosts.indexOf(host) < hosts.indexOf(rows[0].id);
    return `M${isBefore ? -far : leftOf(layout, rows.length - 1) + w + far} ${LINE_Y}H${x}V6`;
  };
  return coming.flatMap((all, i) => {
    const x = leftOf(layout, i) + w / 2;
    const path = [...new Set(all.map(({ from }) => from))].map((host) => wayFrom(host, x)).join('');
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

export function LaneArrows(props: LaneProps) {
  const { layout } = props;
  const memory = throughDisks(props);
  const arrows = [...(layout.arrows ? arrivals(props) : []), ...memory];
  const hasLabel = ({ text, x, transfer }: Arrow) =>
    text !== '' && (transfer || !memory.some((one) => Math.abs(one.x - x) < layout.nodes.w / 2));
  if (arrows.length === 0) return null;
  return (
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
  );
}

type LiveProps = { hosts: readonly HostId[]; parts: Parts; layout: Layout; transfers: readonly Transfer[] };

/** Live migrations run up the cable of the source, along the line of their network, and down into the target. */
export function LiveArrows({ transfers, ...props }: LiveProps) {
  const { hosts, parts, layout } = props;
  const { measure } = layout;
  const { height: bottom, places } = layout.buses;
  return parts.switches.flatMap((part, row) =>
    transfers
      .filter(({ network }) => network === part.id)
      .map(({ vm, from, to, text }, i) => {
        const { x, y, text: name, cableX } = lineOf(row, props);
        const half = (measure(name, true) + BESIDE_SWITCH) / 2;
        // A partner in another row or frame is reached through the switch.
        const [start, end] = [from, to].map((host) =>
          hosts.includes(host) ? cableX(host) : places ? x : x + half,
        );
        const [low, high] = [Math.min(start, end), Math.max(start, end)];
        // The label takes the longer piece beside the switch. Without room there, it stands on the switch and names it.
        const [before, after] = [
          [low, Math.min(high, x - half)],
          [Math.max(low, x + half), high],
        ];
        const [left, right] = before[1] - before[0] > after[1] - after[0] ? before : after;
        const texts = [text, text.replace(/, [^,]*\/s$/, ''), 'Memory'];
        const beside = texts.find((one) => measure(one, true) + TARGET <= right - left);
        const label = beside ?? (places > 0 && `Memory over ${part.name}`);
        const [up, down] = [from, to].map((host) => (hosts.includes(host) ? bottom : y));
        return (
          <div key={vm} className="map-arrows" data-transfer={vm} data-step="across" aria-hidden="true">
            <svg className="map-arrow map-memory">
              <path d={`M${start} ${up}V${y}H${end}V${Math.max(y, down - 8)}`} />
              {down > y && (
                <polygon points={`${end},${down + 2} ${end + 8},${down - 9} ${end - 8},${down - 9}`} />
              )}
            </svg>
            {i === 0 && label && (
              <span className="map-arrow-label" style={{ left: beside ? (left + right) / 2 : x, top: y }}>
                {label}
              </span>
            )}
          </div>
        );
      }),
  );
}
