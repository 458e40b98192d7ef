/** How full an imported cluster is without its largest host, and how many more machines fit, as far as the files show. */
import { formatCount, formatPercent, formatQuantity } from '../../../lib/format/format.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { playedOf, type Analysis, type ClusterCapacity, type MemoryLeft } from './analysis.ts';
import { assumed, verdictScopeOf, type VerdictScope } from './gaps.ts';
import { memorySize } from './text.ts';
import { verdictsOf } from './verdicts.ts';
import type { ImportEvidence } from '../../../simulation/domain/import/evidence.ts';

/** Null means that the files do not show the figure. */
export type Margin = Pick<ClusterCapacity, 'cluster' | 'host' | 'processors' | 'more'> & {
  /** The memory that the machines need on Hyper-V. */
  assigned: MemoryLeft | null;
  /** The memory that the hosts use today. Only for a VMware cluster. */
  inUse?: MemoryLeft | null;
  text: string;
};

const knowsHosts = (scope: VerdictScope): boolean =>
  assumed(scope, 'hosts', 'unlisted-hosts').length +
    scope.shown('missing-hosts', 'host-joined', 'hosts-started', 'values-differ', 'silent', 'not-kept')
      .length ===
    0 &&
  // Evidence with a `count` means that only paths and lists were cut off, and no size.
  scope.shown('incomplete').every(({ count }) => count);

const knowsSizes = (scope: VerdictScope): boolean =>
  knowsHosts(scope) && assumed(scope, 'host-size').length === 0;

/**
 * Whether the files show all machines and their memory. Machines that were turned off to fit still count with their
 * size, but one that was made smaller does not.
 */
const knowsMachines = (scope: VerdictScope): boolean =>
  assumed(scope, 'power-state', 'memory', 'placement', 'clustered', 'missing-machines', 'estimated-machines')
    .length +
    scope.shown('tiny-memory').length ===
    0 &&
  (scope.shown('no-room').length > 0 || assumed(scope, 'did-not-fit').length === 0);

const memoryText = (what: string, memory: MemoryLeft | null): string =>
  memory
    ? `${what} ${formatPercent(memory.neededMB / memory.leftMB)} (${memorySize(memory.neededMB)} of ${memorySize(memory.leftMB)})`
    : `${what} unknown`;

/** `isShort`: the loss of some host leaves a machine without memory. `isLost`: a verdict is "Does not survive". */
type Load = { machines: number; isShort: boolean; isLost: boolean };

/**
 * Says how many more machines fit. If the processors run out first, their limit is given too, at the average load of
 * the present machines.
 */
const moreText = (
  { more, processors, assigned }: Omit<Margin, 'text'>,
  { machines, isShort, isLost }: Load,
): string => {
  if (isShort && assigned && assigned.neededMB <= assigned.leftMB)
    return 'not all present machines find room';
  if (isLost && !(more?.count === 0 && more.isExact)) return '';
  if (more === null || (more.count === 0 && !more.isExact)) return '';
  const size = memorySize(more.sizeMB);
  if (more.count === 0) return `no memory for another machine of ${size}`;
  const carried = processors ? Math.floor((machines * (1 - processors)) / processors) : Infinity;
  const limit = carried < 1 ? 'none' : `about ${formatCount(carried)}`;
  return `memory for ${more.isExact ? '' : 'at least '}${formatQuantity(more.count, 'more machine')} of ${size}${carried < more.count ? `, but processors for ${limit}` : ''}`;
};

const textOf = (margin: Omit<Margin, 'text'>, present: Load): string => {
  const { assigned, inUse, processors } = margin;
  if (!assigned && !inUse && processors === null) return 'Cannot tell the margin without its largest host.';
  const load = processors === null ? 'processor use unknown' : `processors ${formatPercent(processors)}`;
  const more = moreText(margin, present);
  if (inUse === undefined)
    return `Without its largest host: ${memoryText('memory', assigned)}, ${load}${more && `; ${more}`}.`;
  const moved = [assigned && memoryText('assigned memory', assigned), more].filter(Boolean).join('; ');
  return sentences(
    `Without its largest host: ${memoryText('memory in use', inUse)}, ${load}.`,
    moved && `On Hyper-V: ${moved}.`,
  );
};

const marginOf = (analysis: Analysis, capacity: ClusterCapacity, isLost: boolean): Margin => {
  const { cluster, host, machines } = capacity;
  const scope = verdictScopeOf(analysis, cluster);
  const vmware = scope.shown('vmware').at(0);
  const { neededMB, hasMB } = vmware ?? {};
  const assigned = knowsSizes(scope) && knowsMachines(scope) ? capacity.assigned : null;
  const isShort = playedOf(analysis, (one) => one.kind === 'host' && one.cluster === cluster).some(
    ({ cell }) => cell.reasons.some(({ kind, isHighlyAvailable }) => kind === 'memory' && isHighlyAvailable),
  );
  const isFull = isShort || capacity.assigned.neededMB > capacity.assigned.leftMB;
  const more = capacity.more && isFull ? { ...capacity.more, count: 0, isExact: true } : capacity.more;
  const margin = {
    cluster,
    host,
    assigned,
    ...(vmware && {
      inUse: knowsSizes(scope) && neededMB !== undefined && hasMB ? { neededMB, leftMB: hasMB } : null,
    }),
    processors: knowsHosts(scope) ? capacity.processors : null,
    // Machines with Dynamic Memory may restart with more than the simulation gives them.
    more: assigned && (isFull || scope.shown('startup-memory', 'incomplete').length === 0) ? more : null,
  };
  return { ...margin, text: textOf(margin, { machines, isShort, isLost }) };
};

export const marginsOf = (analysis: Analysis): Margin[] => {
  const lost = new Set(verdictsOf(analysis).flatMap((it) => (it.survives === false ? it.cluster : [])));
  return (analysis.capacities ?? []).map((it) => marginOf(analysis, it, lost.has(it.cluster)));
};

/** Whether the machines would restart, but then wait for processors. */
export const isOverloaded = ({ processors }: Margin): boolean => (processors ?? 0) > 1;

/**
 * Returns evidence of a processor overload that more hosts would end. No played case shows it, because every machine
 * comes back.
 */
export const overloadOf = (analysis: Analysis, cluster: string | null): ImportEvidence | null => {
  const own = analysis.capacities?.find((it) => it.cluster === cluster);
  return own?.moreHosts && knowsHosts(verdictScopeOf(analysis, cluster))
    ? {
        topic: 'overloaded',
        cluster: own.cluster,
        count: own.moreHosts,
        cpuPercent: Math.round(100 * own.processors!),
      }
    : null;
};
