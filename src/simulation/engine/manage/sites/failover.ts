/** Drives a site failover from step to step, and reports its outcome (R-1145, R-1146). */
import type { CauseId, SiteId, VmId } from '../../../domain/ids.ts';
import { lostClause } from '../../../domain/array-replication/loss.ts';
import type { SiteFailover } from '../../../domain/sites/failover.ts';
import { failoverRecoveryMs, wholeSeconds } from '../../../domain/sites/outcome-text.ts';
import { SECOND } from '../../../domain/units.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { reachesGuest } from '../../hardware/network.ts';
import type { Ctx, ReadWorld, Rule, Rules } from '../../kernel/context.ts';
import { completeStep, endJob } from '../../vmm/job.ts';
import { readdress } from './addresses.ts';
import { releaseHold, mustWait } from './hold.ts';
import { STEPS } from './steps.ts';
import { watchSplitBrain } from './split-brain.ts';
import { scheduleFailoverPoll } from './begin.ts';

/** Checks the guest directly: a new address takes effect later in this instant, so the outage record is not current yet. */
const isUsable = (world: ReadWorld, id: VmId): boolean => {
  const vm = world.vms[id];
  const { phase } = vm;
  return (
    phase.kind === 'running' && phase.guest.kind === 'ready' && reachesGuest(world, world.hosts[phase.on], vm)
  );
};

const noteResult = (world: ReadWorld, failover: SiteFailover, started: readonly VmId[]): void => {
  failover.unreached = started.filter((id) => Object.hasOwn(world.vms, id) && !isUsable(world, id));
  if (started.length > 0 && failover.unreached.length === 0) failover.availableAt = world.now;
};

/** Drops the ids of deleted entities, since administrators may delete a virtual machine while the job runs. */
const tidy = (world: ReadWorld, failover: SiteFailover): void => {
  failover.vms = failover.vms.filter((id) => Object.hasOwn(world.vms, id));
  failover.waiting = failover.waiting.filter((id) => Object.hasOwn(world.groups, id));
  failover.held = failover.held.filter((id) => Object.hasOwn(world.resources, id));
};

const noteOutages = (world: ReadWorld, failover: SiteFailover): void => {
  // A planned failover is not to blame for virtual machines that were down before.
  const earliest = failover.forced ? 0 : failover.startedAt;
  for (const { outage } of failover.vms.map((id) => world.vms[id]))
    if (outage)
      failover.downSince = Math.max(earliest, Math.min(outage.from, failover.downSince ?? Infinity));
};

/** Releases each group to the cluster as soon as it can be started, and ends the failover after the last. */
const end = (ctx: Ctx, site: SiteId, failover: SiteFailover, cause: CauseId): void => {
  failover.steps = [];
  for (const id of failover.waiting)
    if (!mustWait(ctx.world, id)) releaseHold(ctx, failover, id, null, cause);
  if (failover.waiting.length > 0) return scheduleFailoverPoll(ctx, site, SECOND, cause);
  Object.assign(failover, { endedAt: ctx.world.now, lookAt: null, held: [] });
  watchSplitBrain(ctx, site, cause);
};

const emitDone = (ctx: Ctx, site: SiteId, failover: SiteFailover, cause: CauseId): CauseId => {
  const { world } = ctx;
  noteResult(
    world,
    failover,
    failover.vms.filter((id) => !failover.leftOff.includes(id)),
  );
  const ms = failoverRecoveryMs(failover);
  const lost = lostClause({ ...failover, workLostMs: failover.workLostMs! });
  const users = failover.unreached.length > 0 ? ', but users cannot reach all virtual machines' : '';
  const off = `${formatQuantity(failover.leftOff.length, 'virtual machine')} stayed off`;
  const outcome =
    failover.leftOff.length > 0
      ? `${lost}, but ${off}${users && ', and users cannot reach all of the others'}`
      : lost + (ms === null ? users : `, and users could work again after ${wholeSeconds(ms)}`);
  return ctx.emit(
    'siteFailedOver',
    { site },
    { data: { to: world.sites[failover.to].name, outcome }, cause },
  );
};

/** Rule: polls the running step. */
const continueFailover: Rule<'site'> = (ctx, ids) => {
  const { world } = ctx;
  const site = ids.site;
  if (world.sites[site].failover?.lookAt !== world.now) return;
  const failover = ctx.edit('sites', site).failover!;
  if (failover.endedAt !== null) return watchSplitBrain(ctx, site, ctx.cause);
  tidy(world, failover);
  const running = world.jobs[failover.job]?.steps.find(({ state }) => state === 'running');
  if (running === undefined) {
    failover.failure ??= 'its job was canceled';
    return end(ctx, site, failover, ctx.cause);
  }
  const waitedMs = world.now - running.since!;
  const progress = STEPS[failover.steps[0]].poll({ ctx, site, failover, waitedMs, cause: ctx.cause });
  noteOutages(world, failover);
  if ('waitMs' in progress) return scheduleFailoverPoll(ctx, site, progress.waitMs, ctx.cause);
  if ('failure' in progress) {
    failover.failure = progress.failure;
    const data = { to: world.sites[failover.to].name, reason: progress.failure };
    const eventId = ctx.emit('siteFailoverFailed', { site }, { data });
    endJob(ctx, ctx.edit('jobs', failover.job), 'failed', eventId);
    return end(ctx, site, failover, eventId);
  }
  failover.steps = failover.steps.slice(1);
  const isLast = failover.steps.length === 0;
  const cause = isLast ? emitDone(ctx, site, failover, progress.done) : progress.done;
  completeStep(ctx, failover.job, cause);
  if (isLast) end(ctx, site, failover, cause);
  else scheduleFailoverPoll(ctx, site, 0, cause);
};

/** Rule: the names that clients had cached have expired. That may complete the outcome of a failover to this site. */
const namesExpire: Rule<'job'> = (ctx, { site, job }) => {
  completeStep(ctx, job, readdress(ctx, site!, ctx.cause));
  for (const { id, failover } of Object.values(ctx.world.sites))
    if (failover !== null && failover.to === site && failover.unreached.length > 0)
      noteResult(ctx.world, ctx.edit('sites', id).failover!, failover.unreached);
};

export const siteRules: Rules = {
  'sites.failoverGoesOn': continueFailover,
  'sites.namesExpire': namesExpire,
  'sites.truthsFollow': (ctx, { site }) => watchSplitBrain(ctx, site, ctx.cause),
};
