/** Scripts of the actions that change or delete a virtual machine. Source: cmdlet reference of VMM. */
import type { ScriptArgs } from '../../client/view-script.tsx';
import type { VmId } from '../../domain/ids.ts';
import type { IntegrationService } from '../../domain/integration.ts';
import type { LifecycleJob } from '../../domain/lifecycle.ts';
import type { AdapterSettings, DvdSettings } from '../../domain/vm-devices.ts';
import { inVmm, memoryWords, vmLine } from './machines.ts';
import { inPowerShell as quoted } from './quoting.ts';
import type { Around, Part, Writer } from './script.ts';

const setVm = (around: Around, vm: VmId, parameters: string): Part[] =>
  inVmm(around, vmLine(around, vm), `Set-VM -VM $VM${parameters} -RunAsynchronously`);

const START = {
  never: 'NeverAutoTurnOnVM',
  ifRunning: 'TurnOnVMIfRunningWhenVSStopped',
  always: 'AlwaysAutoTurnOnVM',
};
const STOP = {
  save: 'SaveVM',
  turnOff: 'TurnOffVM',
  shutDown: 'ShutdownGuestOS',
  shutDownForced: 'ShutdownGuestOS',
};
const SERVICES: Record<IntegrationService, string> = {
  shutdown: 'EnableOperatingSystemShutdown',
  timeSync: 'EnableTimeSynchronization',
  dataExchange: 'EnableDataExchange',
  heartbeat: 'EnableHeartbeat',
  backup: 'EnableBackup',
};

const parameter = (name: string, value: string | number | boolean | undefined): string =>
  value === undefined ? '' : ` -${name} ${typeof value === 'boolean' ? `$${value}` : value}`;

const parametersOf = (args: ScriptArgs<'configureVm'>): string =>
  [
    parameter('Name', args.name && quoted(args.name)),
    parameter('CPUCount', args.vcpus),
    parameter('LimitCPUForMigration', args.cpuCompatibility),
    memoryWords(args),
    parameter('InstallVirtualizationGuestServices', args.integrationServices),
    ...Object.entries(SERVICES).map(([service, name]) =>
      parameter(name, args.integration?.[service as IntegrationService]),
    ),
    parameter('StartAction', args.startAction && START[args.startAction]),
    parameter('DelayStart', args.startDelaySeconds),
    parameter('StopAction', args.offlineAction && STOP[args.offlineAction]),
  ].join('');

const adapterLine = ({ macType, mac, connected }: AdapterSettings, place: number, count: number): string => {
  const address =
    macType === 'dynamic'
      ? 'Dynamic'
      : `Static -PhysicalAddress ${mac === null ? '(New-PhysicalAddress -VMMServer $VMMServer -Commit)' : quoted(mac)}`;
  const cmdlet =
    place < count
      ? `Set-VirtualNetworkAdapter -VirtualNetworkAdapter $Adapters[${place}]`
      : 'New-VirtualNetworkAdapter -VM $VM -Synthetic';
  return `${cmdlet} -PhysicalAddressType ${address} ${connected ? '-VirtualNetwork $Network' : '-NoConnection'}`;
};

const NETWORK_LINES = [
  '$Adapters = @(Get-VirtualNetworkAdapter -VM $VM)',
  '$Network = @(Get-VirtualNetwork -VMHost $VM.VMHost)[0]',
];

const adapterLines = ({ tables }: Around, { vm, adapters }: ScriptArgs<'configureVm'>): string[] => {
  if (adapters === undefined) return [];
  const count = tables.vms.get(vm)?.adapters?.length ?? 1;
  const removed = Array.from({ length: count }, (_, place) => place).slice(adapters.length);
  return [
    ...NETWORK_LINES,
    ...adapters.map((adapter, place) => adapterLine(adapter, place, count)),
    ...removed.map((place) => `Remove-VirtualNetworkAdapter -VirtualNetworkAdapter $Adapters[${place}]`),
    ...(adapters.some((it) => it.dhcpReservation)
      ? ['# DHCP reservations are made on the DHCP server.']
      : []),
  ];
};

const dvdLines = (dvd: DvdSettings | null | undefined): string[] => {
  if (dvd === undefined) return [];
  const drive = 'Set-VirtualDVDDrive -VirtualDVDDrive @(Get-VirtualDVDDrive -VM $VM)[0]';
  if (dvd === null) return [`${drive} -NoMedia`];
  if (dvd.source === 'host')
    return ['# Copy the ISO image to the host, and insert it there in Hyper-V Manager.'];
  return [
    `$ISO = Get-ISO -VMMServer $VMMServer | where { $_.Name -eq ${quoted(dvd.iso)} }`,
    `${drive} -ISO $ISO -Link`,
  ];
};

export const LIFECYCLE_SCRIPTS: { [N in LifecycleJob]: Writer<N> } = {
  configureVm: (around, args) => {
    const devices = [...adapterLines(around, args), ...dvdLines(args.dvd)];
    const parameters = parametersOf(args);
    const own =
      parameters === '' && devices.length > 0 ? [] : [`Set-VM -VM $VM${parameters} -RunAsynchronously`];
    return inVmm(around, vmLine(around, args.vm), ...devices, ...own);
  },
  ejectDvd: (around, { vm }) => inVmm(around, vmLine(around, vm), ...dvdLines(null)),
  reconnectVm: (around, { vm }) =>
    inVmm(
      around,
      vmLine(around, vm),
      ...NETWORK_LINES,
      'Set-VirtualNetworkAdapter -VirtualNetworkAdapter $Adapters[0] -VirtualNetwork $Network',
      '# Enter this MAC address in the network settings of the guest, or in its DHCP reservation:',
      '$Adapters[0].PhysicalAddress',
    ),
  makeHighlyAvailable: (around, { vm }) => setVm(around, vm, ' -HighlyAvailable $true'),
  removeHighAvailability: (around, { vm }) => setVm(around, vm, ' -HighlyAvailable $false'),
  deleteVm: (around, { vm, keepLuns }) =>
    inVmm(
      around,
      vmLine(around, vm),
      ...(keepLuns ? [] : ['# VMM 2008 cannot delete a LUN. Do that afterward with the tools of the array.']),
      'Remove-VM -VM $VM -RunAsynchronously',
    ),
};
