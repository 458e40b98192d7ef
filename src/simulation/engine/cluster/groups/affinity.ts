/** Enforced anti-affinity, and the affinity rules of 2022 (R-1391, R-1392). */
import type { GroupId, NodeId } from '../../../domain/ids.ts';
import type { Parked } from '../../../domain/roles/records.ts';
import type { AffinityRule } from '../../../domain/roles/settings.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { isActiveNode, vmsOf } from '../resources/resource.ts';

type Group = ReadWorld['groups'][string];

export const keepsTogether = ({ type }: AffinityRule): boolean =>
  type === 'sameNode' || type === 'sameFaultDomain';

/** Returns the node that a group is moving to, or else its owner. */
export const headedFor = ({ owner, work }: Group): NodeId | null =>
  'to' in work ? (work.to ?? owner) : owner;

const othersOf = (world: ReadWorld, { id, cluster }: Group): Group[] =>
  world.clusters[cluster].groups.flatMap((other) => (other === id ? [] : world.groups[other]));

/** Returns the other groups in a group's affinity rule. */
export const partnersOf = (world: ReadWorld, group: Group): Group[] => {
  const rule = group.role?.affinityRule;
  if (!rule) return [];
  return othersOf(world, group).filter(
    ({ role }) => role?.affinityRule?.name === rule.name && role.affinityRule.type === rule.type,
  );
};

/** Whether two groups on nodes `a` and `b` satisfy the rule. Without sites, each node is its own fault domain. */
export const satisfies = (world: ReadWorld, rule: AffinityRule, a: NodeId, b: NodeId): boolean => {
  const domainOf = (node: NodeId) =>
    rule.type.endsWith('Node') ? node : (world.hosts[world.nodes[node].host].site ?? node);
  return (domainOf(a) === domainOf(b)) === keepsTogether(rule);
};

const breaks = (world: ReadWorld, rule: AffinityRule, partner: Group, node: NodeId): boolean => {
  const at = headedFor(partner);
  return isActiveNode(world, at) && partner.parked === undefined && !satisfies(world, rule, at, node);
};

export const breaksRule = (world: ReadWorld, id: GroupId, node: NodeId): boolean => {
  const group = world.groups[id];
  return partnersOf(world, group).some((partner) => breaks(world, group.role!.affinityRule!, partner, node));
};

/** Reorders the nodes so that those that satisfy the group's affinity rule come first. */
export const byRule = (world: ReadWorld, id: GroupId, nodes: NodeId[]): NodeId[] => {
  if (!world.groups[id].role?.affinityRule) return nodes;
  const broken = nodes.filter((node) => breaksRule(world, id, node));
  return [...nodes.filter((node) => !broken.includes(node)), ...broken];
};

const runs = (world: ReadWorld, { id }: Group): boolean =>
  vmsOf(world, id).some((vm) => isActive(world.vms[vm].phase));

/**
 * Returns the conflict that forbids a group to run on a node, or null. Only running groups count, so of two that arrive
 * together the first one starts. A planned move may separate groups that belong together, because the others follow.
 */
export const hardConflict = (
  world: ReadWorld,
  id: GroupId,
  node: NodeId,
  isPlanned = false,
): Parked | null => {
  const group = world.groups[id];
  const { antiAffinity, cluster, role } = group;
  if (antiAffinity.length > 0 && world.clusters[cluster].roleSettings?.hardAntiAffinity) {
    const rival = othersOf(world, group).find(
      (other) =>
        headedFor(other) === node &&
        other.antiAffinity.some((name) => antiAffinity.includes(name)) &&
        runs(world, other),
    );
    if (rival) return { why: 'antiAffinity', by: rival.name };
  }
  const rule = role?.affinityRule;
  if (!rule?.hard || (isPlanned && keepsTogether(rule))) return null;
  const partner = partnersOf(world, group).find((one) => runs(world, one) && breaks(world, rule, one, node));
  return partner ? { why: 'affinityRule', by: partner.name } : null;
};
