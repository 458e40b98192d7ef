/** From 2012 R2, a running virtual machine fails back by live migration. */
import { checkLive } from '../../checks/live-checks.ts';
import { failBack } from '../../cluster/groups/failback.ts';
import { beginMove } from '../../cluster/groups/move.ts';
import { vmsOf } from '../../cluster/resources/resource.ts';
import type { Rule } from '../../kernel/context.ts';
import { passes } from '../placement/targets.ts';
import { isFreeToMove } from './drain.ts';
import { queueLiveMigration } from './queue.ts';

/** Rule: a group is due to fail back. If it cannot move live, it uses its offline action, as before 2012 R2. */
export const failBackLive: Rule<'group'> = (ctx, ids) => {
  const { world } = ctx;
  if (!Object.hasOwn(world.groups, ids.group)) return;
  failBack(ctx, ids.group, ctx.cause, ids.node, (_, group, node, cause) => {
    const vms = vmsOf(world, group);
    if (vms.some((vm) => world.vms[vm].queued)) return;
    const to = world.nodes[node].host;
    const refusal =
      vms.length === 1 && isFreeToMove(world, vms[0]) ? checkLive(world, vms[0], to) : undefined;
    if (refusal === undefined || (refusal !== null && !passes(refusal)))
      return beginMove(ctx, group, node, 'failback', cause);
    const from = world.nodes[world.groups[group].owner!].name;
    const eventId = ctx.emit('groupFailingBack', { group, node }, { data: { from }, cause });
    queueLiveMigration(ctx, vms[0], { to, job: null, cause: eventId });
  });
};
