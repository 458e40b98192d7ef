/** Maintenance mode of a Cluster Shared Volume, which gives Chkdsk exclusive access. */
import type { CauseId, GroupId, JobId, LunId } from '../../../domain/ids.ts';
import { SECOND } from '../../../domain/units.ts';
import { FILE_WORK, isActive } from '../../../domain/machines/vm-status.ts';
import { diskOf } from '../../cluster/resources/resource.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { completeStep, endJob } from '../../vmm/job.ts';
import { checkClusterIsUp, checkGroupCommand } from '../../checks/cluster-checks.ts';
import { stayOffline } from '../clusters/groups.ts';
import { checkKnownLun } from '../../checks/lun-checks.ts';
import {
  accept,
  checkInOrder,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';

/** The groups whose virtual machines run from the volume, or are about to. */
const groupsOn = (world: ReadWorld, id: LunId): GroupId[] => {
  const vms = world.luns[id].vms.map((vm) => world.vms[vm]);
  const using = vms.filter(
    ({ phase, resource }) => resource !== null && (isActive(phase) || world.resources[resource].wanted),
  );
  return [...new Set(using.map(({ group }) => group!))];
};

const checkFilesAtRest = (world: ReadWorld, id: LunId): CheckResult => {
  const { vms, incoming } = world.luns[id];
  const busy = [...vms, ...incoming]
    .map((vm) => world.vms[vm])
    .find(({ fileWork, move }) => fileWork ?? move);
  const state = busy?.fileWork ? FILE_WORK[busy.fileWork.kind] : 'moving with its files';
  return busy ? refuse('operation-pending', 'lun', { group: busy.name, state }) : null;
};

const checkStart = (world: ReadWorld, id: LunId): CheckResult => {
  const { name: lun, kind, cluster, maintenance, mountedOn } = world.luns[id];
  if (kind !== 'csv' || cluster === null) return refuse('not-a-shared-volume', 'lun', { lun });
  if (maintenance !== null) return refuse('volume-in-maintenance', 'lun', { lun });
  const groups = [world.resources[diskOf(world, id)!].group, ...groupsOn(world, id)];
  const refusal = checkInOrder(...groups.map((group) => () => checkGroupCommand(world, group)));
  if (refusal) return { ...refusal, field: 'lun' };
  return mountedOn === null ? refuse('volume-not-mounted', 'lun', { lun }) : checkFilesAtRest(world, id);
};

const setMaintenance = (ctx: Ctx, lun: LunId, isOn: boolean, cause: CauseId): CauseId => {
  ctx.edit('luns', lun).maintenance = isOn ? 'on' : null;
  const eventId = ctx.emit(isOn ? 'volumeMaintenanceStarted' : 'volumeMaintenanceEnded', { lun }, { cause });
  ctx.request('volumeAccess', { lun }, eventId);
  ctx.request('filesFollow', { lun }, eventId);
  return eventId;
};

const schedulePoll = (ctx: Ctx, lun: LunId, job: JobId, cause: CauseId): void =>
  ctx.after(SECOND, 'vmm.volumeEmpties', { lun, job }, { class: PRIORITY.bookkeeping, cause });

/**
 * Rule: checks every second whether the volume's virtual machines have stopped. The job fails if one runs that the
 * cluster is no longer taking offline.
 */
export const volumeEmpties: Rule<'lun' | 'job'> = (ctx, ids) => {
  const { world, cause } = ctx;
  const [lun, job] = [ids.lun, ids.job];
  const running = world.luns[lun].vms.map((vm) => world.vms[vm]).filter(({ phase }) => isActive(phase));
  if (running.length === 0) return completeStep(ctx, job, setMaintenance(ctx, lun, true, cause));
  const staying = running.find(
    ({ group }) => group === null || world.groups[group].work.kind !== 'goingOffline',
  );
  if (staying === undefined) return schedulePoll(ctx, lun, job, cause);
  ctx.edit('luns', lun).maintenance = null;
  const eventId = ctx.emit('volumeMaintenanceFailed', { lun }, { data: { machine: staying.name }, cause });
  endJob(ctx, ctx.edit('jobs', job), 'failed', eventId);
};

export const startVolumeMaintenance: CommandRule<'startVolumeMaintenance'> = (ctx, { lun }) => {
  const { world } = ctx;
  const refusal = checkKnownLun(world, lun) ?? checkStart(world, lun);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'startVolumeMaintenance', { lun });
  ctx.edit('luns', lun).maintenance = 'starting';
  const eventId = ctx.emit('volumeMaintenanceStarting', { lun }, { cause });
  for (const group of groupsOn(world, lun)) stayOffline(ctx, group, eventId);
  schedulePoll(ctx, lun, job, eventId);
  return { ok: true, value: { job } };
};

const checkStop = (world: ReadWorld, id: LunId): CheckResult => {
  const { name: lun, maintenance, cluster } = world.luns[id];
  if (maintenance === null) return refuse('volume-not-in-maintenance', 'lun', { lun });
  return maintenance === 'starting'
    ? refuse('operation-pending', 'lun', { group: lun, state: 'entering maintenance mode' })
    : checkClusterIsUp(world, cluster!, 'lun');
};

export const stopVolumeMaintenance: CommandRule<'stopVolumeMaintenance'> = (ctx, { lun }) => {
  const refusal = checkKnownLun(ctx.world, lun) ?? checkStop(ctx.world, lun);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'stopVolumeMaintenance', { lun });
  completeStep(ctx, job, setMaintenance(ctx, lun, false, cause));
  return { ok: true, value: { job } };
};
