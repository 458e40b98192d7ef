/** Each figure with its default in US dollars, and its range. `origins.ts` says where the defaults come from. */
import { MAX_RATE, RATE_NAMES, RATES, type RateName, type Rates } from './rates.ts';
import { DEFAULT_OS, type ClusterOs } from '../versions/cluster-os.ts';
import { can } from '../versions/versions.ts';
import { HOUR, MINUTE, type SimMs } from '../units.ts';
import { DEFAULT_MACHINES } from './company-size.ts';
import { companySettingsOf } from './money.ts';
import type { AssumedFigures, PriceBasis, FigureName, Figures, Money, OwnMoney, PriceYear } from './money.ts';

export const FIGURE_GROUPS = [
  'Company',
  'Offer',
  'Currency',
  'Downtime',
  'Hardware',
  'Licenses',
  'Operation',
  'Setup',
  'Failures',
  'Recovery',
] as const;

export type FigureInfo = {
  group: (typeof FIGURE_GROUPS)[number];
  label: string;
  /** An `amount` is in the currency. A `count` is a whole number. */
  unit: 'amount' | 'count' | 'percent' | 'number';
  defaultValue: number;
  min: number;
  max: number;
  /** The default in the 2025 price list, if it differs. */
  today?: number;
  /** The only price list that has this figure. */
  list?: PriceYear;
};

const MAX_AMOUNT = 1_000_000_000;
/** No spaces, digits or control characters. */
export const CURRENCY_PATTERN = /^[!-/:-~\u00a1-\ud7ff]{1,4}$/;
export const CURRENCY_RULE = 'a sign or up to four letters, such as € or CHF';

type Row = Omit<FigureInfo, 'group'>;

const row =
  (unit: FigureInfo['unit'], min: number, max: number) =>
  (label: string, defaultValue: number, today?: number): Row => ({
    label,
    unit,
    defaultValue,
    min,
    max,
    today,
  });
const amount = row('amount', 0, MAX_AMOUNT);
const price = row('amount', 0, 10_000_000);
const minutes = row('number', 0, 1_440);
const percent = row('percent', 0, 100);
const hours = row('number', 0, 10_000);
const perAdministrator = row('count', 1, 100_000);

const inGroup = <Name extends FigureName>(
  group: FigureInfo['group'],
  rows: Record<Name, Row>,
  list?: PriceYear,
) =>
  Object.fromEntries(
    Object.entries<Row>(rows).map(([name, one]) => [name, { group, list, ...one }]),
  ) as Record<Name, FigureInfo>;

export const VM_AMOUNT = amount('Fixed amount per hour of downtime', 0);

const failures = Object.fromEntries(
  RATE_NAMES.flatMap((name) => {
    const { label, perYear, repairMs } = RATES[name];
    return [
      [`${name}PerYear`, row('number', 0, MAX_RATE.perYear)(`${label}, times per year`, perYear)],
      [
        `${name}Minutes`,
        row('number', 1, MAX_RATE.repairMs / MINUTE)(`${label}, minutes to repair`, repairMs / MINUTE),
      ],
    ];
  }),
) as Record<`${RateName}${'PerYear' | 'Minutes'}`, Row>;

