/** The figures from which all amounts are calculated. `figures.ts` has their defaults, ranges and sources. */
import type { VmId } from '../ids.ts';
import type { WorkingHours } from './working-hours.ts';

/** Amounts are in the currency of the datacenter. */
export type Figures = {
  employees: number;
  hourOfWork: number;
  salesPerDay: number;
  customersLostPercent: number;
  marginPercent: number;
  penaltyPerHour: number;
  restartsPerYear: number;
  exchangeRate: number;
  server: number;
  host: number;
  largeHost: number;
  memoryPerGB: number;
  localDisks: number;
  array: number;
  largeArray: number;
  ethernetSwitch: number;
  fibreSwitch: number;
  fibreAdapter: number;
  windowsStandard: number;
  windowsEnterprise: number;
  windowsDatacenter: number;
  management: number;
  kilowattHour: number;
  coolingPercent: number;
  rackUnit: number;
  administrator: number;
  serversPerAdministrator: number;
  vmsPerAdministrator: number;
  projectHour: number;
  hoursPerVm: number;
  hoursPerCluster: number;
  hoursPerNode: number;
  serverStopsPerYear: number;
  serverStopsMinutes: number;
  parentCrashPerYear: number;
  parentCrashMinutes: number;
  operatorErrorPerYear: number;
  operatorErrorMinutes: number;
  networkPathPerYear: number;
  networkPathMinutes: number;
  arrayFailsPerYear: number;
  arrayFailsMinutes: number;
  sitePowerPerYear: number;
  sitePowerMinutes: number;
  switchFailsPerYear: number;
  switchFailsMinutes: number;
  allSitesPerYear: number;
  allSitesMinutes: number;
  localDisksPerYear: number;
  localDisksMinutes: number;
  hardDiskFailsPerYear: number;
  hardDiskFailsMinutes: number;
  flashFailsPerYear: number;
  flashFailsMinutes: number;
  siteDecisionMinutes: number;
  nextDayHours: number;
  updatesPerYear: number;
  restartMinutes: number;
  perCustomers: number;
  costOfHour: number;
  quote: number;
  /** For a year of VMware on the present hosts; 0: our estimate applies. */
  renewalQuote: number;
  /** The amount that an owner has yet to pay for the change that led to this datacenter. */
  stillDue: number;
  termYears: number;
  growthPercent: number;
  roomPerYear: number;
  sitePerYear: number;
  serverToday: number;
  hostToday: number;
  coreToday: number;
  memoryToday: number;
  driveToday: number;
  arrayToday: number;
  switchToday: number;
  standardToday: number;
  datacenterToday: number;
  assurancePercent: number;
  managementStandardToday: number;
  managementDatacenterToday: number;
  azureLocalToday: number;
  vsphereToday: number;
  cloudFoundationToday: number;
  costOfWorkingHour: number;
  dependencePercent: number;
  lostDataPercent: number;
  leavingPercent: number;
  patienceHours: number;
  customersValue: number;
  networkPort: number;
  networkSwitch: number;
  controllerPercent: number;
  nas: number;
  immutableServer: number;
  removableDisk: number;
  tapeLibrary: number;
  cloudStorage: number;
  providerMachine: number;
  providerStorage: number;
  spareEquipment: number;
  supportPercent: number;
  nextDaySupportPercent: number;
  siteDestroyedPerYear: number;
  siteDestroyedMinutes: number;
  standbyMinutes: number;
  standbyCopyMinutes: number;
  controllerFailsPerYear: number;
  controllerFailsMinutes: number;
  witnessFailsPerYear: number;
  witnessFailsMinutes: number;
  arrayReplaceHours: number;
  firstRestoreHours: number;
  backupServerHours: number;
  breakInDays: number;
  attackNoticedHours: number;
  containHours: number;
  directoryRepairHours: number;
  checkHours: number;
  installHours: number;
};

export type FigureName = keyof Figures;

export const COMPANY_FIGURES = [
  'employees',
  'hourOfWork',
  'salesPerDay',
  'customersLostPercent',
  'marginPercent',
  'penaltyPerHour',
  'perCustomers',
  'leavingPercent',
  'customersValue',
] as const;

/** The company figures that the author of a datacenter file assumes, in US dollars. They replace the defaults. */
export type AssumedFigures = Partial<Pick<Figures, (typeof COMPANY_FIGURES)[number]>>;

export type PriceYear = 2008 | 2025;

/** The inputs that determine a datacenter's default figures. */
export type PriceBasis = {
  priceYear: PriceYear;
  assumed: AssumedFigures;
  sizedFor?: number;
  /** The times of a recovery that depend on the datacenter. */
  recovery?: Partial<Figures>;
};

/** The figures that differ from the defaults. */
export type OwnFigures = Partial<Figures> & { currency?: string };

/** How the company's people are counted, and when they work. No action changes these. */
export type CompanySettings = {
  /** Left out: work follows the office curve. */
  workingHours?: WorkingHours | undefined;
  /** The users of services are real people. Left out: they stand for shares of a company of 200. */
  headCounts?: boolean | undefined;
};

export const companySettingsOf = ({ workingHours, headCounts }: CompanySettings): CompanySettings => ({
  ...(workingHours && { workingHours }),
  ...(headCounts && { headCounts }),
});

/**
 * `perHour`: a fixed amount for each hour in which a virtual machine is unavailable, besides lost work and sales. Its keys
 * are names in a file, and ids in a running datacenter. `sizedFor`: the number of virtual machines to which the default
 * company is scaled. It is a part of the file, so that neither a new machine nor a later version changes past amounts.
 */
export type OwnMoney = OwnFigures &
  CompanySettings & {
    perHour?: Record<string, number>;
    assumed?: AssumedFigures;
    sizedFor?: number;
  };

/**
 * `dependence` exists only for calculations, once the user has entered the impact of a total outage. `max` is the share
 * of work that the services lose without any virtual machine, and `factor` scales it to the user's share.
 * `statedScale` likewise fits the stated costs of services to an entered cost of an hour.
 */
export type Money = Figures &
  CompanySettings & { currency: string; dependence?: { max: number; factor: number }; statedScale?: number };

/** The source of the cost of an hour: the user, the author of the datacenter file, or our assumption. */
export const HOUR_ORIGINS = ['entered', 'company', 'assumed'] as const;
export type HourOrigin = (typeof HOUR_ORIGINS)[number];

/** The fixed amount for each hour in which a virtual machine is unavailable. */
export type VmAmount = { vm: VmId; name: string; perHour: number };

/** The figures entered for a datacenter, and the basis of the others. */
export type EnteredMoney = {
  figures: OwnFigures;
  amounts: VmAmount[];
  basis: PriceBasis;
  workingHours?: WorkingHours | undefined;
};
