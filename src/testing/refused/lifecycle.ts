/** Refused: actions that change or delete a virtual machine. */
import { fault, refused, type RefusedOrder } from './row.ts';

const OFF = { do: 'turnOffVm', vm: 'SQL01' };
const DELETE = { do: 'deleteVm', vm: 'SQL01' };

export const REFUSED_OF_LIFECYCLE: RefusedOrder[] = [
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
