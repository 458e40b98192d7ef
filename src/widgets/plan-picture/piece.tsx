/** A part of Plan's picture with its marks. It is a button only where the picture can be chosen from. */
import { createContext, useContext, type CSSProperties, type ReactNode } from 'react';
import type { Broken, Downed } from '../../domain/weak-points/analysis.ts';
import { Icon } from '../../ui/controls/icons.tsx';
import type { Addition } from './additions.ts';
import type { Drawing } from './drawing.ts';
import { isAbout, type Mark, type PlanPart } from './marks.ts';

/** What all parts of one picture read. */
export type Marked = {
  drawing: Drawing;
  weak: readonly Mark[];
  unknown: readonly Mark[];
  failing: readonly Mark[];
  down: ReadonlyMap<string, Downed>;
  broken: readonly Broken[];
  additions: readonly Addition[];
  onChoose: ((part: PlanPart) => void) | undefined;
};

export const MarkedContext = createContext<Marked | null>(null);
export const useMarked = (): Marked => useContext(MarkedContext)!;

export const marksOn = (part: PlanPart, { weak, unknown, failing }: Marked) => {
  const find = (marks: readonly Mark[]) => marks.find((mark) => isAbout(mark, part));
  return { weak: find(weak), unknown: find(unknown), failing: find(failing) };
};

export const hasMark = (part: PlanPart, marked: Marked): boolean => {
  const { weak, failing } = marksOn(part, marked);
  return weak !== undefined || failing !== undefined;
};

/** A part that an import made up is drawn only while something is said about it. */
export const isDrawn = (part: PlanPart, marked: Marked): boolean =>
  marksOn(part, marked).unknown === undefined || hasMark(part, marked);

/** The attributes by which the style sheet draws the marks of a part. */
export const markAttributes = (part: PlanPart, marked: Marked) => {
  const { weak, unknown, failing } = marksOn(part, marked);
  return { 'data-weak': weak && '', 'data-unknown': unknown && '', 'data-failing': failing && '' };
};

/** Custom properties, which React's type for styles does not know. */
export const lengths = (values: Record<`--${string}`, string | number>): CSSProperties =>
  values as CSSProperties;

/** `label`: its name for screen readers and in its tip. `note`: what its triangle means, unless its mark says so. */
type PieceProps = {
  part: PlanPart;
  label: string;
  className: string;
  note?: string;
  style?: CSSProperties;
  children?: ReactNode;
};

export function Piece({ part, label, className, note, style, children }: PieceProps) {
  const marked = useMarked();
  const { weak, unknown, failing } = marksOn(part, marked);
  const warning = weak && !unknown ? (weak.note ?? note) : undefined;
  const title = [label, weak && 'weak point', warning, unknown && (unknown.note ?? 'assumed')]
    .filter(Boolean)
    .join(', ');
  const shared = { className: `plan-piece ${className}`, style, title, ...markAttributes(part, marked) };
  const face = (
    <span className="plan-face" role="img" aria-label={title}>
      {children}
      {weak && (
        <span className="plan-weak">
          <Icon name="warning" />
          {warning}
        </span>
      )}
      {unknown?.note && <span className="plan-note">{unknown.note}</span>}
    </span>
  );
  const { onChoose } = marked;
  return onChoose ? (
    <button
      type="button"
      tabIndex={-1}
      aria-pressed={failing !== undefined}
      onClick={() => onChoose(part)}
      {...shared}
    >
      {face}
    </button>
  ) : (
    <div {...shared}>{face}</div>
  );
}

/** A part that a fix would add. */
export function Added({
  label,
  className = '',
  style,
}: {
  label: string;
  className?: string;
  style?: CSSProperties;
}) {
  return (
    <span className={`plan-added ${className}`} style={style}>
      + {label}
    </span>
  );
}
