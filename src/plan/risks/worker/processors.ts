/**
 * Calculates whether an imported cluster's processors handle its measured load without some hosts, and how many more
 * hosts it needs.
 */
import type { Cluster } from '../../../simulation/domain/records/failover-cluster.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import { sum, sumOf } from '../../../lib/format/numbers.ts';
import type { Origins } from './imported.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { isActive } from '../../../simulation/domain/machines/vm-status.ts';
import { isActiveNode } from '../../../simulation/engine/cluster/resources/resource.ts';
import { LIMITS } from '../../../simulation/scenario/limits.ts';

/** Load and power share one unit. `powerOf` returns NaN for a host that the files do not describe. */
type Measure = { load: number; powerOf: (host: Host) => number };

/** Measures by the hosts' use in the files, weighted by cores and speed. Added nodes count like the last original one. */
const ofHosts = (
  hosts: readonly Host[],
  cluster: string,
  { evidence = [], applied = [] }: Origins,
): Measure => {
  const measurements = evidence.filter(
    (it) => it.topic === 'host-use' && it.cluster === cluster && it.cpuPercent !== undefined && it.cores,
  );
  const hasSpeeds = measurements.every(({ coreMHz }) => coreMHz);
  const powers = new Map(
    measurements.map(({ host, cores, coreMHz }) => [host, cores! * (hasSpeeds ? coreMHz! : 1)]),
  );
  const added = applied
    .flatMap(({ changes }) => changes)
    .filter(({ kind, name }) => kind === 'oneMoreNode' && name === cluster);
  const last = Math.max(0, hosts.length - added.length - 1);
  return {
    load: sumOf(measurements, ({ host, cpuPercent }) => (powers.get(host)! * cpuPercent!) / 100),
    powerOf: (host) => powers.get(hosts[Math.min(last, hosts.indexOf(host))].name) ?? NaN,
  };
};

/**
 * Whether the hosts' processor counts are known. Hosts that only machines mention have an assumed count; for proposed
 * hosts, it is part of the proposal.
 */
const knowsProcessors = (cluster: string, { evidence = [], assumptions = [] }: Origins): boolean =>
  evidence.some((it) => it.cluster === cluster && it.checked?.includes('processor-use')) ||
  assumptions.some((it) => it.cluster === cluster && it.logicalCpus);

/** Measures by the machines' load, which is NaN unless every running machine was measured. */
const ofMachines = ({ vms }: World, hosts: readonly Host[]): Measure => ({
  load: sumOf(
    hosts.flatMap((host) => host.vms),
    (id) => (isActive(vms[id].phase) ? (vms[id].load?.processors ?? NaN) : 0),
  ),
  powerOf: ({ logicalCpus }) => logicalCpus,
});

/**
 * Returns the load as a `share` of the power left without the `lost` strongest hosts, and how many more hosts like the
 * last one bring it to at most 1. Null if the files lack the data.
 */
export const processorsWithout = (world: World, cluster: Cluster, origins: Origins, lost: number) => {
  const hosts = cluster.nodes.map((id) => world.hosts[world.nodes[id].host]);
  const able = hosts.filter(({ node }) => isActiveNode(world, node!) && !world.nodes[node!].paused);
  const measures = [
    ofHosts(hosts, cluster.name, origins),
    ...(knowsProcessors(cluster.name, origins) ? [ofMachines(world, hosts)] : []),
  ];
  const measure = measures.find(({ load, powerOf }) => Number.isFinite(load + sumOf(able, powerOf)));
  if (!measure || able.length === 0) return null;
  const powers = able.map(measure.powerOf);
  const left = () => sum(powers.toSorted((a, b) => b - a).slice(lost));
  const [share, further] = [measure.load / left(), measure.powerOf(hosts.at(-1)!) || Math.min(...powers)];
  while (measure.load > left() && powers.length < LIMITS.hosts) powers.push(further);
  return { share, moreHosts: powers.length - able.length };
};
