/** The texts of a forecast over many years, for the page and the command line. */
import { formatCount, formatPercent, formatQuantity } from '../../../lib/format/format.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { amountText, roughText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { HOUR_ORIGIN_LABELS } from '../../../simulation/domain/business-figures/hour-text.ts';
import { RATES } from '../../../simulation/domain/business-figures/rates.ts';
import { MINUTE, YEAR_MS } from '../../../simulation/domain/units.ts';
import type { CauseName, Estimate, YearsForecast } from './forecast.ts';

const LARGEST = 3;
/** Our estimate of the yearly downtime from faults of guests, applications and their operators. */
const SOFTWARE_MS = 210 * MINUTE;

const causeLabel = (name: CauseName): string => (name === 'other' ? 'Other causes' : RATES[name].label);

const minutes = (ms: number): string => {
  const value = ms / MINUTE;
  return value === 0 || value >= 9.95 ? formatCount(value) : value.toFixed(value < 0.095 ? 2 : 1);
};

const availability = (downtimeMs: number, digits = 3): string =>
  formatPercent(Math.max(0, 1 - downtimeMs / YEAR_MS), digits);

const downtimeText = ({ mean, low, high }: Estimate): string =>
  `${minutes(mean)} min (${minutes(low)} to ${minutes(high)})`;

const costText = ({ mean, low, high }: Estimate, currency: string): string =>
  high === 0
    ? roughText(0, currency)
    : `${roughText(mean, currency)} (${roughText(low, currency)} to ${roughText(high, currency)})`;

export const yearsSummaryText = ({
  years,
  downtimeMs,
  cost,
  worstYearCost,
  currency,
  workingHour,
  hourFrom,
  withoutCopy,
}: YearsForecast): string =>
  [
    ...(withoutCopy > 0
      ? [
          `After ${formatQuantity(withoutCopy, 'failure')}, no backup store had a copy of the lost data. That has no price, so these figures are too low.`,
        ]
      : []),
    `Over ${formatQuantity(years, 'year')}, the average service is ${availability(downtimeMs.mean)} available and down for ${downtimeText(downtimeMs)} a year; with about 3.5 h of faults in software, which no design prevents, it is ${availability(downtimeMs.mean + SOFTWARE_MS, 2)}.`,
    `With ${HOUR_ORIGIN_LABELS[hourFrom]} of ${amountText(workingHour, currency)} for a working hour, failures cost ${costText(cost, currency)} a year, and ${roughText(worstYearCost, currency)} in the worst year.`,
  ].join(' ');

export const SERVICE_COLUMNS = [
  'Service',
  'Availability',
  'Downtime per year',
  'Cost per year',
  'Largest cause',
];

export const serviceCells = ({ services, currency }: YearsForecast): string[][] =>
  services.map(({ name, downtimeMs, cost, countedUnder, cause }) => [
    name,
    availability(downtimeMs.mean),
    downtimeText(downtimeMs),
    countedUnder.length > 0 ? `Under ${listed(countedUnder, 2)}` : costText(cost, currency),
    cause === null ? 'None' : causeLabel(cause),
  ]);

export const largestCauses = ({ causes, currency }: YearsForecast): string[] =>
  causes
    .filter(({ downtimeMs, cost }) => downtimeMs + cost > 0)
    .slice(0, LARGEST)
    .map(
      ({ name, downtimeMs, cost }) =>
        `${causeLabel(name)}: ${minutes(downtimeMs)} min and ${roughText(cost, currency)} a year`,
    );

/** Names every kind of failure, also one that never occurred or did no harm. */
export const failuresText = ({ causes }: YearsForecast): string => {
  const drawn = causes.filter(({ name }) => name !== 'other');
  const overlapped = drawn.reduce((sum, cause) => sum + cause.overlapped, 0);
  const counts = drawn.map(
    ({ name, failures }) => `${causeLabel(name).toLowerCase()} ${formatCount(failures)}`,
  );
  const also =
    overlapped > 0 ? ` Of these, ${formatCount(overlapped)} hit something that was already down.` : '';
  return `Failures played: ${counts.join(', ')}.${also}`;
};

export const yearsNotesOf = ({
  leftOut,
  deadlocks,
  years,
  lostData,
  lostCustomers,
  currency,
}: YearsForecast): string[] => [
  ...(lostData + lostCustomers >= 0.5
    ? [
        `Besides the cost of the services, the total has ${roughText(lostData, currency)} a year for lost data${lostCustomers > 0 ? ` and ${roughText(lostCustomers, currency)} for customers who leave` : ''}.`,
      ]
    : []),
  ...(deadlocks > 0
    ? [
        `After ${formatQuantity(deadlocks, 'repair')}, virtual machines could not be started, for example without a domain controller outside the cluster or after a storage pool lost a volume. Each time counts as a day of downtime.`,
      ]
    : []),
  ...(leftOut.length > 0
    ? [`Left out, because they are unavailable without any fault: ${listed(leftOut)}.`]
    : []),
  `Ranges in parentheses contain the long-term average with 95 % confidence, if the failure rates are right${years < 500 ? '; with so few years they are too narrow, because long outages are rare' : ''}.`,
];
