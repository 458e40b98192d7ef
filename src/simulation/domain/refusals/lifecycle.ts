/** Refusals to change or delete a virtual machine. */
import type { RefusalInfo } from './refusal-info.ts';

const UNSUPPORTED_VERSION =
  '{host} runs {os}, which does not support configuration version {version} of {vm}.';

export const lifecycleRefusals = {
  'name-in-use': {
    title: 'The name is already in use',
    reason: '{what} already has the name {name}.',
    next: 'Choose a different name.',
  },
  'hardware-in-use': {
    title: 'The virtual machine is in use',
    reason: '{vm} is {state}. Its {what} can be changed only while it is stopped.',
    next: 'Shut down {vm} first. If it has a saved state, discard it, or start {vm} before you shut it down.',
  },
  'adapters-need-generation-2': {
    title: 'The virtual machine is of generation 1',
    reason: '{vm} is running. Only generation 2 can get or lose a network adapter while it is running.',
    next: 'Shut down {vm} first.',
  },
  'hardware-has-checkpoints': {
    title: 'The virtual machine has checkpoints',
    reason: 'A checkpoint of {vm} contains memory that needs the present processors.',
    next: 'Remove that checkpoint first.',
  },
  'compatibility-needs-r2': {
    title: 'Processor compatibility is not supported',
    reason:
      'Processor compatibility needs Windows Server 2008 R2 or later, which the host of {vm} does not run.',
    next: '',
  },
  'vm-version-too-new': {
    title: 'The configuration version is too new',
    reason: UNSUPPORTED_VERSION,
    next: 'Choose a host with {first} or later. A configuration version cannot be lowered.',
  },
  'vm-version-too-old': {
    title: 'The configuration version is too old',
    reason: UNSUPPORTED_VERSION,
    next: 'Choose a host with Windows Server {between} first. There, shut down {vm} and upgrade its configuration version.',
  },
  'vm-version-not-upgraded': {
    title: 'The configuration version must be upgraded',
    reason: UNSUPPORTED_VERSION,
    next: 'Shut down {vm} and upgrade its configuration version first.',
  },
  'vm-version-not-run': {
    title: 'The configuration version is too old',
    reason: '{os} cannot run {vm}, with configuration version {version}, and so cannot upgrade it.',
    next: 'Move {vm} to a host with {between}, and upgrade its configuration version there.',
  },
  'vm-version-not-offered': {
    title: 'The configuration version is not supported',
    reason: '{what} does not support configuration version {version}.',
    next: 'Choose {choice}, or leave out the version.',
  },
  'vm-version-is-newest': {
    title: 'There is no newer configuration version',
    reason: '{vm} already has the newest configuration version that {os} supports.',
    next: '',
  },
  'vm-version-has-checkpoints': {
    title: 'A checkpoint contains memory',
    reason:
      'The checkpoint {checkpoint} of {vm} contains memory, which a newer configuration version cannot restore.',
    next: 'Remove that checkpoint first.',
  },
  'mac-taken': {
    title: 'The MAC address is already in use',
    reason: 'An adapter of {vm} already has the MAC address {mac}.',
    next: 'Enter a different address, or leave it empty to get one from the pool.',
  },
  'no-such-iso': {
    title: 'No such ISO image',
    reason: 'The library has no ISO image with the name {iso}.',
    next: 'Choose an ISO image from the Library view.',
  },
  'cluster-starts-vm': {
    title: 'The cluster starts this virtual machine',
    reason: '{vm} is highly available, so its cluster starts it, and not its host.',
    next: 'Change auto start in its failover and failback settings.',
  },
  'dvd-empty': {
    title: 'The DVD drive is empty',
    reason: 'The DVD drive of {vm} is empty.',
    next: '',
  },
  'adapters-work': {
    title: 'There is nothing to repair',
    reason: '{vm} has a connected network adapter whose MAC address matches its settings.',
    next: '',
  },
  'shared-iso': {
    title: 'The virtual machine uses a shared ISO image',
    reason: 'VMM cannot migrate {vm} while the shared ISO image {iso} is in its DVD drive (error 11028).',
    next: 'Remove the image with Eject ISO image.',
  },
  'already-highly-available': {
    title: 'The virtual machine is already highly available',
    reason: '{vm} is already highly available.',
    next: '',
  },
  'host-not-clustered': {
    title: 'The host is not in a cluster',
    reason: '{vm} is on {host}, which is not a node of a cluster.',
    next: 'Add {host} to a cluster, or move {vm} to a cluster.',
  },
  'node-takes-no-group': {
    title: 'The node cannot take the virtual machine',
    reason: '{vm} is on {host}, which is {state} in its cluster.',
    next: 'Resume {host}, or wait until it is Up.',
  },
  'availability-needs-stop': {
    title: 'The virtual machine is in use',
    reason:
      '{vm} is {state}. Before Windows Server 2012, high availability can be changed only while it is stopped or saved.',
    next: 'Save the state of {vm}, or shut it down.',
  },
  'companion-must-stop': {
    title: 'Another virtual machine uses the same LUN',
    reason: '{other} shares a LUN with {vm}, so both change together, but {other} is {state}.',
    next: 'Save the state of {other}, or shut it down.',
  },
  'vm-on-shared-volume': {
    title: 'The virtual machine is on a shared volume',
    reason: '{vm} has files on {lun}, which belongs to the cluster.',
    next: 'Move {vm} to its own LUN first.',
  },
  'vm-configuration-corrupt': {
    title: 'The configuration cannot be read',
    reason: 'The configuration file of {vm} is corrupt.',
    next: 'Heal that fault first.',
  },
  'vm-must-stop': {
    title: 'The virtual machine is in use',
    reason: '{vm} is {state}. Only a virtual machine that is stopped or saved can be deleted.',
    next: 'Shut down {vm} or turn it off first.',
  },
  'vm-is-guest-node': {
    title: 'The virtual machine is a node of a guest cluster',
    reason: '{vm} is a node of the guest cluster {guestCluster}, whose nodes are set by the datacenter file.',
    next: 'Remove {vm} from {guestCluster} in the datacenter file.',
  },
  'vm-is-last-server': {
    title: 'The clusters need this virtual machine',
    reason: '{vm} is the only {role} that the hosts use.',
    next: 'Add another server with this role to the datacenter file first.',
  },
  'guest-takes-no-input': {
    title: 'The guest takes no input',
    reason: 'The note in {vm} cannot be changed, because {why}.',
    next: '',
  },
  'note-too-long': {
    title: 'The note is too long',
    reason: 'The note has {length} characters, and a guest takes at most {most}.',
    next: 'Remove {over|character|characters}.',
  },
  'note-waits-for-disk': {
    title: 'The note was not saved',
    reason: 'The system disk of {vm} does not respond.',
    next: 'Save again when its storage is available.',
  },
} as const satisfies Record<string, RefusalInfo>;
