/** Each figure with its default, in US dollars of 2008, and where the default comes from. */
import { MOST_RATE, RATE_NAMES, RATES, type RateName, type Rates } from './rates.ts';
import { MINUTE } from '../units.ts';
import type { FigureName, Figures, Money, OwnFigures } from './money.ts';

export const FIGURE_GROUPS = [
  'Company',
  'Currency',
  'Downtime',
  'Hardware',
  'Licenses',
  'Operation',
  'Setup',
  'Failures',
] as const;

export type Figure = {
  group: (typeof FIGURE_GROUPS)[number];
  label: string;
  /** An `amount` is in the currency. A `count` is a whole number. */
  unit: 'amount' | 'count' | 'percent' | 'number';
  usual: number;
  least: number;
  most: number;
  /** null: our own assumption. */
  source: string | null;
};

const MOST_AMOUNT = 1_000_000_000;
/** No spaces, digits or control characters. */
export const CURRENCY_PATTERN = /^[!-/:-~\u00a1-\ud7ff]{1,4}$/;
export const CURRENCY_WORDS = 'a sign or up to four letters, such as € or CHF';

type Row = Omit<Figure, 'group'>;

const row =
  (unit: Figure['unit'], least: number, most: number) =>
  (label: string, usual: number, source: string | null = null): Row => ({
    label,
    unit,
    usual,
    least,
    most,
    source,
  });
const amount = row('amount', 0, MOST_AMOUNT);
const percent = row('percent', 0, 100);
const hours = row('number', 0, 10_000);
const perAdministrator = row('count', 1, 100_000);

const inGroup = <Name extends FigureName>(group: Figure['group'], rows: Record<Name, Row>) =>
  Object.fromEntries(Object.entries<Row>(rows).map(([name, one]) => [name, { group, ...one }])) as Record<
    Name,
    Figure
  >;

export const VM_AMOUNT = amount('Fixed amount per hour of downtime', 0);

const STAFFING = 'ASG, server virtualization TCO example, 2016';

const failures = Object.fromEntries(
  RATE_NAMES.flatMap((name) => {
    const { label, perYear, repairMs } = RATES[name];
    return [
      [`${name}PerYear`, row('number', 0, MOST_RATE.perYear)(`${label}, times per year`, perYear)],
      [
        `${name}Minutes`,
        row('number', 1, MOST_RATE.repairMs / MINUTE)(`${label}, minutes to repair`, repairMs / MINUTE),
      ],
    ];
  }),
) as Record<`${RateName}${'PerYear' | 'Minutes'}`, Row>;

export const FIGURES: Record<FigureName, Figure> = {
  ...inGroup('Company', {
    employees: row('count', 0, 1_000_000)('Employees', 200),
    hourOfWork: amount('Cost of an employee’s hour', 27.07, 'US labor statistics (BLS), 2008'),
    salesPerDay: amount('Online sales per day', 48_000),
  }),
  ...inGroup('Currency', { exchangeRate: row('number', 0.001, 100_000)('Value of one US dollar', 1) }),
  ...inGroup('Downtime', {
    customersLostPercent: percent('Customers who do not come back', 60),
    marginPercent: percent('Margin on sales', 35),
    penaltyPerHour: amount('Contract penalties per hour of shop downtime', 0),
    restartsPerYear: row('count', 0, 365)('Host restarts per year while users work', 0),
  }),
  ...inGroup('Hardware', {
    server: amount('Server for one workload', 4_000),
    host: amount('Host with up to 8 cores and 32 GB', 7_500),
    largeHost: amount('Large host: more cores and 32 GB', 15_000),
    memoryPerGB: amount('Each further GB of memory', 60),
    localDisks: amount('Disks for a host without an array', 1_800),
    array: amount('Storage array, such as MD3000i', 18_000),
    largeArray: amount('Storage array, such as EqualLogic or CLARiiON', 45_000),
    ethernetSwitch: amount('iSCSI switch', 450),
    fibreSwitch: amount('Fibre Channel switch', 6_000),
    fibreAdapter: amount('Fibre Channel adapter', 1_500),
  }),
  ...inGroup('Licenses', {
    windowsStandard: amount('Windows Server Standard', 999),
    windowsEnterprise: amount('Windows Server Enterprise', 3_999, 'Mark Minasi’s newsletter, December 2007'),
    windowsDatacenter: amount('Windows Server Datacenter, per socket', 2_999, 'Wikibon, price of 2008 R2'),
    management: amount('System Center, per host', 980, 'Directions on Microsoft, August 2009'),
  }),
  ...inGroup('Operation', {
    kilowattHour: amount('Electricity, per kWh', 0.1032, 'US Energy Information Administration, 2008'),
    coolingPercent: row('percent', 0, 1_000)('Cooling, on top of electricity', 100),
    rackUnit: amount('Rack unit, per year', 300),
    administrator: amount('Administrator, per year', 85_000, STAFFING),
    serversPerAdministrator: perAdministrator('Servers per administrator', 45, STAFFING),
    vmsPerAdministrator: perAdministrator('Virtual machines per administrator', 76, STAFFING),
  }),
  ...inGroup('Setup', {
    projectHour: amount('Hour of project work', 50),
    hoursPerVm: hours('Hours per virtual machine', 4),
    hoursPerCluster: hours('Hours for a cluster of two nodes', 24),
    hoursPerNode: hours('Hours for each further node', 4),
  }),
  ...inGroup('Failures', failures),
};

export const FIGURE_NAMES = Object.keys(FIGURES) as FigureName[];

/** The default of a figure in a currency in which one US dollar is worth `exchangeRate`. */
export const usualOf = (name: FigureName, exchangeRate = 1): number => {
  const { unit, usual } = FIGURES[name];
  return unit === 'amount' ? Math.min(MOST_AMOUNT, Math.round(usual * exchangeRate * 1e4) / 1e4) : usual;
};

/** Completes the figures that were given with the defaults. */
export const moneyOf = (own: OwnFigures = {}): Money => ({
  ...(Object.fromEntries(
    FIGURE_NAMES.map((name) => [name, own[name] ?? usualOf(name, own.exchangeRate)]),
  ) as Figures),
  currency: own.currency ?? '$',
});

/** The table of rates with the user's changes. */
export const ratesOf = (money: Money): Rates =>
  Object.fromEntries(
    RATE_NAMES.map((name) => [
      name,
      { perYear: money[`${name}PerYear`], repairMs: Math.round(money[`${name}Minutes`] * MINUTE) },
    ]),
  ) as Rates;