export const FIGURES: Record<FigureName, FigureInfo> = {
  ...inGroup('Company', {
    employees: row('count', 0, 1_000_000)('Employees', 200),
    hourOfWork: amount('Cost of an employee’s hour', 27.07, 45),
    salesPerDay: amount('Online sales per day', 48_000),
    dependencePercent: percent('Work that stops without the servers', 0),
    costOfWorkingHour: row('amount', 0, 100_000_000)('Cost of a working hour of downtime', 0),
  }),
  ...inGroup('Offer', {
    quote: amount('Quote for the whole datacenter as new', 0),
    stillDue: amount('Still to pay for the planned change', 0),
    termYears: row('count', 3, 5)('Term in years', 3),
    growthPercent: row('number', 0, 50)('Growth of the machines per year, %', 10),
  }),
  ...inGroup('Offer', { renewalQuote: amount('Quote for renewing VMware, per year', 0) }, 2025),
  ...inGroup('Currency', { exchangeRate: row('number', 0.001, 100_000)('Value of one US dollar', 1) }),
  ...inGroup('Downtime', {
    customersLostPercent: percent('Customers who do not come back', 60),
    marginPercent: percent('Margin on sales', 35),
    penaltyPerHour: amount('Contract penalties per hour of shop downtime', 0),
    restartsPerYear: row('count', 0, 365)('Host restarts per year while users work', 0),
    updatesPerYear: row('count', 0, 365)('Host restarts per year for updates', 12),
    restartMinutes: minutes('Minutes for a restart', 10),
    perCustomers: row('count', 0, 10_000_000)('Customers for whom sales and penalties are given', 0),
    costOfHour: row('amount', 0, 100_000_000)('Cost of an hour, averaged over nights and weekends', 0),
    lostDataPercent: row(
      'percent',
      0,
      1_000,
    )('Cost of an hour of lost data, as a share of an hour of downtime', 100),
    leavingPercent: percent('Customers who leave for each day of an outage', 0),
    patienceHours: row('number', 0, 720)('Hours of an outage before customers leave', 4),
    customersValue: amount('Value of all customers', 0),
  }),
  ...inGroup(
    'Hardware',
    {
      server: amount('Server for one workload', 4_000),
      host: amount('Host with up to 8 cores and 32 GB', 7_500),
      largeHost: amount('Large host: more cores and 32 GB', 15_000),
      memoryPerGB: amount('Memory, per GB added or removed', 60),
      localDisks: amount('Disks for a host without an array', 1_800),
      array: amount('Storage array, such as MD3000i', 18_000),
      largeArray: amount('Storage array, such as EqualLogic or CLARiiON', 45_000),
      ethernetSwitch: amount('iSCSI switch', 450),
      fibreSwitch: amount('Fibre Channel switch', 6_000),
      fibreAdapter: amount('Fibre Channel adapter with two ports', 1_500),
    },
    2008,
  ),
  ...inGroup(
    'Hardware',
    {
      serverToday: price('Server for one workload', 5_000),
      hostToday: price('Host with 32 cores and 512 GB', 15_000),
      coreToday: price('Processors, per core added or removed', 125),
      memoryToday: price('Memory, per GB added or removed', 8),
      driveToday: price('Flash drive of 3.84 TB', 1_000),
      arrayToday: price('Flash array of 20 TB', 30_000),
      switchToday: price('Storage switch', 8_000),
    },
    2025,
  ),
  ...inGroup('Hardware', {
    networkPort: price('Network or storage port, beyond two in a host', 100, 250),
    networkSwitch: price('Switch for an additional network', 450, 2_000),
    controllerPercent: percent('Second controller, as a share of the array’s price', 25),
    nas: price('NAS for backups, up to 40 TB', 2_500),
    immutableServer: price('Immutable backup server, up to 80 TB', 5_000),
    removableDisk: price('Removable disk for backups, up to 20 TB', 300),
    tapeLibrary: price('Tape library with tapes, up to 12 TB', 5_000),
    cloudStorage: price('Immutable cloud storage, per TB and month', 6),
    providerMachine: price('Recovery at a provider, per machine and month', 25),
    providerStorage: price('Recovery at a provider, per TB and month', 40),
    spareEquipment: price('Spare for equipment, such as a firewall', 1_500),
  }),
  ...inGroup(
    'Licenses',
    {
      windowsStandard: amount('Windows Server Standard', 999),
      windowsEnterprise: amount('Windows Server Enterprise', 3_999),
      windowsDatacenter: amount('Windows Server Datacenter, per socket', 2_999),
      management: amount('System Center, per host', 980),
    },
    2008,
  ),
  ...inGroup(
    'Licenses',
    {
      standardToday: price('Windows Server Standard, 16 cores', 1_176),
      datacenterToday: price('Windows Server Datacenter, 16 cores', 6_771),
      assurancePercent: percent('Software Assurance, per year', 25),
      managementStandardToday: price('System Center Standard, 16 cores', 1_455),
      managementDatacenterToday: price('System Center Datacenter, 16 cores', 3_968),
      azureLocalToday: price('Azure Local, per core and month', 10),
      vsphereToday: price('VMware vSphere Foundation, per core and year', 190),
      cloudFoundationToday: price('VMware Cloud Foundation, per core and year', 350),
    },
    2025,
  ),
  ...inGroup('Operation', {
    kilowattHour: amount('Electricity, per kWh', 0.1032, 0.1275),
    coolingPercent: row('percent', 0, 1_000)('Cooling, on top of electricity', 100, 56),
    rackUnit: amount('Rack unit, per year', 300),
    administrator: amount('Administrator, per year', 85_000, 96_800),
    sitePerYear: amount('Additional site with its link, per year', 12_000),
    roomPerYear: amount('Rack and power in a site of your own, per year', 2_400),
    supportPercent: percent('Four-hour support per year, as a share of the hardware price', 10),
    nextDaySupportPercent: percent('Next-day support per year, as a share of the hardware price', 5),
    serversPerAdministrator: perAdministrator('Physical servers per administrator', 45),
    vmsPerAdministrator: perAdministrator('Virtual machines per administrator', 76),
  }),
  ...inGroup('Setup', {
    projectHour: amount('Hour of project work', 50, 65),
    hoursPerVm: hours('Hours per virtual machine', 4),
    hoursPerCluster: hours('Hours for a cluster of two nodes', 24),
    hoursPerNode: hours('Hours for each additional node', 4),
  }),
  ...inGroup('Failures', {
    ...failures,
    siteDecisionMinutes: minutes('Minutes until an administrator fails over a site', 10),
    nextDayHours: row('number', 1, 720)('Hours to repair on the next business day', 36),
    standbyMinutes: row('number', 1, 1_440)('Minutes until a standby host takes over', 60),
    standbyCopyMinutes: minutes('Minutes between copies to a standby host', 1_440, 5),
  }),
  ...inGroup('Recovery', {
    arrayReplaceHours: hours('Hours to replace a destroyed array or pool', 48),
    firstRestoreHours: hours('Hours from a destruction to the first restore', 2),
    backupServerHours: hours('Hours to set up the backup server', 4),
    breakInDays: row('number', 0, 365)('Days from a break-in to the encryption', 5),
    attackNoticedHours: hours('Hours until an attack is noticed', 4),
    containHours: hours('Hours to contain an attack and reinstall the hosts', 72),
    directoryRepairHours: hours('Hours to repair a restored directory', 12),
    checkHours: hours('Hours to check a machine for malware after an attack', 4),
    installHours: hours('Hours to reinstall a server', 96),
  }),
};

