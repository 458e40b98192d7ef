/** The steps that take a virtual machine back to one of its copies, for the plan and the list of copies (R-1960). */
import { isRestore } from '../../../domain/backup/backup.ts';
import type { RestorePoint } from '../../../domain/backup/disaster.ts';
import type { VmCopy } from '../../../domain/backup/copies.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import type { PlanAction, RecoveryStep } from '../../../domain/outages/recovery-plan.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { bestPointOf } from '../../manage/backup/points.ts';
import { cleanCopiesOf, copiesOf, isInReach } from '../../manage/copies.ts';
import { accepts } from '../offers/refusal.ts';
import { forcedFailoverOf } from '../../manage/sites/scope.ts';

type Machine = ReadWorld['vms'][string];

/** Returns the action that replaces the virtual machine's data with a backup, a checkpoint or its other copy. */
export const restoreOf = (
  { id: vm }: Machine,
  {
    at,
    backup,
    store,
    checkpoint,
    point = 0,
  }: (RestorePoint & Pick<VmCopy, 'checkpoint' | 'point'>) | VmCopy,
): PlanAction => {
  if (store) return { name: 'restoreVm', args: { vm, lun: null, newLunMB: null, store, pointAt: at } };
  if (backup !== undefined) return { name: 'restoreVm', args: { vm, lun: null, newLunMB: null, backup } };
  return checkpoint === undefined
    ? { name: 'failOverVm', args: { vm, point } }
    : { name: 'restoreCheckpoint', args: { vm, checkpoint } };
};

/** Returns the copy that a step restores, if it does and the copy exists now. */
export const copyRestoredBy = (world: ReadWorld, step: RecoveryStep): VmCopy | undefined => {
  if (step.name === 'restoreVm')
    return copiesOf(world, world.vms[step.args.vm], ['backup']).find(({ at, backup, store }) =>
      store ? store === step.args.store && at === step.args.pointAt : backup === step.args.backup,
    );
  if (step.name === 'restoreCheckpoint')
    return copiesOf(world, world.vms[step.args.vm], ['checkpoint']).find(
      (it) => it.checkpoint === step.args.checkpoint,
    );
  if (step.name !== 'failOverVm') return undefined;
  // The list leaves out the newest hourly point while it equals the latest.
  return copiesOf(world, world.vms[step.args.vm], ['formerPrimary', 'recoveryPoint']).findLast(
    ({ point }) => point !== undefined && point <= step.args.point,
  );
};

const cancelOfBackup = ({ backupWork: work }: Machine): PlanAction | null =>
  work && !isRestore(work) ? { name: 'cancelJob', args: { job: work.job } } : null;

/** Only the backup software can restore a machine of ESX. It stops the machine itself, and takes the best backup. */
const rebuildOf = (world: ReadWorld, vm: Machine, { kind, at }: VmCopy): PlanAction | null => {
  const args = { vms: [vm.id] };
  const isBest = vm.esx && kind === 'backup' && bestPointOf(world, vm)?.at === at;
  return isBest && accepts(world, 'restoreMachines', args) ? { name: 'restoreMachines', args } : null;
};

/** Returns the next step toward a copy, or null if there is none yet. Only a checkpoint restore stops the guest itself. */
export const stepTo = (world: ReadWorld, vm: Machine, copy: VmCopy): PlanAction | null => {
  if (copy.access === 'none' || copy.access === 'afterBackup') return null;
  if (copy.kind === 'arrayCopy')
    return { name: 'failOverSite', args: forcedFailoverOf(world, world.luns[vm.luns[0]].array) };
  const rebuild = rebuildOf(world, vm, copy);
  if (rebuild) return rebuild;
  const args = { vm: vm.id };
  const cancel = cancelOfBackup(vm);
  if (cancel) return cancel;
  if (copy.access === 'afterCancel')
    return { name: 'cancelFailover', args: { ...args, pause: copy.kind === 'recoveryPoint' } };
  return isActive(vm.phase) && copy.kind !== 'checkpoint' && accepts(world, 'turnOffVm', args)
    ? { name: 'turnOffVm', args }
    : restoreOf(vm, copy);
};

/** Returns the step that keeps a copy from expiring, if there is one. Such a step loses nothing. */
export const stepToKeep = (world: ReadWorld, vm: Machine, { kind, expiresAt }: VmCopy): PlanAction | null => {
  if (kind === 'backup' && expiresAt !== null) return cancelOfBackup(vm);
  const pause = { name: 'suspendVmReplication', args: { vm: vm.id } } as const;
  return kind === 'recoveryPoint' && accepts(world, pause.name, pause.args) ? pause : null;
};

export const stepToProtect = (world: ReadWorld, vm: Machine): PlanAction | null => {
  const best = cleanCopiesOf(world, vm).find(isInReach);
  return best ? stepToKeep(world, vm, best) : null;
};

/** Returns the next step toward the best clean copy. With `mayBeOlder`, copies that cannot be restored now are skipped. */
export const stepToCleanCopy = (world: ReadWorld, vm: Machine, mayBeOlder: boolean): PlanAction | null => {
  const copies = cleanCopiesOf(world, vm).filter(isInReach);
  const steps = copies.slice(0, mayBeOlder ? undefined : 1).flatMap((copy) => stepTo(world, vm, copy) ?? []);
  return steps.find(({ name, args }) => accepts(world, name, args)) ?? null;
};
