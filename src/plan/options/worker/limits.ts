/** The limits of memory and processors that new hosts must keep after a failure. For owned ones, they are a note. */

import { HOST_RESERVE_MB, vmMemoryMB } from '../../../simulation/domain/hosts/memory.ts';
import { MAX_MEMORY_SHARE } from '../../../simulation/domain/hosts/proposed-memory.ts';
import { threadsFor } from '../../../simulation/domain/hosts/proposed-processors.ts';
import { MAX_BUSY_SHARE } from '../../../simulation/domain/load/profiles.ts';
import type { ScenarioHost } from '../../../simulation/domain/scenario.ts';
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import { formatPercent } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { Testbed } from '../../risks/worker/testbed.ts';
import { assumes } from './invented.ts';
import { machinesIn, type WorkloadVm } from './machines.ts';

type Size = Pick<ScenarioHost, 'ramMB' | 'logicalCpus' | 'cpu'>;
export type ClusterLoad = {
  hosts: readonly Size[];
  machines: readonly WorkloadVm[];
  os: ClusterOs | undefined;
  spares: number;
};

const LIMITS = { load: MAX_BUSY_SHARE, vcpus: 1 / threadsFor(1), memory: MAX_MEMORY_SHARE };
type Usage = Record<keyof typeof LIMITS, number>;

/** Returns the busy share, the virtual processors per thread and the share of memory without the `spares` largest hosts. */
export const usageOf = ({ hosts, machines, os, spares }: ClusterLoad): Usage => {
  const totalWithoutSpares = (amount: (host: Size) => number) =>
    sumOf(hosts.toSorted((a, b) => amount(b) - amount(a)).slice(spares), amount);
  const threadsOf = ({ logicalCpus, cpu }: Size) =>
    logicalCpus * (can(os, 'laterHardware') ? 2 / (cpu.threadsPerCore ?? 2) : 1);
  return {
    load: sumOf(machines, (it) => it.processors) / totalWithoutSpares((it) => it.logicalCpus),
    vcpus: sumOf(machines, (it) => it.vcpus) / totalWithoutSpares(threadsOf),
    memory:
      sumOf(machines, (it) => vmMemoryMB(it.ramMB)) /
      totalWithoutSpares(({ ramMB }) => ramMB - HOST_RESERVE_MB),
  };
};

/** Hosts that were sized exactly to a limit must not exceed it by the rounding of a sum. */
const ROUNDING = 1e-9;

export const exceededIn = (usage: Usage) =>
  (['load', 'vcpus', 'memory'] as const).filter((part) => usage[part] > LIMITS[part] + ROUNDING);

/** Returns the clusters and what they carry. In an import, loads that were assumed do not count. */
const loadsIn = ({ world, imported }: Pick<Testbed, 'world' | 'imported'>) => {
  if (assumes(imported, 'missing-machines')) return [];
  const isKnown = ({ id }: WorkloadVm) =>
    world.vms[id].load?.processors !== undefined || !assumes(imported, 'load');
  const running = machinesIn(world, imported)
    .flat()
    .flatMap((it) => (it.ramMB > 0 ? { ...it, processors: isKnown(it) ? it.processors : 0 } : []));
  return Object.values(world.clusters).flatMap(({ id, name, os, nodes }) => {
    const hosts = nodes.flatMap((node) =>
      world.nodes[node].paused ? [] : world.hosts[world.nodes[node].host],
    );
    const able = hosts.filter(({ power }) => power.kind === 'on');
    const machines = running.filter((it) => world.hosts[world.vms[it.id].lastHost].cluster === id);
    return able.length > 1 ? { name, os, hosts: able, machines, spares: 1 } : [];
  });
};

/** Describes the first limit that a cluster exceeds. VMware overcommits, so there the memory in use counts. */
export const exceededLimitIn = (testbed: Pick<Testbed, 'world' | 'imported'>, isOnVmware: boolean) =>
  loadsIn(testbed)
    .flatMap((load) => {
      const used = testbed.imported?.evidence.find(
        (it) => isOnVmware && it.topic === 'vmware' && it.cluster === load.name,
      );
      const usage = usageOf(load);
      if (used?.neededMB && used.hasMB) usage.memory = Math.min(usage.memory, used.neededMB / used.hasMB);
      const texts = {
        load: [`${formatPercent(usage.load)} busy`, formatPercent(LIMITS.load)],
        vcpus: [`${Math.ceil(10 * usage.vcpus) / 10} virtual processors a thread`, LIMITS.vcpus],
        memory: [`${formatPercent(usage.memory)} of memory`, formatPercent(LIMITS.memory)],
      } as const;
      return exceededIn(usage).map((part) => ({
        note: texts[part][0],
        text: `${load.name} at ${texts[part][0]}, above the limit of ${texts[part][1]}`,
      }));
    })
    .at(0);