export const FIGURE_NAMES = Object.keys(FIGURES) as FigureName[];

/**
 * Returns the basis of the defaults. A datacenter with a price entered into the 2008 list keeps that list, so that the
 * price stays in use.
 */
export const basisOf = (own: OwnMoney = {}, os: ClusterOs = DEFAULT_OS): PriceBasis => {
  const hasEarlyPrice = FIGURE_NAMES.some((name) => FIGURES[name].list === 2008 && own[name] !== undefined);
  const { assumed = {}, sizedFor } = own;
  const priceYear = can(os, 'laterHardware') && !hasEarlyPrice ? 2025 : 2008;
  return { priceYear, assumed, ...(sizedFor && { sizedFor }) };
};

/** Returns the figures that apply with a price list. */
export const figureNamesOf = (priceYear: PriceYear): FigureName[] =>
  FIGURE_NAMES.filter((name) => (FIGURES[name].list ?? priceYear) === priceYear);

/** Whether a figure counts toward the price of a design, rather than its losses. */
export const isOfPrices = (name: FigureName): boolean =>
  ['Hardware', 'Licenses', 'Operation', 'Setup'].includes(FIGURES[name].group);

/**
 * Serializes the entered figures that can change a tile or a price in Risks. The cost of an hour and VMware's renewal
 * cannot.
 */
export const figuresOfRisks = (own: OwnMoney = {}): string =>
  JSON.stringify([
    own.currency,
    FIGURE_NAMES.map(
      (name) =>
        FIGURES[name].group !== 'Company' && name !== 'costOfHour' && name !== 'renewalQuote' && own[name],
    ),
  ]);

/** Whether a figure's default grows with the datacenter. */
export const isOfSize = (name: FigureName): boolean => name === 'employees' || name === 'salesPerDay';

/** The default of a figure in a currency in which one US dollar is worth `exchangeRate`. */
export const defaultFigureOf = (name: FigureName, basis: PriceBasis, exchangeRate = 1): number => {
  const { priceYear, assumed, sizedFor = DEFAULT_MACHINES, recovery } = basis;
  const { unit, defaultValue, today = defaultValue, max } = FIGURES[name];
  const listed = priceYear === 2008 ? defaultValue : today;
  const value =
    assumed[name as keyof AssumedFigures] ??
    recovery?.[name] ??
    (isOfSize(name) ? Math.round((listed * sizedFor) / DEFAULT_MACHINES) : listed);
  return unit === 'amount' ? Math.min(max, Math.round(value * exchangeRate * 1e4) / 1e4) : value;
};

/** Completes `own` with the defaults of `basis`. */
export const moneyOn = (basis: PriceBasis, own: OwnMoney): Money => {
  const figures = FIGURE_NAMES.map((name) => [
    name,
    own[name] ?? defaultFigureOf(name, basis, own.exchangeRate),
  ]);
  return {
    ...(Object.fromEntries(figures) as Figures),
    currency: own.currency ?? '$',
    ...companySettingsOf(own),
  };
};

/** Completes the entered figures with the defaults for a version of Windows Server. */
export const moneyOf = (own: OwnMoney = {}, os?: ClusterOs): Money => moneyOn(basisOf(own, os), own);

/** Returns a figure that is a time. Its name ends in its unit. */
export const figureMs = (money: Money, name: FigureName): SimMs =>
  Math.round(money[name] * (name.endsWith('Hours') ? HOUR : MINUTE));

/** The table of rates with the user's changes. */
export const ratesOf = (money: Money): Rates =>
  Object.fromEntries(
    RATE_NAMES.map((name) => [
      name,
      { perYear: money[`${name}PerYear`], repairMs: Math.round(money[`${name}Minutes`] * MINUTE) },
    ]),
  ) as Rates;
