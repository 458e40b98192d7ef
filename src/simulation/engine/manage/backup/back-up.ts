/** Host-level backup: takes a snapshot of the volumes of a virtual machine, then copies its files (R-1120 to R-1122). */
import { savedAt } from '../../../domain/connect/note.ts';
import { can } from '../../../domain/versions/versions.ts';
import {
  type BackupWork,
  backupsOf,
  displacedBackups,
  KEPT_BACKUPS,
  nextBackupNumber,
  numberOfBackup,
} from '../../../domain/backup/backup.ts';
import { GUESTS } from '../../../domain/machines/guests.ts';
import { WITHOUT_WRITER } from '../../../domain/machines/integration.ts';
import { passThroughLuns } from '../../../domain/machines/virtual-disks.ts';
import type { CauseId, HostId, LunId, VmId } from '../../../domain/ids.ts';
import { SECOND, type SimMs } from '../../../domain/units.ts';
import { beginMove } from '../../cluster/groups/move.ts';
import { diskOf } from '../../cluster/resources/resource.ts';
import { versionOn } from '../../hardware/version.ts';
import { startSave } from '../../hyperv/saved-state.ts';
import { owningHostOf } from '../../hyperv/vm-files.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { resumeAfterMove } from '../moving/ending.ts';
import type { Machine } from '../moving/route.ts';
import { checkFilesReached } from '../../checks/checkpoint-checks.ts';
import { checkGroupTarget, checkSettled, checkOwnerAnswers } from '../../checks/cluster-checks.ts';
import {
  accept,
  checkInOrder,
  refuse,
  type CheckResult,
  type CommandRule,
  checkRange,
} from '../../checks/command-rule.ts';
import { stopAsRequested } from '../machines/stop.ts';
import { checkAtRest, checkReadable } from '../../checks/vm-at-rest.ts';
import { checkVmCommand } from '../../checks/vm-checks.ts';
import { completeStep } from '../../vmm/job.ts';
import {
  backupMB,
  updateCopy,
  forgetWork,
  giveUp,
  scheduleBackupPoll,
  markVolumes,
  newWork,
  startBackupCopy,
  updateBackupWork,
  whyHostFails,
  checkStoreReached,
} from './work.ts';
import { formatDuration } from '../../../../lib/format/format.ts';

/** Our assumption for preparing the writers and creating the shadow copy. */
export const SNAPSHOT_MS = 10 * SECOND;

/** Why a running guest cannot prepare its disks for a snapshot, as a clause; null if it can, or does not run. */
export const whyUnprepared = ({ phase, guest, integrationServices, integration }: Machine): string | null => {
  if (phase.kind !== 'running') return null;
  if (!integrationServices) return 'it has no integration components';
  if (WITHOUT_WRITER.includes(guest)) return `${GUESTS[guest].label} cannot take part in a snapshot`;
  return integration.backup ? null : 'its backup integration service is off';
};

/** Why a virtual machine must be saved for its snapshot; null if it keeps running, as all do from 2012 R2 (R-1622). */
export const whySaved = (world: ReadWorld, vm: Machine): string | null =>
  can(versionOn(world, owningHostOf(world, vm.id)!), 'backupByCheckpoint') ? null : whyUnprepared(vm);

export const sharedVolumesOf = (world: ReadWorld, { luns }: Machine): LunId[] =>
  luns.filter((lun) => {
    const { kind, cluster } = world.luns[lun];
    // From 2012 R2, a backup does not move the volume's coordinator (R-1367).
    return kind === 'csv' && !can(world.clusters[cluster!].os, 'blockRedirection');
  });

const groupOfVolume = (world: ReadWorld, lun: LunId) => world.resources[diskOf(world, lun)!].group;

/** The node that takes the snapshot must become the coordinator of the volume. */
const checkCanCoordinate = (world: ReadWorld, id: LunId, host: HostId): CheckResult => {
  const { name: lun, vms, mountedOn } = world.luns[id];
  const other = vms
    .map((vm) => world.vms[vm])
    .find(({ backupWork }) => backupWork && backupWork.host !== host);
  if (other && other.backupWork!.lun === null && other.backupWork!.stage !== 'starting')
    return refuse('volume-is-backed-up', 'vm', {
      lun,
      other: other.name,
      host: world.hosts[other.backupWork!.host].name,
    });
  const group = groupOfVolume(world, id);
  const refusal =
    checkSettled(world, group, 'vm') ??
    checkOwnerAnswers(world, group, 'vm') ??
    (mountedOn === host ? null : checkGroupTarget(world, group, host, lun));
  return refusal && { ...refusal, field: 'vm' };
};

export const checkBackup = (world: ReadWorld, id: VmId): CheckResult =>
  checkVmCommand(
    world,
    id,
    () => checkAtRest(world, id),
    () => checkReadable(world, id),
    () => checkFilesReached(world, id),
    () => {
      const { name, goingDown, id: host } = world.hosts[owningHostOf(world, id)!];
      if (goingDown !== null) return refuse('host-going-down', 'vm', { host: name });
      return checkInOrder(
        () => checkStoreReached(world, { host }),
        ...sharedVolumesOf(world, world.vms[id]).map((lun) => () => checkCanCoordinate(world, lun, host)),
      );
    },
  );

