/** The rules that carry a backup or a restore on, and the actions that start them. */
import { isRestore } from '../../../domain/backup/backup.ts';
import type { Rule } from '../../kernel/context.ts';
import { backUpVm, followBackup } from './back-up.ts';
import { refillArray, followRestore, restoreVm } from './restore.ts';
import { update } from './work.ts';

/** Rule: something happened that the job may depend on. */
const goesOn: Rule = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm!];
  if (vm.backupWork !== null)
    (isRestore(vm.backupWork) ? followRestore : followBackup)(ctx, vm, vm.backupWork);
};

/** Rule: the last byte has arrived. */
const copied: Rule = (ctx, ids) => {
  if (!ctx.world.vms[ids.vm!].backupWork?.flow) return;
  update(ctx, ids.vm!, { flow: null });
  goesOn(ctx, ids);
};

export const backupRules: Record<string, Rule> = {
  'backup.goesOn': goesOn,
  'backup.copied': copied,
  'backup.refillArray': refillArray,
};

export const backupOrders = { backUpVm, restoreVm };
