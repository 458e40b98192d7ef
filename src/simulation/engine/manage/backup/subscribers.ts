/** The event subscription that makes running backups recheck their virtual machines. */
import { copyFlowsIn } from '../../kernel/flows.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';

/** Applies only to shared volumes, where a virtual machine can change hosts without any change to the LUN. */
export const backups = {
  rule: 'vmm.movesFollow',
  class: PRIORITY.action,
  when: (world: World) =>
    copyFlowsIn(world).some(({ kind, lun }) => kind === 'backup' && world.luns[lun].kind !== 'plain'),
} as const;
