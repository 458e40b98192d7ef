/** Icon, phrase and synonyms of the actions on VirtualCenter servers, ESX hosts and their virtual machines. */
export const VMWARE_VOCABULARY = {
  addVirtualCenter: [
    'add',
    'Add a VMware VirtualCenter server',
    'vcenter, vsphere, esx, esxi, add esx host, vmware',
  ],
  enterCredentials: [
    'add',
    'Enter the credentials of {host}',
    'ok limited, root password, esx certificate, secure mode',
  ],
  vmotion: ['migrate', 'Migrate {vm} with VMotion[ to {to}]', 'vmware migration, esx migration'],
  convertVm: ['migrate', 'Convert {vm} to Hyper-V[ on {to}]', 'v2v, vmdk to vhd, leave vmware'],
} as const;
