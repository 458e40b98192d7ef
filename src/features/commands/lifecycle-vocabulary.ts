/** Icon, phrase and synonyms of the actions that change or delete a virtual machine. */
export const LIFECYCLE_WORDS = {
  deleteVm: ['remove', 'Delete {vm}', 'delete vm, remove vm, destroy vm, unregister'],
} as const;
