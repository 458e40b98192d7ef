import type { ShownFigure } from './use-caption.ts';

/**
 * The number of characters that fit at full size; a gap between two figures counts as one. Live captions need room for
 * one line.
 */
const FULL_SIZE = { story: 12, live: 9.5 };
/** The leading figures have the same size, whether there is one or two. */
const LEADING_SIZE = 0.75;

/**
 * Counts any value in minutes as long as "1 min 37 s", so that a running clock does not change the font size every few
 * seconds.
 */
const lettersOf = ({ value }: ShownFigure): number => (value.includes('min') ? 9 : Math.max(3, value.length));

/** Lowercases a label that follows its value, unless the label begins with a name. */
const afterValue = (label: string): string =>
  label.replace(/^[A-Z](?=[a-z]+( [a-z]|$))/, (first) => first.toLowerCase());

function Figure({ figure, size }: { figure: ShownFigure; size?: number }) {
  const { label, value, isBad, isForecast } = figure;
  return (
    <p data-tone={isBad ? 'error' : 'ok'}>
      <b style={{ fontSize: size && `calc(${size} * var(--font-size-figure))` }}>
        {isForecast && <small>about </small>}
        {value}
      </b>{' '}
      <span>{label}</span>
    </p>
  );
}

/** If there are `leading` figures, the others go in one small line below them. */
type FiguresProps = { figures: readonly ShownFigure[]; leading?: readonly ShownFigure[]; isLive?: boolean };

export function StageFigures({ figures, leading = [], isLive = false }: FiguresProps) {
  if (leading.length > 0)
    return (
      <div className="stage-figures" data-led>
        {leading.map((figure, i) => (
          <Figure key={i} figure={figure} size={LEADING_SIZE} />
        ))}
        <div>
          {figures.map((figure, i) => (
            <Figure key={i} figure={{ ...figure, label: afterValue(figure.label) }} />
          ))}
        </div>
      </div>
    );
  const letters = figures.reduce((sum, figure) => sum + lettersOf(figure) + 1, -1);
  const size = Math.min(1, FULL_SIZE[isLive ? 'live' : 'story'] / letters);
  return (
    <div className="stage-figures" data-live={isLive || undefined}>
      {figures.map((figure, i) => (
        <Figure key={i} figure={figure} size={size} />
      ))}
    </div>
  );
}
