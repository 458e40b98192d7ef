import type { ShownFigure } from './use-caption.ts';

/** So many characters fit at full size; a gap between two figures counts as one. Live captions need room for one line. */
const FULL_SIZE = { story: 12, live: 9.5 };

/** Minutes take the room of "1 min 37 s", so that a running clock does not change the size every few seconds. */
const lettersOf = ({ value }: ShownFigure): number => (value.includes('min') ? 9 : Math.max(3, value.length));

export function Figures({ figures, isLive = false }: { figures: readonly ShownFigure[]; isLive?: boolean }) {
  const letters = figures.reduce((sum, figure) => sum + lettersOf(figure) + 1, -1);
  const fontSize = `calc(${Math.min(1, FULL_SIZE[isLive ? 'live' : 'story'] / letters)} * var(--font-size-figure))`;
  return (
    <div className="stage-figures" data-live={isLive || undefined}>
      {figures.map(({ label, value, isBad }, i) => (
        <p key={i} data-tone={isBad ? 'error' : 'ok'}>
          <b style={{ fontSize }}>{value}</b> <span>{label}</span>
        </p>
      ))}
    </div>
  );
}
