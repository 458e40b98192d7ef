/** Jobs as the console shows them: one per accepted action, with steps that advance on events. */
import { jobLabel, type JobKind } from '../../domain/actions/job-labels.ts';
import type { SimEventName } from '../../domain/events.ts';
import type { CauseId, HostId, Ids, JobId, VmId } from '../../domain/ids.ts';
import type { Job } from '../../domain/records/management.ts';
import { vmsOf } from '../cluster/resources/resource.ts';
import type { Ctx, ReadWorld, Rule } from '../kernel/context.ts';
import { noteEnded } from '../kernel/ended.ts';
import { triggeringEvent } from '../kernel/triggering-event.ts';
import { timingOf } from '../kernel/timing.ts';
import type { World } from '../kernel/world.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { newJob, newStep } from '../records/management.ts';

/**
 * The steps of event-driven jobs, and the events that end each step. Any other job is driven by its own rules, with
 * `completeStep` and `endJob`.
 */
const STEPS: Partial<Record<JobKind, readonly { name: string; endedBy: readonly SimEventName[] }[]>> = {
  quickMigrate: [
    { name: 'Save the state of the virtual machine', endedBy: ['vmSaved'] },
    { name: 'Move its storage to the target', endedBy: ['vmRestoring'] },
    { name: 'Restore the virtual machine on the target', endedBy: ['migrationCompleted'] },
    { name: 'Refresh the virtual machine', endedBy: [] },
  ],
  liveMigrate: [
    { name: 'Wait for other live migrations on both nodes', endedBy: ['liveMigrationStarted'] },
    { name: 'Reserve memory on the target', endedBy: ['liveShellReady'] },
    { name: 'Copy memory while the virtual machine is running', endedBy: ['livePaused'] },
    { name: 'Pause, move the storage, resume on the target', endedBy: ['liveMigrationCompleted'] },
    { name: 'Refresh the virtual machine', endedBy: [] },
  ],
  startVm: [{ name: 'Start or restore the virtual machine', endedBy: ['vmStarted', 'vmRestored'] }],
  shutDownVm: [{ name: 'Shut down the guest', endedBy: ['vmShutDown'] }],
  turnOffVm: [{ name: 'Turn off', endedBy: ['vmTurnedOff', 'vmStaysOff'] }],
  saveVm: [{ name: 'Save the state of the virtual machine', endedBy: ['vmSaved'] }],
  pauseVm: [{ name: 'Pause', endedBy: ['vmPaused'] }],
  resumeVm: [{ name: 'Resume', endedBy: ['vmResumed'] }],
  discardSavedState: [{ name: 'Discard the saved state', endedBy: ['vmStateDiscarded'] }],
  createCheckpoint: [{ name: 'Save disks and memory', endedBy: ['checkpointTaken'] }],
  restoreCheckpoint: [{ name: 'Restore the checkpoint', endedBy: ['checkpointRestored'] }],
  deleteCheckpoint: [{ name: 'Remove the checkpoint', endedBy: ['checkpointDeleted'] }],
  addDisk: [
    { name: 'Create the disk file', endedBy: ['diskCreated'] },
    { name: 'Attach the disk to the virtual machine', endedBy: ['diskAttached'] },
    { name: 'Refresh the virtual machine', endedBy: [] },
  ],
  removeDisk: [
    { name: 'Detach the disk and delete its file', endedBy: ['diskRemoved'] },
    { name: 'Refresh the virtual machine', endedBy: [] },
  ],
  convertDisk: [
    { name: 'Copy the disk into a new file', endedBy: ['diskConverted'] },
    { name: 'Refresh the virtual machine', endedBy: [] },
  ],
  expandDisk: [
    { name: 'Expand the disk file', endedBy: ['diskExpanded'] },
    { name: 'Refresh the virtual machine', endedBy: [] },
  ],
  resetVm: [{ name: 'Reset', endedBy: ['vmReset'] }],
  pauseNode: [{ name: 'Pause the node', endedBy: ['nodePaused'] }],
  resumeNode: [{ name: 'Resume the node', endedBy: ['nodeResumed'] }],
  stopClusterService: [
    { name: 'Move services and applications, then stop the service', endedBy: ['serviceLeft'] },
  ],
  startClusterService: [{ name: 'Start the service', endedBy: ['serviceStarted'] }],
  addNode: [{ name: 'Configure the cluster service and join the cluster', endedBy: ['nodeAdded'] }],
  evictNode: [{ name: 'Move services and applications, then evict the node', endedBy: ['nodeEvicted'] }],
  clearNode: [{ name: 'Clear the cluster configuration', endedBy: ['nodeCleared'] }],
  // The steps before this one depend on the machines that run on the host.
  startMaintenanceMode: [{ name: 'Put the host into maintenance mode', endedBy: ['maintenanceModeStarted'] }],
  evacuateNode: [{ name: 'Check that no virtual machines remain', endedBy: ['nodeEvacuated'] }],
  stopMaintenanceMode: [
    { name: 'Allow virtual machines on the host again', endedBy: ['maintenanceModeStopped'] },
  ],
  shutDownHost: [{ name: 'Stop virtual machines, then power off', endedBy: ['hostShutDown'] }],
  restartHost: [
    { name: 'Stop virtual machines', endedBy: ['hostShutDown'] },
    { name: 'Boot', endedBy: ['hostStarted'] },
  ],
  startHost: [{ name: 'Boot', endedBy: ['hostStarted'] }],
  upgradeHost: [
    { name: 'Start Setup', endedBy: ['hostShutDown'] },
    { name: 'Install the next version, and boot', endedBy: ['hostStarted'] },
  ],
  moveGroup: [
    { name: 'Take offline, change the owner node, bring online', endedBy: ['groupOnline', 'groupOffline'] },
  ],
  offlineGroup: [{ name: 'Take its resources offline', endedBy: ['groupOffline', 'groupStaysOffline'] }],
  onlineGroup: [{ name: 'Bring its resources online', endedBy: ['groupOnline'] }],
  configureMemory: [{ name: 'Save the settings', endedBy: ['memoryConfigured'] }],
  configureGroup: [{ name: 'Save the settings', endedBy: ['groupConfigured'] }],
  configureResource: [{ name: 'Save the settings', endedBy: ['resourceConfigured'] }],
  changeQuorum: [{ name: 'Save the new configuration', endedBy: ['quorumChanged'] }],
  bringWitnessOnline: [{ name: 'Bring the witness online', endedBy: ['witnessClaimed', 'witnessReady'] }],
  forceQuorum: [{ name: 'Form the cluster without a majority', endedBy: ['clusterForced'] }],
  createGuestCluster: [
    { name: 'Form the cluster inside the guests', endedBy: ['guestClusterCreated'] },
    { name: 'Start the application on the first node', endedBy: ['applicationOnline'] },
  ],
  failOverApplication: [
    { name: 'Stop the application on one node, start it on the other', endedBy: ['applicationOnline'] },
  ],
};

