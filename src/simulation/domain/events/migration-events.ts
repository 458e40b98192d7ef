/** Events about quick and live migration. */
import type { SimEventInfo } from '../events.ts';

export const migrationEvents = {
  // quick migration
  //
  migrationGoesAlong: {
    area: 'vm',
    level: 'info',
    text: '{vm} shares a disk with {with} and is also moving to {host}',
  },
  migrationStarted: {
    area: 'vm',
    level: 'info',
    text: 'quick migration of {vm} from {from} to {host} started',
  },
  migrationCompleted: {
    area: 'vm',
    level: 'info',
    text: 'quick migration of {vm} to {host} completed after {seconds} s',
  },
  migrationFailed: { area: 'vm', level: 'error', text: 'quick migration of {vm} failed: {reason}' },
  // live migration (R2)
  liveMigrationWaits: {
    area: 'vm',
    level: 'info',
    text: 'live migration of {vm} is waiting: {host} can take part in only one live migration at a time',
  },
  //
  liveMigrationNotStarted: {
    area: 'vm',
    level: 'warning',
    text: 'live migration of {vm} to {host} did not start: {reason}',
  },
  liveMigrationStarted: {
    area: 'vm',
    level: 'info',
    text: 'live migration of {vm} from {from} to {host} started',
  },
  liveShellReady: {
    area: 'vm',
    level: 'info',
    text: '{host} reserved {megabytes} MB for {vm}: its memory is being copied while the guest keeps running',
  },
  liveRound: {
    area: 'vm',
    level: 'info',
    text: '{megabytes} MB of the memory of {vm} changed during the copy and is being copied again (round {round})',
  },
  livePaused: {
    area: 'vm',
    level: 'info',
    text: '{vm} paused on {host}: the rest of its memory is being copied, and control of its storage is being transferred',
  },
  liveMigrationCompleted: {
    area: 'vm',
    level: 'info',
    text: 'live migration of {vm} to {host} completed after {seconds} s',
  },
  //
  liveMigrationFailed: {
    area: 'vm',
    level: 'error',
    text: 'live migration of {vm} to {host} failed: {reason}',
    event: { id: 21111, log: 'Hyper-V-High-Availability' },
    resourceEvent: 21502,
  },
  //
  liveNetworkMissing: {
    area: 'vm',
    level: 'error',
    text: 'the virtual network of {vm} could not be set up on {host}',
    event: { id: 21125, log: 'Hyper-V-High-Availability' },
  },
  //
  liveRestored: {
    area: 'vm',
    level: 'warning',
    text: '{vm} resumed on {host}, the source host of the live migration',
  },
  //
  liveRestoreFailed: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be resumed on the target host or on {host}, and is off',
    event: { id: 21131, log: 'Hyper-V-High-Availability' },
  },
} as const satisfies Record<string, SimEventInfo>;
