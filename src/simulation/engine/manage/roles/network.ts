/** Protected networks: a virtual machine moves live to a node that still has its network (R-1385). */
import type { ClusterId, VmId } from '../../../domain/ids.ts';
import { roleOf } from '../../../domain/roles/settings.ts';
import { MINUTE } from '../../../domain/units.ts';
import { reachesGuest } from '../../hardware/network.ts';
import type { ReadWorld, Rule } from '../../kernel/context.ts';
import { placeVm } from '../placement/targets.ts';
import { checkIn, clusterOfEvent, untilNext, whenDue } from './checks.ts';
import { byPriority, isFreeToMove } from './drain.ts';
import { queueLiveMigration } from './queue.ts';

/** Our model: the cluster checks at every full minute. */
const CHECK_EVERY_MS = MINUTE;

const hostsOf = (world: ReadWorld, cluster: ClusterId) =>
  world.clusters[cluster].nodes.map((node) => world.hosts[world.nodes[node].host]);

const cutOffIn = (world: ReadWorld, cluster: ClusterId): VmId[] =>
  hostsOf(world, cluster)
    .flatMap(({ guestLink, guestNetwork, vms }) => (guestLink && guestNetwork ? [] : vms))
    .filter((vm) => {
      const { group } = world.vms[vm];
      return group !== null && roleOf(world.groups[group]).protectedNetwork;
    });

/** Rule: a virtual machine has lost its network. */
export const networkLost: Rule = (ctx, ids) => {
  const cluster = clusterOfEvent(ctx.world, ids);
  if (cluster !== null) checkIn(ctx, cluster, 'networks', untilNext(ctx.world, CHECK_EVERY_MS));
};

export const networksChecked = whenDue('networks', (ctx, cluster) => {
  const { world } = ctx;
  const cutOff = cutOffIn(world, cluster);
  if (cutOff.length === 0) return;
  checkIn(ctx, cluster, 'networks', CHECK_EVERY_MS);
  const linked = hostsOf(world, cluster).filter(({ guestLink, guestNetwork }) => guestLink && guestNetwork);
  for (const vm of linked.length === 0 ? [] : byPriority(world, cutOff)) {
    const machine = world.vms[vm];
    if (machine.queued || !isFreeToMove(world, vm)) continue;
    const isReached = linked.some((host) => reachesGuest(world, host, machine));
    if (!isReached || 'why' in placeVm(world, vm, true)) continue;
    const cause = ctx.emit('protectedNetworkLost', { vm, host: machine.lastHost });
    queueLiveMigration(ctx, vm, { to: null, job: null, cause });
  }
});
