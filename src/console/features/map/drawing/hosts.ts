/** Fills a host with its virtual machines and notes. */
import { sumOf } from '../../../../lib/format/numbers.ts';
import type { ClockText } from '../../../store/clock.ts';
import type { Status } from '../../../ui/controls/status-badge.tsx';
import { bottomOf, type Box, type MeasureText } from '../../../view-models/layout/geometry.ts';
import type { HostBox } from '../../../view-models/layout/layout.ts';
import {
  ROW_GAP,
  seatsOf,
  type Occupant,
  type Seat,
  type Seating,
} from '../../../view-models/layout/seats.ts';
import type { NodeRow, OutlineRow, TileRow } from '../node-rows.ts';
import { rowTextsOf, type RowContext, type RowTexts } from './row-texts.ts';
import type { MapScene } from '../scene.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';

export type HostNote = { tone: Status; text: string };
type Machine = Occupant & { tile: TileRow | OutlineRow };
/** `texts` is null for a square and for an outline. */
export type MachineSeat = Seat<Machine> & { texts: RowTexts | null };

/** `free` is the room below the seats, which holds the notes. `gauge` is the meter of a wait, if it fits there. */
export type DrawnHost = {
  row: NodeRow;
  box: HostBox;
  seats: MachineSeat[];
  free: Box;
  notes: HostNote[];
  hasGauge: boolean;
  /** Waiting work lies beside its name. */
  hasPile: boolean;
  /** The height that the notes leave. */
  room: number;
};

export type HostContext = RowContext &
  Pick<MapScene, 'detail' | 'chosen'> & {
    seating: Seating;
    awaited: readonly string[];
    piled: readonly string[];
    selected: string | null;
    clock: ClockText;
  };

const LINE = 16;
const NOTE_GAP = 2;
const GAUGE = 14;
/** The stump of a destroyed host has its name and state. It takes at most this share of the host's height. */
export const STUMP = { min: 42, share: 0.55, above: 6 };

/** Returns the notes of a host, the most important first. */
const notesOf = (row: NodeRow, { clock, detail }: HostContext): HostNote[] => {
  const { look, heartbeats, countdown, removedAt, note, links, tiles } = row;
  const plain = (text: string | false | null): HostNote[] => (text ? [{ tone: 'ok', text }] : []);
  const drawsReplicas = tiles.some(({ kind }) => kind === 'replica' || kind === 'former');
  const state: HostNote[] = look.tone === 'ok' ? [] : [{ tone: look.tone, text: look.word ?? look.text }];
  const left = countdown && `Failover in ${countdown.left}`;
  return [
    // An administrator waits for the failover. An audience must first see what has happened.
    ...(detail
      ? [...state, ...plain(left)]
      : [...(left ? [{ tone: 'error', text: left } as const] : []), ...state]),
    ...links.warnings.map((text): HostNote => ({ tone: 'warning', text })),
    ...plain(heartbeats && `${heartbeats.missed} of ${heartbeats.threshold} heartbeats missed`),
    ...plain(removedAt !== null && `Found unreachable at ${clock(removedAt)}`),
    ...plain(note),
    ...row.replicas.flatMap(({ tone, short }) =>
      tone === 'ok' && drawsReplicas ? [] : { tone, text: short },
    ),
  ];
};

/** Estimates the height of a note. Words wrap before a line is full, so only four fifths of each line count. */
const heightOf = ({ tone, text }: HostNote, width: number, measure: MeasureText): number => {
  const length = measure(text, tone !== 'ok') + (tone === 'warning' ? 16 : 0);
  return (length <= width ? 1 : Math.ceil(length / (0.8 * width))) * LINE + NOTE_GAP;
};

const REPORTING: ReadonlySet<Status> = new Set(['busy', 'good', 'error', 'warning']);

/** A machine that is merely down with its host has no news, because the host already says so. */
const hasNews = (tile: TileRow | OutlineRow, { look }: NodeRow): boolean => {
  if (tile.kind !== 'tile') return tile.kind === 'coming';
  const isDownWithHost =
    (look.state === 'failed' && tile.look.word === 'Down') || tile.look.state === 'halted';
  return tile.role !== '' || (REPORTING.has(tile.look.tone) && !isDownWithHost);
};

/** A machine that moves goes last, so that its way down is free. A dead host keeps the order that it had. */
const turnOf = (tile: TileRow | OutlineRow, { look }: NodeRow): number => {
  if (tile.kind === 'tile') return tile.transfer ? 2 : 0;
  if (tile.kind === 'left') return look.state === 'failed' ? 0 : 4;
  return tile.kind === 'coming' ? 3 : 1;
};

