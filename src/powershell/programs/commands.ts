/** The programs and cmdlets of Windows itself that act on the datacenter. */
import type { DatacenterCommand } from '../connection/definitions.ts';
import { clusterExe } from './cluster-exe/program.ts';
import { COMPUTER_COMMANDS } from './computers.ts';
import { diskpart } from './diskpart.ts';
import { EVENT_CMDLETS } from './event-log.ts';
import { moveMailboxServer } from './guest-clusters.ts';
import { HOST_PROGRAMS } from './host-programs.ts';
import { pingExe } from './ping-exe.ts';
import { SESSION_CMDLETS } from './sessions.ts';
import { WMI_CMDLETS } from './wmi.ts';
import { SERVICE_CMDLETS } from './services.ts';
import { getCounter } from './counters.ts';

export const PROGRAMS: readonly DatacenterCommand[] = [
  clusterExe,
  ...HOST_PROGRAMS,
  ...SESSION_CMDLETS,
  ...COMPUTER_COMMANDS,
  ...SERVICE_CMDLETS,
  diskpart,
  pingExe,
  ...WMI_CMDLETS,
  ...EVENT_CMDLETS,
  getCounter,
  moveMailboxServer,
];
