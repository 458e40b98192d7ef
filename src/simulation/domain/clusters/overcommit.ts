/**
 * Whether VMM 2012 and later call a cluster over-committed (R-1621): it is, unless one of four checks proves that every
 * highly available virtual machine can restart, whichever nodes of the reserve fail and in whatever order it is placed
 * (Microsoft KB 3023928). The simple checks assume the worst of the whole cluster; the full ones try each set of nodes.
 */
import { sum } from '../../../lib/format/numbers.ts';

/** `vmsMB`: the host memory that each highly available virtual machine of the node takes. */
export type CheckedNode = { availableMB: number; vmsMB: readonly number[] };

export const OVERCOMMIT_CHECKS = ['slot-simple', 'slot-full', 'proof-simple', 'proof-full'] as const;
export type OvercommitCheck = (typeof OVERCOMMIT_CHECKS)[number];

type Summary = { availableMB: number; count: number; takenMB: number; largestMB: number };
type Check = (nodes: readonly Summary[], reserve: number) => boolean;

/** VMM skips the full checks when the number of nodes to the power of the reserve reaches this. */
const MAX_SETS = 5_000;

const largestOn = (nodes: readonly Summary[]): number => Math.max(0, ...nodes.map((it) => it.largestMB));
const slotsOf = ({ availableMB, count }: Summary, slotMB: number) => count + Math.floor(availableMB / slotMB);
/** How much a node can take before the largest virtual machine no longer fits. */
const spareMB = ({ availableMB }: Summary, largestMB: number) => Math.max(0, availableMB - largestMB);
/** Without spare memory, it is not certain that even the largest virtual machine fits. */
const isProved = (orphanedMB: number, allSpareMB: number) => allSpareMB > 0 && orphanedMB <= allSpareMB;

const withoutLargest = (numbers: readonly number[], count: number): number[] =>
  numbers.toSorted((a, b) => a - b).slice(0, Math.max(0, numbers.length - count));

function* setsOf<T>(items: readonly T[], size: number, from = 0): Generator<T[]> {
  if (size === 0) yield [];
  else
    for (let i = from; i <= items.length - size; i += 1)
      for (const rest of setsOf(items, size - 1, i + 1)) yield [items[i], ...rest];
}

const checkEveryLoss =
  (fits: (lost: Summary[], left: Summary[], largestMB: number) => boolean): Check =>
  (nodes, reserve) => {
    if (nodes.length ** reserve >= MAX_SETS) return false;
    for (const lost of setsOf(nodes, Math.min(reserve, nodes.length))) {
      const [left, largestMB] = [nodes.filter((node) => !lost.includes(node)), largestOn(lost)];
      if (largestMB > 0 && !fits(lost, left, largestMB)) return false;
    }
    return true;
  };

const CHECKS: Record<OvercommitCheck, Check> = {
  'slot-simple': (nodes, reserve) => {
    const slotMB = largestOn(nodes);
    const slots = nodes.map((node) => slotsOf(node, slotMB));
    return slotMB === 0 || sum(nodes.map(({ count }) => count)) <= sum(withoutLargest(slots, reserve));
  },
  'slot-full': checkEveryLoss(
    (lost, left, slotMB) =>
      sum([...lost, ...left].map(({ count }) => count)) <= sum(left.map((node) => slotsOf(node, slotMB))),
  ),
  'proof-simple': (nodes, reserve) => {
    const largestMB = largestOn(nodes);
    const taken = nodes.map(({ takenMB }) => takenMB);
    const spare = nodes.map((node) => spareMB(node, largestMB));
    const lostMB = sum(taken) - sum(withoutLargest(taken, reserve));
    return isProved(lostMB - largestMB, sum(withoutLargest(spare, reserve)));
  },
  'proof-full': checkEveryLoss((lost, left, largestMB) =>
    isProved(
      sum(lost.map(({ takenMB }) => takenMB)) - largestMB,
      sum(left.map((node) => spareMB(node, largestMB))),
    ),
  ),
};

/** Returns the first check that proves that `reserve` nodes may fail; null if the cluster is over-committed. */
export const passedCheck = (nodes: readonly CheckedNode[], reserve: number): OvercommitCheck | null => {
  const summaries = nodes.map(({ availableMB, vmsMB }) => ({
    availableMB: Math.max(0, availableMB),
    count: vmsMB.length,
    takenMB: sum(vmsMB),
    largestMB: Math.max(0, ...vmsMB),
  }));
  return OVERCOMMIT_CHECKS.find((name) => CHECKS[name](summaries, reserve)) ?? null;
};
