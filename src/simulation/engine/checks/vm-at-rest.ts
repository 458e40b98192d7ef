/** What must hold before the cluster resources of a virtual machine can be added or removed. */
import { jobLabel } from '../../domain/actions/job-labels.ts';
import type { JobId, VmId } from '../../domain/ids.ts';
import { isCorrupt } from '../cluster/resources/configuration.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';
import { checkDecided, checkSettled, checkOwnerAnswers } from './cluster-checks.ts';
import { refuse, type CheckResult } from './command-rule.ts';

/** Returns the job that is working on a virtual machine or its group, or the host evacuation that lists it. */
export const jobOn = (world: ReadWorld, id: VmId): JobId | undefined => {
  const { job, group, backupWork } = world.vms[id];
  const emptied = allOf(world.hosts).find(({ evacuation }) =>
    evacuation?.machines.some(({ vm }) => vm === id),
  );
  return job ?? backupWork?.job ?? (group && world.groups[group].job) ?? emptied?.evacuation!.job;
};

export const checkAtRest = (world: ReadWorld, id: VmId): CheckResult => {
  const { name, group } = world.vms[id];
  const job = jobOn(world, id);
  if (job)
    return refuse('operation-pending', 'vm', {
      group: name,
      state: `part of the job "${jobLabel(world.jobs[job].kind)}"`,
    });
  if (group === null) return null;
  return (
    checkSettled(world, group, 'vm') ??
    checkOwnerAnswers(world, group, 'vm') ??
    checkDecided(world, world.groups[group].cluster, 'vm')
  );
};

export const checkReadable = (world: ReadWorld, id: VmId): CheckResult =>
  isCorrupt(world, 'vmConfigCorrupt', id)
    ? refuse('vm-configuration-corrupt', 'vm', { vm: world.vms[id].name })
    : null;
