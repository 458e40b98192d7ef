/** A cluster of the single hosts that an import found: they keep their processors and machines, and get the memory to fail over. */

import { HOST_RESERVE_MB, vmMemoryMB } from '../../domain/hosts/memory.ts';
import { MOST_FULL, ORDERED_GB } from '../../domain/hosts/proposed-memory.ts';
import type { Design } from '../../domain/money/designs.ts';
import { type HostSize, devicesOf } from '../../domain/money/designs.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { Regrouping } from '../../domain/targets/table.ts';
import type { Imported } from '../../domain/weak-points/analysis.ts';
import type { World } from '../../engine/kernel/world.ts';
import { sum } from '../../format/numbers.ts';
import { freeName } from '../what-if/changes/edit.ts';
import type { Machine } from './machines.ts';
import type { Group } from './sizing.ts';

export const canJoin = ({ clusters, sites, hostGroups }: World, imported: Imported | undefined): boolean =>
  imported !== undefined &&
  Object.keys(clusters).length === 0 &&
  Object.keys(sites).length < 2 &&
  Object.keys(hostGroups).length < 2;

/** The memory for machines without the largest host, if each has at least `leastGB`. */
export const memoryLeftMB = (hosts: readonly { ramGB: number }[], leastGB = 0): number => {
  const rooms = hosts.map(({ ramGB }) => 1_024 * Math.max(ramGB, leastGB) - HOST_RESERVE_MB);
  return sum(rooms) - Math.max(...rooms);
};

/** The usual size to which smaller hosts must grow; 0 if they are large enough, or if no size is. */
export const upgradeGB = (hosts: readonly { ramGB: number }[], neededMB: number): number =>
  [0, ...ORDERED_GB].find((gb) => neededMB <= MOST_FULL * memoryLeftMB(hosts, gb)) ?? 0;

/** A lone host gets a second one like it. */
export const joinedGroup = (machines: readonly Machine[], world: World, { hosts }: Scenario): Group => {
  const nodes = hosts.length > 1 ? hosts : [hosts[0], { ...hosts[0], name: freeName('HVNODE02', hosts) }];
  const ramGB = upgradeGB(
    nodes.map(({ ramMB }) => ({ ramGB: ramMB / 1_024 })),
    sum(machines.map(({ ramMB }) => ramMB && vmMemoryMB(ramMB))),
  );
  const places = new Map(nodes.map(({ name }, i) => [name, i]));
  const byPlace = Map.groupBy(
    machines,
    ({ id }) => places.get(world.hosts[world.vms[id].lastHost].name) ?? 0,
  );
  return {
    logicalCpus: nodes[0].logicalCpus,
    ramGB,
    hosts: nodes.map((_, i) => byPlace.get(i) ?? []),
    present: nodes.map(({ name, model, cpu, logicalCpus, ramMB }) => ({
      name,
      model,
      cpu,
      logicalCpus,
      ramMB: Math.max(ramMB, 1_024 * ramGB),
    })),
  };
};

/** No file shows ports or drives that a design could use. Only a single host that gets no further machine keeps its disks. */
export const bareHosts = (owned: Design, design: Design): Design => {
  const singles = new Map(
    design.pools.flatMap((it) => (it.isCluster || it.replicas ? [] : [[it.hosts[0].name, it] as const])),
  );
  const disksOf = ({ name, ports }: HostSize, { isCluster, workloads }: Design['pools'][number]) => {
    const now = singles.get(name);
    return now &&
      !isCluster &&
      ports.every(({ use }) => use !== 'storage') &&
      now.workloads.length <= workloads.length
      ? now.hosts[0].localMB
      : null;
  };
  return {
    ...owned,
    pools: owned.pools.map((pool) => ({
      ...pool,
      hosts: pool.hosts.map((host) => ({ ...host, localMB: disksOf(host, pool), ports: [] })),
    })),
  };
};

/** The same beside clusters that stay as they are. An array that no host uses any more pays for no drive. */
export const ownedFor = (steps: readonly Regrouping[], design: Design, owned: Design): Design => {
  if (steps.length === 0) return owned;
  const joining = new Set(steps.flatMap(({ hosts, isNew }) => (isNew ? hosts : [])));
  const bare = (host: HostSize): HostSize => ({
    ...host,
    localMB: null,
    ports: host.ports.filter(({ use }) => use === 'office'),
  });
  return {
    ...owned,
    pools: owned.pools.map((pool) =>
      joining.has(pool.hosts[0].name!) ? { ...pool, hosts: pool.hosts.map(bare) } : pool,
    ),
    arrays: owned.arrays.filter(({ drivesMB }) => drivesMB !== undefined || devicesOf(design).length > 0),
  };
};
