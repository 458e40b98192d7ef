/**
 * Retries live migrations on 2008 R2, where a node takes part in only one at a time. If either node is busy, VMM tries
 * again after 10 s, then doubles the wait up to two minutes, and gives up after 15 minutes (VMM 2008 R2; the first and
 * the longest interval are our choice).
 */
import type { CauseId, HostId, JobId, VmId } from '../../../domain/ids.ts';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import { can } from '../../../domain/versions/versions.ts';
import { versionOn } from '../../hardware/version.ts';
import { beginLive } from '../../hyperv/live-migration.ts';
import type { Ctx, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { queueLiveMigration } from '../roles/queue.ts';
import { endJob } from '../../vmm/job.ts';
import { busyWith, checkLive } from '../../checks/live-checks.ts';
import { passes } from '../placement/targets.ts';
import { whyNotTo } from '../../checks/reasons.ts';

const FIRST_MS = 10 * SECOND;
const MAX_RETRY_DELAY_MS = 2 * MINUTE;
const TIMEOUT_MS = 15 * MINUTE;

/** Begins a live migration, or makes it wait its turn. The caller has checked all other preconditions. */
export const migrateOrWait = (ctx: Ctx, vm: VmId, to: HostId, job: JobId, cause: CauseId): void => {
  if (can(versionOn(ctx.world, to), 'migrationQueue')) return queueLiveMigration(ctx, vm, { to, job, cause });
  const busy = busyWith(ctx.world, vm, to);
  if (busy === null) return begin(ctx, vm, to, job, cause);
  scheduleRetry(ctx, job, ctx.emit('liveMigrationWaits', { vm, host: busy }, { cause }));
};

const begin = (ctx: Ctx, vm: VmId, to: HostId, job: JobId, cause: CauseId): void => {
  ctx.edit('jobs', job).migration = beginLive(ctx, vm, to, job, cause);
};

const scheduleRetry = (ctx: Ctx, job: JobId, cause: CauseId): void => {
  const waited = ctx.world.now - ctx.world.jobs[job].startedAt;
  // With doubling, the next interval equals all earlier ones together plus the first.
  const ms = Math.min(waited + FIRST_MS, MAX_RETRY_DELAY_MS, TIMEOUT_MS - waited);
  ctx.after(ms, 'vmm.liveTriedAgain', { job }, { class: PRIORITY.action, cause });
};

/** Rule: VMM retries a live migration that had to wait. */
export const liveTriedAgain: Rule<'job'> = (ctx, ids) => {
  const job = ctx.world.jobs[ids.job];
  if (job?.state !== 'running') return;
  const [vm, to] = [job.vm!, job.target!];
  const refusal = checkLive(ctx.world, vm, to);
  const busy = busyWith(ctx.world, vm, to);
  if (refusal === null && busy === null) return begin(ctx, vm, to, job.id, ctx.cause);
  const waits = refusal === null || passes(refusal);
  if (waits && ctx.world.now - job.startedAt < TIMEOUT_MS) return scheduleRetry(ctx, job.id, ctx.cause);
  const reason =
    refusal === null
      ? 'other live migrations kept the nodes busy for 15 minutes'
      : whyNotTo(ctx.world, to, refusal);
  const eventId = ctx.emit('liveMigrationNotStarted', { vm, host: to }, { data: { reason } });
  endJob(ctx, ctx.edit('jobs', job.id), 'failed', eventId);
};
