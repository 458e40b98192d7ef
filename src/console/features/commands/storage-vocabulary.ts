/** Icon, phrase and synonyms of the actions on LUNs and drives, and of moving a virtual machine with its files. */
export const STORAGE_VOCABULARY = {
  createLun: ['add', 'Create a LUN[ on {array}]', 'new lun, new volume, new datastore, add storage, new csv'],
  extendLun: ['lun', 'Extend {lun}', 'enlarge lun, grow lun, resize lun, grow datastore, more space'],
  presentLun: [
    'lun',
    'Present {lun}',
    'map lun, mask, unmask, add to available storage, add to cluster shared volumes',
  ],
  deleteLun: ['remove', 'Delete {lun}', 'remove lun, destroy volume, delete datastore'],
  startVolumeMaintenance: ['lun', 'Turn on maintenance for {lun}', 'check disk, defragment, suspend csv'],
  stopVolumeMaintenance: ['lun', 'Turn off maintenance for {lun}', 'resume csv'],
  addDrive: ['add', 'Add a drive to {host}', 's2d, physical disk, expand pool'],
  startStorageMaintenance: [
    'array',
    'Start storage maintenance mode on {host}',
    's2d, enable storage maintenance',
  ],
  stopStorageMaintenance: [
    'array',
    'Stop storage maintenance mode on {host}',
    's2d, disable storage maintenance',
  ],
  moveVm: [
    'migrate',
    'Move {vm} with its files[ to {to}]',
    'migrate storage, storage migration, storage vmotion, san transfer, another cluster',
  ],
} as const;
