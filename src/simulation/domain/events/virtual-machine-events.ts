/** Events about virtual machines, their guests and their applications. */
import type { SimEventInfo } from '../events.ts';

export const virtualMachineEvents = {
  vmStarting: { area: 'vm', level: 'info', text: '{vm} is starting on {host}' },
  vmStarted: {
    area: 'vm',
    level: 'info',
    text: '{vm} started on {host}; its guest is booting',
    event: { id: 18500, log: 'Hyper-V-Worker' },
    resourceEvent: 21119,
  },
  //
  vmStateNotReserved: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be started on {host}: its saved state needs {needMB} MB on {lun}, {freeMB} MB free',
    event: { id: 15130, log: 'Hyper-V-VMMS' },
    resourceEvent: 21107,
  },
  // F-31
  vmStartFailed: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be started on {host}: {needMB} MB of memory needed, {freeMB} MB free (0x800705AA)',
    event: { id: 3050, log: 'Hyper-V-Worker' },
    resourceEvent: 21107,
  },
  //
  vmTooMany: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be started on {host}: the host already runs {most|virtual machine|virtual machines}, its maximum',
    event: { id: 12030, log: 'Hyper-V-Worker' },
    resourceEvent: 21107,
  },
  //
  vmLacksProcessors: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be started on {host}: it has {vcpus} virtual processors, and the host has only {logicalCpus|logical processor|logical processors}',
    resourceEvent: 21107,
  },
  //
  vmRestoreFailed: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be restored on {host}: its state was saved on an {saved} processor, and this host has an {present} processor',
    resourceEvent: 21107,
  },
  //
  vmDied: { area: 'vm', level: 'critical', text: '{vm} on {host} went down: {how}' },
  guestBooted: { area: 'vm', level: 'info', text: 'the guest of {vm} has booted' },
  applicationReady: { area: 'vm', level: 'info', text: '{vm} is available' },
  //
  applicationUnreachable: {
    area: 'vm',
    level: 'warning',
    text: '{vm} has finished starting, but users cannot reach it',
  },
  vmSaving: { area: 'vm', level: 'info', text: 'the state of {vm} is being saved on {host}: {megabytes} MB' },
  vmSaved: {
    area: 'vm',
    level: 'info',
    text: '{vm} was saved to {lun}',
    event: { id: 18510, log: 'Hyper-V-Worker' },
  },
  //
  vmSaveInterrupted: {
    area: 'vm',
    level: 'error',
    text: 'the saved state of {vm} was incomplete and was discarded',
  },
  vmRestoring: {
    area: 'vm',
    level: 'info',
    text: 'the state of {vm} is being restored on {host}: {megabytes} MB',
  },
  //
  vmRestored: {
    area: 'vm',
    level: 'info',
    text: '{vm} was restored on {host} and continues where it left off',
    event: { id: 18518, log: 'Hyper-V-Worker' },
    resourceEvent: 21119,
  },
  //
  vmStateKept: {
    area: 'vm',
    level: 'warning',
    text: 'restoring {vm} on {host} was interrupted; its saved state is intact',
  },
  vmPaused: {
    area: 'vm',
    level: 'info',
    text: '{vm} was paused',
    event: { id: 18516, log: 'Hyper-V-Worker' },
  },
  // F-23
  vmPausedCritical: {
    area: 'vm',
    level: 'error',
    text: '{vm} was paused: {lun} has no space left; the virtual machine stays paused until an administrator resumes it',
    event: { id: 16060, log: 'Hyper-V-VMMS' },
  },
  vmResumed: {
    area: 'vm',
    level: 'info',
    text: '{vm} was resumed',
    event: { id: 18518, log: 'Hyper-V-Worker' },
  },
  vmShuttingDown: {
    area: 'vm',
    level: 'info',
    text: '{vm} is shutting down through its integration components',
  },
  vmShutDown: {
    area: 'vm',
    level: 'info',
    text: '{vm} was shut down',
    event: { id: 18504, log: 'Hyper-V-Worker' },
  },
  //
  vmStaysOff: {
    area: 'vm',
    level: 'info',
    text: '{vm} stays off until an administrator starts it',
  },
  vmTurnedOff: {
    area: 'vm',
    level: 'info',
    text: '{vm} was turned off',
    event: { id: 18502, log: 'Hyper-V-Worker' },
  },

  memoryConfigured: { area: 'vm', level: 'info', text: 'the memory settings of {vm} were changed ({what})' },
  //
  memoryFileFull: {
    area: 'vm',
    level: 'error',
    text: 'the memory of {vm} cannot grow from {fileMB} MB to {needMB} MB: {lun} has no space for a larger memory file',
    event: { id: 3322, log: 'Hyper-V-Worker' },
  },
  //
  memoryFileExtended: {
    area: 'vm',
    level: 'info',
    text: 'the memory of {vm} can grow again: its memory file on {lun} has {fileMB} MB',
  },
  vmReset: {
    area: 'vm',
    level: 'info',
    text: '{vm} was reset, and its guest is booting again',
    event: { id: 18512, log: 'Hyper-V-Worker' },
  },

  // faults inside virtual machines, some of which the cluster does not see (F-25)
  vmWorkerCrashed: {
    area: 'vm',
    level: 'critical',
    text: 'the worker process of {vm} on {host} crashed: the virtual machine is off, and its memory was not saved',
  },
  // F-34
  configurationUnreadable: {
    area: 'vm',
    level: 'error',
    text: 'the configuration of {vm} could not be loaded on {host}',
    event: { id: 16300, log: 'Hyper-V-VMMS' },
  },
  // F-29
  configurationFailed: {
    area: 'group',
    level: 'error',
    text: 'the configuration of {vm} could not be registered on {node}',
    event: { id: 21102, log: 'Hyper-V-High-Availability' },
  },
  // F-29
  vmmsStopped: {
    area: 'vm',
    level: 'info',
    text: 'the Virtual Machine Management service on {host} stopped: the virtual machines there cannot be managed, and highly available ones fail if the service is still stopped at their next health check',
    event: { id: 7036, log: 'System' },
  },
  vmmsStarted: {
    area: 'vm',
    level: 'info',
    text: 'the Virtual Machine Management service on {host} is running again',
    event: { id: 7036, log: 'System' },
  },
  // F-29
  vmStartNotInitiated: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be started on {host}: the Virtual Machine Management service is not running there',
    event: { id: 21106, log: 'Hyper-V-High-Availability' },
  },
  //
  vmStateUnreadable: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be restored on {host}: its saved state is corrupt',
    resourceEvent: 21107,
  },
  //
  vmStateUnfit: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be restored on {host}: the processors there lack a feature that the saved state uses',
    resourceEvent: 21107,
  },
  //
  vmStateDiscarded: {
    area: 'vm',
    level: 'warning',
    text: 'the saved state of {vm} was discarded, and the contents of its memory were lost',
  },
  //
  clockBehind: {
    area: 'vm',
    level: 'warning',
    text: 'the clock of {vm} is {seconds} s behind: time synchronization with its host is off',
  },
  //
  domainClockBehind: {
    area: 'vm',
    level: 'error',
    text: 'the clock of the domain controller {vm} is {seconds} s behind: time synchronization with its host is off, and users cannot log on if the difference exceeds 5 min',
  },
  // F-33
  vmDisconnected: {
    area: 'vm',
    level: 'warning',
    text: 'the network adapter of {vm} is not connected: its virtual network does not exist on {host}',
    event: { id: 21117, log: 'Hyper-V-High-Availability' },
  },
  //
  vmWithoutLink: {
    area: 'vm',
    level: 'warning',
    text: '{vm} cannot be reached over the network: {host} has no working link for virtual machines',
  },
  //
  vmOnOtherSubnet: {
    area: 'vm',
    level: 'warning',
    text: '{vm} cannot be reached on {host}: its address is in {subnet}, but the network for virtual machines there is {offered}',
  },
  //
  vmStaysUnreachable: {
    area: 'vm',
    level: 'error',
    text: '{vm} was moved to {host}, where its address does not work',
  },
  vmConnected: {
    area: 'vm',
    level: 'info',
    text: 'the network adapter of {vm} on {host} is connected again',
  },
  // F-31
  memoryTaken: {
    area: 'vm',
    level: 'warning',
    text: 'a process in the parent partition of {host} is using {megabytes} MB of memory',
  },
  // F-26
  guestStopError: {
    area: 'vm',
    level: 'info',
    text: 'the guest of {vm} crashed with a stop error and is restarting; the virtual machine itself keeps running',
    event: { id: 18514, log: 'Hyper-V-Worker' },
  },
  //
  guestStopped: {
    area: 'vm',
    level: 'error',
    text: 'the guest of {vm} crashed with a stop error and is not set to restart; the virtual machine itself keeps running',
  },
  //
  applicationCrashed: {
    area: 'vm',
    level: 'error',
    text: 'the application in {vm} crashed, but the guest keeps running',
  },
  // F-74
  dataUnreadable: {
    area: 'vm',
    level: 'error',
    text: 'the application in {vm} cannot read its encrypted data, but the guest keeps running',
  },
  // F-27
  guestHung: {
    area: 'vm',
    level: 'error',
    text: 'the guest of {vm} stopped responding; the virtual machine itself keeps running',
  },
  //
  guestSilent: {
    area: 'vm',
    level: 'error',
    text: 'the guest of {vm} on {host} sent no heartbeat for 60 s, and the cluster is turning the virtual machine off',
    event: { id: 21128, log: 'Hyper-V-High-Availability' },
  },
  // F-28
  guestShuttingDown: {
    area: 'vm',
    level: 'warning',
    text: 'the guest of {vm} is being shut down from inside',
  },
  // R-1409
  vmStaysShutDown: {
    area: 'group',
    level: 'warning',
    text: 'the cluster took {vm} offline and will not start it: a shutdown is not a failure',
  },
  // F-28
  vmShutDownInside: {
    area: 'vm',
    level: 'info',
    text: '{vm} was shut down from inside its guest',
    event: { id: 18508, log: 'Hyper-V-Worker' },
  },
  //
  vmShutDownRefused: {
    area: 'vm',
    level: 'error',
    text: '{vm} {why} and cannot be shut down from the host',
    resourceEvent: 21108,
  },
  //
  vmOffUnexpectedly: {
    area: 'vm',
    level: 'warning',
    text: 'the guest of {vm} will report an unexpected shutdown (6008) at its next start',
  },
  //
  vmNotShutDown: {
    area: 'vm',
    level: 'error',
    text: 'the guest of {vm} did not shut down within {time}',
    resourceEvent: 21109,
  },
  //
  vmTransferStalled: {
    area: 'vm',
    level: 'error',
    text: '{vm} made no progress for {time} while {doing}',
  },
  // F-30
  vmFoundRunning: {
    area: 'vm',
    level: 'warning',
    text: '{vm} was still running on {host} when its resource was initialized, and is being turned off',
    resourceEvent: 21130,
  },
  //
  vmTerminated: {
    area: 'vm',
    level: 'error',
    text: '{vm} was forced to stop: {reason}',
    resourceEvent: 21128,
  },
} as const satisfies Record<string, SimEventInfo>;
