/** What becomes of each cluster of an import in a design, and how full it is without its largest host. */

import type { AssumptionTopic } from '../../../simulation/domain/import/assumptions.ts';
import { isActive } from '../../../simulation/domain/machines/vm-status.ts';
import { coresOf } from '../../../simulation/domain/business-figures/core-licenses.ts';
import type { Design, HostPool } from '../../../simulation/domain/business-figures/designs.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { type ClusterRow, replacesHosts, type DesignSource } from '../model/table.ts';
import { appliesToCluster } from '../../risks/model/origins.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { sum, sumOf } from '../../../lib/format/numbers.ts';
import { capacitiesIn } from '../../risks/worker/capacity.ts';
import { importedIn } from '../../risks/worker/imported.ts';
import { rowName, type Baseline } from './baseline.ts';

const OF_MACHINES: AssumptionTopic[] = ['memory', 'power-state', 'estimated-machines'];
const OF_HOSTS: AssumptionTopic[] = ['host-size', 'unlisted-hosts'];
/**
 * An assumption on these topics that names no cluster applies only to the single hosts. On other topics, it applies to
 * all.
 */
const BY_CLUSTER = new Set<AssumptionTopic>(['cores', 'load']);

/** Groups the pools by the imported cluster whose machines they run. */
export const poolsByCluster = ({ pools }: Design, { vms }: World, { clusterOf }: Baseline) =>
  Map.groupBy(pools, ({ workloads }) => {
    const names = workloads.map(({ id }) => clusterOf.get(vms[id].name));
    // Prefer a cluster's name: machines of single hosts, whose cluster name is empty, may have joined it.
    return names.find(Boolean) ?? names.at(0);
  });

/** Estimates the processor load without the largest host, for when no file shows it. */
const busyOf = ({ hosts, workloads }: HostPool, { vms }: World): number => {
  const cpus = hosts.map(({ logicalCpus }) => logicalCpus);
  return (
    sumOf(workloads, ({ id, processors }) => (isActive(vms[id].phase) ? processors : 0)) /
    (sum(cpus) - Math.max(...cpus))
  );
};

export const designClustersOf = (
  design: Design,
  { world, origins, source }: { world: World; origins: Scenario; source: DesignSource },
  baseline: Baseline,
): ClusterRow[] => {
  const [own, { isProposed }] = [importedIn(world, origins), baseline];

  const capacities = capacitiesIn(world, own?.evidence ?? [], origins);
  const poolsOf = poolsByCluster(design, world, baseline);
  const names = new Set(baseline.clusterOf.values());
  const rows = Array.from(names, (name): ClusterRow => {
    const pools = poolsOf.get(name) ?? [];
    const isRebuilt = source.kind === 'new' && source.reuses !== undefined;
    const keeps = isRebuilt
      ? pools.some(({ hosts }) => hosts.some((it) => baseline.ownedHosts.has(it.name)))
      : !replacesHosts(source);
    const isAssumed = (...topics: AssumptionTopic[]) =>
      baseline.imported!.assumptions.some(
        (it) =>
          topics.includes(it.topic) &&
          !it.answered &&
          (BY_CLUSTER.has(it.topic) ? (it.cluster ?? '') === name : appliesToCluster(it, name)),
      );
    const margins = pools.flatMap((pool) =>
      capacities
        .filter(({ cluster }) => cluster === pool.name)
        .map(({ assigned, processors }) => ({
          memory: assigned.neededMB / assigned.leftMB,
          processors: processors ?? busyOf(pool, world),
        })),
    );
    const fullest = (part: 'memory' | 'processors', topics: AssumptionTopic[]) => ({
      share: isAssumed('missing-machines') ? null : Math.max(...margins.map((it) => it[part])),
      isAssumed: isAssumed(...topics),
    });
    const nodes = pools.flatMap(({ hosts }) => hosts);
    const present = baseline.owned.pools.flatMap((pool) =>
      (pool.name ?? '') === name && (pool.workloads.length > 0 || !own) ? pool.hosts : [],
    );
    const today = keeps ? present : nodes;
    return {
      name: rowName(name),
      ...((!name || (isProposed && !keeps)) &&
        margins.length > 0 && {
          label: margins.length > 1 ? `${margins.length} new clusters` : 'New cluster',
        }),
      isGuessed: keeps && !isProposed && isAssumed('host-size'),
      ...(keeps && !isProposed && isAssumed('cores') && { areCoresGuessed: true }),
      replaces: keeps || isProposed ? 0 : present.length,
      added: {
        hosts: nodes.length - today.length,
        ramGB: sumOf(nodes, (host) => host.ramGB - (today.find((it) => it.name === host.name) ?? host).ramGB),
      },
      machines: sumOf(pools, ({ workloads }) => workloads.length),
      hosts: nodes.map((host) => ({ cores: coresOf(host), ramGB: Math.round(host.ramGB) })),
      margin:
        margins.length === 0
          ? null
          : {
              memory: fullest('memory', keeps ? [...OF_MACHINES, ...OF_HOSTS] : OF_MACHINES),
              processors: fullest('processors', ['load']),
            },
    };
  });
  // Drop the row of a cluster whose hosts were assumed, if its machines have joined another cluster.
  return rows.filter(({ hosts }) => hosts.length > 0 || !isProposed);
};
