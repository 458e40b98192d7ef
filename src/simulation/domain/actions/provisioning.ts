/** The actions that create virtual machines or change the library. A value comes from its own field, else from a profile, else from the source. */
import { VM_VERSIONS } from '../machines/vm-versions.ts';
import { APPS, GUESTS } from '../machines/guests.ts';
import { MEMORY_LIMITS } from '../machines/memory-settings.ts';
import { VOLUME_KINDS } from '../storage/volume-limits.ts';
import { LARGEST } from '../versions/versions.ts';
import { choice, flag, id, labeled, mapValues, text, whole, type Actions } from './field.ts';
import { DISK_SIZES, OWN_DISK_LABELS } from './machines.ts';
import { PATH_CHOICE } from './storage.ts';
import type { FieldValues } from './values.ts';

export const GUEST_LABELS = mapValues(GUESTS, ({ label }) => label);
export const APP_LABELS = mapValues(APPS, ({ label }) => label);

const PROCESSORS = [1, LARGEST.vmCpus] as const;
const vmName = text('newItemName', { creates: 'vm' });
const itemName = text('newItemName', { creates: 'libraryItem' });

/** The fields that say where a new virtual machine goes. The engine chooses any that are null. */
const destination = (start: boolean) => ({
  host: id('host', {
    title: 'Host',
    description: 'Where it is created',
    orNull: 'the host with the best rating',
  }),
  lun: id('lun', {
    title: 'LUN',
    description: 'Where its files go',
    orNull: 'a shared volume, or else a new LUN',
  }),
  newLun: text('newItemName', {
    creates: 'lun',
    title: 'New LUN',
    description: 'Name of a LUN that is created for it',
    orNull: 'chosen if one is needed',
  }),
  newLunKind: choice(VOLUME_KINDS, {
    optional: true,
    inForm: false,
    description: 'The kind of volume that the new LUN becomes',
  }),
  ...PATH_CHOICE,
  highlyAvailable: flag({
    title: 'Highly available',
    description: 'Whether it fails over',
    orNull: 'like its source',
  }),
  start: flag({ defaultValue: start, title: 'Start it afterward' }),
});

export const PROVISIONING_ACTIONS = {
  createVm: {
    on: null,
    path: 'virtual-machines',
    summary:
      'New virtual machine: it is made from a template, a virtual hard disk of the library or a blank disk',
    tag: 'Virtual machines',
    fields: {
      name: vmName,
      source: id('libraryItem', {
        title: 'Source',
        description: 'A template or a virtual hard disk',
        orNull: 'a blank disk',
      }),
      hardwareProfile: id('libraryItem', {
        title: 'Hardware profile',
        description: 'Its hardware',
        orNull: 'that of the source',
      }),
      guestProfile: id('libraryItem', {
        title: 'Guest OS profile',
        description: 'Its guest',
        orNull: 'that of the source',
      }),
      guest: labeled(GUEST_LABELS, {
        title: 'Operating system',
        description: 'For a blank disk',
        orNull: 'that of the profile or source',
      }),
      app: labeled(APP_LABELS, {
        title: 'Application',
        description: 'What it runs',
        orNull: 'that of the profile or source',
      }),
      ramMB: whole(MEMORY_LIMITS.ramMB, {
        unit: 'MB',
        title: 'Memory',
        description: 'Static memory',
        orNull: 'that of the profile or source',
      }),
      vcpus: whole(PROCESSORS, {
        title: 'Processors',
        description: 'Virtual processors',
        orNull: 'those of the profile or source',
      }),
      diskMB: whole(DISK_SIZES, {
        unit: 'MB',
        title: 'Disk size',
        description: 'Of a blank disk',
        orNull: '40 GB',
      }),
      diskType: labeled(OWN_DISK_LABELS, {
        title: 'Disk type',
        description: 'Of a blank disk',
        orNull: 'fixed',
      }),
      generation: choice([1, 2], {
        optional: true,
        inForm: false,
        description:
          'With a blank disk; default: 1, or 2 for Windows 11. Generation 2 needs a host and a guest of 2012 R2 or later',
      }),
      configurationVersion: choice(VM_VERSIONS, {
        optional: true,
        inForm: false,
        description:
          'For a virtual machine that must also run on older hosts; default: the newest of its host or cluster',
      }),
      passThrough: id('lun', {
        optional: true,
        inForm: false,
        description: 'An unused LUN that it boots from, instead of a blank virtual hard disk',
      }),
      ...destination(true),
    },
  },
  cloneVm: {
    on: 'vm',
    path: 'clone',
    summary: 'Clone virtual machine: its disks and settings are copied, and it stays available meanwhile',
    fields: { name: vmName, ...destination(false) },
  },
  deployVm: {
    on: 'libraryItem',
    path: 'deploy',
    summary: 'Deploy virtual machine: a stored virtual machine moves from the library to a host',
    becomes: 'vm',
    fields: {
      name: text('newItemName', {
        creates: 'vm',
        title: 'Name',
        description: 'Its name on the host',
        orNull: 'its name in the library',
      }),
      ...destination(true),
    },
  },
  storeVm: {
    on: 'vm',
    path: 'store',
    summary:
      'Store in library: a stopped virtual machine leaves its host and cluster. Each LUN that nothing else uses is deleted',
    becomes: 'libraryItem',
  },
  createTemplate: {
    on: 'vm',
    path: 'create-template',
    summary: 'New template: a stopped virtual machine is copied to the library, and stays as it is',
    fields: { name: itemName },
  },
  createHardwareProfile: {
    on: null,
    path: 'library/hardware-profiles',
    summary: 'New hardware profile: memory, processors and availability for new virtual machines',
    tag: 'Library',
    fields: {
      name: itemName,
      ramMB: whole(MEMORY_LIMITS.ramMB, {
        unit: 'MB',
        defaultValue: 1_024,
        title: 'Memory',
        inFile: { defaultValue: undefined },
      }),
      vcpus: whole(PROCESSORS, { defaultValue: 1, title: 'Processors' }),
      highlyAvailable: flag({ defaultValue: true }),
    },
  },
  createGuestProfile: {
    on: null,
    path: 'library/guest-profiles',
    summary: 'New guest OS profile: operating system and application for new virtual machines',
    tag: 'Library',
    fields: {
      name: itemName,
      guest: labeled(GUEST_LABELS, { title: 'Operating system' }),
      app: labeled(APP_LABELS, { defaultValue: 'none', title: 'Application' }),
    },
  },
  removeLibraryItem: {
    on: 'libraryItem',
    path: 'remove',
    summary: 'Remove library item: its files are deleted. Virtual machines that were made from it stay',
  },
} as const satisfies Actions;

export type ProvisioningJob = keyof typeof PROVISIONING_ACTIONS;

/** The jobs that end with a new virtual machine on a host. */
export type DeployJob = 'createVm' | 'cloneVm' | 'deployVm';

export type Destination = FieldValues<ReturnType<typeof destination>>;