/** The events that fail a job. Migrations have their own. */
const FAILED_BY: readonly SimEventName[] = [
  'vmDied',
  'vmWorkerCrashed',
  'vmVolumeLost',
  'vmTerminated',
  'migrationFailed',
  'groupFailed',
  'groupIncomplete',
  'groupStranded',
  'groupNotStarted',
  'groupKeptOffline',
  'vmStateKept',
  'clusterDown',
];

/** Further events that fail a job on a whole group, on a host, or on its cluster service. */
const GROUP_FAILED_BY: readonly SimEventName[] = ['groupTakenOver'];
const HOST_FAILED_BY: readonly SimEventName[] = [
  'nodeNotAdded',
  'hostPowerLost',
  'hostStopError',
  'hostForcedOff',
];
/**
 * A start fails if the host shuts down first, or if a dependency fails in a group that the cluster has already given up
 * on.
 */
const START_FAILED_BY: readonly SimEventName[] = ['vmTurnedOff', 'vmShutDown', 'resourceStaysFailed'];
const WITNESS_FAILED_BY: readonly SimEventName[] = ['resourceFailed'];
const GUEST_FAILED_BY: readonly SimEventName[] = [
  'applicationFailsOver',
  'applicationOffline',
  'applicationHeld',
  'guestDiskFailed',
  'applicationGivenUp',
  'guestClusterDown',
  'guestClusterGone',
];
const SERVICE_FAILED_BY: readonly SimEventName[] = ['serviceKilled', 'serviceStopped', 'nodeNotEvicted'];

/** The service was stopped before it had formed the cluster, or no domain controller responded. */
const FORCE_FAILED_BY: readonly SimEventName[] = ['serviceLeft', 'serviceStartFailed'];

/** These events fail the job of an unclustered machine, whose start is not retried. */
const UNCLUSTERED_FAILED_BY: readonly SimEventName[] = [
  'vmStartFailed',
  'vmTooMany',
  'vmIsoMissing',
  'vmNeedsClusterService',
  'vmStateNotReserved',
  'vmRestoreFailed',
  'vmStateUnreadable',
  'vmStateUnfit',
];

