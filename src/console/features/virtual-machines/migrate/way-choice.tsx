/** The choice between live and quick migration, with the downtime of each, or the reason why it is not possible. */
import { useId } from 'react';
import type { MigrationForecast } from '../../../api-hooks/forecasts.ts';
import { estimateText } from '../../../../simulation/domain/forecasts/forecast.ts';
import { takesAny } from './choices.ts';
import { longest, seconds, type MigrationMethod } from '../details/phases.ts';
import type { PlansByMethod } from './use-choices.ts';

/** Returns why live migration is not possible, or null if it is. */
export const whyNotLive = ({ live }: PlansByMethod): string | null => {
  if (live.nodes.some(takesAny)) return null;
  const reasons = new Set(live.nodes.flatMap(({ refused }) => refused.map(({ why }) => why)));
  return reasons.size === 1
    ? [...reasons][0]
    : 'No node is available for live migration. The list of targets shows the reasons.';
};

const downtimeOf = (forecast: MigrationForecast): string | null => {
  const downtime = longest(forecast);
  return downtime && estimateText(downtime, seconds);
};

const liveText = (forecast: MigrationForecast | undefined): string => {
  const downtime = forecast && downtimeOf(forecast);
  return downtime ? `takes ${estimateText(forecast!.all, seconds)}, including ${downtime} of downtime` : '';
};

const quickText = (forecast: MigrationForecast | undefined): string => {
  const downtime = forecast && downtimeOf(forecast);
  return downtime ? `${downtime} of downtime` : '';
};

type WayChoiceProps = {
  ways: PlansByMethod;
  kind: MigrationMethod;
  noLive: string | null;
  /** The forecast of each method's plan; undefined until it is known. */
  forecasts: Record<MigrationMethod, MigrationForecast | undefined>;
  onChoose: (kind: MigrationMethod) => void;
};

export function WayChoice({ ways, kind, noLive, forecasts, onChoose }: WayChoiceProps) {
  const name = useId();
  const lines: { way: MigrationMethod; title: string; text: string; off: boolean }[] = [
    {
      way: 'live',
      title: 'Live migration',
      text: noLive ?? liveText(forecasts.live),
      off: noLive !== null && kind !== 'live',
    },
    {
      way: 'quick',
      title: 'Quick migration',
      text: ways.quick.nodes.some(takesAny)
        ? quickText(forecasts.quick)
        : 'No node is available as a target.',
      off: false,
    },
  ];
  return (
    <fieldset className="vm-ways">
      <legend className="ui-visually-hidden">Migration type</legend>
      {lines.map(({ way, title, text, off }) => (
        <label key={way} className="vm-target">
          <input
            type="radio"
            name={name}
            checked={kind === way}
            disabled={off}
            onChange={() => onChoose(way)}
          />
          <span data-word={`${way}Migration`}>{title}</span> <span className="ui-muted">{text}</span>
        </label>
      ))}
    </fieldset>
  );
}
