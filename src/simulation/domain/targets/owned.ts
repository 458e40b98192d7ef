/** Earlier versions recorded the hardware from before a fix, which was still to be bought. The bill has a line for the difference. */

import type { Scenario } from '../scenario.ts';

/** A node that a fix took out of its cluster. `movedTo`: its index among the hosts, if it now keeps replicas. */
type RetiredNode = {
  ramMB: number;
  ports: number;
  logicalCpus: number;
  sockets?: number | undefined;
  cluster: number;
  movedTo?: number | undefined;
};

/**
 * Fixes append to the lists of a file, so indexes identify hardware without revealing names. `applied`: the number of
 * earlier changes.
 */
export type OwnedHardware = {
  hosts: { ramMB: number; ports: number }[];
  arrays: { controllers: number }[];
  servers: number;
  applied: number;
  retired?: RetiredNode[] | undefined;
};

export const hardwareOf = ({ hosts, arrays, servers, applied = [] }: Scenario): OwnedHardware => ({
  hosts: hosts.map(({ ramMB, nics }) => ({ ramMB, ports: nics.length })),
  arrays: arrays.flatMap(({ pool, controllers = 2 }) => (pool ? [] : { controllers })),
  servers: servers?.length ?? 1,
  applied: applied.length,
});

const clusterOf = ({ clusters }: Scenario, host: string): number =>
  clusters.findIndex(({ nodes }) => nodes.includes(host));

/** Updates the indexes when nodes leave, and records these nodes, because they count toward today's running costs. */
export const withRetired = (owned: OwnedHardware, before: Scenario, after: Scenario): OwnedHardware => {
  const leaves = before.hosts.map(({ name }) => clusterOf(before, name) !== clusterOf(after, name));
  if (!leaves.includes(true)) return owned;
  const leaving = owned.hosts.flatMap((was, i) => {
    if (!leaves[i]) return [];
    const { name, logicalCpus, cpu } = before.hosts[i];
    return { ...was, logicalCpus, sockets: cpu.sockets, cluster: clusterOf(before, name), movedTo: i };
  });
  const retired = [...(owned.retired ?? []), ...leaving].map(({ movedTo = -1, ...node }) => {
    const place = after.hosts.findIndex(({ name }) => name === before.hosts[movedTo]?.name);
    return place < 0 ? node : { ...node, movedTo: place };
  });
  return { ...owned, hosts: owned.hosts.filter((_, i) => !leaves[i]), retired };
};
