/** The warnings that a dialog's action would raise on the Overview, each with its time. */
import type { PredictedWarning, WithWarnings } from '../../simulation/domain/forecasts/forecast.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import { formatDuration, formatQuantity } from '../../lib/format/format.ts';
import { StatusShape } from '../ui/controls/status-badge.tsx';
import './forecast-warnings.css';

const MAX_VISIBLE = 3;

const timeText = (ms: number): string => formatDuration(Math.max(1, Math.round(ms / SECOND)) * SECOND);

const whenText = ({ afterMs, forMs, isPresent }: PredictedWarning): string => {
  if (isPresent) return 'Already';
  if (afterMs === null) return 'Afterward';
  const from = afterMs < SECOND ? 'At once' : `After ${timeText(afterMs)}`;
  return forMs === null ? from : `${from}, for ${timeText(forMs)}`;
};

function Rows({ warnings }: { warnings: readonly PredictedWarning[] }) {
  return (
    <ul>
      {warnings.map((it) => (
        <li key={whenText(it) + it.text} data-severity={it.severity}>
          {it.severity === 'serious' ? (
            <StatusShape status="error" title="Serious" />
          ) : (
            <StatusShape status="warning" title="Warning" />
          )}
          <span>
            <strong>{whenText(it)}:</strong> {it.text}
          </span>
        </li>
      ))}
    </ul>
  );
}

/** `isScrolled`: the list is in a box of fixed height, which the keyboard must be able to scroll. */
export function ForecastWarnings({
  of,
  isScrolled,
}: {
  of: WithWarnings | null | undefined;
  isScrolled?: boolean;
}) {
  const all = of?.warnings ?? [];
  if (all.length === 0) return null;
  const folded = all.slice(MAX_VISIBLE);
  return (
    <div
      className="forecast-warnings"
      role="group"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard scrolls only where the focus is
      tabIndex={isScrolled ? 0 : undefined}
      aria-label="Expected warnings"
    >
      <Rows warnings={all.slice(0, MAX_VISIBLE)} />
      {folded.length > 0 && (
        <details>
          <summary>{formatQuantity(folded.length, 'more warning')}</summary>
          <Rows warnings={folded} />
        </details>
      )}
    </div>
  );
}
