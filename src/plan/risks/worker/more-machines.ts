/**
 * Calculates how many more machines a cluster has memory for while still surviving the loss of any host. Each is added
 * to the node with the most free memory. No file shows the failover order, so the number holds for every order. The
 * placement (R-1681) is calculated here, and `margin.test.ts` compares the result with plays.
 */
import { sumOf } from '../../../lib/format/numbers.ts';

/**
 * `to`: the indexes of the nodes that can run the machine; null for all. `takesRoomiest`: it goes to the node with the
 * most free memory.
 */
export type MovingVm = {
  takesMB: number;
  priority: number;
  to: readonly number[] | null;
  takesRoomiest?: boolean;
};

export type TargetNode = {
  freeMB: number;
  /** False for a paused node, which can still be lost. */
  receives: boolean;
  /** How many machines run on the node. `movers` are those that would fail over, in group order. */
  running: number;
  movers: readonly MovingVm[];
  /** Only free memory decides where its machines go: no owners, affinity or other settings. */
  isPlain: boolean;
};

/** Without `isExact`, more may fit. */
export type AdditionalVms = { count: number; isExact: boolean };

/** Returns the index of the first node with the most free memory. */
const roomiest = (free: readonly number[]): number => free.indexOf(Math.max(...free));

const freeWithout = (nodes: readonly TargetNode[], lost?: TargetNode): number[] =>
  nodes.map((it) => (it.receives && it !== lost ? it.freeMB : -Infinity));

/** The memory that has to be placed before none of these nodes has `minMB` free. */
const toFill = (free: readonly number[], minMB: number): number =>
  sumOf(free, (mb) => Math.max(0, mb - minMB + 1));

/**
 * Whether every machine fits in any failover order, because the others cannot fill all its possible nodes. Machines
 * that take the roomiest node fill one node only after all nodes are nearly as full.
 */
const surelyFits = (nodes: readonly TargetNode[], lost: TargetNode): boolean => {
  const [free, allMB] = [freeWithout(nodes, lost), sumOf(lost.movers, ({ takesMB }) => takesMB)];
  const steered = lost.movers.filter((it) => !it.takesRoomiest);
  const largestMB = Math.max(0, ...lost.movers.map((it) => (it.takesRoomiest ? it.takesMB : 0)));
  const steeredMB = free.map((_, place) =>
    sumOf(steered, ({ takesMB, to }) => ((to?.includes(place) ?? true) ? takesMB : 0)),
  );
  return lost.movers.every(({ takesMB, to }) => {
    const keepsRoom = (place: number) =>
      free[place] >= steeredMB[place] && allMB - takesMB < toFill(free, steeredMB[place] + largestMB);
    return allMB - takesMB < toFill(to?.map((place) => free[place]) ?? free, takesMB) || to?.some(keepsRoom);
  });
};

const fitsInOrder = (nodes: readonly TargetNode[], lost: TargetNode): boolean => {
  const free = freeWithout(nodes, lost);
  return lost.movers.every(({ takesMB }) => (free[roomiest(free)] -= takesMB) >= 0);
};

/**
 * Returns the node for each added machine, until none has the memory or a failover could exceed `max` machines on a
 * node.
 */
const placementsFor = (nodes: readonly TargetNode[], { takesMB }: MovingVm, max: number) => {
  const [free, running, places] = [freeWithout(nodes), nodes.map((it) => it.running), [] as number[]];
  for (;;) {
    const place = roomiest(free);
    if (free[place] < takesMB) return { places, isFull: true };
    running[place] += 1;
    if (2 * Math.max(...running) > max) return { places, isFull: false };
    free[place] -= takesMB;
    places.push(place);
  }
};

/** Binary search for the largest number up to `max` for which the monotonic `holds` is true; -1 for none. */
const lastThat = (holds: (count: number) => boolean, max: number): number => {
  let [yes, no] = [-1, max + 1];
  while (no - yes > 1) {
    const middle = Math.floor((yes + no) / 2);
    if (holds(middle)) yes = middle;
    else no = middle;
  }
  return yes;
};

/** `max`: how many machines a node can run. */
export const moreMachines = (nodes: readonly TargetNode[], added: MovingVm, max: number): AdditionalVms => {
  const { places, isFull } = placementsFor(nodes, added, max);
  const withMore = (count: number): TargetNode[] => {
    const own = Map.groupBy(places.slice(0, count), (place) => place);
    return nodes.map((node, place) => {
      const more = own.get(place)?.map(() => added) ?? [];
      return {
        ...node,
        freeMB: node.freeMB - more.length * added.takesMB,
        movers: [...node.movers, ...more],
      };
    });
  };
  const isSure = (all: readonly TargetNode[]) => all.every((lost) => surelyFits(all, lost));
  const count = Math.max(
    0,
    lastThat((it) => isSure(withMore(it)), places.length),
  );
  if (count === places.length) return { count, isExact: isFull };
  const all = withMore(count + 1);
  // A machine may still come back by turning off one of a lower priority, which then finds room elsewhere.
  const isOneClass = all.every(({ movers }) => movers.every(({ priority }) => priority === added.priority));
  return { count, isExact: isOneClass && all.some((lost) => lost.isPlain && !fitsInOrder(all, lost)) };
};
