/** Schedules the role checks of a cluster. At most one of each kind is pending, however many events request it. */
import type { ClusterId, Ids } from '../../../domain/ids.ts';
import type { RoleCheck } from '../../../domain/roles/records.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { indexBy } from '../../kernel/indexes.ts';

/** By cluster. */
export const workingGroups = indexBy('groups', ({ work, cluster }) => work.kind !== 'none' && cluster);

export const checkIn = (
  ctx: Ctx,
  cluster: ClusterId,
  check: RoleCheck,
  ms: number,
  cause = ctx.cause,
): void => {
  const at = ctx.world.now + ms;
  const { roleChecks } = ctx.world.clusters[cluster];
  if ((roleChecks?.[check] ?? Infinity) <= at) return;
  ctx.edit('clusters', cluster).roleChecks = { ...roleChecks, [check]: at };
  ctx.after(ms, `roles.${check}`, { cluster }, { class: PRIORITY.action, cause });
};

/** Wraps `run` as the rule of a check. A queue entry that an earlier one has superseded does nothing. */
export const whenDue =
  (check: RoleCheck, run: (ctx: Ctx, cluster: ClusterId) => void): Rule<'cluster'> =>
  (ctx, { cluster }) => {
    const { [check]: at, ...others } = ctx.world.clusters[cluster].roleChecks ?? {};
    if (at !== ctx.world.now) return;
    ctx.edit('clusters', cluster).roleChecks = others;
    run(ctx, cluster);
  };

export const untilNext = ({ now }: Pick<ReadWorld, 'now'>, periodMs: number): number =>
  periodMs - (now % periodMs);

/** The cluster of the virtual machine or the host that an event names. */
export const clusterOfEvent = ({ vms, hosts }: ReadWorld, { vm, host }: Ids): ClusterId | null =>
  hosts[vm === undefined ? host! : vms[vm].lastHost].cluster;
