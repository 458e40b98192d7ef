/** Finds how many of the owned hosts each cluster needs, by the rules that size new hosts. */

import { HOST_RESERVE_MB, vmMemoryMB } from '../../../simulation/domain/hosts/memory.ts';

import type { Change } from '../../../simulation/domain/replay/changes.ts';
import type { Scenario, ScenarioCluster, ScenarioHost } from '../../../simulation/domain/scenario.ts';
import type { ImportFindings } from '../../risks/model/analysis.ts';

import { sum } from '../../../lib/format/numbers.ts';
import type { Testbed } from '../../risks/worker/testbed.ts';
import { isInService, oneNodeLess } from '../../../simulation/what-if/changes/one-node-less.ts';
import { type WorkloadVm, spaceMB } from '../../bill/worker/machines.ts';
import { exceededIn, usageOf } from './limits.ts';
import { grownMachinesIn, growthScaleIn } from './growth.ts';
import { vsanHostMB } from '../../bill/worker/vsan-drives.ts';

/**
 * Import findings that rule out shrinking a cluster: it is unknown what removing a host loses, or what the others would
 * have to run.
 */
const UNSIZED = new Set([
  'missing-machines',
  'hosts',
  'host-size',
  'unlisted-hosts',

  'pool',
  'several-sites',
  'no-room',
  'kept-apart',
]);

const isSized = ({ name }: ScenarioCluster, imported: ImportFindings | undefined): boolean =>
  !imported ||
  ![...imported.assumptions, ...imported.evidence].some(
    ({ topic, cluster = name }) => cluster === name && UNSIZED.has(topic),
  );

/**
 * Returns the raw drive space for the machines, with room for growth and the three copies that a storage pool of three
 * or more nodes keeps.
 */
const rawMB = (machines: Parameters<typeof spaceMB>[0]): number => 3 * spaceMB(machines);

type Need = {
  machines: readonly WorkloadVm[];
  cluster: ScenarioCluster;
  spares: number;
  minGB: number;
  minHosts: number;
  /** The growth that the machines include, and whether a cluster with machines of its own gets no spare node. */
  scale: number;
  isBare: boolean;
};

const carries = (hosts: readonly ScenarioHost[], { machines, cluster, spares, minHosts }: Need): boolean => {
  const sizes = machines.map(({ ramMB }) => vmMemoryMB(ramMB));
  // A failover does not pack machines perfectly, so some memory stays unused.
  const slackMB = Math.max(0, ...sizes) * (hosts.length - spares - 1);
  const rooms = hosts.map(({ ramMB }) => ramMB - HOST_RESERVE_MB).sort((a, b) => b - a);
  return (
    hosts.length > spares &&
    hosts.length >= minHosts &&
    sum(sizes) + slackMB <= sum(rooms.slice(spares)) &&
    exceededIn(usageOf({ hosts, machines, os: cluster.os, spares })).length === 0
  );
};

/**
 * Copies only the part of the file that removing a node changes, so that the work does not grow with the other
 * clusters.
 */
const partWith = (cluster: ScenarioCluster, file: Scenario): Scenario => ({
  ...file,
  clusters: [{ ...cluster }],
  hostGroups: [],
  hosts: file.hosts.flatMap((it) => (cluster.nodes.includes(it.name) ? { ...it } : [])),
  vms: file.vms.flatMap((it) => (cluster.nodes.includes(it.on) ? { ...it } : [])),
});

/**
 * Returns the changes that shrink a cluster. Its sites shrink together, which keeps their votes balanced. Each site
 * must still be able to run all machines with a host to spare, as in a new design.
 */
const shrunk = (original: Scenario, need: Need): Change[] => {
  const [file, { name }] = [partWith(need.cluster, original), need.cluster];
  const cluster = file.clusters.find((it) => it.name === name)!;
  for (const host of file.hosts) host.ramMB = Math.max(host.ramMB, 1_024 * need.minGB);
  const bySite = () =>
    Map.groupBy(
      file.hosts.filter((it) => cluster.nodes.includes(it.name)),
      ({ site }) => site,
    );
  const sites = [...bySite().keys()];
  const ofSite = sites.length > 1 ? { ...need, spares: 1 } : need;
  const round = sites.map((site): Change => ({
    kind: 'oneNodeLess',
    name,
    ...(sites.length > 1 && { site }),
  }));
  const rooms = file.hosts.map(({ ramMB }) => ramMB - HOST_RESERVE_MB).sort((a, b) => b - a);
  const changes: Change[] = [];
  while (
    round.every((change) => !oneNodeLess(cluster, file, { ...change, original })) &&
    [...bySite().values()].every((hosts) => carries(hosts.filter(isInService), ofSite))
  )
    changes.push(...round);
  // Without a spare node, a cluster that still survives a failure today would only live off its room for growth.
  const todayMB = sum(need.machines.map(({ ramMB }) => vmMemoryMB(ramMB / need.scale)));
  if (need.isBare && sites.length === 1 && todayMB <= sum(rooms.slice(changes.length + 1))) return [];
  const needsWitness =
    changes.length > 0 && cluster.quorumModel === 'NM' && need.cluster.nodes.length - changes.length === 2;
  return needsWitness ? [...changes, { kind: 'witness', name }] : changes;
};

/**
 * Returns the changes that shrink each cluster to the fewest nodes for its machines and replicas, plus `spares`.
 * `minGB`: by cluster, the memory to which nodes are upgraded first.
 */
export const fewerHosts = (
  file: Scenario,
  { world, imported }: Pick<Testbed, 'world' | 'imported'>,
  { spares, minGB }: { spares: 0 | 1; minGB?: ReadonlyMap<string, number> },
): Change[] => {
  const all = grownMachinesIn(world, imported).flat();
  const running = all.filter(({ ramMB }) => ramMB > 0);
  return file.clusters.flatMap((cluster) => {
    const isNode = (host?: string) =>
      host !== undefined && world.clusters[world.hosts[host].cluster!]?.name === cluster.name;
    const own = running.filter(({ id }) => isNode(world.vms[id].lastHost));
    const machines = [...own, ...running.filter(({ id }) => isNode(world.vms[id].replica?.host))];
    // A cluster that only keeps replicas is itself the spare.
    return machines.length > 0 && isSized(cluster, imported)
      ? shrunk(file, {
          machines,
          cluster,
          scale: growthScaleIn(world),
          isBare: spares === 0 && own.length > 0,
          spares: own.length > 0 ? spares : 0,
          minGB: minGB?.get(cluster.name) ?? 0,
          minHosts:
            rawMB(all.filter(({ id }) => isNode(world.vms[id].lastHost))) /
            (vsanHostMB(cluster.name, imported) ?? Infinity),
        })
      : [];
  });
};
