/**
 * The horizontal half of the layout: which sites and groups stand side by side, and the columns of their hosts. It
 * depends only on the width.
 */
import { clamp, sum } from '../../../lib/format/numbers.ts';
import { divide, divideEvenly, type Span } from './geometry.ts';
import { minLineWidth } from './quiet-line.ts';
import type { HostGroup, Measures, Structure, Zone } from './structure.ts';

/** With `isFramed`, the group has a frame of its own, because it is a room, or its hosts take several rows outside of a site. */
export type GroupColumns = Span & { group: HostGroup; columns: Span[]; rows: number; isFramed: boolean };
/** A band is a row of groups. */
export type ZoneColumns = Span & { zone: Zone; bands: GroupColumns[][] };

/** More hosts than this take two rows, because one row would leave each too little width for a pile and a name. */
const MAX_IN_ONE_ROW = 6;
/** No name makes a host wider than this, so that two hosts fit side by side on a phone. Longer names are cut. */
const MAX_NEEDED = 156;
const GROUP_GAP = 24;

/** The width of a host: the least that can be read, and the width that shows whole names. */
type HostWidths = { min: number; wanted: number };

const hostWidthsOf = ({ widest }: Structure, { minHost, besideName, padding }: Measures): HostWidths => {
  const min = clamp(widest.host + 2 * padding + 8, minHost, MAX_NEEDED);
  return {
    min,
    wanted: besideName === null ? min : clamp(widest.machine + besideName, min, MAX_NEEDED),
  };
};

type Context = { widths: HostWidths; measures: Measures };

const wallOf = ({ room }: HostGroup, { wall }: Measures): number => (room === undefined ? 0 : wall);

const inset = ({ x, w }: Span, wall: number): Span => ({ x: x + wall, w: w - 2 * wall });

/** Returns the least width of a group whose hosts stand in so many columns. */
const widthOf = (group: HostGroup, columns: number, { widths, measures }: Context): number =>
  Math.max(columns * (widths.min + measures.street) - measures.street, minLineWidth(group)) +
  2 * wallOf(group, measures);

const inOneRow = (group: HostGroup, context: Context): number =>
  group.hosts.length > MAX_IN_ONE_ROW ? Infinity : widthOf(group, group.hosts.length, context);

/** Fills each band with as many groups as fit with all their hosts in one row. */
const bandsOf = ({ groups }: Zone, width: number, context: Context): HostGroup[][] => {
  const bands: HostGroup[][] = [];
  let used = Infinity;
  for (const group of groups) {
    const needed = inOneRow(group, context);
    used += (context.measures.groupGap ?? GROUP_GAP) + needed;
    if (used <= width) bands.at(-1)!.push(group);
    else {
      bands.push([group]);
      used = needed;
    }
  }
  return bands;
};

const columnsOf = (group: HostGroup, span: Span, rows: number, { street }: Measures): Span[] =>
  divideEvenly(span, Math.ceil(group.hosts.length / rows), street);

const inRow = (group: HostGroup, span: Span, measures: Measures): GroupColumns => {
  const wall = wallOf(group, measures);
  return {
    ...span,
    group,
    rows: 1,
    isFramed: wall > 0,
    columns: columnsOf(group, inset(span, wall), 1, measures),
  };
};

/** Lays out a group that has a band to itself, where its hosts may wrap. */
const alone = (group: HostGroup, span: Span, isInSite: boolean, context: Context): GroupColumns => {
  const { widths, measures } = context;
  const { street, wall } = measures;
  const count = group.hosts.length;
  const fitting = (width: number) => Math.max(1, Math.floor((width + street) / (widths.wanted + street)));
  if (count <= Math.min(MAX_IN_ONE_ROW, fitting(span.w - 2 * wallOf(group, measures))))
    return inRow(group, span, measures);
  const isFramed = !isInSite || group.room !== undefined;
  const inner = inset(span, isFramed ? wall : 0);
  const rows = Math.max(2, Math.ceil(count / fitting(inner.w)));
  const columns = columnsOf(group, inner, rows, measures);
  return { ...span, group, rows: Math.ceil(count / columns.length), isFramed, columns };
};

const zoneColumnsOf = (zone: Zone, span: Span, context: Context): ZoneColumns => {
  const inner = inset(span, zone.site ? context.measures.wall : 0);
  const bands = bandsOf(zone, inner.w, context).map((groups) => {
    if (groups.length === 1) return [alone(groups[0], inner, zone.site !== null, context)];
    const weights = groups.map((group) => inOneRow(group, context));
    return divide(inner, weights, context.measures.groupGap ?? GROUP_GAP).map((own, i) =>
      inRow(groups[i], own, context.measures),
    );
  });
  return { ...span, zone, bands };
};

/** Returns the width that a site needs beside another: that of its widest group, with at most two columns. */
const minWidthOf = ({ groups }: Zone, context: Context): number =>
  2 * context.measures.wall +
  Math.max(...groups.map((group) => widthOf(group, Math.min(2, group.hosts.length), context)));

/** Places the sites side by side if each has enough room, and otherwise gives each the whole width. */
export const zoneColumns = (structure: Structure, { x, w }: Span, measures: Measures) => {
  const { zones } = structure;
  const context = { measures, widths: hostWidthsOf(structure, measures) };
  const whole = { x: x + measures.margin, w: w - 2 * measures.margin };
  const weights = zones.map(({ groups }) => clamp(sum(groups.map(({ hosts }) => hosts.length)), 2, 4));
  const beside = divide(whole, weights, measures.between);
  const areStacked = zones.length > 1 && zones.some((zone, i) => beside[i].w < minWidthOf(zone, context));
  return {
    areStacked,
    zones: zones.map((zone, i) => zoneColumnsOf(zone, areStacked ? whole : beside[i], context)),
  };
};
