import { useState, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import { useStored } from '../stored.ts';
import './panes.css';

type Side = 'left' | 'right' | 'bottom';

type PanesProps = {
  /** The name of the side pane. The size that the user gives it is stored under this name. */
  id: string;
  side: Side;
  pane: ReactNode;
  /** For a pane outside of all ARIA landmarks: makes the pane and its splitter a landmark. */
  landmark?: { role: 'navigation' | 'region'; 'aria-label': string };
  /** The default size as a CSS length, used until the user moves the splitter. */
  size: string;
  /** Overrides the default and the stored size while the pane is collapsed or enlarged. */
  fixedSize?: string;
  /** The main content, which fills the remaining space. */
  children: ReactNode;
};

/** Pane sizes in percent of the container, by pane name. */
type Shares = Record<string, number | undefined>;

const isShares = (value: unknown): value is Shares =>
  typeof value === 'object' &&
  value !== null &&
  Object.values(value).every((size) => typeof size === 'number');

/** A pane beside or below the main content, with a splitter that the pointer and the arrow keys can move. */
export function Panes({ id, side, pane, landmark, size, fixedSize, children }: PanesProps) {
  const key = `ui.panes.${id}.${side === 'bottom' ? 'vertical' : 'horizontal'}`;
  const [shares, setShares] = useStored<Shares>(key, {}, isShares);
  const share = shares[id];
  const beside = pane !== null && (
    <div
      {...landmark}
      className="ui-pane-side"
      style={{ flexBasis: fixedSize ?? (share ? `max(${share}%, 140px)` : size) }}
    >
      {pane}
      {fixedSize === undefined && (
        <Splitter
          id={id}
          side={side}
          share={share}
          onShare={(next) => setShares(next ? { [id]: next } : {})}
        />
      )}
    </div>
  );
  return (
    <div className={`ui-panes ui-panes-${side}`}>
      {side === 'left' && beside}
      <div className="ui-pane-main">{children}</div>
      {side !== 'left' && beside}
    </div>
  );
}

const MIN_PERCENT = 8;
const MAX_PERCENT = 75;
const STEPS: Record<Side, Record<string, number | undefined>> = {
  left: { ArrowLeft: -3, ArrowRight: 3 },
  right: { ArrowLeft: 3, ArrowRight: -3 },
  bottom: { ArrowUp: 5, ArrowDown: -5 },
};

/** Returns the pane's size in percent if its splitter is at this point of the window. */
const shareAt = (bar: Element, side: Side, { x, y }: { x: number; y: number }): number => {
  const { left, right, bottom, width, height } = bar.closest('.ui-panes')!.getBoundingClientRect();
  const part = { left: (x - left) / width, right: (right - x) / width, bottom: (bottom - y) / height };
  return 100 * part[side] || MIN_PERCENT;
};

type SplitterProps = Pick<PanesProps, 'id' | 'side'> & {
  share: number | undefined;
  /** Calling it without a share restores the default size. */
  onShare: (share?: number) => void;
};

function Splitter({ id, side, share, onShare }: SplitterProps) {
  // The default size is a CSS length. It is measured only when needed, since measuring forces a layout.
  const [measured, setMeasured] = useState(MIN_PERCENT);
  const measure = (bar: Element) => shareAt(bar, side, bar.getBoundingClientRect());
  const resize = (to: number) => onShare(Math.min(MAX_PERCENT, Math.max(MIN_PERCENT, to)));
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter') return onShare();
    const step = { ...STEPS[side], Home: -100, End: 100 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    resize((share ?? measure(event.currentTarget)) + step);
  };
  const onPointerMove = ({ currentTarget: bar, pointerId, clientX, clientY }: PointerEvent) => {
    if (bar.hasPointerCapture(pointerId)) resize(shareAt(bar, side, { x: clientX, y: clientY }));
  };
  return (
    <div
      role="separator"
      className="ui-panes-bar"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- ARIA makes a separator that takes the focus a control
      tabIndex={0}
      aria-label={`Size of the ${id} pane`}
      aria-orientation={side === 'bottom' ? 'horizontal' : 'vertical'}
      aria-valuenow={Math.round(share ?? measured)}
      onFocus={(event) => setMeasured(measure(event.currentTarget))}
      onKeyDown={onKeyDown}
      onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
      onPointerMove={onPointerMove}
      onDoubleClick={() => onShare()}
    />
  );
}
