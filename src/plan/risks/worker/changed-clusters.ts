/** Finds the imported clusters that applied changes have made differ from the files. */
import { CHANGES, type Change } from '../../../simulation/domain/replay/changes.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { AppliedChange, Fix } from '../../../simulation/domain/replay/applied-change.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';

export const idleHostsOf = (hosts: Scenario['hosts']): string[] =>
  hosts.flatMap(({ name, power, paused }) => (paused || power === 'off' ? name : []));

/** A change that cannot be traced to one cluster, such as one to a switch or a renamed machine, counts for all. */
export const changedClustersIn = (
  { clusters, hosts, vms }: World,
  {
    applied = [],
    evidence = [],
    hosts: designed = [],
  }: Partial<Pick<Scenario, 'applied' | 'evidence' | 'hosts'>>,
): string[] => {
  const all = Object.values(clusters).map(({ name }) => name);
  const ofChange = ({ kind, name }: Change): string[] => {
    if (CHANGES[kind].of === 'clusters' && all.includes(name!)) return [name!];
    const vm = CHANGES[kind].of === 'vms' && Object.values(vms).find((it) => it.name === name);
    const cluster = vm && hosts[vm.lastHost].cluster;
    return cluster ? [clusters[cluster].name] : all;
  };
  const ofFix = (fix: Fix): string[] => {
    if (fix.kind === 'answer') return [];
    const { cluster } = fix.kind === 'mend' ? fix.evidence : fix;
    return cluster === undefined ? all : [cluster];
  };
  const idle = new Set([...idleHostsOf(designed), ...applied.flatMap(({ resumed = [] }) => resumed)]);
  const broken = [
    ...Object.values(hosts).flatMap(({ name, cluster }) =>
      cluster && idle.has(name) ? clusters[cluster].name : [],
    ),
    ...evidence.flatMap(({ topic, cluster = [] }) =>
      topic === 'witness-failed' || topic === 'dead-path' ? cluster : [],
    ),
  ];
  const repaired = broken.length > 0 ? broken : all;
  const ofOne = ({ repairs, edited, changes, fixes = [] }: AppliedChange): string[] =>
    edited ? all : [...(repairs ? repaired : []), ...changes.flatMap(ofChange), ...fixes.flatMap(ofFix)];
  return [...new Set(applied.flatMap(ofOne))];
};
