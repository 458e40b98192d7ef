/** The action that changes the number of customers. */
import { MAX_CUSTOMERS, defaultCurves } from '../../../domain/customers/customers.ts';
import { rangeText } from '../../../domain/text/ranges.ts';
import { same } from '../../../../lib/same.ts';
import { formatCount } from '../../../../lib/format/format.ts';
import { noteUntilNow } from '../../kernel/activity-log.ts';
import type { World } from '../../kernel/world.ts';
import { GROWTH_KEY, growthAt } from '../../load/growth.ts';
import { refuse, type CheckResult, type CommandRule } from '../../checks/command-rule.ts';

const checkCount = (field: string, what: string, value: number, min: number): CheckResult =>
  Number.isInteger(value) && value >= min && value <= MAX_CUSTOMERS
    ? null
    : refuse('bad-figure', field, { what, needed: rangeText({ min, max: MAX_CUSTOMERS, whole: true }) });

/** If the datacenter did not count customers before, its stated load is taken to be that of the first count. */
export const changeCustomers: CommandRule<'changeCustomers'> = (ctx, { count, plannedFor }) => {
  const world = ctx.world as World;
  const next = {
    count,
    plannedFor: plannedFor ?? world.customers?.plannedFor ?? Math.max(1, count),
    curves: world.customers?.curves ?? defaultCurves(),
  };
  const refusal =
    checkCount('count', 'The number of customers', count, 0) ??
    checkCount('plannedFor', 'The planned number of customers', next.plannedFor, 1) ??
    (same(next, world.customers) ? refuse('nothing-to-change', 'count', { what: 'The datacenter' }) : null);
  if (refusal) return refusal;
  noteUntilNow(world, GROWTH_KEY, growthAt(world, world.now)?.scale ?? 1);
  world.customers = next;
  const command = `Change the number of customers to ${formatCount(count)}`;
  ctx.emit('ordered', {}, { data: { command, subject: 'Datacenter' } });
  return { ok: true, value: { at: world.now } };
};
