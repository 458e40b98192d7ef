import { formatDuration } from '../../../lib/format/format.ts';
import './phase-bar.css';

/** `length` is shown instead of the rounded `ms`. */
export type Phase = { label: string; ms: number; length?: string; tone?: 'error' | 'busy' };

type PhaseBarProps = {
  label: string;
  phases: readonly Phase[];
  /** The time elapsed so far. Omit it for finished work and for a forecast. */
  elapsedMs?: number;
  /** The time that the full width stands for, so that several bars can be compared. */
  scaleMs?: number;
  /** The bar is the main picture of a pane. A short phase then widens to fit its label, as long as all labels fit. */
  isLarge?: boolean;
};

const lengthOf = ({ ms, length }: Phase): string => length ?? formatDuration(ms);
const textOf = (phase: Phase): string => `${phase.label} ${lengthOf(phase)}`;
const share = (part: number, whole: number): string => `${Math.min(100, (100 * part) / (whole || 1))}%`;
const sum = (phases: readonly Phase[]): number => phases.reduce((total, { ms }) => total + ms, 0);

/**
 * A bar with one segment for each phase, as wide as its duration. A segment shows as much of its name and duration as
 * fits.
 */
export function PhaseBar({ label, phases, elapsedMs = Infinity, scaleMs, isLarge }: PhaseBarProps) {
  const shown = phases.filter(({ ms }) => ms > 0);
  const totalMs = sum(shown);
  const widthMs = Math.max(totalMs, scaleMs ?? 0);
  return (
    <div
      className={isLarge ? 'ui-phases ui-phases-large' : 'ui-phases'}
      role="img"
      aria-label={`${label}: ${shown.map(textOf).join(', ')}`}
    >
      {shown.map((phase, index) => {
        const fromMs = sum(shown.slice(0, index));
        const isRunning = fromMs <= elapsedMs && elapsedMs < fromMs + phase.ms;
        return (
          <span
            key={index}
            className={`ui-phase ui-phase-${fromMs > elapsedMs ? 'ahead' : (phase.tone ?? 'busy')}`}
            style={{ width: share(phase.ms, widthMs), flexGrow: isLarge ? phase.ms : undefined }}
            title={textOf(phase)}
            data-running={(isLarge && isRunning) || undefined}
          >
            <span className="ui-if-room">
              <span>{phase.label}</span> <span>{lengthOf(phase)}</span>
            </span>
            {isLarge && isRunning && (
              <span className="ui-phases-elapsed" style={{ width: share(elapsedMs - fromMs, phase.ms) }} />
            )}
          </span>
        );
      })}
      {!isLarge && elapsedMs < totalMs && (
        <span className="ui-phases-elapsed" style={{ width: share(elapsedMs, widthMs) }} />
      )}
    </div>
  );
}
