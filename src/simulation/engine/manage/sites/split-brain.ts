/**
 * After a forced failover, both sites may run the same virtual machines, each from its own copy (R-1149). The world's
 * records describe the set on the copy that the replication considers writable. Of the second set only the running time
 * is tracked, unless it outlives the first and takes over the records.
 */
import type { ArrayId, CauseId, SiteId } from '../../../domain/ids.ts';
import type { SiteFailover } from '../../../domain/sites/failover.ts';
import { wholeSeconds } from '../../../domain/sites/outcome-text.ts';
import { SECOND } from '../../../domain/units.ts';
import { serves } from '../../hardware/lun-access.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { isSiteLost, sitesReach } from '../../hardware/sites.ts';
import { clustersOfGroups, rulesIn, runsInSite } from './scope.ts';
import { replicationOf, sourceArrayOf } from '../../hardware/array-pair.ts';
import { openJob } from '../../vmm/job.ts';
import { beginFailover } from './begin.ts';

const POLL_MS = 10 * SECOND;

/** Returns the arrays in a site that are source or target of a failover's replications. */
const arraysIn = (world: ReadWorld, { arrays }: SiteFailover, site: SiteId): ArrayId[] =>
  arrays
    .map((id) => sourceArrayOf(world, id)!)
    .flatMap((id) => [id, replicationOf(world, id).to])
    .filter((id) => world.arrays[id].site === site);

const siteStatusOf = (world: ReadWorld, failover: SiteFailover, site: SiteId) => {
  const clusters = clustersOfGroups(
    world,
    failover.vms.flatMap((vm) => world.vms[vm]?.group ?? []),
  );
  const hasDisks = arraysIn(world, failover, site).some((id) => serves(world.arrays[id]));
  return {
    hasDisks,
    runs: hasDisks && clusters.some((id) => runsInSite(world, id, site)),
    rules: clusters.every((id) => rulesIn(world, id, site)),
  };
};

/** Moves the records to the second set with a failover that skips the waits, because that set is already running. */
const handOver = (ctx: Ctx, failover: SiteFailover, site: SiteId, cause: CauseId): void => {
  const { site: to, since } = failover.twoTruths!;
  const way = { site, to, arrays: arraysIn(ctx.world, failover, site), forced: true, updateDns: true };
  Object.assign(failover, { twoTruths: null, isUnannounced: false, lookAt: null });
  const twoTruths = { site, since, until: ctx.world.now };
  beginFailover(ctx, { ...way, twoTruths }, (on) => ({
    job: openJob(ctx, 'failOverSite', on, cause),
    cause,
  }));
};

/**
 * Detects the start and end of a split brain after a forced failover has ended. Polls as long as both sites have power
 * and are disconnected.
 */
export const watchSplitBrain = (ctx: Ctx, site: SiteId, cause: CauseId): void => {
  const { world } = ctx;
  const read = world.sites[site].failover;
  if (read === null || read.endedAt === null || !read.isUnannounced) return;
  const failover = ctx.edit('sites', site).failover!;
  const { to, twoTruths, workLostMs } = failover;
  failover.isUnannounced = !sitesReach(world, site, to);
  const [second, first] = workLostMs === null ? [to, site] : [site, to];
  const [known, other] = [first, second].map((id) => siteStatusOf(world, failover, id));
  const wasTwice = twoTruths?.until === null;
  const outlives = failover.isUnannounced
    ? isSiteLost(world, first) || (!known.runs && other.rules)
    : !known.hasDisks;
  if (wasTwice && other.runs && outlives) return handOver(ctx, failover, first, cause);
  const isTwice = failover.isUnannounced && other.runs && (wasTwice || known.runs);
  if (isTwice && !wasTwice) {
    failover.twoTruths = { site: second, since: world.now, until: null };
    ctx.emit('twoTruthsBegan', { site: second }, { data: { other: world.sites[first].name }, cause });
  } else if (!isTwice && wasTwice) {
    twoTruths.until = world.now;
    const data = { time: wholeSeconds(world.now - twoTruths.since) };
    ctx.emit('twoTruthsEnded', { site: twoTruths.site }, { data, cause });
  }
  const mayChange = failover.isUnannounced && !isSiteLost(world, site) && !isSiteLost(world, to);
  failover.lookAt = mayChange ? world.now + POLL_MS : null;
  if (mayChange) ctx.after(POLL_MS, 'sites.failoverGoesOn', { site }, { class: PRIORITY.action, cause });
};
