/** Cancels a job. As in VMM, only a job that can stop without leaving anything half done can be canceled. */
import { jobLabel } from '../../domain/actions/job-labels.ts';
import type { JobId } from '../../domain/ids.ts';
import type { Job } from '../../domain/records/management.ts';
import { diskNotAdded } from '../hyperv/added-disks.ts';
import { diskWorkFails } from '../hyperv/disk-work.ts';
import { canTurnBack, abandonLiveMigration } from '../hyperv/live-migration.ts';
import type { DeepReadonly, ReadWorld } from '../kernel/context.ts';
import { numberOf } from '../kernel/world.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { cancelUpdate } from '../manage/updates/run.ts';
import { giveUpCopy, isCopy } from '../manage/provisioning/copy.ts';
import { canCancelFailover, cancelFailover } from '../manage/sites/actions.ts';
import { endJob } from '../vmm/job.ts';
import { cancelVmotion } from '../manage/vmware/vmotion.ts';
import { releaseHosts } from '../manage/clusters/create-cluster.ts';
import { checkInOrder, refuse, type CheckResult, type CommandRule } from '../checks/command-rule.ts';
import { giveUpQueue } from '../manage/recovery/dispatch.ts';

const ROLLING: ReadonlySet<Job['kind']> = new Set(['updateCluster', 'upgradeCluster']);

/** A job that creates a virtual machine, or copies one to the library, can be undone until it ends. */
const copies = (world: ReadWorld, vm: Job['vm']): boolean => vm !== null && isCopy(world.vms[vm].fileWork);

/**
 * Whether a job can be canceled now. A live migration can while it is queued and until the machine pauses. An
 * evacuation finishes the moves in progress and leaves the other machines. A disk that is being converted or expanded
 * stays unchanged, and one that is being created is deleted.
 */
const canStop = (world: ReadWorld, { id, kind, vm, migration, queue }: DeepReadonly<Job>): boolean => {
  if (queue || copies(world, vm)) return true;
  if (kind === 'liveMigrate' || kind === 'vmotion')
    return migration === null || canTurnBack(world.migrations[migration]);
  if (ROLLING.has(kind)) return true;
  if (kind === 'failOverSite') return canCancelFailover(world, id);
  if (kind === 'backUpVm' || kind === 'restoreVm') return world.vms[vm!].backupWork!.stage !== 'starting';
  if (kind === 'moveVm' || kind === 'convertVm') return world.vms[vm!].move!.stage !== 'restoring';
  if (kind === 'convertDisk' || kind === 'expandDisk' || kind === 'addDisk')
    return world.vms[vm!].fileWork !== null;
  // A cluster does not exist before the end of its job.
  if (kind === 'createCluster') return true;
  return kind === 'evacuateNode' || kind === 'startMaintenanceMode';
};

const checkStillRunning = (world: ReadWorld, id: JobId): CheckResult => {
  const { state } = world.jobs[id];
  return state === 'running' ? null : refuse('job-has-ended', 'job', { job: numberOf(id), state });
};

const checkStoppable = (world: ReadWorld, id: JobId): CheckResult => {
  const job = world.jobs[id];
  if (canStop(world, job)) return null;
  return refuse('job-not-stoppable', 'job', { job: numberOf(id), what: jobLabel(job.kind) });
};

export const cancelJob: CommandRule<'cancelJob'> = (ctx, { job: id }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => (Object.hasOwn(world.jobs, id) ? null : refuse('unknown-job', 'job', { job: numberOf(id) })),
    () => checkStillRunning(world, id),
    () => checkStoppable(world, id),
  );
  if (refusal) return refusal;
  const { vm, host, kind } = world.jobs[id];
  const data = { command: 'Cancel job', subject: `${numberOf(id)} (${jobLabel(kind)})` };
  const cause = ctx.emit('ordered', { job: id, vm: vm ?? undefined, host: host ?? undefined }, { data });
  endJob(ctx, ctx.edit('jobs', id), 'canceled', cause);
  if (world.jobs[id].queue) giveUpQueue(ctx, id, cause);
  if (kind === 'liveMigrate') abandonLiveMigration(ctx, vm!, cause);
  if (kind === 'vmotion') cancelVmotion(ctx, vm!, cause);
  if (ROLLING.has(kind)) cancelUpdate(ctx, world.jobs[id].cluster!, cause);
  if (kind === 'backUpVm' || kind === 'restoreVm')
    ctx.after(0, 'backup.goesOn', { vm: vm! }, { class: PRIORITY.action, cause });
  if (kind === 'moveVm' || kind === 'convertVm')
    ctx.after(0, 'vmm.moveGoesOn', { vm: vm! }, { class: PRIORITY.action, cause });
  if (kind === 'failOverSite') cancelFailover(ctx, id, cause);
  if (kind === 'createCluster') releaseHosts(ctx, id);
  if (kind === 'convertDisk' || kind === 'expandDisk') diskWorkFails(ctx, vm!, cause);
  if (kind === 'addDisk') diskNotAdded(ctx, vm!, 'the job was canceled', cause);
  if (copies(world, vm)) giveUpCopy(ctx, vm!, { why: 'the job was canceled', because: cause });
  return { ok: true, value: { at: world.now } };
};
