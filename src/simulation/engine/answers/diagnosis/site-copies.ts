/** Finds the copies that the other site still has of an array that lost its data (R-1125). */
import { isDataLost, type BlockedVms } from '../../../domain/diagnosis.ts';
import type { ArrayId, SiteId } from '../../../domain/ids.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { backlogAt, copyStateOf } from '../../manage/array-replication/copy.ts';
import { copySite } from '../../manage/sites/blockers.ts';
import { sourceArraysOf, forcedFailoverOf, isDark } from '../../manage/sites/scope.ts';
import { accepts } from '../offers/refusal.ts';
import { formerLag } from '../../manage/copy-loss.ts';

/**
 * Returns the arguments of a site failover away from the array. A site fails over as a whole, so this is null while
 * another of its replicated arrays works.
 */
export const failoverFrom = (world: ReadWorld, id: ArrayId) => {
  const { site, replication } = world.arrays[id];
  if (!site || !replication) return null;
  const args = forcedFailoverOf(world, id);
  return isDark(world, id) && accepts(world, 'failOverSite', args) ? args : null;
};

/**
 * Returns how much work a site failover loses. Former sources count too, since an earlier step of a plan may make them
 * usable.
 */
export const siteLossMs = (world: ReadWorld, { site, to }: { site: SiteId; to: SiteId }): SimMs =>
  Math.max(
    0,
    ...sourceArraysOf(world, site, to).map(
      (array) =>
        copyStateOf(world, array).workLostMs ?? formerLag(backlogAt(world, array, world.now))!.workLostMs,
    ),
  );

export const withSiteCopies = (world: ReadWorld, blocked: BlockedVms): BlockedVms => {
  const { blocker } = blocked;
  if (blocker.kind !== 'obstacle' || blocker.obstacle.kind !== 'array' || !isDataLost(blocker.obstacle))
    return blocked;
  const way = failoverFrom(world, blocker.obstacle.array);
  if (way === null) return blocked;
  const { to } = way;
  const vms = blocked.vms.filter(
    (vm) => world.vms[vm].group && world.vms[vm].luns.every((lun) => copySite(world, lun) === to),
  );
  return vms.length === 0 ? blocked : { ...blocked, copies: { vms, to, workLostMs: siteLossMs(world, way) } };
};
