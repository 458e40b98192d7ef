/** The timing of health checks. They are not polled: the next check is calculated only when something is wrong. */
import type { ResourceId } from '../../../domain/ids.ts';
import { policiesOf } from '../../../domain/clusters/policies.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { pending } from '../../kernel/queue.ts';
import type { RuleName, RuleNameFor } from '../../kernel/rule-ids.ts';

/**
 * Checks run at Online + k * interval, k >= 1. A check sees a fault of the same instant, since faults run first, but
 * not what virtual machines do, since they run later (rule R-02).
 */
const nextTick = (since: SimMs, now: SimMs, interval: SimMs): SimMs =>
  since + Math.max(1, Math.ceil((now - since) / interval)) * interval;

/**
 * Returns the time until the next health check of an Online resource. `now` is the earliest instant at which the
 * problem is visible.
 */
export const untilLooksAlive = (world: ReadWorld, id: ResourceId, now: SimMs = world.now): SimMs => {
  const { since } = world.resources[id];
  const { looksAliveMs, isAliveMs } = policiesOf(world.resources[id]);
  // IsAlive, the thorough check, detects everything that LooksAlive does.
  return Math.min(nextTick(since, now, looksAliveMs), nextTick(since, now, isAliveMs)) - world.now;
};

/** Returns the time until the next IsAlive check, the thorough one. */
export const untilIsAlive = (world: ReadWorld, id: ResourceId): SimMs =>
  nextTick(world.resources[id].since, world.now, policiesOf(world.resources[id]).isAliveMs) - world.now;

const HEALTH_CHECK_DELAYS: Partial<Record<RuleName, (world: ReadWorld, id: ResourceId) => SimMs>> = {
  'cluster.diskNotAlive': untilLooksAlive,
  'hyperv.looksAlive': untilLooksAlive,
  'cluster.configurationAlive': untilIsAlive,
};

/** Reschedules a resource's pending health check after its check intervals have changed. */
export const rescheduleHealthCheck = (ctx: Ctx, id: ResourceId): void => {
  const { timer } = ctx.world.resources[id];
  const due = timer === null ? undefined : pending(ctx.world.queue).find(({ seq }) => seq === timer);
  const until = due && HEALTH_CHECK_DELAYS[due.rule as RuleName];
  if (!until) return;
  const { rule, ids, class: cls, cause } = due;
  // The entry is queued again with the ids that it already had.
  ctx.after(until(ctx.world, id), rule as RuleNameFor<never>, ids, {
    class: cls,
    owner: { kind: 'resources', id },
    cause,
  });
};
