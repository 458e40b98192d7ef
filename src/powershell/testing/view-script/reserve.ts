/** Watches how little reserve each cluster has while an engine runs. */
import { spareVotesOf } from '../../../simulation/domain/clusters/quorum.ts';
import type { Cluster } from '../../../simulation/domain/records/failover-cluster.ts';
import { memoryReserve } from '../../../simulation/engine/checks/memory-reserve.ts';
import { livingMembers } from '../../../simulation/engine/cluster/membership/component.ts';
import { votesOf } from '../../../simulation/engine/cluster/quorum/quorum.ts';
import { witnessVotes } from '../../../simulation/engine/cluster/quorum/witness.ts';
import type { Engine } from '../../../simulation/engine/engine.ts';
import { poolOfCluster } from '../../../simulation/engine/hardware/pools.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';

const reservesIn = (world: World, clusters: readonly Cluster[]): [what: string, amount: number][] =>
  clusters.flatMap(({ id, name }) => {
    if (!(id in world.clusters)) return [];
    const { component, quorumModel } = world.clusters[id];
    const members = component === null ? [] : livingMembers(world, component);
    const votes = votesOf(world, id, members, witnessVotes(world, id));
    return Object.entries({
      'nodes that are Up': members.filter((node) => !world.nodes[node].paused).length,
      'spare votes': component === null ? -1 : spareVotesOf(quorumModel, votes, members.length),
      'nodes that the memory can lose': memoryReserve(world, id).survives,
      'servers that the pool can lose': poolOfCluster(world, id)?.pool.spare ?? 0,
    }).map(([what, amount]): [string, number] => [`${name}, ${what}`, amount]);
  });

export type Watched = { engine: Engine; lowest: Map<string, number>; lastActionAt: () => number };

/** Wraps an engine so that it notes the lowest reserves after each action, and at each instant with an event. */
export const watched = (inner: Engine): Watched => {
  const { world } = inner;
  // A cluster that is being created has no reserve to lose: it gets its witness with the next command.
  const clusters = Object.values(world.clusters);
  const lowest = new Map<string, number>();
  let [seen, lastActionAt] = [-1, world.now];
  const note = (): void => {
    if (seen === world.nextFact) return;
    seen = world.nextFact;
    for (const [what, amount] of reservesIn(world, clusters))
      lowest.set(what, Math.min(amount, lowest.get(what) ?? amount));
  };
  note();
  const engine: Engine = {
    ...inner,
    order: (name, args) => {
      const reply = inner.order(name, args);
      lastActionAt = world.now;
      note();
      return reply;
    },
    runUntil: (end) => {
      do {
        inner.runUntil(Math.min(end, inner.nextAt() ?? end));
        note();
      } while (world.now < end);
    },
  };
  return { engine, lowest, lastActionAt: () => lastActionAt };
};

/** One line for each reserve that the script lowers further than the dialog does. */
export const lostReserves = (dialog: Watched, script: Watched): string[] =>
  [...dialog.lowest].flatMap(([what, amount]) => {
    const other = script.lowest.get(what) ?? amount;
    return other < amount ? `${what}: at least ${amount} with the dialog, but ${other} with the script` : [];
  });
