/**
 * A hung cluster service (F-05). Heartbeats come from a driver below the service, so they continue until that driver
 * stops the node or the service.
 */
import { can } from '../../../domain/versions/versions.ts';
import { crashHost } from '../../hardware/host.ts';
import type { Rule } from '../../kernel/context.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';

/** Rule: the service hangs, and the heartbeat driver starts its hang timeout. */
export const serviceHangs: Rule<'node'> = (ctx, ids) => {
  const wait = timingOf(ctx.world).hangTimeout;
  ctx.edit('nodes', ids.node).hungUntil = ctx.world.now + wait;
  ctx.after(wait, 'cluster.hangNoticed', { node: ids.node }, { class: PRIORITY.fault });
};

/**
 * Rule: the hang timeout expires. From 2019, the service is killed; on older versions, the host crashes with stop error
 * 0x9E. Until then, resource operations in progress continue.
 */
export const hangNoticed: Rule<'node'> = (ctx, ids) => {
  const node = ctx.world.nodes[ids.node];
  if (node?.hungUntil !== ctx.world.now) return;
  const { host } = node;
  if (can(ctx.world.clusters[node.cluster].os, 'hangEndsService')) {
    const seconds = timingOf(ctx.world).serviceRestart / 1_000;
    return void ctx.emit('serviceKilled', { node: node.id, host }, { data: { seconds } });
  }
  const why = 'the cluster service did not respond for a minute';
  crashHost(ctx, host, { code: '0x9E', why, dumpMs: 0 }, ctx.cause);
};
