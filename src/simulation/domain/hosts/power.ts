/**
 * The power consumption of a host, with Core Parking of 2008 R2: under low load, the work is packed onto some
 * processors, and the others are parked in a deep sleep. It is computed on request, and nothing else depends on it.
 */
import { hostOs, type ClusterOs } from '../versions/cluster-os.ts';
import type { Host } from '../records/hardware.ts';
import { can } from '../versions/versions.ts';

/**
 * The power plans of Windows Server; Balanced is the default. Power saver, which slows the processors down, is left
 * out.
 */
export const POWER_PLANS = ['balanced', 'highPerformance'] as const;
export type PowerPlan = (typeof POWER_PLANS)[number];
export const POWER_PLAN_NAMES: Record<PowerPlan, string> = {
  balanced: 'Balanced',
  highPerformance: 'High performance',
};

/**
 * This many processors stay awake at any load: an idle host with two processors of four cores parks six of the eight
 * (prashantd.wordpress.com, 2 August 2010, "Use of Core parking").
 */
const AWAKE_AT_LEAST = 2;
/** Another processor wakes before those that are awake get busier than this. Our model. */
const PACKED_TO = 0.7;

/**
 * The watts of a host of that era: for its board, and for each logical processor. A server with eight cores was
 * measured at 225 W idle and 296 W fully busy, and nearly linear in between (Sun Fire X4250, SPECpower_ssj2008, May
 * 2009). The split of the idle power between the processors and the rest is our model.
 */
const BOARD_WATTS = 145;
const AWAKE_WATTS = 10;
const BUSY_WATTS = 9;
/** Our model: with this value, parking saves an idle host between a tenth and a fifth, as was claimed for R2. */
const PARKED_WATTS = 6;

export type HostDraw = {
  /** The busy share of the logical processors, from 0 to 1. */
  busy: number;
  /** Logical processors that are parked. */
  parked: number;
  watts: number;
};

type Drawing = Pick<Host, 'power' | 'logicalCpus' | 'powerPlan' | 'otherOs'>;

/** Whether the host's version of Windows Server can park processors. */
export const canPark = (
  host: Pick<Host, 'otherOs'>,
  cluster: { os: ClusterOs } | null | undefined,
): boolean => can(hostOs(host, cluster), 'coreParking');

/** Returns how many logical processors are parked while `busy` of them have work. */
export const parkedProcessors = (logicalCpus: number, busy: number): number =>
  Math.max(0, logicalCpus - Math.max(AWAKE_AT_LEAST, Math.ceil(busy / PACKED_TO)));

/** Returns the power consumption of a host while `busy` of its logical processors have work. */
export const hostDraw = (
  host: Drawing,
  cluster: { os: ClusterOs } | null | undefined,
  busy: number,
): HostDraw => {
  const { power, logicalCpus, powerPlan } = host;
  if (power.kind === 'off') return { busy: 0, parked: 0, watts: 0 };
  const parks = power.kind === 'on' && powerPlan === 'balanced' && canPark(host, cluster);
  const parked = parks ? parkedProcessors(logicalCpus, busy) : 0;
  const awake = logicalCpus - parked;
  return {
    busy: busy / logicalCpus,
    parked,
    watts: Math.round(BOARD_WATTS + awake * AWAKE_WATTS + parked * PARKED_WATTS + busy * BUSY_WATTS),
  };
};
