/** The cost of the period in the words of a report. */
import { listed } from '../../domain/text/listed.ts';
import { countedText } from '../../domain/money/amount-text.ts';
import type { PeriodCost } from '../../domain/money/period-cost.ts';
import { SECOND } from '../../domain/units.ts';
import { formatDuration } from '../../format/format.ts';

const PARTS = [
  ['work', 'lost working time'],
  ['sales', 'lost sales margin'],
  ['fixed', 'fixed amounts per hour'],
] as const;

export const costText = (cost: PeriodCost): string => {
  const parts = PARTS.filter(([part]) => cost[part] >= 0.5).map(([, words]) => words);
  const amount = countedText(cost.total, cost.currency, cost.isComplete);
  const time = formatDuration(cost.recoveryMs);
  const [verb, after] = cost.isGrowing
    ? ['has cost', `the ${time} since the period ended`]
    : ['cost', `${time} of recovery after the period`];
  const recovery = cost.recoveryMs >= SECOND ? ` That includes ${after}.` : '';
  return `Service downtime, whatever its cause, ${verb} ${amount}${parts.length > 0 ? ` in ${listed(parts)}` : ''}.${recovery}`;
};

export const COST_ASSUMED =
  'The cost is an estimate from the figures under Plan, Cost, and depends on the time of day. It leaves out services without a price.';
