/** The source, year and reliability of each figure's default. */
import { formatQuantity } from '../../../lib/format/format.ts';
import { FIGURES, isOfSize, defaultFigureOf } from './figures.ts';
import type { PriceBasis, FigureName, PriceYear } from './money.ts';

const read = (source: string) => `Source: ${source}`;
const quoted = (source: string) => `Source: ${source}, as quoted by others`;
const estimated = (source: string) => `Our estimate, not checked against ${source}`;

const STAFFING = read('ASG, server virtualization TCO example, 2016');
const SUPPORT = read('TechTarget, on hardware service contracts: 10 to 30 %');
const HARDWARE = 'Our estimate for 2025; quotes vary by 40 % or more';
const VMWARE = 'May be off by a third or more: license advisers, 2025';
const PROVIDER = quoted('the prices of Azure Site Recovery');
const WINDOWS = quoted('Microsoft’s price list, 2025');

/** A datacenter of any age would buy these today. */
const BACKUPS = {
  nas: HARDWARE,
  immutableServer: HARDWARE,
  removableDisk: HARDWARE,
  cloudStorage: quoted('Backblaze B2’s list price'),
  providerMachine: PROVIDER,
  providerStorage: PROVIDER,
  spareEquipment: HARDWARE,
};

/** Unlisted figures are our own assumptions. */
const ORIGINS: Record<PriceYear, Partial<Record<FigureName, string>>> = {
  2008: {
    ...BACKUPS,
    hourOfWork: read('US labor statistics (BLS), 2008'),
    windowsEnterprise: read('Mark Minasi’s newsletter, December 2007'),
    windowsDatacenter: read('Wikibon, price of 2008 R2'),
    management: read('Directions on Microsoft, August 2009'),
    kilowattHour: read('US Energy Information Administration, 2008'),
    administrator: STAFFING,
    supportPercent: SUPPORT,
    serversPerAdministrator: STAFFING,
    vmsPerAdministrator: STAFFING,
  },
  2025: {
    ...BACKUPS,
    hourOfWork: 'Rough US estimate. Enter your own',
    serverToday: HARDWARE,
    hostToday: HARDWARE,
    coreToday: HARDWARE,
    memoryToday: HARDWARE,
    driveToday: HARDWARE,
    arrayToday: HARDWARE,
    switchToday: HARDWARE,
    standardToday: WINDOWS,
    datacenterToday: WINDOWS,
    assurancePercent: estimated('Microsoft’s terms of 2025'),
    managementStandardToday: WINDOWS,
    managementDatacenterToday: WINDOWS,
    azureLocalToday: read('hciharrison.com, price of about 2025'),
    vsphereToday: VMWARE,
    cloudFoundationToday: VMWARE,
    kilowattHour: quoted('US Energy Information Administration, 2024'),
    coolingPercent: estimated('the Uptime Institute’s survey, 2024'),
    administrator: quoted('US labor statistics (BLS), 2024'),
    supportPercent: SUPPORT,
    serversPerAdministrator: STAFFING,
    vmsPerAdministrator: STAFFING,
  },
};

/** Whether 0 means that nothing was entered, so that the figure's field is empty. */
export const isOptional = (name: FigureName): boolean =>
  ['costOfWorkingHour', 'costOfHour', 'dependencePercent', 'quote', 'renewalQuote', 'stillDue'].includes(
    name,
  );

/** Hints shown instead of a source, mostly on what 0 or an empty field means. */
const HINTS: Partial<Record<FigureName, string>> = {
  costOfWorkingHour: 'If empty, calculated from work and sales',
  costOfHour: 'If empty, a working hour takes its place',
  dependencePercent: 'If empty, calculated from the services',
  leavingPercent: '0: no customers leave',
  customersValue: '0: lost customers are not counted',
  quote: 'Sets the discount on all purchases. Options has it as a percentage, under What stays',
  stillDue: 'Added to every option of an owner. Clear it once it is paid',
  renewalQuote: 'For an import from VMware. If empty, the price per core applies',
  perCustomers: '0: they do not grow with customers',
  termYears: 'From 3 to 5',
  growthPercent: 'New hosts and storage are sized for the end of the term',
};

/** Returns the note on a figure's origin. `value`: the entered value; undefined if it is not a number. */
export const figureOriginOf = (
  name: FigureName,
  value: number | undefined,
  basis: PriceBasis,
  exchangeRate: number,
): string => {
  if (value !== defaultFigureOf(name, basis, exchangeRate)) return 'Your figure';
  if (name in basis.assumed) return 'Our assumption for this company';
  if (basis.sizedFor && isOfSize(name))
    return `Our assumption for ${formatQuantity(basis.sizedFor, 'virtual machine')}`;
  const year = FIGURES[name].unit === 'amount' ? ` for ${basis.priceYear}` : '';
  return HINTS[name] ?? ORIGINS[basis.priceYear][name] ?? `Our assumption${year}`;
};
