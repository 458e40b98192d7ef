/** Takes the smallest node that nothing depends on out of a cluster, and out of the datacenter. */
import type { ImportSubject } from '../../domain/import/assumptions.ts';
import { vmMemoryMB } from '../../domain/hosts/memory.ts';
import { LAYOUTS, usablePoolMB } from '../../domain/pools/layouts.ts';
import type { Scenario, ScenarioCluster, ScenarioHost, ScenarioVm } from '../../domain/scenario.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { ScenarioEdit } from './edit.ts';

export const isInService = ({ power, paused }: ScenarioHost): boolean => power === 'on' && !paused;

const takenMB = (vms: readonly ScenarioVm[]): number =>
  sumOf(vms, ({ state, ramMB }) => (state === 'running' ? vmMemoryMB(ramMB) : 0));

/** The hosts that a machine is bound to, that serve a share, or that the file's timed actions name. */
const neededIn = ({ vms, evidence = [] }: Scenario, { orders, randomFaults, expect }: Scenario) =>
  new Set<unknown>([
    ...vms.flatMap(({ on, highlyAvailable, possibleOwners }) =>
      highlyAvailable === false ? on : possibleOwners,
    ),
    ...evidence.map(({ topic, host }) => topic !== 'host-use' && host),
    ...[...orders, ...randomFaults, ...expect].flatMap((it) => Object.values<unknown>(it).flat()),
  ]);

/** A node takes its drives with it. The volumes keep their resiliency, and the pool its reserve. */
const poolFits = ({ name, nodes }: ScenarioCluster, { arrays }: Scenario): boolean =>
  arrays.every(({ pool, luns }) => {
    if (pool?.cluster !== name) return true;
    const left = nodes.length - 1;
    return (
      luns.every(({ inPool }) => LAYOUTS[inPool!.resiliency].servers <= left) &&
      sumOf(luns, ({ sizeMB, inPool }) => sizeMB / usablePoolMB(inPool!.resiliency, left, pool)) <= 1
    );
  });

/**
 * Moves a host's machines, largest first, each to the node with the most free memory. Machines on one plain LUN stay
 * together.
 */
export const moveMachines = (
  { vms, arrays }: Scenario,
  from: string,
  takers: readonly ScenarioHost[],
): void => {
  const plain = new Set(
    arrays.flatMap(({ luns }) => luns.flatMap(({ name, kind = 'plain' }) => (kind === 'plain' ? name : []))),
  );
  const machinesOn = (host: string) => vms.filter(({ on }) => on === host);
  const groups = Map.groupBy(machinesOn(from), (vm) => vm.luns.find((lun) => plain.has(lun)) ?? vm);
  for (const group of [...groups.values()].toSorted((a, b) => takenMB(b) - takenMB(a))) {
    const [{ name }] = takers
      .map((host) => ({ name: host.name, freeMB: host.ramMB - takenMB(machinesOn(host.name)) }))
      .toSorted((a, b) => b.freeMB - a.freeMB);
    for (const vm of group) vm.on = name;
  }
};

/** Removes a host from the file. The use that an import measured on it stays, because its load remains. */
export const forget = (scenario: Scenario, cluster: ScenarioCluster, host: string): void => {
  const others = (names: readonly string[]) => names.filter((name) => name !== host);
  const remaining = <T extends ImportSubject>(all: readonly T[]): T[] =>
    all.flatMap((it) => {
      if (!it.hosts?.includes(host)) return it;
      return it.hosts.length > 1 || it.vms ? { ...it, hosts: others(it.hosts) } : [];
    });
  scenario.hosts = scenario.hosts.filter(({ name }) => name !== host);
  scenario.evidence &&= remaining(scenario.evidence);
  scenario.assumptions &&= remaining(scenario.assumptions);
  cluster.nodes = others(cluster.nodes);
  cluster.nodesWithoutVote &&= others(cluster.nodesWithoutVote);
  if (cluster.lowerPriorityNode === host) cluster.lowerPriorityNode = null;
  for (const group of scenario.hostGroups ?? []) group.hosts = others(group.hosts);
  for (const vm of scenario.vms) vm.preferredOwners = others(vm.preferredOwners);
};

export const oneNodeLess: ScenarioEdit<ScenarioCluster> = (cluster, scenario, { site, original }) => {
  const needed = neededIn(scenario, original);
  const nodes = scenario.hosts.filter(
    (it) => cluster.nodes.includes(it.name) && it.site === (site ?? it.site),
  );
  const sizes = new Map(original.hosts.map(({ name, ramMB }) => [name, ramMB]));
  const sizeOf = ({ name, ramMB }: ScenarioHost) => sizes.get(name) ?? ramMB;
  const host = nodes
    .toSorted(
      (a, b) => +isInService(b) - +isInService(a) || sizeOf(b) - sizeOf(a) || b.logicalCpus - a.logicalCpus,
    )
    .findLast(({ name }) => !needed.has(name));
  const takers = nodes.filter((it) => it !== host && it.site === host?.site && isInService(it));
  if (!host || takers.length === 0 || !poolFits(cluster, scenario))
    return `${cluster.name} needs all its nodes.`;
  moveMachines(scenario, host.name, takers);
  forget(scenario, cluster, host.name);
};
