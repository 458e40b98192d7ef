/** Refusals that concern virtual machines and their migrations. */
import type { RefusalInfo } from './refusal-info.ts';

const NOT_LIVE = {
  title: 'The virtual machine cannot be live migrated',
  reason: 'According to its properties, {vm} cannot be live migrated, as with a GPU.',
};

export const virtualMachineRefusals = {
  'unknown-vm': {
    title: 'No such virtual machine',
    reason: 'There is no virtual machine {id} in this datacenter.',
    next: 'Choose a virtual machine from the Virtual Machines view.',
  },
  'not-highly-available': {
    title: 'Not highly available',
    reason: '{vm} is not highly available, so the cluster does not manage it.',
    next: 'Choose a highly available virtual machine.',
  },
  'vm-not-running': {
    title: 'Not running',
    reason: '{vm} is {state}. This requires a running virtual machine.',
    next: 'Start or resume {vm} first.',
  },
  'vm-not-up': {
    title: 'Not running',
    reason: '{vm} is {state}. This fault requires a running virtual machine.',
    next: 'Start or resume {vm}, then wait until it is running.',
  },
  'no-saved-state': {
    title: 'No saved state',
    reason: '{vm} is {state} and has no saved state.',
    next: 'Choose a virtual machine that is in Saved State.',
  },
  'disk-in-use': {
    title: 'The disks are in use',
    reason: '{vm} is {state}, so its virtual hard disks cannot be changed.',
    next: 'Shut down {vm} first. If it has a saved state, discard it, or start {vm} before you shut it down.',
  },
  'disk-has-checkpoints': {
    title: 'The virtual machine has checkpoints',
    reason:
      '{vm} has {count|checkpoint that depends|checkpoints that depend} on its existing virtual hard disks.',
    next: 'Remove all checkpoints, then {wait} until their files are merged.',
  },
  'disk-needs-off': {
    title: 'The virtual machine is running',
    reason:
      '{vm} is running. On Windows Server 2008, disks can be added or removed only while a virtual machine is off. On 2008 R2 or later, SCSI disks can also be added or removed while it is running.',
    next: 'Shut down {vm} first.',
  },
  'disk-needs-scsi': {
    title: 'Not possible on IDE while running',
    reason:
      '{vm} is running, and {place} is an IDE channel. IDE disks can be {change} only while a virtual machine is off.',
    next: 'Choose a SCSI channel, or shut down {vm} first.',
  },
  'disk-needs-components': {
    title: 'No integration components',
    reason:
      '{vm} is running without integration components, so its guest has no driver for SCSI controllers.',
    next: 'Turn off {vm} first.',
  },
  'vmms-stopped': {
    title: 'The host cannot manage virtual machines',
    reason: 'The Virtual Machine Management service on {host} is stopped, so {vm} cannot be managed.',
    next: 'Start the service on {host}, then try again.',
  },
  'guest-hangs': {
    title: 'The guest is not responding',
    reason: 'The guest of {vm} is not responding.',
    next: 'Reset {vm}, or turn it off.',
  },
  'failure-not-noticed': {
    title: 'Failure not detected yet',
    reason:
      '{vm} is off, but its resource stays Online until the next health check. By default, the cluster checks the resource every 5 s.',
    next: 'Wait a few seconds, until the cluster has detected the failure.',
  },
  'needs-r2': {
    title: 'Live migration is not supported',
    reason: '{cluster} runs Windows Server 2008. Live migration requires 2008 R2 or later.',
    next: 'Use quick migration: it saves the virtual machine and restores it on the target node.',
  },
  'several-in-group': {
    title: 'Several virtual machines in one group',
    reason:
      '{group} contains {count} virtual machines. Live migration is possible only if a group contains a single virtual machine (event 21124).',
    next: 'Use quick migration. To use live migration, each virtual machine needs its own LUN or a Cluster Shared Volume.',
  },
  'vm-not-live': { ...NOT_LIVE, next: 'Use quick migration.' },
  'vm-needs-move-type': {
    ...NOT_LIVE,
    next: 'Use quick migration. For drains, set Default move type to Quick migration in its failover and failback settings.',
  },
  'processor-unfit': {
    title: 'The processors do not match',
    reason:
      '{vm} uses processor features that {host} does not have. Processor compatibility mode avoids this if both processors are from the same vendor.',
    next: 'Choose another node, or shut down {vm}, move it to {host} and start it there.',
  },
  'network-not-there': {
    title: 'The virtual network is missing',
    reason:
      '{host} has no virtual network with the same name as the one that {vm} is connected to (event 21125).',
    next: 'Create the virtual network on {host}, or choose another node.',
  },
  'no-common-subnet': {
    title: 'No common subnet',
    reason: '{host} and the host of {vm} have no working cluster network on the same subnet.',
    next: 'Choose a node on the same subnet, or use quick migration.',
  },
  'vm-not-stopped': {
    title: 'Not stopped',
    reason: '{vm} is {state}. Only a stopped virtual machine can be started.',
    next: 'If {vm} is paused, resume it.',
  },
  'vm-not-paused': {
    title: 'Not paused',
    reason: '{vm} is {state}. Only a paused virtual machine can be resumed.',
    next: '',
  },
  'vm-has-no-host': {
    title: 'No host available',
    reason: 'No host that can run {vm} is available at the moment.',
    next: 'Start the host of {vm} or, in a cluster, one of its possible owners.',
  },
  'disk-not-mounted': {
    title: 'The disk is unavailable',
    reason: '{lun} is not mounted on {host}, so {vm} cannot start.',
    next: 'Check that the storage is running, that {host} has a path to it, and that the LUN is presented.',
  },
  'guest-not-ready': {
    title: 'The guest is not ready',
    reason: 'The guest of {vm} is {state}, so it cannot respond to a shutdown request.',
    next: 'Wait until the guest has finished, or turn off {vm}.',
  },
  'shutdown-component-off': {
    title: 'Operating system shutdown is disabled',
    reason:
      'The integration component for operating system shutdown is disabled in {vm}, so the host cannot shut down the guest. If the guest is shut down from inside, a cluster with Windows Server 2008 restarts the virtual machine.',
    next: 'Save the state of {vm}, or turn it off.',
  },
  'no-integration-services': {
    title: 'No integration components',
    reason:
      '{vm} has no integration components, so the host cannot shut down the guest. If the guest is shut down from inside, a cluster with Windows Server 2008 restarts the virtual machine.',
    next: 'Save the state of {vm}, or turn it off.',
  },
} as const satisfies Record<string, RefusalInfo>;
