/**
 * Lays out the quiet line below a group of hosts. It stands for all networks but those of the users. Its joints are the
 * votes of the nodes, and it carries the name of the cluster and the witness.
 */
import { clamp, sumOf } from '../../../lib/format/numbers.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { centerOf, rightOf, type Box, type Span } from './geometry.ts';
import { pack, roomFor, withoutSpan } from './pack.ts';
import { TARGET, type HostGroup } from './structure.ts';
import type { Extras } from './heights.ts';

export type LineLabel = Box & { text: string };

export type QuietLine = Span & {
  y: number;
  /** The x of each host's joint. With `isSpread`, each is below its host; otherwise they stand close together. */
  joints: number[];
  isSpread: boolean;
  title: LineLabel | null;
  networks: LineLabel | null;
  witness: LineLabel | null;
};

const JOINT = { min: 6, normal: 14, max: 18 };
/** The least width of a title, and the most that it takes. A longer one is cut. */
const TITLE = { min: 60, max: 170 };
/** The width that a label needs besides its text. */
const PADDING = 14;

/** Returns the width below which the labels of a group's line cannot be read. */
export const minLineWidth = ({ hosts, title, networks, witness }: HostGroup): number =>
  (title === null ? 0 : TITLE.min) +
  hosts.length * JOINT.min +
  sumOf([networks, witness], (label) => (label === null ? 0 : TARGET + 4)) +
  8;

type Key = 'title' | 'networks' | 'witness';
/** The forms of a label, the longest first. An empty text stands for an icon. */
type Wanted = { key: Key; texts: string[]; widths: number[] };

/** With `isFull`, the line also has the labels of the spare lane, so the networks are only an icon. */
const wantedBy = ({ title, networks, witness }: HostGroup, isFull: boolean): Wanted[] => {
  const label = (key: Key, texts: string[], beside: number): Wanted => ({
    key,
    texts,
    widths: texts.map((text) => (text === '' ? TARGET : Math.min(TITLE.max, roomFor(text) + beside))),
  });
  return [
    ...(title === null ? [] : [label('title', [title], PADDING)]),
    ...(witness === null ? [] : [label('witness', [witness, 'Witness', ''], TARGET)]),
    ...(networks === null
      ? []
      : [
          label(
            'networks',
            networks > 0 && !isFull ? [formatQuantity(networks, 'network'), ''] : [''],
            PADDING,
          ),
        ]),
  ];
};

type Placed = { joints: number[]; labels: (Span & { key: Key; text: string })[] };

/** Puts each joint below its host, and the labels between the joints. Returns null if the labels do not fit there. */
const spread = (wanted: readonly Wanted[], span: Span, columns: readonly Span[]): Placed | null => {
  const joints = columns.map(centerOf);
  const free = joints.reduce((left, x) => withoutSpan(left, { x: x - 8, w: 16 }), [span]);
  const after = (i: number) => (joints[i] + joints[i + 1]) / 2;
  const near: Record<Key, number> = {
    title: joints.length > 2 ? after(0) : span.x,
    networks: joints.length > 1 ? after(joints.length - 2) : rightOf(span),
    witness: rightOf(span),
  };
  // The witness rather has a short name at the end of the line than a long one between two nodes.
  const atEnd = (widths: number[]) =>
    widths.map((w) => (w > TARGET && w > rightOf(span) - joints.at(-1)! - 12 ? Infinity : w));
  const places = pack(
    wanted.map(({ key, widths }) => ({
      widths: key === 'witness' ? atEnd(widths) : widths,
      near: near[key],
    })),
    free,
  );
  if (places.includes(null)) return null;
  return {
    joints,
    labels: wanted.map(({ key, texts }, i) => ({ ...places[i]!, key, text: texts[places[i]!.form] })),
  };
};

/** Puts the title first, then the joints close together, and the other labels at the right end. */
const compact = (wanted: readonly Wanted[], span: Span, count: number): Placed => {
  const title = wanted.find(({ key }) => key === 'title');
  const others = wanted.filter((label) => label !== title);
  const room = span.w - others.length * (TARGET + 4) - 8;
  const titleWidth = title ? Math.min(title.widths[0], Math.max(TITLE.min, room - count * JOINT.normal)) : 0;
  const pitch = clamp((room - titleWidth) / count, 1, JOINT.max);
  const joints = Array.from({ length: count }, (_, i) => span.x + titleWidth + 4 + (i + 0.5) * pitch);
  const start = span.x + titleWidth + count * pitch + 7;
  const places = pack(
    others.map(({ widths }) => ({ widths, near: rightOf(span) })),
    [{ x: start, w: rightOf(span) - start }],
  );
  return {
    joints,
    labels: [
      ...(title ? [{ x: span.x, w: titleWidth, key: title.key, text: title.texts[0] }] : []),
      ...others.flatMap(({ key, texts }, i) => {
        const place = places[i];
        return place ? { ...place, key, text: texts[place.form] } : [];
      }),
    ],
  };
};

type LineInput = Span & { group: HostGroup; columns: readonly Span[]; rows: number };

export const quietLineOf = (input: LineInput, y: number, { hasLine, hasSpareLane }: Extras): QuietLine => {
  const { x, w, group, columns, rows } = input;
  const wanted = hasLine ? wantedBy(group, !hasSpareLane) : [];
  const below = rows === 1 ? spread(wanted, { x, w }, columns) : null;
  const { joints, labels } = below ?? compact(wanted, { x, w }, group.hosts.length);
  const labelOf = (key: Key): LineLabel | null => {
    const label = labels.find((one) => one.key === key);
    return label ? { x: label.x, y: y - TARGET / 2, w: label.w, h: TARGET, text: label.text } : null;
  };
  const ends = [...joints, ...labels.map((label) => clamp(joints[0], label.x + 12, rightOf(label) - 12))];
  return {
    x: Math.min(...ends),
    w: Math.max(...ends) - Math.min(...ends),
    y,
    joints,
    isSpread: below !== null,
    title: labelOf('title'),
    networks: labelOf('networks'),
    witness: labelOf('witness'),
  };
};
