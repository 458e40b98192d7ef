import type { ShownFigure } from './use-caption.ts';

/** So many characters fit at full size; a gap between two figures counts as one. */
const FULL_SIZE = 12;

/** Minutes take the room of "1 min 37 s", so that a running clock does not change the size every few seconds. */
const lettersOf = ({ value }: ShownFigure): number => (value.includes('min') ? 9 : Math.max(3, value.length));

export function Figures({ figures }: { figures: readonly ShownFigure[] }) {
  const letters = figures.reduce((sum, figure) => sum + lettersOf(figure) + 1, -1);
  const fontSize = `calc(${Math.min(1, FULL_SIZE / letters)} * var(--font-size-figure))`;
  return (
    <div className="stage-figures">
      {figures.map(({ label, value, isBad }, i) => (
        <p key={i} data-tone={isBad ? 'error' : 'ok'}>
          <b style={{ fontSize }}>{value}</b> <span>{label}</span>
        </p>
      ))}
    </div>
  );
}
