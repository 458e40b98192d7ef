/** What the other site still has of an array that lost its data (R-1125). */
import { isDataLost, type Blocked } from '../../../domain/diagnosis.ts';
import { serves } from '../../hardware/lun-access.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { copyOf } from '../../manage/replication/copy.ts';
import { copySite } from '../../manage/sites/blockers.ts';
import { copySiteOf, sourcesOf } from '../../manage/sites/scope.ts';
import { accepts } from '../offers/refusal.ts';

/** A site fails over as a whole, so that is not advised while another of its replicated arrays works. */
export const withSiteCopies = (world: ReadWorld, blocked: Blocked): Blocked => {
  const { blocker } = blocked;
  if (blocker.kind !== 'obstacle' || blocker.obstacle.kind !== 'array' || !isDataLost(blocker.obstacle))
    return blocked;
  const { id, site, replication } = world.arrays[blocker.obstacle.array];
  if (!site || !replication) return blocked;
  const to = copySiteOf(world, id);
  const arrays = sourcesOf(world, site, to);
  const vms = blocked.vms.filter(
    (vm) => world.vms[vm].group && world.vms[vm].luns.every((lun) => copySite(world, lun) === to),
  );
  if (
    vms.length === 0 ||
    arrays.some((array) => serves(world.arrays[array])) ||
    !accepts(world, 'failOverSite', { site, to, forced: true, updateDns: true })
  )
    return blocked;
  const workLostMs = Math.max(...arrays.map((array) => copyOf(world, array).workLostMs!));
  return { ...blocked, copies: { vms, to, workLostMs } };
};
