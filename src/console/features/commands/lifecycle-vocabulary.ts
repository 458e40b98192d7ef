/** Icon, phrase and synonyms of the actions that change or delete a virtual machine. */
export const LIFECYCLE_VOCABULARY = {
  configureVm: [
    'settings',
    'Change the properties of {vm}',
    'rename, edit settings, vcpu, add processor, mount iso, autostart',
  ],
  ejectDvd: ['remove', 'Eject the ISO image of {vm}', 'eject, unmount iso, cd, dvd'],
  reconnectVm: [
    'refresh',
    'Repair the network connection of {vm}',
    'mac address, dhcp reservation, connect adapter',
  ],
  updateVmVersion: [
    'settings',
    'Upgrade the configuration version of {vm}',
    'update-vmversion, vm version, hardware version',
  ],
  makeHighlyAvailable: [
    'cluster',
    'Make {vm} highly available',
    'enable ha, cluster vm, protect vm, configure role',
  ],
  removeHighAvailability: [
    'cluster',
    'Remove high availability from {vm}',
    'disable ha, uncluster vm, remove role',
  ],
  deleteVm: ['remove', 'Delete {vm}', 'delete vm, remove vm, destroy vm, unregister'],
} as const;
