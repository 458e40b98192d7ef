/** The labels of the actions on a virtual machine, in menu order. */
import type { GlossaryTerm } from '../../../../simulation/domain/terms/glossary.ts';

type ActionLabels = { label: string; icon: string; danger?: true; word?: GlossaryTerm };

export const VM_ACTIONS = {
  startVm: { label: 'Start', icon: 'play' },
  shutDownVm: { label: 'Shut down', icon: 'power' },
  turnOffVm: { label: 'Turn off', icon: 'stop', danger: true },
  saveVm: { label: 'Save state', icon: 'saved' },
  pauseVm: { label: 'Pause', icon: 'pause' },
  resumeVm: { label: 'Resume', icon: 'play' },
  resetVm: { label: 'Reset', icon: 'refresh', danger: true, word: 'reset' },
  discardSavedState: { label: 'Discard saved state', icon: 'remove', danger: true },
  liveMigrate: { label: 'Live migrate', icon: 'migrate', word: 'liveMigration' },
  quickMigrate: { label: 'Migrate', icon: 'migrate', word: 'quickMigration' },
} as const satisfies Record<string, ActionLabels>;

export type VmActionName = keyof typeof VM_ACTIONS;

export const VM_ACTION_NAMES = Object.keys(VM_ACTIONS) as VmActionName[];
