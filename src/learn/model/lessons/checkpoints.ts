/** The lesson about a checkpoint that was forgotten. */
import { HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import type { Lesson } from '../lesson.ts';

const VM = 'VM-SQL01';

export const checkpoints: Lesson = {
  opensAt: 5 * HOUR + 10 * MINUTE,
  think: {
    question:
      'This morning, a colleague took a checkpoint of VM-SQL01, to be able to undo an update. The disk of VM-SQL01 has a fixed size, and its volume had 100 GB free. Five hours later, the volume is full. Why?',
    answers: [
      'The checkpoint is a copy of the whole disk.',
      'Everything written since the checkpoint goes to a new file.',
      'The checkpoint cannot be the reason, because a fixed disk does not grow.',
    ],
    right: 1,
    shownIn: 1,
  },
  steps: [
    {
      task: 'Find what fills the volume. Open the tab *Storage* of VM-SQL01.',
      startsAt: { view: 'virtual-machines', object: VM },
      command: 'Get-VMSnapshot VM-SQL01 -ComputerName HVNODE02',
      inManager:
        'Roles, right-click the virtual machine, Manage. That opens Hyper-V Manager, which lists the checkpoints.',
      solution: [],
      until: [{ fact: 'mergeCompleted', count: 0 }],
      events: [['vmPausedCritical', VM]],
      seenAt: { view: 'virtual-machines', object: VM, tab: 'storage' },
      watch: 'Look for the checkpoint.',
      result:
        'Since the checkpoint *Before the update*, VM-SQL01 has written 100 GB to a new file. When Volume1 was full, Hyper-V paused VM-SQL01.',
    },
    {
      task: `Make room first.

- Right-click *Volume1* in the list, and choose *Extend*.
- Enter *1024* GB, and confirm.

In real life, you extend the LUN with the tools of the array, and then its partition in Windows.`,
      startsAt: { view: 'storage', object: 'Volume1' },
      command: null,
      solution: [{ do: 'extendLun', lun: 'Volume1', sizeMB: 1_048_576 }],
      until: [{ vm: VM, available: false }],
      events: [['lunExtended', 'Volume1']],
      seenAt: { view: 'virtual-machines', object: VM },
      watch: 'Watch the free space.',
      result: 'Volume1 has room again, but VM-SQL01 is still paused.',
    },
    {
      task: 'Right-click *VM-SQL01* in the list, and choose *Resume*.',
      startsAt: { view: 'virtual-machines', object: VM },
      command: 'Resume-VM VM-SQL01 -ComputerName HVNODE02',
      inManager: 'Roles, right-click the virtual machine, Manage. Then choose Resume in Hyper-V Manager.',
      solution: [{ do: 'resumeVm', vm: VM }],
      until: [{ vm: VM, available: true, lostMemory: 0 }],
      seenAt: { view: 'virtual-machines', object: VM, tab: 'storage' },
      watch: 'Watch the status of VM-SQL01.',
      result:
        'VM-SQL01 continues where it was, after {outage of VM-SQL01}. But the checkpoint of VM-SQL01 is growing again.',
    },
    {
      task: `Remove the cause.

- Right-click *VM-SQL01* in the list, and choose *Checkpoints*, then *Remove checkpoint*.
- Confirm.`,
      startsAt: { view: 'virtual-machines', object: VM, tab: 'storage' },
      command: 'Get-VMSnapshot VM-SQL01 -ComputerName HVNODE02 | Remove-VMSnapshot',
      inManager: 'Not there. In Hyper-V Manager: right-click the checkpoint, Delete Checkpoint.',
      solution: [{ do: 'deleteCheckpoint', vm: VM, checkpoint: 'Before the update' }],
      until: [{ vm: VM, available: true, lostMemory: 0 }],
      events: [['mergeCompleted', VM]],
      seenAt: { view: 'virtual-machines', object: VM, tab: 'storage' },
      watch: 'Hyper-V *merges* the new file into the disk, while VM-SQL01 keeps running.',
      result: 'The merge took {took}, and the space is free again. VM-SQL01 kept running, with all its data.',
    },
  ],
  why: `A *checkpoint*, formerly called a snapshot, freezes the disk of a machine. All later writes go to a new file, which grows even if the disk is fixed. A checkpoint is no backup: it is on the same volume, and needs the original disk.

Removing a checkpoint keeps everything that was written since. Restoring it throws all of that away.

Since Windows Server 2012, the merge runs while the machine does. In 2008 and 2008 R2, the space stays in use until the machine is off.

Remove a checkpoint as soon as you know that the change worked. Event 16050 warns that a volume is nearly full, and 16060 reports the pause.`,
  check: {
    question:
      'A checkpoint is three months old, and its file fills the volume. How do you free the space without losing data?',
    answers: [
      { text: 'Remove the checkpoint', feedback: 'The writes of three months are merged into the disk.' },
      { text: 'Restore the checkpoint', feedback: 'That would throw away the work of three months.' },
      {
        text: 'Delete the large file in Explorer',
        feedback: 'That file holds the work of three months, and the machine cannot start without it.',
      },
    ],
  },
};
