/** Files with a mistake in a virtual machine's devices, or in a name that an action assigns. */
import type { BadFile } from './bad-file.ts';

const RENAME = { at: '1m', do: 'configureVm', vm: 'SQL01', name: 'DB01' };

export const BAD_DEVICES: BadFile[] = [
  {
    given: 'a new name that is used too early',
    changes: [['orders', [RENAME, { at: '10s', do: 'saveVm', vm: 'DB01' }]]],
    field: 'orders[1].vm',
    says: 'The name DB01 does not exist yet: orders[0] gives it at 1m. Choose a later time for this action, or use a name that exists by then.',
  },
  {
    given: 'a new name that is misspelled',
    changes: [['orders', [RENAME, { at: '2m', do: 'saveVm', vm: 'db01' }]]],
    field: 'orders[1].vm',
    says: 'There is no virtual machine with the name db01. Write DB01, exactly as it is defined.',
  },
  {
    given: 'a dynamic MAC address with a value',
    changes: [['vms[0].adapters', [{ macType: 'dynamic', mac: '02-00-00-00-00-01' }]]],
    field: 'vms[0].adapters[0].mac',
    says: 'The host chooses a dynamic MAC address. Remove this field, or set "macType" to "static".',
  },
  {
    given: 'a MAC address that the pool has given out',
    changes: [['vms[1].adapters', [{ mac: '00:1d:d8:b7:1c:00' }]]],
    field: 'vms[1].adapters[0].mac',
    says: 'An adapter of SQL01 already has this MAC address. Enter a different address.',
  },
  {
    given: 'a multicast MAC address',
    changes: [['vms[0].adapters', [{ mac: '01-00-5E-00-00-01' }]]],
    field: 'vms[0].adapters[0].mac',
    says: 'The value is "01-00-5E-00-00-01". A unicast MAC address such as 00-1D-D8-B7-1C-00 is needed.',
  },
  {
    given: 'an ISO image that is misspelled',
    changes: [['vms[0].dvd', { iso: 'VMGuest.iso' }]],
    field: 'vms[0].dvd.iso',
    says: 'There is no ISO image with the name VMGuest.iso. Write vmguest.iso, exactly as it is defined.',
  },
  {
    given: 'a clustered machine that its host would start',
    changes: [['vms[0].startsIfRunning', true]],
    field: 'vms[0].startsIfRunning',
    says: 'A highly available virtual machine is started by its cluster. Remove this field, or set "highlyAvailable" to false.',
  },
];
