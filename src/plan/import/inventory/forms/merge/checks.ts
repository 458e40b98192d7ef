/** Finds where the merged files contradict themselves, or look incomplete. */
import { listed } from '../../../../../simulation/domain/text/listed.ts';
import { nameKey } from '../../../../../simulation/domain/names.ts';
import { formatMB, formatQuantity } from '../../../../../lib/format/format.ts';
import type { InventoryMachine, InventoryVolume } from '../../inventory.ts';
import type { MachineFact } from '../facts.ts';
import type { FindingCollector } from '../findings.ts';
import { CUT } from '../values.ts';
import type { MergeContext } from './hosts.ts';

export const PLAUSIBLE_MEMORY_MB = { min: 32, below: 2 * 1_024 * 1_024 };

export const checkMachines = (machines: readonly MachineFact[], { hosts, findings }: MergeContext): void => {
  for (const same of Map.groupBy(machines, ({ name }) => nameKey(name)).values())
    if (same.length > 1 && !CUT.test(same[0].name))
      findings.add('duplicate-name', `${same[0].name}: ${listed(same.map(({ place }) => place))}`);
  for (const machine of machines) {
    const { name, place, memoryMB } = machine;
    // Hand-written lists often include hosts. In an export, a machine with a host's name is a nested host.
    if (machine.origin.platform === null && hosts.find(name))
      findings.add('host-as-machine', `${name} (${place})`);
    if (!memoryMB) {
      if (!machine.isOnlyRole) findings.add('no-memory', `${name} (${place})`);
    } else if (memoryMB < PLAUSIBLE_MEMORY_MB.min || memoryMB >= PLAUSIBLE_MEMORY_MB.below)
      findings.add('odd-memory', `${name} (${place}): ${formatMB(memoryMB)}`);
  }
};

/**
 * Reports machines that hosts count but the list lacks, and those on hosts that are down. Machines with an unknown host
 * may be the missing ones.
 */
export const reportHostFindings = (
  machines: readonly InventoryMachine[],
  { hosts, findings }: MergeContext,
): void => {
  const running = Map.groupBy(
    machines.filter(({ power }) => power === 'on' || power === null),
    ({ host }) => host,
  );
  const short = hosts.all.flatMap(({ name, runningMachines: counted }) => {
    const found = running.get(name)?.length ?? 0;
    return counted && counted > found
      ? { detail: `${name}: ${counted} counted, ${found} listed`, missing: counted - found }
      : [];
  });
  const missing = short.reduce((sum, host) => sum + host.missing, 0) - (running.get(null)?.length ?? 0);
  if (missing > 0 && machines.length > 0)
    for (const [i, { detail }] of short.entries())
      findings.add('missing-machines', detail, i === 0 ? missing : 0);
  for (const host of hosts.all.filter(({ state }) => state === 'down'))
    for (const { name, power } of running.get(host.name) ?? [])
      if (power) findings.add('host-down', `${name} on ${host.name}`);
};

export const reportClusterFindings = (
  machines: readonly InventoryMachine[],
  { clusters, hosts, findings }: MergeContext,
): void => {
  const members = Map.groupBy(hosts.all, ({ cluster }) => cluster);
  for (const { name, hostCount } of clusters.all) {
    const found = members.get(name)?.length ?? 0;
    if (hostCount && found !== hostCount)
      findings.add(
        'missing-hosts',
        `${name}: ${formatQuantity(hostCount, 'host')} in vCluster, ${found} found`,
      );
  }
  for (const [cluster, own] of Map.groupBy(machines, (machine) => machine.cluster)) {
    const [nodes, [{ host }]] = [members.get(cluster ?? '') ?? [], own];
    if (
      nodes.length > 1 &&
      nodes[0].platform === 'hyper-v' &&
      host &&
      own.every((machine) => machine.host === host)
    )
      findings.add('one-host-only', `${cluster}: all on ${host}`);
  }
};

export const reportVolumeFindings = (
  machines: readonly InventoryMachine[],
  volumes: readonly InventoryVolume[],
  findings: FindingCollector,
): void => {
  const lost = new Set(volumes.filter(({ accessible }) => accessible === false).map(({ name }) => name));
  for (const machine of machines) {
    const volume = machine.power === 'on' && machine.volumes.find((name) => lost.has(name));
    if (volume) findings.add('volume-inaccessible', `${machine.name} on ${volume}`);
  }
};