/** The objects that a job acts on, and its target host. */
export type JobSubject = Pick<Ids, 'vm' | 'group' | 'guestCluster' | 'host' | 'cluster' | 'lun'> & {
  target?: HostId;
  /** The name of an object that has no id. */
  subject?: string;
  /** The steps of a job that is driven by its own rules; default: one, named like the job. */
  steps?: readonly string[];
};

export const openJob = (ctx: Ctx, kind: JobKind, on: JobSubject, cause: CauseId): JobId => {
  if (on.vm) stopWaiting(ctx, on.vm, cause);
  const id: JobId = `job:${ctx.newNumber('job')}`;
  const { now } = ctx.world;
  const names = STEPS[kind]?.map(({ name }) => name) ?? on.steps ?? [jobLabel(kind)];
  const steps = names.map((name, i) =>
    i === 0 ? newStep({ name, state: 'running', since: now }) : newStep({ name }),
  );
  ctx.add(
    'jobs',
    newJob({
      id,
      kind,
      vm: on.vm,
      group: on.group,
      guestCluster: on.guestCluster,
      host: on.host,
      cluster: on.cluster,
      lun: on.lun,
      subject: on.subject,
      target: on.target,
      startedAt: now,
      steps,
      because: cause,
    }),
  );
  if (on.vm) ctx.edit('vms', on.vm).job = id;
  if (on.group) ctx.edit('groups', on.group).job = id;
  if (on.guestCluster) ctx.edit('guestClusters', on.guestCluster).job = id;
  if (on.host) ctx.edit('hosts', on.host).jobs.push(id);
  return id;
};

/** Fails a live migration that is still queued, because a new action on the machine replaces it. */
const stopWaiting = (ctx: Ctx, vm: VmId, cause: CauseId): void => {
  const { job } = ctx.world.vms[vm];
  if (job === null) return;
  const { kind, migration, target } = ctx.world.jobs[job];
  if (kind !== 'liveMigrate' || migration !== null) return;
  const data = { reason: 'another action was started on the virtual machine' };
  const eventId = ctx.emit('liveMigrationNotStarted', { vm, host: target! }, { data, cause });
  endJob(ctx, ctx.edit('jobs', job), 'failed', eventId);
};

/** Rule: passes an event to the jobs of its VM, group or host. */
export const updateJobs: Rule = (ctx, ids) => {
  for (const job of jobsOn(ctx, ids))
    if (job !== null) advanceJob(ctx, job, triggeringEvent(ctx).kind, ctx.cause);
};

const jobsOn = ({ world }: Ctx, { vm, group, host, guestCluster }: Ids): readonly (JobId | null)[] => {
  if (vm !== undefined) {
    const { job, group: own } = world.vms[vm];
    const of = group ?? own;
    const ofGroup = of === null ? null : world.groups[of].job;
    return guestCluster === undefined
      ? [job, ofGroup]
      : [job, ofGroup, world.guestClusters[guestCluster].job];
  }
  if (group !== undefined)
    return [...vmsOf(world, group).map((id) => world.vms[id].job), world.groups[group].job];
  if (guestCluster !== undefined) return [world.guestClusters[guestCluster].job];
  // A host's jobs get only the events that name no VM or group.
  return host === undefined ? [] : world.hosts[host].jobs;
};

/** Rule: the cluster is down, so the jobs on its groups and their machines fail. */
export const jobsStop: Rule<'cluster'> = (ctx, ids) => {
  for (const group of ctx.world.clusters[ids.cluster].groups) {
    for (const job of jobsOn(ctx, { group }))
      if (job !== null) advanceJob(ctx, job, 'clusterDown', ctx.cause);
  }
};

/** Advances or fails a job according to an event. Actions that complete immediately call it directly. */
export const advanceJob = (ctx: Ctx, id: JobId, eventName: SimEventName, cause: CauseId): void => {
  const job = ctx.world.jobs[id];
  const steps = STEPS[job.kind];
  if (job.state !== 'running' || steps === undefined) return;
  // A migration job fails only on the migration's own failure event, which covers whatever happens to its VM.
  const failed =
    job.kind === 'liveMigrate'
      ? eventName === 'liveMigrationFailed'
      : job.kind === 'quickMigrate'
        ? eventName === 'migrationFailed'
        : failsJob(job, eventName) ||
          (isUnclustered(ctx, job) && UNCLUSTERED_FAILED_BY.includes(eventName)) ||
          isElsewhere(ctx, job, eventName);
  if (failed) return endJob(ctx, ctx.edit('jobs', id), 'failed', cause);
  const at = runningStep(job);
  if (at >= 0 && steps[at]?.endedBy.includes(eventName)) endStep(ctx, ctx.edit('jobs', id), at, cause);
};

type AsRead = ReadWorld['jobs'][string];

