/** The load that a number of customers puts on the datacenter, and which resource reaches its limit first. */
import { formatCount } from '../../../lib/format/format.ts';

export const RESOURCE_KINDS = ['array', 'processors', 'ports', 'memory'] as const;

/** The array or host of a kind that reaches its limit first, or else the busiest. */
export type ResourceStrain = {
  kind: (typeof RESOURCE_KINDS)[number];
  name: string;
  /** The use of its capacity in the busiest hour of a working day; can exceed 100. */
  percent: number;
  /** Above this, users wait noticeably. */
  limitPercent: number;
  /** The lowest number of customers at which it exceeds its limit; null if it never does. */
  givesWayAt: number | null;
};

export type GrowthForecast = {
  count: number;
  plannedFor: number;
  /** In the order in which they reach their limits. */
  strains: ResourceStrain[];
  sentence: string;
};

const SUBJECTS: Record<ResourceStrain['kind'], [words: string, isPlural: boolean]> = {
  array: ['The array', false],
  processors: ['The processors of', true],
  ports: ['The guest network ports of', true],
  memory: ['The memory of', false],
};

/** The model is accurate to three digits at most. */
export const roughly = (count: number): string => formatCount(Number(count.toPrecision(3)));

export const growthForecastText = (count: number, [first]: readonly ResourceStrain[]): string => {
  if (first === undefined) return 'No virtual machine is running, so customers cause no load.';
  const { kind, name, percent, limitPercent, givesWayAt } = first;
  if (givesWayAt === null) return 'No array or host reaches its limit with more customers.';
  const [words, isPlural] = SUBJECTS[kind];
  if (givesWayAt === 0)
    return `${words} ${name} ${isPlural ? 'are' : 'is'} more than ${limitPercent} % in use even without customers.`;
  const point = `${words} ${name} ${isPlural ? 'give' : 'gives'} way first, at about ${roughly(givesWayAt)} customers.`;
  return `${point} With ${formatCount(count)}, the busiest hour needs ${formatCount(Math.round(percent))} % of ${isPlural ? 'their' : 'its'} capacity.`;
};
