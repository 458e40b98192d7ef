/** The actions that start a backup or a restore, and the rules that advance them. */
import { isRestore } from '../../../domain/backup/backup.ts';
import type { Rule, Rules, Ctx } from '../../kernel/context.ts';
import { backUpVm, continueBackup } from './back-up.ts';
import { refillArray, continueRestore, restoreVm } from './restore.ts';
import { updateBackupWork } from './work.ts';
import { copyFlowsIn } from '../../kernel/flows.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';

/** Rule: advances the job after any change that it may depend on. */
const continueJob: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  if (vm.backupWork !== null)
    (isRestore(vm.backupWork) ? continueRestore : continueBackup)(ctx, vm, vm.backupWork);
};

/** Rule: the last byte has arrived. */
const copied: Rule<'vm'> = (ctx, ids) => {
  if (!ctx.world.vms[ids.vm].backupWork?.flow) return;
  updateBackupWork(ctx, ids.vm, { flow: null });
  continueJob(ctx, ids);
};

/** Has the running backups and restores check their stores. */
export const checkBackupWork = (ctx: Ctx): void => {
  for (const { kind, vm } of copyFlowsIn(ctx.world as World))
    if (kind === 'backup') ctx.after(0, 'backup.goesOn', { vm }, { class: PRIORITY.action });
};

export const backupRules: Rules = {
  'backup.goesOn': continueJob,
  'backup.copied': copied,
  'backup.refillArray': refillArray,
};

export const backupActions = { backUpVm, restoreVm };
