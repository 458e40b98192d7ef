/** Risks finds the least memory that survives a failure. A proposal orders a usual size, with room for growth. */

import { HOST_RESERVE_MB, vmMemoryMB } from '../../domain/hosts/memory.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { can } from '../../domain/versions.ts';
import type { Trial } from '../../domain/weak-points/analysis.ts';
import { sum } from '../../format/numbers.ts';
import { MEMORY_SHARES } from '../weak-points/candidates.ts';
import { revised } from '../weak-points/fixes.ts';
import type { Testbed } from '../weak-points/testbed.ts';
import { isInService } from '../what-if/changes/one-node-less.ts';
import { MOST_FULL, ORDERED_GB } from '../../domain/hosts/proposed-memory.ts';
import { fewerHosts } from './fewer-hosts.ts';

/** The file has the least memory already. */
const sizeFor = (name: string, { clusters, hosts, vms }: Scenario): number | undefined => {
  const cluster = clusters.find((it) => it.name === name);
  if (!cluster || !can(cluster.os, 'laterHardware')) return undefined;
  const nodes = hosts.filter((it) => cluster.nodes.includes(it.name) && isInService(it));
  const sizes = vms.flatMap(({ on, state, ramMB }) =>
    state === 'running' && cluster.nodes.includes(on) ? vmMemoryMB(ramMB) : [],
  );
  const neededMB = Math.max(sum(sizes) / MOST_FULL / (nodes.length - 1), ...sizes) + HOST_RESERVE_MB;
  return ORDERED_GB.find((gb) => gb * 1_024 >= neededMB && nodes.some(({ ramMB }) => gb * 1_024 >= ramMB));
};

export const withOrderedMemory = (trial: Trial, file: Scenario): Trial => {
  const { changes, fixes = [] } = trial;
  const name =
    changes.find(({ kind }) => kind in MEMORY_SHARES)?.name ??
    fixes.find((it) => it.kind === 'memory')?.cluster;
  if (!name) return trial;
  const enlarged = revised(file, trial);
  const gigabytes = 'reason' in enlarged ? undefined : sizeFor(name, enlarged);
  if (!gigabytes) return trial;
  return {
    ...trial,
    changes: changes.filter(({ kind }) => !(kind in MEMORY_SHARES)),
    fixes: [...fixes.filter(({ kind }) => kind !== 'memory'), { kind: 'memory', cluster: name, gigabytes }],
  };
};

/** Gives the largest cluster of an import the least memory with which it can hand a node to a new replica site. */
export const withMemoryForSpare = (trial: Trial, file: Scenario, testbed: Testbed): Trial | [] => {
  const cluster = file.clusters.at(0);
  if (
    !testbed.imported ||
    !cluster ||
    cluster.nodes.length < 3 ||
    trial.changes.every(({ kind }) => kind !== 'replicaSite')
  )
    return [];
  const freedWith = (gigabytes: number) => {
    const hosts = file.hosts.map((it) => ({ ...it, ramMB: Math.max(it.ramMB, 1_024 * gigabytes) }));
    return fewerHosts({ ...file, hosts, clusters: [cluster] }, testbed, 1).length;
  };
  const gigabytes = freedWith(0) === 0 && freedWith(ORDERED_GB.at(-1)!) > 0 && ORDERED_GB.find(freedWith);
  if (!gigabytes) return [];
  const others = (trial.fixes ?? []).filter((it) => it.kind !== 'memory' || it.cluster !== cluster.name);
  return { ...trial, fixes: [...others, { kind: 'memory', cluster: cluster.name, gigabytes }] };
};
