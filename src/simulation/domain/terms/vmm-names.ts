/**
 * The names that the cmdlets of Virtual Machine Manager use, for the scripts that are shown and for the prompt that runs
 * them. VMM 2012 renamed its cmdlets, and the old names went to the Hyper-V module.
 */
import { formatTimestamp } from '../../../lib/format/timestamp.ts';
import type { IntegrationService } from '../machines/integration.ts';
import type { PlacementGoal } from '../load/placement.ts';
import type { ProAutomation } from '../load/pro.ts';
import type { Network } from '../records/hardware.ts';
import type { LibraryKind } from '../records/library.ts';
import type { StartAction } from '../machines/vm-settings.ts';

/** Cmdlets that became a parameter of another one. */
const MERGED: Partial<Record<string, string>> = {
  'Shutdown-VM': 'Stop-SCVirtualMachine -Shutdown',
  'Stop-VM': 'Stop-SCVirtualMachine -Force',
  'SaveState-VM': 'Stop-SCVirtualMachine -SaveState',
  'DiscardSavedState-VM': 'Stop-SCVirtualMachine -DiscardSavedState',
};
const VERBS: Partial<Record<string, string>> = {
  Store: 'Save',
  Dismiss: 'Clear',
  Refresh: 'Read',
  Associate: 'Register',
};
const NOUNS: Partial<Record<string, string>> = {
  VM: 'VirtualMachine',
  Template: 'VMTemplate',
  VMHostDisk: 'StorageDisk',
  VMHostVolume: 'StorageVolume',
};

/** Returns what replaces a cmdlet of VMM 2008 from VMM 2012 on. */
export const laterCmdlet = (name: string): string => {
  const [verb, noun] = name.split('-');
  return MERGED[name] ?? `${VERBS[verb] ?? verb}-SC${NOUNS[noun] ?? noun}`;
};

/** The cmdlets that the prompt extends. With parameters that Microsoft does not document, a script uses their Lab name. */
// prettier-ignore
export const WITH_LAB_NAME: ReadonlySet<string> = new Set([
  'New-VM', 'Set-VM', 'Move-VM', 'Remove-VM', 'New-V2V', 'New-Template', 'New-GuestOSProfile', 'Expand-VirtualDiskDrive',
  'New-VirtualNetworkAdapter', 'Set-VirtualNetworkAdapter', 'Add-VMHost', 'Add-VirtualizationManager', 'Set-VMMServer',
  'Set-VMHostCluster',
]);

export const labCmdlet = (name: string): string => name.replace('-', '-Lab');

/** The simulation has one library, whose server and share have no records. */
export const LIBRARY = { server: 'LIBRARY', share: 'MSSCVMMLibrary' };

/** The name of a replica's recovery point in Hyper-V. `date` is its local time, in ms since 1970. */
export const recoveryPointName = (vm: string, date: number): string =>
  `${vm} - Standard Replica - (${formatTimestamp(date)})`;

/** -Size is missing, because its later name depends on the cmdlet. */
export const LATER_PARAMETERS: Partial<Record<string, string>> = {
  Template: 'VMTemplate',
  PhysicalAddress: 'MACAddress',
  PhysicalAddressType: 'MACAddressType',
  LimitCPUForMigration: 'CPULimitForMigration',
  DelayStart: 'DelayStartSeconds',
  HostDisk: 'StorageDisk',
};

/** The noun of the cmdlets for each kind of library item, which is also the name of its parameter. */
export const LIBRARY_NOUNS = {
  template: 'Template',
  storedVm: 'VM',
  hardwareProfile: 'HardwareProfile',
  guestProfile: 'GuestOSProfile',
  disk: 'VirtualHardDisk',
  iso: 'ISO',
} as const satisfies Record<LibraryKind, string>;

export const START_VALUES: Record<StartAction, string> = {
  never: 'NeverAutoTurnOnVM',
  ifRunning: 'TurnOnVMIfRunningWhenVSStopped',
  always: 'AlwaysAutoTurnOnVM',
};

export const STOP_VALUES = {
  save: 'SaveVM',
  turnOff: 'TurnOffVM',
  shutDown: 'ShutdownGuestOS',
  shutDownForced: 'ShutdownGuestOS',
};

export const SERVICE_PARAMETERS = {
  shutdown: 'EnableOperatingSystemShutdown',
  timeSync: 'EnableTimeSynchronization',
  dataExchange: 'EnableDataExchange',
  heartbeat: 'EnableHeartbeat',
  backup: 'EnableBackup',
} as const satisfies Record<IntegrationService, string>;

export const GOAL_VALUES: Record<PlacementGoal, string> = {
  loadBalancing: 'LoadBalance',
  resourceMaximization: 'Consolidate',
};

/** The values of -PROAutomationLevel, which only Failover Lab has. */
export const PRO_LEVELS: Record<ProAutomation, string> = {
  off: 'Off',
  critical: 'CriticalOnly',
  all: 'WarningAndCritical',
};

/** Every host has one virtual network for guests. It is named after the network that it connects to. */
export const virtualNetworkName = (
  networks: Iterable<Pick<Network, 'name' | 'purpose' | 'switchName'>>,
): string => {
  const network = [...networks].find(({ purpose }) => purpose === 'guest');
  return network?.switchName ?? network?.name ?? 'External';
};
