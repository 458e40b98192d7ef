/** The part of a datacenter that was there before its fixes were applied. It is only priced, never played. */

import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { OwnedHardware } from '../../../simulation/domain/targets/owned.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';

const mapped = <T>(table: Record<string, T>, change: (one: T) => T | null): Record<string, T> =>
  Object.fromEntries(
    Object.entries(table).flatMap(([id, one]) => {
      const next = change(one);
      return next ? [[id, next]] : [];
    }),
  );

/**
 * Maps each name in the file to the object's owned state, or to null if a fix added it. Objects created by actions have
 * no entry.
 */
const before = <T>(all: readonly { name: string }[], owned: readonly T[]) =>
  new Map(all.map(({ name }, i) => [name, owned.at(i) ?? null]));

/** Restores the nodes that a fix retired, each cabled like one that stayed. */
const withRetiredNodes = (world: World, file: Scenario, { retired = [] }: OwnedHardware): World => {
  const [hosts, clusters, arrays] = [{ ...world.hosts }, { ...world.clusters }, { ...world.arrays }];
  for (const [i, { cluster, movedTo = -1, ports, sockets, ...size }] of retired.entries()) {
    const like = Object.values(hosts).find(({ name }) => file.clusters[cluster]?.nodes.includes(name));
    if (!like?.cluster) continue;
    const id: Host['id'] = `host:${-1 - i}`;
    const name = file.hosts[movedTo]?.name ?? id;
    hosts[id] = {
      ...like,
      ...size,
      id,
      name,
      cpu: { ...like.cpu, sockets },
      nics: like.nics.slice(0, ports),
    };
    clusters[like.cluster] = {
      ...clusters[like.cluster],
      nodes: [...clusters[like.cluster].nodes, like.node!],
    };
    for (const { pool, ...array } of Object.values(arrays)) {
      const server = pool?.servers.find(({ host }) => host === like.id);
      if (pool && server)
        arrays[array.id] = { ...array, pool: { ...pool, servers: [...pool.servers, server] } };
    }
  }
  return { ...world, hosts, clusters, arrays };
};

const withoutAdditions = (world: World, file: Scenario, owned: OwnedHardware): World => {
  const [ofHosts, ofArrays] = [
    before(file.hosts, owned.hosts),
    before(
      file.arrays.filter(({ pool }) => !pool),
      owned.arrays,
    ),
  ];
  const addedServers = new Set(file.servers?.slice(owned.servers).map(({ name }) => name));
  const hosts = mapped(world.hosts, (host) => {
    const was = ofHosts.get(host.name);
    return was === undefined
      ? host
      : was && { ...host, ramMB: was.ramMB, nics: host.nics.slice(0, was.ports) };
  });
  const arrays = mapped(world.arrays, (array) => {
    const [was, { pool }] = [ofArrays.get(array.name), array];
    if (pool)
      return { ...array, pool: { ...pool, servers: pool.servers.filter(({ host }) => host in hosts) } };
    return was === undefined
      ? array
      : was && { ...array, controllers: was.controllers === 1 ? (1 as const) : (2 as const) };
  });
  const vms = mapped(world.vms, ({ replica, ...vm }) => {
    const { cluster } = world.hosts[vm.lastHost];
    const host =
      vm.lastHost in hosts ? hosts[vm.lastHost] : Object.values(hosts).find((it) => it.cluster === cluster);
    const hasDisks = (luns: typeof vm.luns) => luns.every((lun) => world.luns[lun].array in arrays);
    const isKept = replica && replica.host in hosts && hasDisks(replica.machine.luns);
    return host && hasDisks(vm.luns) ? { ...vm, lastHost: host.id, ...(isKept && { replica }) } : null;
  });
  return {
    ...world,
    hosts,
    arrays,
    vms,
    servers: mapped(world.servers, (server) => (addedServers.has(server.name) ? null : server)),
    clusters: mapped(world.clusters, (it) => ({
      ...it,
      nodes: it.nodes.filter((node) => world.nodes[node].host in hosts),
    })),
  };
};

export const ownedPart = (world: World, file: Scenario, owned: OwnedHardware): World =>
  withRetiredNodes(withoutAdditions(world, file, owned), file, owned);
