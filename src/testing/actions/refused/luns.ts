/** Refused actions on LUNs, and refused moves of virtual machines with their files. */
import type { Change } from '../../../simulation/scenario/testing/small-file.ts';
import { ALONE_IS_OFF, fault, refused, type RefusedActionCase } from './row.ts';
import { REFUSED_OF_VOLUMES } from './volumes.ts';

const create = (more: object) => ({ do: 'createLun', ...more });
const present = (lun: string, more: object = {}) => ({ do: 'presentLun', lun, ...more });
const move = (vm: string, more: object = {}) => ({ do: 'moveVm', vm, ...more });
const insert = (source: string) => ({
  do: 'configureVm',
  vm: 'SQL01',
  dvd: { iso: 'WindowsServer2008.iso', source },
});
const TO_CLUSTER = { cluster: 'CLUSTER1' };

const NO_STORAGE: Change[] = [
  ['arrays', []],
  ['vms', []],
  ['guestClusters', []],
  ['clusters', []],
];
const MANY_LUNS: Change = [
  'arrays[1]',
  {
    name: 'ARRAY2',
    model: 'Large',
    disks: 15,
    raid: 'RAID-5',
    writeMBs: 200,
    readMBs: 200,
    iops: 1_000,
    luns: Array.from({ length: 4_096 }, (_, i) => ({ name: `Small ${i}`, sizeMB: 64 })),
  },
];
const SAS: Change[] = [
  ['clusters[0].nodes', ['NODE1', 'NODE2']],
  ...[0, 1, 2].map((i): Change => [`hosts[${i}].fabric`, 'sas-3g']),
];

const LUNS: RefusedActionCase[] = [
  refused('no array', create({}), 'no-array array', { changes: NO_STORAGE }),
  refused('the name of another LUN', create({ name: 'spare' }), 'lun-name-taken name'),
  refused('more than the array has', create({ sizeMB: 9_000_000 }), 'array-full sizeMB'),
  refused('an array with 4,096 LUNs', create({ array: 'ARRAY2' }), 'too-many-luns array', {
    changes: [MANY_LUNS],
  }),
  refused('a shared volume in 2008', create({ ...TO_CLUSTER, kind: 'csv' }), 'volume-needs-r2 kind'),
  refused(
    'a shared volume for one host',
    create({ host: 'ALONE', kind: 'csv' }),
    'volume-needs-cluster kind',
  ),
  refused('two owners', create({ ...TO_CLUSTER, host: 'ALONE' }), 'two-owners host'),
  refused('an array without reservations', create(TO_CLUSTER), 'array-without-reservations cluster', {
    before: [fault('prUnsupported', { array: 'ARRAY1' })],
  }),
  refused('a host that is off', create({ host: 'ALONE' }), 'array-not-reached host', {
    changes: ALONE_IS_OFF,
  }),
  refused('a third host on SAS', create({ host: 'NODE3' }), 'no-sas-port host', { changes: SAS }),
  refused('a cluster whose nodes are all paused', create(TO_CLUSTER), 'no-node-for-disk cluster', {
    before: ['NODE1', 'NODE2', 'NODE3'].map((host) => ({ do: 'pauseNode', host })),
  }),
  refused('a smaller size', { do: 'extendLun', lun: 'LUN2', sizeMB: 1_024 }, 'lun-not-larger sizeMB'),
  refused(
    'more than the array has',
    { do: 'extendLun', lun: 'LUN2', sizeMB: 9_000_000 },
    'array-full sizeMB',
  ),
  refused('the owner that it has', present('Spare'), 'already-presented cluster'),
  refused('the witness disk', present('Witness', { host: 'ALONE' }), 'lun-not-empty lun'),
  refused('a LUN with a virtual machine', { do: 'deleteLun', lun: 'LUN2' }, 'lun-not-empty lun'),
  refused('the disk of a guest cluster', { do: 'deleteLun', lun: 'Files' }, 'lun-not-empty lun'),
  refused('a LUN with a fault', { do: 'deleteLun', lun: 'Spare' }, 'lun-has-fault lun', {
    before: [fault('lunLost', { lun: 'Spare' })],
  }),
];

const PASS_THROUGH: Change[] = [
  ['vms[0].luns', ['LUN1', 'Spare']],
  ['vms[0].disks', [{ type: 'fixed' }, { type: 'pass-through' }]],
];

const MOVES: RefusedActionCase[] = [
  refused('a node of its own cluster', move('SQL01', { to: 'NODE2' }), 'move-within-cluster to'),
  refused('too little memory', move('SQL01', { to: 'ALONE' }), 'move-lacks-memory to', {
    changes: [['vms[2].ramMB', 13_312]],
  }),
  refused('memory that another move counts on', move('SQL01', { to: 'ALONE' }), 'move-lacks-memory to', {
    changes: [['vms[2].ramMB', 12_288]],
    before: [{ at: '59s', ...move('WEB01', { to: 'ALONE' }) }],
  }),
  refused('too few processors', move('SQL01', { to: 'ALONE' }), 'move-target-unfit to', {
    changes: [
      ['hosts[3].logicalCpus', 2],
      ['vms[0].vcpus', 4],
    ],
  }),
  refused('no common network', move('SQL01', { to: 'ALONE', transfer: 'network' }), 'move-needs-network to', {
    before: ['Public', 'Private'].map((network) => fault('nicFailure', { host: 'ALONE', network })),
  }),
  refused('a shared ISO image', move('SQL01', { to: 'ALONE' }), 'shared-iso vm', {
    before: [insert('library')],
  }),
  refused('an ISO image on its host', move('SQL01', { to: 'ALONE' }), 'move-target-unfit to', {
    before: [insert('host')],
  }),
  refused('a pass-through disk', move('SQL01'), 'move-pass-through transfer', { changes: PASS_THROUGH }),
  refused('a LUN that it shares', move('SQL01', { to: 'ALONE', transfer: 'san' }), 'move-no-san transfer', {
    changes: [['vms[3].luns', ['LUN1']]],
  }),
  refused(
    'an old and a new LUN',
    move('SQL01', { lun: 'Spare', newLunMB: 61_440 }),
    'move-two-luns newLunMB',
  ),
  refused('the LUN of another group', move('SQL01', { lun: 'LUN2' }), 'move-lun-unfit lun'),
  refused('a LUN that is too small', move('SQL01', { lun: 'Tiny' }), 'move-lacks-space lun'),
  refused('a new LUN that is too small', move('SQL01', { newLunMB: 1_024 }), 'move-lacks-space newLunMB'),
  refused('a virtual machine that is moving', { do: 'startVm', vm: 'SQL01' }, 'operation-pending vm', {
    before: [move('SQL01')],
  }),
  refused('the LUN that a move fills', { do: 'deleteLun', lun: 'Spare' }, 'lun-not-empty lun', {
    before: [move('SQL01', { lun: 'Spare' })],
  }),
];

export const REFUSED_OF_STORAGE = [...LUNS, ...REFUSED_OF_VOLUMES, ...MOVES];