const beginSnapshot = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  updateBackupWork(ctx, id, { stage: 'snapshot', since: ctx.world.now });
  scheduleBackupPoll(ctx, id, cause);
};

export const backUpVm: CommandRule<'backUpVm'> = (ctx, { vm: id, keep }) => {
  const { world } = ctx;
  const refusal =
    checkBackup(world, id) ??
    (keep === undefined ? null : checkRange('keep', 'The number of backups to keep', keep, KEPT_BACKUPS));
  if (refusal) return refusal;
  const vm = world.vms[id];
  const [host, why] = [owningHostOf(world, id)!, whySaved(world, vm)];
  const steps = [
    ...(why ? ['Save the state of the virtual machine'] : []),
    'Take a snapshot of its volumes',
    `Copy its files to the backup server${passThroughLuns(vm).length > 0 ? ', without pass-through disks' : ''}`,
  ];
  const { cause, job } = accept(ctx, 'backUpVm', { vm: id, steps });
  ctx.edit('vms', id).backupWork = newWork(world, { job, host, stage: 'saving', resumes: why !== null });
  if (keep !== undefined) ctx.edit('vms', id).keepBackups = keep;
  for (const lun of sharedVolumesOf(world, vm))
    if (world.luns[lun].mountedOn !== host)
      beginMove(ctx, groupOfVolume(world, lun), world.hosts[host].node!, 'move', cause);
  if (why === null) beginSnapshot(ctx, id, cause);
  else {
    stopAsRequested(ctx, id, ctx.emit('backupSaves', { vm: id }, { data: { why }, cause }), startSave);
    scheduleBackupPoll(ctx, id, cause);
  }
  return { ok: true, value: { job } };
};

/** Starts the copy, and frees the virtual machine for other actions, although most of them end its backup. */
const beginReading = (ctx: Ctx, vm: Machine, { job, host, resumes }: BackupWork): void => {
  const data = { megabytes: Math.round(backupMB(ctx.world, vm)) };
  const eventId = ctx.emit('backupReading', { vm: vm.id, host }, { data });
  completeStep(ctx, job, eventId);
  updateBackupWork(ctx, vm.id, { stage: 'reading', since: ctx.world.now, resumes: false });
  if (vm.job === job) ctx.edit('vms', vm.id).job = null;
  markVolumes(ctx, vm.luns, eventId);
  startBackupCopy(ctx, vm.id, eventId);
  if (resumes) resumeAfterMove(ctx, vm.id, eventId);
};

const whyBroken = (world: ReadWorld, vm: Machine, { host, stage, resumes }: BackupWork): string | null => {
  const failure = whyHostFails(world, vm, host);
  if (failure !== null) return failure;
  if (owningHostOf(world, vm.id) !== host) return `it left ${world.hosts[host].name}`;
  const isKept = vm.phase.kind === 'saved' || (stage === 'saving' && vm.phase.kind === 'saving');
  return !resumes || isKept ? null : 'it did not stay saved for the snapshot';
};

/** Adds a completed backup to the history, and removes those beyond the retention (R-1127). */
const addBackup = (ctx: Ctx, vm: Machine, at: SimMs, cause: CauseId): void => {
  const displaced = displacedBackups(vm, vm.keepBackups);
  for (const it of displaced) {
    const data = { number: numberOfBackup(it), age: formatDuration(ctx.world.now - it.at) };
    ctx.emit('backupExpired', { vm: vm.id }, { data, cause });
  }
  const kept = backupsOf(vm).filter((it) => !displaced.includes(it));
  const [number, note] = [nextBackupNumber(vm), savedAt(vm.note, at)];
  Object.assign(ctx.edit('vms', vm.id), {
    lastBackup: { at, ...(number > 1 && { number }), ...(note !== '' && { note }) },
    earlierBackups: kept.length > 0 ? kept : undefined,
  });
};

/** Advances a backup. A save in progress is never interrupted, not even by Cancel. */
export const continueBackup = (ctx: Ctx, vm: Machine, work: BackupWork): void => {
  const { world } = ctx;
  const { stage, job, since, flow } = work;
  if (stage === 'saving' && vm.phase.kind === 'saving') return scheduleBackupPoll(ctx, vm.id);
  if (world.jobs[job]?.state !== 'running') return giveUp(ctx, vm.id, null);
  const why = whyBroken(world, vm, work);
  if (why !== null) return giveUp(ctx, vm.id, why);
  if (stage === 'saving') {
    completeStep(ctx, job, ctx.cause);
    return beginSnapshot(ctx, vm.id, ctx.cause);
  }
  if (stage === 'snapshot')
    return world.now < since + SNAPSHOT_MS ? scheduleBackupPoll(ctx, vm.id) : beginReading(ctx, vm, work);
  if (flow !== null) return updateCopy(ctx, vm);
  const eventId = ctx.emit('backupCompleted', { vm: vm.id });
  for (const lun of passThroughLuns(vm)) ctx.emit('backupLacksDisk', { vm: vm.id, lun }, { cause: eventId });
  addBackup(ctx, vm, since, eventId);
  forgetWork(ctx, vm.id, eventId);
  completeStep(ctx, job, eventId);
};
