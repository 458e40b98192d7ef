/** Actions on virtual machines that even later Windows versions refuse. */
import type { Change } from '../../../simulation/scenario/testing/small-file.ts';
import { refused, type RefusedActionCase } from './row.ts';

const on = (os: string, guest = 'windows-2022', ...more: Change[]) => ({
  changes: [['clusters[0].os', os], ['vms[0].guest', guest], ...more] satisfies Change[],
});
const SECOND: Change = ['vms[0].generation', 2];

const memory = (ramMB: number) => ({ do: 'configureMemory', vm: 'SQL01', ramMB });
const adapters = (...all: object[]) => ({ do: 'configureVm', vm: 'SQL01', adapters: all });
const EXPAND = { do: 'expandDisk', vm: 'SQL01', disk: 'SQL01', sizeMB: 50_000 };
const UPGRADE = { do: 'updateVmVersion', vm: 'SQL01' };
const LIVE = { do: 'liveMigrate', vm: 'SQL01', to: 'NODE2' };
const NOT_LIVE: Change = ['vms[0].liveMigration', false];

/** Sets the Windows versions for a move of SQL01 from its cluster to the standalone host. */
const toAlone = (from: string, to: string, ...more: Change[]) =>
  on(from, 'windows-2012-r2', ['hosts[3].os', to], ...more);
const MOVE = { do: 'moveVm', vm: 'SQL01', to: 'ALONE' };
const VERSION_5: Change = ['vms[0].configurationVersion', '5.0'];

export const REFUSED_OF_LATER_MACHINES: RefusedActionCase[] = [
  refused('version 5.0 on 2025', MOVE, 'vm-version-too-old to', toAlone('2012R2', '2025')),
  refused('version 12.0 on 2022', MOVE, 'vm-version-too-new to', toAlone('2025', '2022')),
  refused(
    'version 5.0 from 2016 to 2022',
    MOVE,
    'vm-version-not-upgraded to',
    toAlone('2016', '2022', VERSION_5),
  ),
  refused(
    'a clone of version 12.0 on 2022',
    { do: 'cloneVm', vm: 'SQL01', name: 'NEW01', host: 'ALONE' },
    'vm-version-too-new host',
    toAlone('2025', '2022'),
  ),
  refused('an upgrade of the newest version', UPGRADE, 'vm-version-is-newest vm', on('2022')),
  refused('an upgrade while it runs', UPGRADE, 'hardware-in-use vm', on('2019', 'windows-2016', VERSION_5)),
  refused('an upgrade beside a checkpoint with memory', UPGRADE, 'vm-version-has-checkpoints vm', {
    ...on('2019', 'windows-2016', VERSION_5),
    before: [
      { do: 'createCheckpoint', vm: 'SQL01', checkpoint: 'Before' },
      { at: '50s', do: 'turnOffVm', vm: 'SQL01' },
    ],
  }),
  refused('a GPU on 2008 R2', LIVE, 'vm-not-live vm', on('2008R2', 'windows-2008-full', NOT_LIVE)),
  refused('a GPU on 2022', LIVE, 'vm-needs-move-type vm', on('2022', 'windows-2022', NOT_LIVE)),
  refused('more memory on 2012 R2', memory(4_096), 'memory-in-use ramMB', on('2012R2', 'windows-2016')),
  refused(
    'more memory for an old guest',
    memory(4_096),
    'memory-in-use ramMB',
    on('2022', 'windows-2012-r2'),
  ),
  refused('more memory than the host has', memory(65_536), 'memory-does-not-fit ramMB', on('2022')),
  refused('less memory than the guest uses', memory(32), 'memory-does-not-fit ramMB', on('2022')),
  refused('an adapter for generation 1', adapters({}, {}), 'adapters-need-generation-2 adapters', on('2022')),
  refused(
    'an adapter on 2012 R2',
    adapters({}, {}),
    'hardware-in-use adapters',
    on('2012R2', 'windows-2016', SECOND),
  ),
  refused(
    'another MAC address in generation 2',
    adapters({ mac: '00-15-5D-01-02-03' }),
    'hardware-in-use adapters',
    on('2022', 'windows-2022', SECOND),
  ),
  refused('a larger disk on IDE', EXPAND, 'disk-needs-scsi disk', on('2022')),
  refused(
    'a disk on IDE in generation 2',
    { do: 'addDisk', vm: 'SQL01', disk: 'Data', type: 'dynamic', sizeMB: 1_024, place: 'IDE 0:1' },
    'no-ide-controller place',
    on('2022', 'windows-2022', SECOND),
  ),
  refused(
    'generation 2 for a guest of 2008',
    { do: 'createVm', name: 'NEW01', guest: 'windows-2008-full', generation: 2 },
    'guest-needs-generation-1 generation',
    on('2022'),
  ),
];
