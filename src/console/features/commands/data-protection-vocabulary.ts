/** Icon, phrase and synonyms of the actions for replication, backup and restore. */
export const DATA_PROTECTION_VOCABULARY = {
  configureReplication: [
    'array',
    'Change the replication of {array}',
    'synchronous, asynchronous, mirror, rpo, link speed, bandwidth',
  ],
  resyncReplication: ['array', 'Resynchronize {array}', 'resync, reverse replication, reprotect'],
  backUpVm: ['camera', 'Back up {vm}', 'backup, vss, shadow copy, dpm'],
  restoreVm: ['rewind', 'Restore {vm} from its backup', 'recover from backup, lost lun'],
} as const;
