/**
 * How often the infrastructure under a virtual machine fails, and for how long. The fold Averages simulates each row once
 * and weights it by its rate, and Years ahead draws faults from the table. See docs/years-ahead.md.
 */
import { DAY, HOUR, MINUTE } from '../units.ts';

export const RATE_NAMES = [
  'serverStops',
  'parentCrash',
  'operatorError',
  'networkPath',
  'arrayFails',
  'sitePower',
  'switchFails',
  'allSites',
  'localDisks',
  'hardDiskFails',
  'flashFails',
  'siteDestroyed',
  'controllerFails',
  'witnessFails',
] as const;
export type RateName = (typeof RATE_NAMES)[number];

/** Only Storage Spaces Direct has these failures. */
export const isOfDrives = (name: string): boolean => name === 'hardDiskFails' || name === 'flashFails';

/** Whether a failure applies only to some datacenters. Many have no such part. */
export const isOfSome = (name: string): boolean =>
  isOfDrives(name) || name === 'localDisks' || name === 'controllerFails' || name === 'witnessFails';

/** The figures that a user may change. `repairMs` is the mean. */
export type Rate = { perYear: number; repairMs: number };
export type Rates = Record<RateName, Rate>;

type RateInfo = Rate & {
  label: string;
  /** The unit that `perYear` applies to. */
  per:
    | 'host'
    | 'array'
    | 'site'
    | 'switch'
    | 'datacenter'
    | 'single controller'
    | 'witness'
    | 'computer with local disks'
    | 'hard disk'
    | 'flash drive';
  /** Repair times are lognormal, and this is the deviation of their logarithm. */
  spread: number;
  /** The grounds for the figures, which are all our own estimates. */
  basis: string;
};

/** The mean of each repair is its median × e^(spread² / 2). */
export const RATES: Record<RateName, RateInfo> = {
  serverStops: {
    label: 'Server failure',
    per: 'host',
    perYear: 0.05,
    repairMs: 540 * MINUTE,
    spread: 0.9,
    basis:
      'About 8 % of servers lose a part in a year (Vishwanath and Nagappan, 2010); not every part stops one. Repair under a four-hour contract',
  },
  parentCrash: {
    label: 'Parent partition crash',
    per: 'host',
    perYear: 0.5,
    repairMs: 7 * MINUTE,
    spread: 0,
    basis: 'Server Core; the repair is a restart',
  },
  operatorError: {
    label: 'Operator error on a host',
    per: 'host',
    perYear: 0.3,
    repairMs: 74.2 * MINUTE,
    spread: 1,
    basis: 'Operators cause 40 % of unplanned downtime (Gartner)',
  },
  networkPath: {
    label: 'Network path failure',
    per: 'host',
    perYear: 0.04,
    repairMs: 230 * MINUTE,
    spread: 0.7,
    basis:
      'A port or cable (a quarter) and a switch. A switch that the datacenter names counts as a switch failure instead',
  },
  arrayFails: {
    label: 'Storage array failure',
    per: 'array',
    perYear: 0.02,
    repairMs: 330.5 * MINUTE,
    spread: 0.8,
    basis: 'The whole array, once in 50 years',
  },
  sitePower: {
    label: 'Site power loss',
    per: 'site',
    perYear: 0.15,
    repairMs: 124 * MINUTE,
    spread: 0.8,
    basis: 'Power or cooling, for longer than the batteries last',
  },
  switchFails: {
    label: 'Switch failure',
    per: 'switch',
    perYear: 0.03,
    repairMs: 230 * MINUTE,
    spread: 0.7,
    basis: 'Of any network that the datacenter names',
  },
  allSites: {
    label: 'Disaster at all sites',
    per: 'datacenter',
    perYear: 0.01,
    repairMs: 360 * MINUTE,
    spread: 0.8,
    basis: 'A regional blackout, once in 100 years',
  },
  localDisks: {
    label: 'Loss of local disks',
    per: 'computer with local disks',
    perYear: 0.005,
    repairMs: 960 * MINUTE,
    spread: 0,
    basis:
      'A mirror or its controller, once in 200 years. The time is for new disks, and the restore follows',
  },
  hardDiskFails: {
    label: 'Hard disk failure in a pool',
    per: 'hard disk',
    perYear: 0.0157,
    repairMs: 36 * HOUR,
    spread: 0.5,
    basis: 'The rate at Backblaze in 2024 (Drive Stats); replaced on the next business day',
  },
  flashFails: {
    label: 'Flash drive failure in a pool',
    per: 'flash drive',
    perYear: 0.005,
    repairMs: 36 * HOUR,
    spread: 0.5,
    basis: 'A third as often as a hard disk, without a source; replaced on the next business day',
  },
  siteDestroyed: {
    label: 'Destroyed site',
    per: 'site',
    perYear: 0.002,
    repairMs: 10 * DAY,
    spread: 0,
    basis:
      'Fire or water, once in 500 years, without a source. The time is for new rooms and hardware, and the restore follows',
  },
  controllerFails: {
    label: 'Failure of an array’s only controller',
    per: 'single controller',
    perYear: 0.05,
    repairMs: 540 * MINUTE,
    spread: 0.9,
    basis: 'As for a server, without a source. With two controllers, I/O only pauses, which is not counted',
  },
  witnessFails: {
    label: 'Witness failure',
    per: 'witness',
    perYear: 0.1,
    repairMs: 240 * MINUTE,
    spread: 0.8,
    basis: 'A disk, a share or a key, once in 10 years, without a source',
  },
};

/** The maximum that a user may enter. */
export const MAX_RATE: Rate = { perYear: 52, repairMs: 720 * HOUR };

/** The share of network path failures that are due to the port or cable. The rest are due to the switch. */
export const PORT_SHARE_OF_PATH = 0.25;

/** In a cluster, this share of operator errors is a clean failover. The rest stop the machines for a part of the repair. */
export const OPERATOR_IN_CLUSTER = { failsOver: 0.5, partOfRepair: 0.3 };
