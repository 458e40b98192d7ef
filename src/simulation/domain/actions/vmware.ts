/** The actions on VirtualCenter servers, ESX hosts and their virtual machines. */
import { ESX_NAMES } from '../vmware/esx.ts';
import { INVENTORY_LIMITS, DEFAULT_VIRTUAL_CENTER as USUAL } from '../vmware/inventory.ts';
import { flag, FORECAST, id, labeled, text, whole, type Actions } from './field.ts';

export const VMWARE_ACTIONS = {
  addVirtualCenter: {
    on: null,
    path: 'virtual-centers',
    summary:
      'Add VMware VirtualCenter server: its ESX hosts and their running virtual machines appear in the console. The hosts are OK (Limited) until their credentials are entered',
    tag: 'Hosts',
    fields: {
      name: text('newName', {
        max: INVENTORY_LIMITS.name,
        defaultValue: USUAL.name,
        description: 'Name of the server, with which the names of its hosts and virtual machines begin',
        inFile: {
          description:
            'Its hosts are NAME-ESX1 and so on, its virtual machines NAME-WEB1, NAME-SQL1 and so on',
        },
      }),
      version: labeled(ESX_NAMES, {
        defaultValue: USUAL.version,
        title: 'Version of ESX',
        description: 'Only ESX 3.5 Update 2 is validated by SVVP',
      }),
      hosts: whole(INVENTORY_LIMITS.hosts, {
        defaultValue: USUAL.hosts,
        title: 'ESX hosts',
        description: 'Two or more form a cluster with VMware HA',
      }),
      vms: whole(INVENTORY_LIMITS.vms, {
        defaultValue: USUAL.vms,
        title: 'Virtual machines',
        description: 'They share one VMFS datastore on an array of the datacenter',
      }),
    },
  },
  enterCredentials: {
    on: 'host',
    path: 'credentials',
    summary:
      'Enter credentials: the status of an ESX host changes from OK (Limited) to OK, so that files can be copied. The simulation asks for no password',
  },
  vmotion: {
    on: 'vm',
    path: 'vmotion',
    summary:
      'Migrate with VMotion: a running virtual machine moves to another ESX host, and pauses for less than a second',
    fields: { to: id('host', { description: 'Target ESX host' }), forecast: FORECAST },
  },
  convertVm: {
    on: 'vm',
    path: 'convert',
    summary:
      'Convert to Hyper-V: the disks of a stopped virtual machine of ESX are copied to a Hyper-V host and converted',
    fields: {
      to: id('host', { description: 'Target Hyper-V host', orNull: 'best rated host' }),
      lun: id('lun', { description: 'LUN that receives the disks', orNull: 'best LUN, or a new one' }),
      start: flag({
        defaultValue: true,
        title: 'Start afterward',
        description: 'Start the virtual machine after its conversion',
      }),
      forecast: FORECAST,
    },
  },
} as const satisfies Actions;

export type VmwareJob = keyof typeof VMWARE_ACTIONS;
