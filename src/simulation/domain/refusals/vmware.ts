/** Refusals that concern VirtualCenter servers, ESX hosts and their virtual machines. */
import type { RefusalInfo } from './refusal-info.ts';

export const vmwareRefusals = {
  'host-is-limited': {
    title: 'The host is OK (Limited)',
    reason:
      '{host} is OK (Limited): without its credentials, no files can be copied to or from this ESX host.',
    next: 'Enter the credentials of {host} in the Hosts view.',
  },
  'not-for-esx': {
    title: 'Not available for ESX',
    reason: '{what} does not apply to {name}, which {is}.',
    next: '',
  },
  'in-virtual-center': {
    title: 'This is done in VirtualCenter',
    reason: '{what} is not available in this console for {name}, which {is}. That is done in VirtualCenter.',
    next: '',
  },
  'esx-uses-vmotion': {
    title: 'ESX has no quick migration',
    reason: '{name} is a virtual machine of VMware ESX, which has no quick migration.',
    next: 'Use VMotion instead.',
  },
  'not-on-esx': {
    title: 'Only for ESX',
    reason: '{name} belongs to Hyper-V, and this action is only for VMware ESX.',
    next: '',
  },
  'convert-it-first': {
    title: 'Convert it first',
    reason: '{vm} is a virtual machine of VMware ESX, and {host} runs Hyper-V.',
    next: 'Convert it first, with Convert to Hyper-V.',
  },
  'convert-it-elsewhere': {
    title: 'Convert it first',
    reason: '{vm} is a virtual machine of Hyper-V, and {host} runs VMware ESX.',
    next: 'Convert it first, with a tool from VMware. This console converts only to Hyper-V.',
  },
  'has-credentials': {
    title: 'The host is already OK',
    reason: 'The credentials of {host} have already been entered.',
    next: '',
  },
  'no-vmotion': {
    title: 'VMotion is not possible',
    reason: '{vm} cannot move to {host}: {why}.',
    next: 'Choose another host.',
  },
  'no-hyper-v-target': {
    title: 'A Hyper-V host is needed',
    reason: '{vm} cannot be converted: {why}.',
    next: 'Choose a Hyper-V host, or add one.',
  },
  'convert-needs-off': {
    title: 'The virtual machine must be stopped',
    reason: '{vm} is {state}. Its disks can be converted only while it is stopped.',
    next: 'Shut down {vm} first, or discard its saved state.',
  },
  'convert-has-checkpoints': {
    title: 'Checkpoints cannot be converted',
    reason: '{vm} has {count|checkpoint|checkpoints}, which Hyper-V cannot read.',
    next: 'Remove its checkpoints, and wait until they are merged.',
  },
  'no-datastore': {
    title: 'No datastore can be used',
    reason:
      '{host} reaches no datastore with enough space for {vm}. New datastores are created in VirtualCenter.',
    next: 'Choose an existing datastore, or extend one.',
  },
  'inventory-name-taken': {
    title: 'The name is already used',
    reason: 'With this name, the VirtualCenter server would bring a second object named {name}.',
    next: 'Enter another name.',
  },
} as const satisfies Record<string, RefusalInfo>;
