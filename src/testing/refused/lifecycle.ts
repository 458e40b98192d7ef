/** Refused: actions that change or delete a virtual machine. */
import type { Change } from '../../scenario/testing/small-file.ts';
import { fault, R2, refused, type RefusedOrder } from './row.ts';

const OFF = { do: 'turnOffVm', vm: 'SQL01' };
const DELETE = { do: 'deleteVm', vm: 'SQL01' };

const JOIN = { do: 'makeHighlyAvailable', vm: 'SQL01' };
const LEAVE = { do: 'removeHighAvailability', vm: 'SQL01' };
const NOT_CLUSTERED: Change = ['vms[0].highlyAvailable', false];

export const REFUSED_OF_LIFECYCLE: RefusedOrder[] = [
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
  refused('a configuration that is corrupt', LEAVE, 'vm-configuration-corrupt vm', {
    before: [OFF, fault('vmConfigCorrupt', { vm: 'SQL01' }, '1m')],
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
