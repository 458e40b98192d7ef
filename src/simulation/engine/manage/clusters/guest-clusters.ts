/** The action that an administrator inside a guest cluster uses to fail over its application. */
import type { GuestClusterId, VmId } from '../../../domain/ids.ts';
import { moveApplication } from '../../guests/application.ts';
import { isHeard, memberOf, nextNode, reachesDisk } from '../../guests/member.ts';
import { settleGuestCluster } from '../../guests/membership.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import {
  accept,
  checkInOrder,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';

/** The application must be Online on a responding node, or Failed, so that another node can be tried. */
const checkCanMove = (world: ReadWorld, id: GuestClusterId): CheckResult => {
  const cluster = world.guestClusters[id];
  const { application, name } = cluster;
  if (application.kind === 'offline') return refuse('guest-cluster-down', 'guestCluster', { name });
  const node = world.vms[application.on].name;
  const no = (state: string) => refuse('application-busy', 'guestCluster', { name, node, state });
  if (application.kind === 'failed' && !reachesDisk(world, cluster))
    return refuse('guest-disk-lost', 'guestCluster', { name, lun: world.luns[cluster.lun!].name });
  if (application.kind === 'starting') return no('starting');
  if (application.kind === 'crashed') return no('about to be restarted');
  return memberOf(cluster, application.on).silent === null ? null : no('frozen');
};

const checkCanTake = (world: ReadWorld, id: GuestClusterId, to: VmId | null): CheckResult => {
  const cluster = world.guestClusters[id];
  const { application, name } = cluster;
  if (application.kind === 'offline') return null;
  if (to === null)
    return nextNode(world, cluster, application.on) === null
      ? refuse('no-guest-node-left', 'to', { name })
      : null;
  if (!Object.hasOwn(world.vms, to)) return refuse('unknown-vm', 'to', { id: to });
  const vm = world.vms[to].name;
  if (world.vms[to].guestCluster !== id) return refuse('not-a-guest-node', 'to', { vm, name });
  if (application.on === to) return refuse('application-is-there', 'to', { vm, name });
  const member = memberOf(cluster, to);
  return member.state === 'up' && isHeard(world, member)
    ? null
    : refuse('guest-node-not-up', 'to', {
        vm,
        name,
        state: member.state === 'up' ? 'silent' : member.state,
      });
};

export const failOverApplication: CommandRule<'failOverApplication'> = (ctx, { guestCluster: id, to }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () =>
      Object.hasOwn(world.guestClusters, id) ? null : refuse('unknown-guest-cluster', 'guestCluster', { id }),
    () => checkCanMove(world, id),
    () => checkCanTake(world, id, to),
  );
  if (refusal) return refusal;
  const cluster = ctx.edit('guestClusters', id);
  const { application } = cluster;
  const target =
    to ?? nextNode(world, cluster, application.kind === 'offline' ? cluster.lastActive : application.on)!;
  const { cause, job } = accept(ctx, 'failOverApplication', { guestCluster: id });
  cluster.diskTrouble = reachesDisk(world, cluster) ? null : cluster.diskTrouble;
  moveApplication(ctx, cluster, target, cause);
  settleGuestCluster(ctx, cluster, true);
  return { ok: true, value: { job } };
};
