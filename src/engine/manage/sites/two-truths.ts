/**
 * After a forced failover, both sites may run the same virtual machines, each from its own copy (R-1149). The records follow
 * the copy that the replication takes for the writable one. The other set is known only by how long it ran.
 */
import type { CauseId, SiteId } from '../../../domain/ids.ts';
import { wholeSeconds } from '../../../domain/sites/outcome-text.ts';
import { SECOND } from '../../../domain/units.ts';
import { serves } from '../../hardware/lun-access.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { isLost, sitesReach } from '../../hardware/sites.ts';
import { runsIn } from './scope.ts';

const LOOK_MS = 10 * SECOND;

const runsTwice = (world: ReadWorld, site: SiteId): boolean => {
  const { to, arrays, vms } = world.sites[site].failover!;
  const groups = vms.flatMap((vm) => world.vms[vm]?.group ?? []);
  return (
    arrays.some((array) => serves(world.arrays[array])) &&
    groups.some((id) => [site, to].every((one) => runsIn(world, world.groups[id].cluster, one)))
  );
};

/** For a forced failover that has ended. It is looked at again as long as both sites have power and are apart. */
export const watchTruths = (ctx: Ctx, site: SiteId, cause: CauseId): void => {
  const { world } = ctx;
  const read = world.sites[site].failover;
  if (read === null || read.endedAt === null || !read.isUnannounced) return;
  const failover = ctx.edit('sites', site).failover!;
  const { to, twoTruths, workLostMs } = failover;
  failover.isUnannounced = !sitesReach(world, site, to);
  const isTwice = failover.isUnannounced && runsTwice(world, site);
  if (isTwice && twoTruths?.until !== null) {
    const [second, first] = workLostMs === null ? [to, site] : [site, to];
    failover.twoTruths = { site: second, since: world.now, until: null };
    ctx.tell('twoTruthsBegan', { site: second }, { data: { other: world.sites[first].name }, cause });
  } else if (!isTwice && twoTruths?.until === null) {
    twoTruths.until = world.now;
    const data = { time: wholeSeconds(world.now - twoTruths.since) };
    ctx.tell('twoTruthsEnded', { site: twoTruths.site }, { data, cause });
  }
  const mayChange = failover.isUnannounced && !isLost(world, site) && !isLost(world, to);
  failover.lookAt = mayChange ? world.now + LOOK_MS : null;
  if (mayChange) ctx.after(LOOK_MS, 'sites.failoverGoesOn', { site }, { class: 8, cause });
};
