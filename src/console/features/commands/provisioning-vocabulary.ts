/** Icon, phrase and synonyms of the actions that create virtual machines or change the library. */
export const PROVISIONING_VOCABULARY = {
  createVm: ['add', 'Create a virtual machine', 'new vm, new virtual machine, create vm, add vm, provision'],
  cloneVm: ['vm', 'Clone {vm}', 'clone, copy vm, duplicate'],
  deployVm: ['vm', 'Deploy {libraryItem}', 'deploy stored vm'],
  storeVm: ['saved', 'Store {vm} in the library', 'archive, export vm'],
  createTemplate: ['add', 'Create a template from {vm}', 'new template, sysprep, golden image'],
  createHardwareProfile: ['add', 'Create a hardware profile', 'new hardware profile, flavor'],
  createGuestProfile: ['add', 'Create a guest OS profile', 'new guest profile, customization specification'],
  removeLibraryItem: ['remove', 'Remove {libraryItem} from the library', 'delete template, delete iso'],
} as const;