const runningStep = ({ steps }: AsRead): number => {
  for (let at = 0; at < steps.length; at += 1) if (steps[at].state === 'running') return at;
  return -1;
};

const failsJob = ({ kind, group, guestCluster, host }: AsRead, eventName: SimEventName): boolean =>
  FAILED_BY.includes(eventName) ||
  (kind === 'startVm' && START_FAILED_BY.includes(eventName)) ||
  (kind === 'createCheckpoint' && eventName === 'checkpointFailed') ||
  (kind === 'addDisk' && eventName === 'diskNotAdded') ||
  ((kind === 'convertDisk' || kind === 'expandDisk') && eventName === 'diskWorkInterrupted') ||
  (guestCluster !== null && GUEST_FAILED_BY.includes(eventName)) ||
  (group !== null && GROUP_FAILED_BY.includes(eventName)) ||
  (host !== null && HOST_FAILED_BY.includes(eventName)) ||
  // The host shut down before it was empty, which stopped the remaining machines.
  (eventName === 'hostShutDown' && (kind === 'evacuateNode' || kind === 'startMaintenanceMode')) ||
  (kind === 'forceQuorum' &&
    (FORCE_FAILED_BY.includes(eventName) || SERVICE_FAILED_BY.includes(eventName))) ||
  (kind === 'bringWitnessOnline' && WITNESS_FAILED_BY.includes(eventName)) ||
  ((kind === 'stopClusterService' || kind === 'evictNode') && SERVICE_FAILED_BY.includes(eventName));

/** Whether a group's move has ended on another node than its target. */
const isElsewhere = (ctx: Ctx, { kind, group, target }: AsRead, eventName: SimEventName): boolean => {
  if (kind !== 'moveGroup' || group === null || !STEPS.moveGroup![0].endedBy.includes(eventName))
    return false;
  const { owner } = ctx.world.groups[group];
  return owner !== null && ctx.world.nodes[owner].host !== target;
};

const isUnclustered = (ctx: Ctx, { vm }: AsRead): boolean => vm !== null && ctx.world.vms[vm].group === null;

const endStep = (ctx: Ctx, job: Job, at: number, cause: CauseId): void => {
  const { now } = ctx.world;
  job.steps[at].state = 'completed';
  job.steps[at].endedAt = now;
  const next = job.steps[at + 1];
  if (next === undefined) return endJob(ctx, job, 'completed', cause);
  next.state = 'running';
  next.since = now;
  if (STEPS[job.kind]?.[at + 1].endedBy.length === 0)
    ctx.after(
      timingOf(ctx.world).jobRefresh,
      'vmm.jobRefreshed',
      { job: job.id },
      { class: PRIORITY.bookkeeping, cause },
    );
};

/** Completes the running step of a job, and starts the next one. After the last step, the job is completed. */
export const completeStep = (ctx: Ctx, id: JobId, cause: CauseId): void => {
  const job = ctx.edit('jobs', id);
  if (job.state === 'running') endStep(ctx, job, runningStep(job), cause);
};

/** Rule: the console has refreshed its record of the VM. */
export const jobRefreshed: Rule<'job'> = (ctx, ids) => {
  if (!ctx.world.jobs[ids.job]) return;
  const job = ctx.edit('jobs', ids.job);
  if (job.state === 'running') endStep(ctx, job, job.steps.length - 1, ctx.cause);
};

const EVENT_NAMES = { completed: 'jobCompleted', failed: 'jobFailed', canceled: 'jobCanceled' } as const;

export const endJob = (ctx: Ctx, job: Job, state: keyof typeof EVENT_NAMES, cause: CauseId): void => {
  job.state = state;
  job.endedAt = ctx.world.now;
  job.error = state === 'failed' ? cause : null;
  for (const step of job.steps) {
    if (step.state !== 'running') continue;
    step.state = state === 'canceled' ? 'canceled' : 'failed';
    step.endedAt = ctx.world.now;
  }
  if (job.vm && ctx.world.vms[job.vm].job === job.id) ctx.edit('vms', job.vm).job = null;
  if (job.group && ctx.world.groups[job.group].job === job.id) ctx.edit('groups', job.group).job = null;
  if (job.guestCluster) ctx.edit('guestClusters', job.guestCluster).job = null;
  if (job.host) {
    const host = ctx.edit('hosts', job.host);
    host.jobs = host.jobs.filter((other) => other !== job.id);
  }
  ctx.emit(
    EVENT_NAMES[state],
    { job: job.id, vm: job.vm ?? undefined },
    { data: { what: jobLabel(job.kind) }, cause },
  );
  noteEnded(ctx, 'jobs', (ctx.world as World).endedJobs, job.id);
};
