/** When a backup that is copying must check its virtual machine. */
import type { World } from '../../kernel/world.ts';

/** On a shared volume, a virtual machine can change its host without any change to the LUN. */
export const backups = {
  rule: 'vmm.movesFollow',
  class: 8,
  when: ({ luns, flows }: World) =>
    Object.values(flows).some(({ kind, lun }) => kind === 'backup' && luns[lun].kind !== 'plain'),
} as const;
