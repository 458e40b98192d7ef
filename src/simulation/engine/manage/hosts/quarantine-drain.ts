/** A quarantined node that still runs virtual machines joins, migrates them live one by one, and leaves (R-1357). */
import type { HostId, NodeId, VmId } from '../../../domain/ids.ts';
import { SECOND } from '../../../domain/units.ts';
import { bestTarget } from '../../cluster/groups/failover-policy.ts';
import { beginLeave } from '../../cluster/membership/leave.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import { beginLive } from '../../hyperv/live-migration.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { numberOf } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { busyWith, checkLive } from '../../checks/live-checks.ts';
import { leavesQuickly } from '../roles/drain.ts';

const targetOf = (world: ReadWorld, vm: VmId): HostId | null => {
  const { group } = world.vms[vm];
  if (group === null || leavesQuickly(world, vm)) return null;
  const node = bestTarget(world, group, (it) => checkLive(world, vm, world.nodes[it].host) === null);
  return node && world.nodes[node].host;
};

const schedulePoll = (ctx: Ctx, node: NodeId, cause = ctx.cause): void =>
  ctx.after(SECOND, 'vmm.quarantineDrains', { node }, { class: PRIORITY.action, cause });

/** Rule: a quarantined node has joined. */
export const quarantinedJoins: Rule<'node'> = (ctx, ids) => {
  const { quarantine } = ctx.edit('nodes', ids.node);
  if (!quarantine) return;
  quarantine.drained = 0;
  schedulePoll(
    ctx,
    ids.node,
    ctx.emit('quarantineDrains', { node: ids.node }, { cause: quarantine.because }),
  );
};

/**
 * Rule: migrates the node's next virtual machine. Those that cannot move live follow their offline action when the node
 * leaves.
 */
export const quarantineDrains: Rule<'node'> = (ctx, ids) => {
  const { world } = ctx;
  const node = ids.node;
  if (!isActiveNode(world, node)) return;
  const { quarantine, leaving, host } = world.nodes[node];
  if (!quarantine || leaving !== null) return;
  const { vms } = world.hosts[host];
  if (vms.some((vm) => world.vms[vm].migration !== null)) return schedulePoll(ctx, node);
  const left = vms.filter((vm) => numberOf(vm) > (quarantine.drained ?? 0));
  for (const vm of left.sort((a, b) => numberOf(a) - numberOf(b))) {
    const to = targetOf(world, vm);
    if (to === null) continue;
    if (busyWith(world, vm, to) === null) {
      ctx.edit('nodes', node).quarantine!.drained = numberOf(vm);
      beginLive(ctx, vm, to, null, ctx.cause);
    }
    return schedulePoll(ctx, node);
  }
  beginLeave(ctx, node, ctx.cause);
};
