/** Rounds memory fixes up to a standard size with room for growth. Risks finds only the minimum that survives a failure. */

import { HOST_RESERVE_MB, vmMemoryMB } from '../../../simulation/domain/hosts/memory.ts';
import { hardwareOffersFor } from '../../../simulation/domain/new-datacenter/offers.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { sum } from '../../../lib/format/numbers.ts';
import { MEMORY_SHARES } from '../../risks/worker/candidates.ts';
import { revised } from '../../risks/worker/fixes.ts';
import type { Testbed } from '../../risks/worker/testbed.ts';
import { isInService } from '../../../simulation/what-if/changes/one-node-less.ts';
import {
  MAX_MEMORY_SHARE,
  plannedMB,
  TYPICAL_MEMORY_GB,
  growthScaleOf,
} from '../../../simulation/domain/hosts/proposed-memory.ts';
import { fewerHosts } from './fewer-hosts.ts';
import { moneyOf } from '../../../simulation/domain/business-figures/figures.ts';

/**
 * Returns the smallest standard memory size in GB, at least `minMB`, with which the cluster's machines fit after a node
 * fails.
 */
const sizeFor = (
  name: string,
  { clusters, hosts, vms, money }: Scenario,
  minMB: (sizes: number[]) => number,
) => {
  const cluster = clusters.find((it) => it.name === name);
  if (!cluster || !can(cluster.os, 'laterHardware')) return undefined;
  const nodes = hosts.filter((it) => cluster.nodes.includes(it.name) && isInService(it));
  const scale = growthScaleOf(moneyOf(money));
  const sizes = vms.flatMap((vm) =>
    vm.state === 'running' && cluster.nodes.includes(vm.on) ? scale * vmMemoryMB(plannedMB(vm)) : [],
  );
  const neededMB = Math.max(sum(sizes) / MAX_MEMORY_SHARE / (nodes.length - 1), ...sizes) + HOST_RESERVE_MB;
  return TYPICAL_MEMORY_GB.find(
    (gb) => gb * 1_024 >= Math.max(neededMB, minMB(nodes.map(({ ramMB }) => ramMB))),
  );
};

/** Gives each added node less memory than the others, if less will do: it may be needed only for its processors. */
const withSizedNodes = (fixCandidate: FixCandidate, file: Scenario): FixCandidate => {
  const enlarged =
    fixCandidate.changes.some(({ kind }) => kind === 'oneMoreNode') && revised(file, fixCandidate);
  if (!enlarged || 'reason' in enlarged) return fixCandidate;
  const changes = fixCandidate.changes.map((change) => {
    const gigabytes = change.kind === 'oneMoreNode' && sizeFor(change.name!, enlarged, () => 0);
    const last = enlarged.clusters.find(({ name }) => name === change.name)?.nodes.at(-1);
    const isLess = gigabytes && 1_024 * gigabytes < enlarged.hosts.find(({ name }) => name === last)!.ramMB;
    return isLess ? { ...change, gigabytes } : change;
  });
  return { ...fixCandidate, changes };
};

export const withOrderedMemory = (fixCandidate: FixCandidate, file: Scenario): FixCandidate => {
  const { changes, fixes = [] } = fixCandidate;
  const name =
    changes.find(({ kind }) => kind in MEMORY_SHARES)?.name ??
    fixes.find((it) => it.kind === 'memory')?.cluster;
  if (!name) return withSizedNodes(fixCandidate, file);
  // The revised file has the minimum memory that survives.
  const enlarged = revised(file, fixCandidate);
  const gigabytes = 'reason' in enlarged ? undefined : sizeFor(name, enlarged, (sizes) => Math.min(...sizes));
  if (!gigabytes) return fixCandidate;
  return {
    ...fixCandidate,
    changes: changes.filter(({ kind }) => !(kind in MEMORY_SHARES)),
    fixes: [...fixes.filter(({ kind }) => kind !== 'memory'), { kind: 'memory', cluster: name, gigabytes }],
  };
};

/**
 * Returns, by cluster, the smallest memory per node with which the most nodes can be removed. Omits clusters where more
 * memory frees no further node.
 */
export const memoryToShrink = (file: Scenario, testbed: Testbed): Map<string, number> => {
  const [sizes, freed] = [new Map<string, number>(), new Map<string, number>()];
  const clusters = file.clusters.filter(({ os, nodes }) => nodes.length > 2 && can(os, 'laterHardware'));
  if (clusters.length === 0) return sizes;
  for (const gb of [
    0,
    ...TYPICAL_MEMORY_GB.filter((it) => it <= hardwareOffersFor(clusters[0].os!).memoryGB.at(-1)!),
  ]) {
    const minGB = new Map(clusters.map(({ name }) => [name, gb]));
    const changes = fewerHosts({ ...file, clusters }, testbed, { spares: 1, minGB });
    for (const [name, { length }] of Map.groupBy(changes, (it) => it.name!)) {
      if (length <= (freed.get(name) ?? 0)) continue;
      freed.set(name, length);
      if (gb > 0) sizes.set(name, gb);
    }
  }
  return sizes;
};

/** Sets memory sizes by cluster, replacing the candidate's memory changes and added nodes for those clusters. */
export const withMemory = (fixCandidate: FixCandidate, sizes: ReadonlyMap<string, number>): FixCandidate => ({
  ...fixCandidate,
  changes: fixCandidate.changes.filter(
    ({ kind, name = '' }) => !(sizes.has(name) && (kind in MEMORY_SHARES || kind === 'oneMoreNode')),
  ),
  fixes: [
    ...(fixCandidate.fixes ?? []).filter((it) => it.kind !== 'memory' || !sizes.has(it.cluster)),
    ...Array.from(sizes, ([cluster, gigabytes]) => ({ kind: 'memory' as const, cluster, gigabytes })),
  ],
});
