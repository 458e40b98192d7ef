/** Refused actions that change or delete a virtual machine. */
import type { Change } from '../../../simulation/scenario/testing/small-file.ts';
import { fault, R2, refused, type RefusedActionCase } from './row.ts';

const OFF = { do: 'turnOffVm', vm: 'SQL01' };
const DELETE = { do: 'deleteVm', vm: 'SQL01' };

const JOIN = { do: 'makeHighlyAvailable', vm: 'SQL01' };
const LEAVE = { do: 'removeHighAvailability', vm: 'SQL01' };
const NOT_CLUSTERED: Change = ['vms[0].highlyAvailable', false];

const set = (properties: object, vm = 'SQL01') => ({ do: 'configureVm', vm, ...properties });
const MAC = { mac: '02-00-00-00-00-01' };

export const REFUSED_OF_LIFECYCLE: RefusedActionCase[] = [
  refused('the present properties', set({ name: 'SQL01', adapters: [{}] }), 'nothing-to-change vm'),
  refused('the name of another machine', set({ name: 'web01' }), 'name-in-use name'),
  refused('more processors while it runs', set({ vcpus: 2 }), 'hardware-in-use vcpus'),
  refused('more memory while it runs', set({ name: 'SQL02', ramMB: 2_048 }), 'memory-in-use ramMB'),
  refused('another adapter while it runs', set({ adapters: [{}, {}] }), 'hardware-in-use adapters'),
  refused('more processors than its guest supports', set({ vcpus: 2 }), 'amount-out-of-range vcpus', {
    changes: [['vms[0].guest', 'windows-2000']],
  }),
  refused('a checkpoint with memory', set({ vcpus: 2 }), 'hardware-has-checkpoints vcpus', {
    before: [
      { do: 'createCheckpoint', vm: 'SQL01', checkpoint: 'Before' },
      { ...OFF, at: '50s' },
    ],
  }),
  refused('a cluster of 2008', set({ cpuCompatibility: true }), 'compatibility-needs-r2 cpuCompatibility'),
  refused('the MAC address of another machine', set({ adapters: [{}, MAC] }), 'mac-taken adapters[1].mac', {
    changes: [['vms[1].adapters', [MAC]]],
    before: [OFF],
  }),
  refused(
    'an image that is not in the library',
    set({ dvd: { iso: 'x.iso', source: 'library' } }),
    'no-such-iso dvd',
    { pastReader: true },
  ),
  refused(
    'a start action for a clustered machine',
    set({ startAction: 'always' }),
    'cluster-starts-vm startAction',
  ),
  refused('an empty drive', { do: 'ejectDvd', vm: 'SQL01' }, 'dvd-empty vm'),
  refused('a connection that works', { do: 'reconnectVm', vm: 'SQL01' }, 'adapters-work vm'),
  refused('a machine that is clustered', JOIN, 'already-highly-available vm'),
  refused('a machine on a host of its own', { ...JOIN, vm: 'DEV01' }, 'host-not-clustered vm'),
  refused('a machine that runs', JOIN, 'availability-needs-stop vm', { changes: [NOT_CLUSTERED] }),
  refused('a machine on a paused node', JOIN, 'node-takes-no-group vm', {
    changes: [NOT_CLUSTERED],
    before: [OFF, { do: 'pauseNode', host: 'NODE1' }],
  }),
  refused('a machine that is not clustered', LEAVE, 'not-highly-available vm', { changes: [NOT_CLUSTERED] }),
  refused('a machine that runs on the same LUN', LEAVE, 'companion-must-stop vm', {
    changes: [
      ['vms[1].luns', ['LUN1']],
      ['vms[1].on', 'NODE1'],
    ],
    before: [OFF],
  }),
  refused('a machine on a shared volume', LEAVE, 'vm-on-shared-volume vm', {
    changes: [R2, ['arrays[0].luns[1]', { name: 'LUN1', sizeMB: 122_880, kind: 'csv' }]],
  }),
  refused('a configuration that is corrupt', { ...LEAVE, at: '11s' }, 'vm-configuration-corrupt vm', {
    before: [OFF, fault('vmConfigCorrupt', { vm: 'SQL01' }, '10s')],
  }),
  refused('a machine that runs', DELETE, 'vm-must-stop vm'),
  refused('a machine that was deleted', DELETE, 'unknown-vm vm', { before: [OFF, { ...DELETE, at: '30s' }] }),
  refused('a node of a guest cluster', { ...DELETE, vm: 'FS01' }, 'vm-is-guest-node vm'),
  refused('the only domain controller', DELETE, 'vm-is-last-server vm', {
    changes: [['servers[0].vm', 'SQL01']],
    before: [OFF],
  }),
  refused('a machine whose host has no power', { ...DELETE, vm: 'DEV01' }, 'vm-has-no-host vm', {
    before: [fault('nodePowerLoss', { host: 'ALONE' })],
  }),
];
