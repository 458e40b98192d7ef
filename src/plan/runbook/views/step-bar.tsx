/** A step of a runbook on its time axis, with the services that return at its end. */
import { isMiss } from '../../../simulation/domain/failures/judge.ts';
import type { RunbookStep } from '../model/runbook.ts';
import { returnText } from '../../risks/model/table/text.ts';
import { spanText } from '../../../simulation/domain/targets/time-text.ts';
import type { RunbookAxis } from '../model/axis.ts';
import './step-bar.css';

/** The share of the width that keeps a short step visible. */
const MIN_WIDTH = 0.01;
/** More letters than this would leave the row. */
const MAX_NAME_LETTERS = 30;

const percent = (place: number): string => `${(100 * place).toFixed(2)}%`;

export const isLate = ({ returns }: RunbookStep): boolean => returns.some(({ misses }) => misses.downtime);

/** Returns the services that are back with a step and when, or else its length. */
export const stepResultOf = ({ returns, fromMs, toMs, isAssumed }: RunbookStep) => {
  const [last] = returns.toSorted((a, b) => b.downtimeMs! - a.downtimeMs!);
  if (!last)
    return {
      names: '',
      time: toMs > fromMs ? `takes ${isAssumed ? '~' : ''}${spanText(toMs - fromMs)}` : '',
    };
  return { names: returns.map(({ service }) => service).join(', '), time: `after ${returnText(last)}` };
};

export function StepBar({ step, axis }: { step: RunbookStep; axis: RunbookAxis }) {
  const width = Math.max(MIN_WIDTH, axis.placeOf(step.toMs) - axis.placeOf(step.fromMs));
  const x = Math.min(axis.placeOf(step.fromMs), 1 - width);
  const { names, time } = stepResultOf(step);
  const isBefore = x > 1 - x - width;
  const breaks = axis.breaks.filter((place) => place > x && place < x + width);
  const isMet = step.returns.length > 0 && step.returns.every(({ verdict }) => verdict === 'met');
  const isMissed = step.returns.some(isMiss);
  const label = `${names} ${time}${isMissed ? ', missed' : isMet ? ', within target' : ''}`.trim();
  return (
    <svg
      className="step-bar"
      role="img"
      aria-label={label || 'Takes no time'}
      data-missed={isMissed || undefined}
    >
      {names && <title>{label}</title>}
      {axis.ticks.map((ms) => (
        <line key={ms} x1={percent(axis.placeOf(ms))} x2={percent(axis.placeOf(ms))} y2="100%" />
      ))}
      <rect
        className={step.own !== null ? 'step-own' : isLate(step) ? 'step-late' : 'step-simulated'}
        x={percent(x)}
        y={10}
        width={percent(width)}
        height={14}
        rx={2}
      />
      {breaks.map((place) => (
        <svg key={place} x={percent(place)} y={8}>
          <path className="step-break" d="M-1 0h5l-4 18h-5z" />
        </svg>
      ))}
      <text
        x={percent(isBefore ? x : x + width)}
        dx={isBefore ? -8 : 8}
        y={21}
        textAnchor={isBefore ? 'end' : 'start'}
      >
        {names && (
          <tspan>
            {isMissed ? '⚠︎ ' : isMet && '✓ '}
            {names.length > MAX_NAME_LETTERS && step.returns.length > 1
              ? `${step.returns.length} services`
              : names}{' '}
          </tspan>
        )}
        {time}
      </text>
    </svg>
  );
}

export function AxisLabels({ axis: { placeOf, ticks } }: { axis: RunbookAxis }) {
  return (
    <svg className="step-axis" role="img" aria-label="Time after the failure">
      {ticks.map((ms) => (
        <text
          key={ms}
          x={percent(placeOf(ms))}
          y={15}
          textAnchor={ms === 0 ? 'start' : ms === ticks.at(-1) ? 'end' : 'middle'}
        >
          {ms === 0 ? '0' : spanText(ms)}
        </text>
      ))}
    </svg>
  );
}
