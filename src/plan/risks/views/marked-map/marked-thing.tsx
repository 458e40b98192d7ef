/** An object of the Map with the marks of Risks. It is a button if it can be the target of a single failure. */
import { createContext, use } from 'react';
import { staysDown, type DownedItem } from '../../model/analysis.ts';
import { formatCount, formatDuration, formatQuantity } from '../../../../lib/format/format.ts';
import { Icon } from '../../../../console/ui/controls/icons.tsx';
import { type RiskMarks } from './marks.ts';
import type { MeasureText } from '../../../../console/view-models/layout/geometry.ts';
import type { NodeRow } from '../../../../console/features/map/node-rows.ts';
import { PointingContext, type ThingProps } from '../../../../console/features/map/thing.tsx';
import type { MarkedScene } from './marked-scene.ts';
import type { MarkedCluster } from './subject.ts';
import { isAbout } from '../../model/parts.ts';

/**
 * `machines` maps the ids of drawn virtual machines to their names. It and `down` are maps because hundreds of squares
 * look them up.
 */
export type Marked = MarkedScene &
  Pick<MarkedCluster, 'named'> & {
    marks: RiskMarks;
    down: ReadonlyMap<string, DownedItem>;
    machines: ReadonlyMap<string, string>;
  };

export const MarkedContext = createContext<Marked | null>(null);

/** Whether a part is a button. An unmarked cable is not, because it would only add a keyboard stop. */
export const isChoosable = (id: string, { named, on }: Pick<Marked, 'named' | 'on'>): boolean =>
  named.has(id) &&
  named.get(id)!.kind !== 'store' &&
  (named.get(id)!.kind !== 'adapter' || Boolean(on(id).weak ?? on(id).failing));

const Triangle = ({ note }: { note?: string | false }) => (
  <span className="map-weak">
    <Icon name="warning" />
    {note}
  </span>
);

function Machine({ id, className, style, children }: ThingProps) {
  const { machines, down, marks, fixed } = use(MarkedContext)!;
  const name = machines.get(id)!;
  const fate = down.get(name);
  const isWeak = marks.weak?.some((mark) => isAbout(mark, { kind: 'vm', name }));
  const words = [
    fate && (fate.downtimeMs === null ? 'stays down' : `down for ${formatDuration(fate.downtimeMs)}`),
    isWeak && 'weak point',
    fixed.has(id) && 'changed by the fix',
  ].filter(Boolean);
  return (
    <div
      className={className}
      style={style}
      title={words.length > 0 ? `${name}: ${words.join(', ')}` : name}
      data-fate={fate && (staysDown(fate) ? 'down' : 'back')}
      data-fixed={fixed.has(id) || undefined}
      aria-hidden="true"
    >
      <span className="map-face">
        {children}
        {isWeak && <Triangle />}
      </span>
    </div>
  );
}

/** Describes how many of a host's virtual machines the chosen failure takes down. */
const fatesOn = ({ tiles }: NodeRow, { down, machines }: Marked): string[] => {
  const hit = tiles.flatMap(({ id }) => down.get(machines.get(id)!) ?? []);
  const staying = hit.filter(staysDown).length;
  return [
    ...(staying > 0 ? [`${formatCount(staying)} down`] : []),
    ...(hit.length > staying ? [`${formatCount(hit.length - staying)} back later`] : []),
  ];
};

const labelOf = ({ id, label }: ThingProps, marked: Marked): string[] => {
  const part = marked.named.get(id);
  const row = marked.rows.find((it) => it.id === id);
  if (part?.kind === 'controller') return [`Controller ${part.which} of ${part.name}`];
  if (!row || !part) return [label];
  return [row.name, formatQuantity(row.tiles.length, 'machine'), ...fatesOn(row, marked)];
};

/** Whether a site or an array has no second one, which is then why it is weak. */
const isOnlyOne = (id: string, { named, scene }: Marked): boolean => {
  const [{ parts }] = scene.frames;
  const [arrays, sites] = [
    parts.arrays.filter(({ pool }) => !pool),
    parts.rooms.filter(({ hosts }) => hosts.length > 0),
  ];
  return named.get(id)?.name === '' || (arrays.length + sites.length === 2 && arrays[0]?.id === id);
};

const noteOn = (id: string, marked: Marked): string | false =>
  Boolean(marked.on(id).weak && !marked.on(id).unknown && isOnlyOne(id, marked)) && 'Only one';

/** The width of a triangle with its gap. */
const TRIANGLE = 22;

/** Returns the width that the marks add to the label of a part. */
export const markWidthOf = (id: string, marked: Marked, measure: MeasureText): number => {
  const { weak, unknown } = marked.on(id);
  const note = noteOn(id, marked) || unknown?.note;
  return (weak ? TRIANGLE : 0) + (note ? measure(note, true) + 6 : 0);
};

const marksAttributes = (id: string, { on, fixed }: Marked) => ({
  'data-weak': on(id).weak && '',
  'data-unknown': on(id).unknown && '',
  // A cable fails with its switch, whose id is the last segment of the cable's id.
  'data-failing': (on(id).failing ?? on(id.split('.').at(-1)!).failing) && '',
  'data-fixed': fixed.has(id) || undefined,
});

function Piece(props: ThingProps) {
  const { id, className, style, echo, children } = props;
  const marked = use(MarkedContext)!;
  const { stop } = use(PointingContext);
  const { weak, unknown, failing } = marked.on(id);
  const note = noteOn(id, marked);
  const title = [
    ...labelOf(props, marked),
    weak && 'weak point',
    note,
    unknown && (unknown.note ?? 'assumed'),
  ]
    .filter(Boolean)
    .join(', ');
  const row = marked.rows.find((it) => it.id === id);
  const canChoose = isChoosable(id, marked);
  const shared = {
    className,
    style,
    title,
    'data-id': canChoose ? id : undefined,
    ...marksAttributes(id, marked),
  };
  const face = (
    <span className="map-face" role="img" aria-label={title} aria-hidden={echo}>
      {children}
      {weak && <Triangle note={note} />}
      {unknown?.note && <span className="map-assumed">{unknown.note}</span>}
      {row && row.tiles.length > 0 && (
        <span className="map-foot">
          {fatesOn(row, marked).join(', ') || formatQuantity(row.tiles.length, 'machine')}
        </span>
      )}
    </span>
  );
  return canChoose && !echo ? (
    <button type="button" {...shared} tabIndex={stop === id ? 0 : -1} aria-pressed={failing !== undefined}>
      {face}
    </button>
  ) : (
    <div {...shared}>{face}</div>
  );
}

export const drawMarked = (props: ThingProps) =>
  props.part?.kind === 'vm' ? <Machine {...props} /> : <Piece {...props} />;
