import { expect } from 'vitest';
import { HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { always, checkClaims, here, on, shown, stated } from './testing/claims.ts';
import type { Change } from './testing/datacenters.ts';
import type { Learner } from './testing/learner.ts';
import { timesOf } from './testing/logs.ts';

const VM = 'VM-SQL01';
const checkpoint = (action: 'deleteCheckpoint' | 'restoreCheckpoint') =>
  ({ do: action, vm: VM, checkpoint: 'Before the update' }) as const;

const roomy: Change = ({ arrays }) => {
  for (const lun of arrays![0].luns.slice(1)) lun.sizeMB = 1_048_576;
};

/** The size of the file that takes the writes since the checkpoint. */
const newFileGB = async (learner: Learner) =>
  Number(
    await learner.type(
      `(Get-VMHardDiskDrive ${VM} -ComputerName HVNODE02 | Get-VHD -ComputerName HVNODE02).FileSize / 1GB`,
    ),
  );

checkClaims('checkpoints', [
  shown(
    'Everything written since the checkpoint goes to a new file.',
    'Five hours later, the volume is full.',
  ),
  here(
    [
      'The disk of VM-SQL01 has a fixed size, and its volume had 100 GB free.',
      'Since the checkpoint Before the update, VM-SQL01 has written 100 GB to a new file.',
    ],
    async (begin) => expect(await newFileGB(begin())).toBeCloseTo(100, 0),
  ),
  always(
    [
      'A checkpoint, formerly called a snapshot, freezes the disk of a machine. All later writes go to a new file, which grows even if the disk is fixed.',
      'Event 16050 warns that a volume is nearly full, and 16060 reports the pause.',
    ],
    (begin) => {
      const sized: Change = ({ arrays }) => {
        for (const lun of arrays![0].luns.slice(1)) lun.sizeMB = 655_360;
      };
      const learner = begin(sized)
        .wait(2 * HOUR)
        .sees({ vm: VM, available: false });
      expect(timesOf(learner, 16_050)[0]).toBeLessThan(timesOf(learner, 16_060)[0]);
      begin((file) => (sized(file), (file.orders = [])))
        .wait(2 * HOUR)
        .sees({ all: true, downtime: '0s' });
    },
  ),
  stated(
    'reason',
    'A checkpoint is no backup: it is on the same volume, and needs the original disk.',
    'That file holds the work of three months, and the machine cannot start without it.',
  ),
  always(
    [
      'Removing a checkpoint keeps everything that was written since.',
      'The writes of three months are merged into the disk.',
    ],
    (begin) => {
      const learner = begin(roomy)
        .act(checkpoint('deleteCheckpoint'), { do: 'shutDownVm', vm: VM })
        .wait(HOUR);
      const merge = learner
        .sees({ fact: 'mergeCompleted' })
        .run.events.find(({ kind }) => kind === 'mergeStarted');
      expect(Object.values(merge!.data!).find((value) => typeof value === 'number')).toBeGreaterThan(100_000);
    },
  ),
  always(
    ['Restoring it throws all of that away.', 'That would throw away the work of three months.'],
    async (begin) =>
      expect(await newFileGB(begin(roomy).act(checkpoint('restoreCheckpoint')).wait(MINUTE))).toBeLessThan(1),
  ),
  on(['2012R2', '2025'], 'Since Windows Server 2012, the merge runs while the machine does.', (begin) =>
    begin(roomy)
      .act(checkpoint('deleteCheckpoint'))
      .wait(HOUR)
      .sees({ fact: 'mergeCompleted' }, { vm: VM, downtime: '0s' }),
  ),
  on(['2008', '2008R2'], 'In 2008 and 2008 R2, the space stays in use until the machine is off.', (begin) =>
    begin(roomy)
      .act(checkpoint('deleteCheckpoint'))
      .wait(HOUR)
      .sees({ fact: 'mergeStarted', count: 0 })
      .act({ do: 'shutDownVm', vm: VM })
      .wait(HOUR)
      .sees({ fact: 'mergeCompleted' }),
  ),
  stated('advice', 'Remove a checkpoint as soon as you know that the change worked.'),
]);
