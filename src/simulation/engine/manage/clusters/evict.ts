/** The actions that evict a node and clear its leftover cluster configuration. */
import type { ClusterId, HostId } from '../../../domain/ids.ts';
import { FAULT_CATALOGUE } from '../../../domain/faults.ts';
import { can } from '../../../domain/versions/versions.ts';
import { checkClusterIsUp, checkDecided } from '../../checks/cluster-checks.ts';
import { livingMembers } from '../../cluster/membership/component.ts';
import { unreachableMember, isTrunkCut } from '../../cluster/membership/add-node.ts';
import { beginLeave } from '../../cluster/membership/leave.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import {
  accept,
  checkInOrder,
  checkKnownHost,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { checkHostOn } from '../../hardware/host-power.ts';

const membershipOf = (world: ReadWorld, host: HostId) => {
  const node = world.nodes[world.hosts[host].node!];
  return { node, cluster: world.clusters[node.cluster] };
};

const checkMayGo = (world: ReadWorld, host: HostId): CheckResult => {
  const { node, cluster } = membershipOf(world, host);
  const details = { host: node.name, cluster: cluster.name };
  if (cluster.nodes.length === 1) return refuse('only-node', 'host', details);
  // A node that is only waiting to join counts as Down for the members, whatever blocks it.
  const { phase } = node;
  if (phase.kind === 'forming' || (phase.kind === 'joining' && phase.contactAt !== null))
    return refuse('node-joining', 'host', details);
  if (node.hungUntil !== null) return refuse('service-hung', 'host', details);
  if (node.leaving !== null) return refuse('node-leaving', 'host', details);
  const others = livingMembers(world, cluster.component!).filter((other) => other !== node.id);
  return others.length === 0 ? refuse('last-node-up', 'host', details) : null;
};

/** Nodes cannot be added or evicted while a trunk is cut, because the two sides are derived from the node list. */
export const checkNoTrunkIsCut = (world: ReadWorld, id: ClusterId, field: string): CheckResult =>
  isTrunkCut(world, id)
    ? refuse('fault-in-the-way', field, {
        fault: FAULT_CATALOGUE.trunkLoss.label,
        cluster: world.clusters[id].name,
      })
    : null;

/** Whether the members cannot reach the node. Such a node is evicted immediately, without being notified. */
const isOutOfReach = (world: ReadWorld, cluster: ClusterId, id: HostId): boolean => {
  const { power, node } = world.hosts[id];
  if (livingMembers(world, world.clusters[cluster].component!).includes(node!)) return false;
  return power.kind !== 'on' || unreachableMember(world, cluster, id) !== undefined;
};

export const evictNode: CommandRule<'evictNode'> = (ctx, { host }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkKnownHost(world, host, 'host'),
    () =>
      world.hosts[host].node === null ? refuse('not-a-node', 'host', { host: world.hosts[host].name }) : null,
    () => checkClusterIsUp(world, world.hosts[host].cluster!, 'host'),
    () => checkDecided(world, world.hosts[host].cluster!, 'host'),
    () => checkMayGo(world, host),
    () => checkNoTrunkIsCut(world, world.hosts[host].cluster!, 'host'),
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'evictNode', { host });
  const { node, cluster } = membershipOf(world, host);
  if (can(cluster.os, 'clearsEvictedNode') && isOutOfReach(world, cluster.id, host))
    ctx.edit('hosts', host).formerCluster = cluster.name;
  beginLeave(ctx, node.id, cause, true);
  return { ok: true, value: { job } };
};

export const clearNode: CommandRule<'clearNode'> = (ctx, { host }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkKnownHost(world, host, 'host'),
    () => {
      const { name, cluster } = world.hosts[host];
      if (cluster !== null)
        return refuse('node-not-evicted', 'host', { host: name, cluster: world.clusters[cluster].name });
      return checkHostOn(world, host, 'host');
    },
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'clearNode', { host });
  delete ctx.edit('hosts', host).formerCluster;
  ctx.emit('nodeCleared', { host }, { cause });
  return { ok: true, value: { job } };
};
