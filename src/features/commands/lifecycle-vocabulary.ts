/** Icon, phrase and synonyms of the actions that change or delete a virtual machine. */
export const LIFECYCLE_WORDS = {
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
