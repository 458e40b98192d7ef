/**
 * How much slower an application responds when processors, an array or network ports are busy (rule R-887). The factors
 * are queueing formulas, and the weights are our own model: little happens below 70 %, and a lot above 95 %.
 */
import { formatPercent } from '../../../lib/format/format.ts';
import type { AppKey } from '../machines/guests.ts';
import type { ArrayId, HostId } from '../ids.ts';
import { speedText } from './speed.ts';

/** A service that responds more than this many times slower than at rest is Degraded. */
export const DEGRADED_ABOVE = 3;

/** The payload rate of a gigabit port, without headers. */
export const PORT_PAYLOAD_MBPS = 940;

/**
 * The resource that adds most to the response time. `percent`: the demand, which can exceed the capacity. `isEmulated`:
 * the bottleneck is the guest's emulated adapter.
 */
export type Bottleneck = (
  | { kind: 'processors' | 'network'; host: HostId; percent: number; isEmulated?: true }
  | { kind: 'storage'; array: ArrayId; percent: number; waitsForCopy?: boolean }
) & {
  /** Set for a slow host or array: the percentage of its speed that it delivers. */
  speedPercent?: number;
};

/** `factor`: the response time as a multiple of that at rest. */
export type Slowdown = { factor: number; by: Bottleneck | null };
export const AT_REST: Slowdown = { factor: 1, by: null };

/** How many times longer a request takes at one resource. */
export type ResourceWait = { factor: number; by: Bottleneck };

/** The queue stops growing here; demand beyond the capacity then adds in proportion. */
const FULL = 0.95;

/** Computes base^exponent with square roots, because Math.pow may differ between browsers in the last bit. */
const power = (base: number, exponent: number): number => {
  let result = 1;
  for (let i = 1; i <= exponent; i += 1) result *= base;
  for (let [rest, root, bit] = [exponent % 1, base, 0]; bit < 20; bit += 1) {
    root = Math.sqrt(root);
    if (rest >= 0.5) result *= root;
    rest = (2 * rest) % 1;
  }
  return result;
};

/** Returns the slowdown factor of a single queue, such as an array or a port. `use`: demand divided by capacity. */
export const queueFactor = (use: number): number => Math.max(1, use) / (1 - Math.min(use, FULL));

/** Returns the slowdown factor of several processors serving one queue, approximated as in Sakasegawa (1977). */
export const processorFactor = (use: number, processors: number): number => {
  const busy = Math.min(use, FULL);
  const waiting = power(busy, Math.sqrt(2 * (processors + 1)) - 1) / (processors * (1 - busy));
  return (1 + waiting) * Math.max(1, use);
};

const parts = (processors: number, storage: number, network: number) => ({ processors, storage, network });

/** The parts of the response time at rest that each application spends at each resource. */
const PARTS: Record<AppKey, Record<Bottleneck['kind'], number>> = {
  none: parts(0.3, 0.3, 0.1),
  'domain-controller': parts(0.3, 0.4, 0.1),
  dns: parts(0.3, 0.1, 0.3),
  exchange: parts(0.2, 0.6, 0.1),
  'sql-server': parts(0.3, 0.5, 0.1),
  'web-aspnet': parts(0.6, 0.1, 0.2),
  'web-static': parts(0.1, 0.3, 0.5),
  sharepoint: parts(0.5, 0.2, 0.1),
  'file-server': parts(0.1, 0.6, 0.3),
  print: parts(0.2, 0.3, 0.3),
  'line-of-business': parts(0.5, 0.2, 0.1),
  'terminal-server': parts(0.7, 0.2, 0.1),
  proxy: parts(0.2, 0.2, 0.5),
  scvmm: parts(0.4, 0.5, 0.1),
  desktop: parts(0.6, 0.3, 0.1),
};

/** The slowdown of an application, from at most one wait of each kind. */
export const slowdownOf = (app: AppKey, waits: readonly ResourceWait[]): Slowdown => {
  const slowdown = { ...AT_REST };
  let maxAdded = 0;
  for (const { factor, by } of waits) {
    const added = PARTS[app][by.kind] * (factor - 1);
    slowdown.factor += added;
    if (added > maxAdded) [maxAdded, slowdown.by] = [added, by];
  }
  return slowdown;
};

/** The share of its database's delay that is added to a service. */
const DATABASE_PART = 0.4;

export const serviceSlowdown = (own: Slowdown, database: Slowdown): Slowdown => {
  const added = DATABASE_PART * (database.factor - 1);
  return { factor: own.factor + added, by: added > own.factor - 1 ? database.by : own.by };
};

/**
 * Describes a bottleneck in a clause that can follow "because". The past tense (`isOver`) omits the load level, which
 * varied between measurements.
 */
export const bottleneckText = (
  by: Bottleneck,
  nameOf: (id: HostId | ArrayId) => string,
  isOver = false,
): string => {
  if (by.speedPercent)
    return `${nameOf('array' in by ? by.array : by.host)} ${isOver ? 'delivered' : 'delivers'} ${speedText(by.speedPercent)}`;
  const level = formatPercent(by.percent / 100);
  const limitClause = (limit: string) => (isOver ? 'was under heavy load' : `is at ${level} of its ${limit}`);
  if (by.kind === 'storage' && by.waitsForCopy)
    return `the writes to ${nameOf(by.array)} ${isOver ? 'waited' : 'wait'} for the other site`;
  if (by.kind === 'storage') return `${nameOf(by.array)} ${limitClause('I/O limit')}`;
  if (by.isEmulated) return `the emulated network adapter ${limitClause('capacity')}`;
  const what = by.kind === 'network' ? 'guest network ports' : 'processors';
  return `the ${what} of ${nameOf(by.host)} ${isOver ? 'were under heavy load' : `are at ${level} of their capacity`}`;
};
