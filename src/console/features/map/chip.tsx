/** A chip shows a part's name after its glyph or, if something is wrong with it, after the icon of its state. */
import type { CSSProperties, ReactNode } from 'react';
import { Glyph, StateShape } from '../../components/picture/glyphs.tsx';
import { cssPositionOf, rightOf, type Box, type Point } from '../../view-models/layout/geometry.ts';
import { partAttributes, TONES, type PicturePart } from '../../view-models/picture/part-state.ts';
import { partTextsOf, type PlacedLabel } from './drawing/labels.ts';
import { classes, Thing } from './thing.tsx';
import { Shape } from '../../components/picture/shape.tsx';

type ChipProps = Pick<PlacedLabel, 'part' | 'use' | 'tone'> & {
  text?: string;
  /** A second line. */
  below?: string | undefined;
  className?: string | undefined;
  style?: CSSProperties;
};

const PREFIXES: Partial<Record<PicturePart['kind'], string>> = { switch: 'Switch ', tie: 'Guest cluster ' };

const labelOf = (part: PicturePart): string => {
  const { kind, name, word } = part;
  if ('label' in part) return String(part.label);
  return `${PREFIXES[kind] ?? ''}${name}${word && (kind === 'tie' ? ': ' : ', ')}${word}`;
};

export function Chip({ part, use, tone, text = partTextsOf(part)[0], below, className, style }: ChipProps) {
  const { id, kind, state } = part;
  const all = classes('map-chip', `map-${tone ?? TONES[state]}`, text === '' && 'map-icon-only', className);
  const face = (
    <>
      {below === undefined &&
        (tone ? (
          <Shape tone={tone} size={14} />
        ) : state === 'fine' ? (
          <Glyph kind={kind} size={14} />
        ) : (
          <StateShape state={state} size={14} />
        ))}
      {text !== '' && (
        <span className="map-name" translate={text === part.name ? 'no' : undefined} data-may-cut>
          {text}
        </span>
      )}
      {below !== undefined && (
        <b className="map-name" data-may-cut>
          {below}
        </b>
      )}
    </>
  );
  if (use === 'note')
    return (
      <span className={`${all} map-note`} style={style} title={labelOf(part)} {...partAttributes(part)}>
        <span className="map-face" role="img" aria-label={labelOf(part)}>
          {face}
        </span>
      </span>
    );
  return (
    <Thing id={id} part={part} label={labelOf(part)} echo={use === 'echo'} className={all} style={style}>
      {face}
    </Thing>
  );
}

type PlacedProps = Pick<ChipProps, 'className' | 'below'> & { label: PlacedLabel; origin?: Point };

export function PlacedChip({ label, origin, ...props }: PlacedProps) {
  return (
    <Chip
      {...props}
      part={label.part}
      use={label.use}
      tone={label.tone}
      text={label.text}
      style={cssPositionOf(label, origin)}
    />
  );
}

type HeadingProps = PlacedProps & { box: Box; children?: ReactNode };

/** A label that has a box to itself. It stands at the left, and is as wide as its text. */
export function HeadingChip({ label, box, origin, className, children }: HeadingProps) {
  return (
    <div
      className="map-heading"
      style={cssPositionOf({ ...box, x: label.x, w: rightOf(box) - label.x }, origin)}
    >
      <Chip part={label.part} tone={label.tone} text={label.text} className={className} />
      {children}
    </div>
  );
}
