/** Sample arguments and the expected request for each command that creates a virtual machine or changes the library. */
import type { CommandArgs } from '../../../api/contract/commands.ts';
import type { ProvisioningJob } from '../../../simulation/domain/actions/provisioning.ts';

const WHERE = { host: 'host:1', lun: null, newLun: null, highlyAvailable: null, start: true } as const;
const UNSET = { hardwareProfile: null, guestProfile: null, guest: null, app: null, ramMB: null, vcpus: null };
const CREATE = { name: 'A', source: null, ...UNSET, diskMB: null, diskType: null, ...WHERE };
const HARDWARE = { name: 'A', ramMB: 512, vcpus: 1, highlyAvailable: true };
const SYSTEM = { name: 'A', guest: 'sles-10', app: 'none' } as const;

const post = (path: string, body: object): string => `POST ${path} ${JSON.stringify(body)}`;

export const PROVISIONING_COMMANDS: { [N in ProvisioningJob]: [args: CommandArgs[N], request: string] } = {
  createVm: [CREATE, post('/virtual-machines', CREATE)],
  cloneVm: [
    { vm: 'vm:1', name: 'A', ...WHERE },
    post('/virtual-machines/vm:1/clone', { name: 'A', ...WHERE }),
  ],
  deployVm: [
    { libraryItem: 'libraryItem:1', name: null, ...WHERE },
    post('/library/libraryItem:1/deploy', { name: null, ...WHERE }),
  ],
  storeVm: [{ vm: 'vm:1' }, post('/virtual-machines/vm:1/store', {})],
  createTemplate: [{ vm: 'vm:1', name: 'A' }, post('/virtual-machines/vm:1/create-template', { name: 'A' })],
  createHardwareProfile: [HARDWARE, post('/library/hardware-profiles', HARDWARE)],
  createGuestProfile: [SYSTEM, post('/library/guest-profiles', SYSTEM)],
  removeLibraryItem: [{ libraryItem: 'libraryItem:1' }, post('/library/libraryItem:1/remove', {})],
};