/** A machine that moves or is selected keeps its name like an awaited one. All of these get a second line if their state needs it. */
const machineOf = (tile: TileRow | OutlineRow, row: NodeRow, { w }: Box, context: HostContext): Machine => {
  const { awaited, piled, selected, chosen, detail } = context;
  const isAwaited =
    tile.kind === 'tile' &&
    (awaited.includes(tile.id) ||
      tile.transfer !== null ||
      tile.look.store !== undefined ||
      tile.id === selected ||
      chosen?.includes(tile.id) === true);
  const tells = hasNews(tile, row) && (isAwaited || detail !== 'plain');
  if (tile.kind !== 'tile' || (tells ? !detail : !isAwaited)) return { tile, isAwaited, hasNews: tells };
  const input = { tile, isAwaited, hasNews: false, hasPile: piled.includes(tile.id), sharers: 0 };
  const { isWhole, title } = rowTextsOf(input, { w, h: 0 }, context);
  const isBrief = isWhole && title === tile.name;
  return { tile, isAwaited, isBrief, hasNews: tells || (tile.look.tone !== 'ok' && !isBrief) };
};

/** For an audience, the rows of a host begin at one line, and a machine that has its square is not also counted in a row. */
const withTexts = (seat: Seat<Machine>, all: readonly Seat<Machine>[], context: HostContext): MachineSeat => {
  const { occupant, sharers, isSquare } = seat;
  const { tile } = occupant;
  if (isSquare || tile.kind !== 'tile') return { ...seat, texts: null };
  const areAllSeated = sharers.every((one) => all.some((it) => it.occupant === one));
  const hasPile = (context.detail && tile.look.tone !== 'ok' ? all.map((it) => it.occupant) : [occupant])
    .concat(sharers)
    .some((one) => context.piled.includes(one.tile.id));
  return {
    ...seat,
    texts: rowTextsOf(
      { ...occupant, tile, hasPile, sharers: context.detail && areAllSeated ? 0 : sharers.length },
      seat,
      context,
    ),
  };
};

/** Stands for the machines that have no seat. */
const countOf = ({ tiles }: NodeRow, width: number, measure: MeasureText): HostNote => {
  const { length } = tiles.filter(({ kind }) => kind === 'tile');
  const text = length > 0 ? formatQuantity(length, 'machine') : formatQuantity(tiles.length, 'replica');
  return { tone: 'ok', text: measure(text) <= width ? text : formatQuantity(length || tiles.length, 'VM') };
};

/** The machines of a destroyed host stand above its stump. */
export const bodyOf = ({ look }: NodeRow, { body, y, h, pool }: HostBox): HostBox['body'] =>
  look.isRuin
    ? { ...body, y: y + STUMP.above, h: Math.max(0, h - STUMP.above - Math.max(STUMP.min, pool?.h ?? 0)) }
    : body;

export const drawHost = (row: NodeRow, box: HostBox, context: HostContext): DrawnHost => {
  const { seating, measure } = context;
  const body = bodyOf(row, box);
  const occupants = row.tiles
    .toSorted((a, b) => turnOf(a, row) - turnOf(b, row))
    .map((tile) => machineOf(tile, row, body, context));
  const all = row.look.isRuin ? [] : notesOf(row, context);
  const heights = all.map((note) => heightOf(note, body.w, measure));
  const gauge = !row.look.isRuin && (row.heartbeats || row.countdown) ? GAUGE : 0;
  // The first note and the gauge have priority over names, as long as every machine keeps a full square or its row.
  const minimum =
    Math.ceil(
      occupants.filter((one) => !one.isAwaited).length / Math.max(1, Math.floor(body.w / seating.square)),
    ) *
      seating.square +
    sumOf(occupants, (one) =>
      one.isAwaited ? (one.hasNews && !one.isBrief ? seating.tallRows.at(-1)! : seating.row) : 0,
    );
  const first = all[0] && all[0].tone !== 'ok' ? heights[0] : 0;
  const reserved = [first + gauge, first].find((height) => minimum + height <= body.h) ?? 0;
  const isCounted = context.detail !== undefined;
  const taken = seatsOf(occupants, { ...body, h: body.h - reserved }, { ...seating, isCounted });
  const seats = taken.map((seat) => withTexts(seat, taken, context));

  const top = Math.max(body.y, ...seats.map((seat) => bottomOf(seat) + (seat.isSquare ? 0 : ROW_GAP)));
  const free = { ...body, y: top, h: Math.max(0, bottomOf(body) - top) };
  const hasGauge = gauge > 0 && first + gauge <= free.h + 1;
  let room = free.h + 1 - (hasGauge ? gauge : 0);
  const count = seats.length < occupants.length ? [countOf(row, body.w, measure)] : [];
  // The stump of a destroyed host has room for the count.
  const notes = row.look.isRuin
    ? count
    : [...count, ...all].filter((one) => {
        const height = heightOf(one, body.w, measure);
        return height <= room && (room -= height) >= 0;
      });
  return { row, box, seats, free, notes, hasGauge, room, hasPile: context.piled.includes(row.id) };
};
