/** The forecast texts for a site failover, shown in its dialog and on the stage. */
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { remainingWaitText } from '../../../simulation/domain/forecasts/move-price.ts';
import type { NameOf } from '../../../simulation/domain/outages/event-text.ts';
import { refusalText } from '../../../simulation/domain/refusals.ts';
import { reasonAndNext } from '../../../simulation/domain/refusals/refusal-info.ts';
import type { FailoverForecast } from '../../../simulation/domain/sites/failover.ts';
import { outcomeText } from '../../../simulation/domain/sites/outcome-text.ts';

/** undefined: it is being calculated. null: it could not be loaded. */
type Awaited = FailoverForecast | null | undefined;

export const NO_FORECAST = 'There is no forecast during a drill.';

export const failoverLabel = (forced: boolean, site: string): string =>
  `${forced ? 'Force the failover of' : 'Fail over'} ${site}`;

export const whyRefused = (forecast: Awaited): string | undefined =>
  forecast?.refusal ? reasonAndNext(refusalText(forecast.refusal)) : undefined;

export const failoverForecastText = (forecast: Awaited, nameOf: NameOf): string => {
  if (!forecast) return forecast === null ? 'The forecast could not be loaded.' : 'Calculating the forecast…';
  const { outcome } = forecast;
  if (outcome === null) return whyRefused(forecast)!;
  if (outcome.endedAt === null && outcome.failure === null)
    return 'The link needs more than a week for the backlog, and the virtual machines will be offline all that time.';
  // The time of the machines is told only if the people's is not known.
  const wait = remainingWaitText(forecast);
  return sentences(outcomeText(wait ? { ...outcome, availableAt: null } : outcome, { nameOf }, true), wait);
};
