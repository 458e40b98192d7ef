/** Determines whether an administrator intends a virtual machine to stay in its current state. */
import type { LunId } from '../../../domain/ids.ts';
import { stopOf } from '../../../domain/outages/freezes.ts';
import type { Job } from '../../../domain/records/management.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { chainOf, eventOf } from '../../kernel/history.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { hostAbsence } from '../../checks/absence.ts';
import { STOPS } from '../../checks/stops.ts';

type Machine = ReadWorld['vms'][string];
type PowerJob = Pick<Job, 'id' | 'kind' | 'startedAt' | 'because'>;

/** Cache for `latestIn`, keyed by the list of all jobs, which is replaced when a job is added or removed. */
const latestJobs = new WeakMap<object, Map<string, PowerJob>>();

/** Returns the latest start or stop job of each virtual machine and group. */
const latestIn = (world: ReadWorld): Map<string, PowerJob> => {
  const jobs = allOf(world.jobs);
  const known = latestJobs.get(jobs);
  if (known !== undefined) return known;
  const latest = new Map(jobs.flatMap((job) => (job.kind in STOPS ? [[job.vm ?? job.group!, job]] : [])));
  latestJobs.set(jobs, latest);
  return latest;
};

const lastPowerJob = (world: ReadWorld, { id, group }: Machine): PowerJob | undefined => {
  const latest = latestIn(world);
  const [own, whole] = [latest.get(id), group === null ? undefined : latest.get(group)];
  return (own?.because ?? 0) > (whole?.because ?? 0) ? own : whole;
};

/** The shared volume for whose maintenance a virtual machine was stopped, if that began its outage. */
export const maintainedVolume = (world: ReadWorld, { outage }: Machine): LunId | undefined =>
  outage?.planned
    ? chainOf(world.history, outage.because).find(({ kind }) => kind === 'volumeMaintenanceStarting')?.ids.lun
    : undefined;

export const wasShutDownInside = (world: ReadWorld, { phase }: Machine): boolean =>
  phase.kind === 'off' && eventOf(world.history, phase.because)?.kind === 'vmShutDownInside';

export const isOffSinceCancel = (world: ReadWorld, { phase }: Machine): boolean =>
  phase.kind === 'off' && eventOf(world.history, phase.because)?.kind === 'replicaFailoverChanged';

/** Whether the virtual machine failed while an administrator was saving it or shutting it down. */
export const failedWhileStopping = (world: ReadWorld, vm: Machine): boolean => {
  const { failedAt, stoppedAt } = world.outages.turns?.[vm.id] ?? {};
  const powerJob = failedAt === undefined || stoppedAt !== undefined ? undefined : lastPowerJob(world, vm);
  return powerJob !== undefined && STOPS[powerJob.kind]! && powerJob.startedAt >= vm.outage!.from;
};

/**
 * Whether the virtual machine died after this job completed. Something else must then have started it, such as a
 * failover to its replica.
 */
const diedAfter = (world: ReadWorld, { phase }: Machine, { id, because }: PowerJob): boolean =>
  phase.kind === 'off' &&
  world.jobs[id].state === 'completed' &&
  world.jobs[id].endedAt! <= phase.since &&
  phase.because > because &&
  eventOf(world.history, phase.because)?.kind === 'vmDied';

/** Whether the virtual machine lost its memory during planned downtime, and no administrator has stopped it since. */
export const diedInPlannedWork = (world: ReadWorld, { id, phase, outage }: Machine): boolean => {
  const { failedAt, stoppedAt } = world.outages.turns?.[id] ?? {};
  return (
    phase.kind === 'off' && outage?.memory === 'lost' && failedAt !== undefined && stoppedAt === undefined
  );
};

/**
 * Whether a virtual machine is off or saved on purpose. If maintenance or a host shutdown stopped it, that holds only
 * until the host is back in service.
 */
export const isStoppedOnPurpose = (world: ReadWorld, vm: Machine): boolean => {
  const [{ resource }, outage] = [vm, stopOf(vm)];
  if (vm.esx?.restart || (resource !== null && world.resources[resource].wanted)) return false;
  if (failedWhileStopping(world, vm)) return false;
  const powerJob = lastPowerJob(world, vm);
  if (powerJob !== undefined && powerJob.startedAt >= (outage?.from ?? 0))
    return STOPS[powerJob.kind]! && !diedAfter(world, vm, powerJob);
  if (outage === null) return true;
  if (!outage.planned) return false;
  const volume = maintainedVolume(world, vm);
  if (volume !== undefined) return vm.luns.includes(volume) && world.luns[volume].maintenance !== null;
  const chain = chainOf(world.history, outage.because);
  // The action of a rolling update names only the cluster, so take the host from the shutdown event.
  const actionIds = (chain.find(({ kind }) => kind === 'hostShuttingDown') ?? chain.at(0))?.ids;
  if (actionIds?.host === undefined || actionIds.vm !== undefined || actionIds.group !== undefined)
    return true;
  if (!Object.hasOwn(world.hosts, actionIds.host)) return false;
  const why = hostAbsence(world, actionIds.host);
  return world.hosts[actionIds.host].maintenance !== null || why === 'shutDown' || why === 'shuttingDown';
};
