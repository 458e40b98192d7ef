/** A new node brings the free disks into its cluster (R-1961). */
import type { ClusterId, HostId, LunId } from '../../../domain/ids.ts';
import { checkOwner } from '../../checks/lun-checks.ts';
import { ownerOfLun, presentLun } from '../../cluster/storage/presentation.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { checkFreeToGo } from '../storage/luns.ts';

/** Returns the formatted, unused LUNs on bare arrays. Only there do hosts see a LUN that has not been presented. */
const freeDisks = (world: ReadWorld): LunId[] =>
  allOf(world.arrays)
    .flatMap(({ bare, luns }) => (bare ? luns : []))
    .filter(
      (id) => !world.luns[id].blank && ownerOfLun(world, id) === null && checkFreeToGo(world, id) === null,
    );

export const awaitNode = (
  ctx: Ctx,
  ids: { cluster: ClusterId; host: HostId },
  ms: number,
  cause = ctx.cause,
): void => {
  if (freeDisks(ctx.world).length > 0)
    ctx.after(ms, 'vmm.takeFreeDisks', ids, { class: PRIORITY.action, cause });
};

/** Rule: waits until the host has become a node, then adds the free disks to its cluster. */
export const takeFreeDisks: Rule<'cluster' | 'host'> = (ctx, ids) => {
  const { world } = ctx;
  const [cluster, host] = [ids.cluster, ids.host];
  if (!Object.hasOwn(world.hosts, host)) return;
  const { node, jobs } = world.hosts[host];
  if (node === null && jobs.some((job) => world.jobs[job].kind === 'addNode'))
    return awaitNode(ctx, { cluster, host }, timingOf(world).joinPoll);
  if (world.hosts[host].cluster !== cluster) return;
  for (const lun of freeDisks(world))
    if (checkOwner(world, { cluster }, world.luns[lun]) === null)
      presentLun(ctx, lun, { cluster }, ctx.cause);
};
