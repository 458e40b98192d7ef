/**
 * Puts every headline on the people's clock. While anybody waits or works slowly, the first line names the cause and
 * then the services, the second has the machines and the forecast, and the color is red or amber.
 */
import { sentences, timeLeftText, verbsFor } from '../../domain/diagnosis/wording.ts';
import { isWaiting, type HinderedService } from '../../domain/services/business-impact.ts';
import { listed } from '../../domain/text/listed.ts';
import { formatCount } from '../../lib/format/format.ts';
import type { Headline, HeadlineContext } from './situation.ts';
import { MAX_LINE_LENGTH } from './statement.ts';

const STATES: Record<HinderedService['how'], string> = {
  down: 'down',
  partlyDown: 'partly down',
  reconnecting: 'reconnecting',
  slow: 'slow',
};

/** Returns the worst group of services: those that wait after a failure, those that wait at all, or the slow ones. */
const worstAmong = (hindered: readonly HinderedService[]): readonly HinderedService[] => {
  const waiting = hindered.filter(isWaiting);
  return [waiting.filter(({ planned }) => !planned), waiting].find(({ length }) => length > 0) ?? hindered;
};

/** Beside anything but planned work, planned downtime says so, or it would read as the result of that cause. */
const stateOf = (services: readonly HinderedService[], { tone }: Headline): string => {
  const hows = new Set(services.map(({ how }) => how));
  const mixed = hows.has('partlyDown') ? 'interrupted' : STATES.down;
  const state = hows.size === 1 ? STATES[services[0].how] : mixed;
  return services[0].planned && tone !== 'busy' && !hows.has('reconnecting') ? `${state} as planned` : state;
};

/** Returns the ways to name some of `total` services, the longest first. */
const subjectsOf = (services: readonly HinderedService[], total: number): string[] => {
  const [names, count] = [services.map(({ name }) => name), formatCount(services.length)];
  if (names.length === 1) return names;
  if (names.length === 2) return [listed(names), `${count} services`];
  if (names.length === total) return [`All ${count} services`];
  return [`${names[0]} and ${formatCount(names.length - 1)} more services`, `${count} services`];
};

export const forPeople = (headline: Headline, { impact, state }: HeadlineContext): Headline => {
  if (!impact) return headline;
  if (state.veiled || impact.hindered.length === 0)
    return headline.tone === 'good' && impact.incident?.to === null
      ? { ...headline, tone: 'warning' }
      : headline;
  const { cause, below } = headline.besideServices ?? { cause: headline.sentence, below: headline.detail };
  const services = worstAmong(impact.hindered);
  const predicate = `${verbsFor(services.length, {}).is} ${stateOf(services, headline)}.`;
  const effects = subjectsOf(services, impact.services).map((who) => `${who} ${predicate}`);
  const both = effects.map((effect) => sentences(cause, effect)).find((it) => it.length <= MAX_LINE_LENGTH);
  const { worksAgainAt } = impact;
  const forecast = worksAgainAt && `Everyone works again in about ${timeLeftText(worksAgainAt - state.at)}.`;
  return {
    ...headline,
    tone: isWaiting(services[0]) || headline.tone === 'error' ? 'error' : 'warning',
    sentence: both ?? effects[0],
    detail: sentences(!both && cause, below, forecast || ''),
  };
};

/** Whether the people's forecast is shown, which then replaces that of the machines. */
export const hasPeoplesForecast = ({ impact }: HeadlineContext): boolean => Boolean(impact?.worksAgainAt);

/** Whether it is known that nobody waits. Machines that belong to no service may have users, too. */
export const isNobodyWaiting = ({ impact, state }: HeadlineContext): boolean =>
  impact !== null &&
  !state.veiled &&
  !impact.hindered.some(isWaiting) &&
  (impact.incident?.to !== null || impact.incident.hasUsers);
