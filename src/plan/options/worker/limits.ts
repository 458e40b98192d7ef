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
import { assumes } from '../../bill/worker/invented.ts';
import { machinesIn, type WorkloadVm } from '../../bill/worker/machines.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Findings } from '../../../simulation/domain/import/findings.ts';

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

/** Returns the clusters and what they carry, with the loads that `counts`. */
const loadsIn = (world: World, imported: Findings | undefined, counts: (machine: WorkloadVm) => boolean) => {
  if (assumes(imported, 'missing-machines')) return [];
  const running = machinesIn(world, imported)
    .flat()
    .flatMap((it) => (it.ramMB > 0 ? { ...it, processors: counts(it) ? it.processors : 0 } : []));
  return Object.values(world.clusters).flatMap(({ id, name, os, nodes }) => {
    const hosts = nodes.flatMap((node) =>
      world.nodes[node].paused ? [] : world.hosts[world.nodes[node].host],
    );
    const able = hosts.filter(({ power }) => power.kind === 'on');
    const machines = running.filter((it) => world.hosts[world.vms[it.id].lastHost].cluster === id);
    return able.length > 1 ? { name, ...usageOf({ os, hosts: able, machines, spares: 1 }) } : [];
  });
};

/** Names the first limit that a cluster exceeds. In an import, loads that were assumed do not count. On VMware, the memory in use does. */
export const exceededLimitText = (world: World, imported: Findings | undefined): string | false => {
  const isKnown = ({ id }: WorkloadVm) =>
    world.vms[id].load?.processors !== undefined || !assumes(imported, 'load');
  for (const usage of loadsIn(world, imported, isKnown)) {
    const used = imported?.evidence.find((it) => it.topic === 'vmware' && it.cluster === usage.name);
    if (used?.neededMB && used.hasMB) usage.memory = Math.min(usage.memory, used.neededMB / used.hasMB);
    const texts = {
      load: `is ${formatPercent(usage.load)} busy`,
      vcpus: `has ${Math.ceil(10 * usage.vcpus) / 10} virtual processors a thread`,
      memory: `needs ${formatPercent(usage.memory)} of its memory`,
    };
    const part = exceededIn(usage).at(0);
    if (part) return `The machines grow little: without one host, ${usage.name} ${texts[part]}.`;
  }
  return false;
};

/** No host is bought for an assumed processor load, so this names the load at which one would be needed. */
export const assumedLoadText = (world: World, imported: Findings | undefined): string | false => {
  const percent = imported?.assumptions.find(
    ({ topic, count, answered }) => topic === 'load' && count && !answered,
  )?.count;
  const busiest =
    percent &&
    loadsIn(world, imported, () => true)
      .sort((a, b) => b.load - a.load)
      .at(0);
  const limit = busiest ? Math.floor(percent / busiest.load) : 100;
  return busiest && limit < 100
    ? `The machines of ${busiest.name} keep at most ${limit} % of their virtual processors busy.`
    : false;
};
