/** The network adapters and the DVD drive of a virtual machine. */
import type { AdapterSettings } from '../../simulation/domain/machines/vm-devices.ts';
import type { Connection } from '../connection/connection.ts';
import { objectType } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';
import type { Arguments } from '../language/cmdlet.ts';
import { toText } from '../language/convert.ts';
import { runVmmActions, cmdletAction, type WaitOptions } from './change.ts';
import { A_HOST, A_VM, FIRST, JOB, JOB_GROUP, NAME, SERVER, vmmCmdlet, type CmdletCall } from './define.ts';
import {
  resolveHost,
  invalidVmmArgument,
  machineRefsOf,
  matchingNames,
  oneReading,
  resolveRecord,
  vmRecord,
  type VmRef,
} from './inventory.ts';
import { addToJobGroup } from './job-groups.ts';
import { eachMachine, SOME_VMS } from './machines.ts';
import { adaptersIn, switchName } from './objects/devices.ts';
import { Library, namedType } from './objects/library.ts';
import { from, absentIf, type Adapter } from './objects/properties.ts';
import { ofVmm, Vmm } from './objects/types.ts';
import {
  adapter,
  checkSwitch,
  macFrom,
  newAdapter,
  actionsFor,
  setting,
  type SettingsEdit,
} from './settings.ts';

/** Makes a change immediately, or adds it to a job group. Returns whether the change was made. */
async function apply(
  call: CmdletCall,
  args: WaitOptions & { JobGroup: string | undefined },
  vm: ApiRecord<'vms'> | null,
  edit: SettingsEdit,
) {
  if (args.JobGroup !== undefined) {
    if (await call.shouldProcess(vm?.name ?? args.JobGroup, 'Add to job group'))
      addToJobGroup(call.context, args.JobGroup, { vm: vm?.id ?? null, edit });
    return false;
  }
  if (vm === null)
    throw invalidVmmArgument('Name a virtual machine with -VM, or a job group with -JobGroup.');
  return (await runVmmActions(call, args, ...actionsFor(vm, [edit]))) !== 'declined';
}

const VirtualNetwork = namedType('VirtualNetwork');

const SETTINGS = {
  VirtualNetwork: { type: 'objectOrName', accepts: [VirtualNetwork] },
  NoConnection: { type: 'switch' },
  PhysicalAddressType: { type: 'string', values: ['Static', 'Dynamic'], aliases: ['MACAddressType'] },
  PhysicalAddress: {
    type: 'string',
    aliases: ['MACAddress'],
    help: 'Without it, a static address comes from the pool.',
  },
  LabDhcpReservation: {
    type: 'boolean',
    help: 'Whether the guest gets its IP address from a reservation for the MAC address.',
  },
  ...SERVER,
  ...JOB,
  ...JOB_GROUP,
} as const;

async function settingsOf(
  args: Arguments<typeof SETTINGS>,
  c: Connection,
): Promise<Partial<AdapterSettings>> {
  if (args.VirtualNetwork !== undefined) await checkSwitch(c, toText(args.VirtualNetwork));
  const isStatic = args.PhysicalAddressType === 'Static' || args.PhysicalAddress !== undefined;
  return {
    macType: args.PhysicalAddressType === 'Dynamic' ? 'dynamic' : isStatic ? 'static' : undefined,
    mac: macFrom(args.PhysicalAddress),
    dhcpReservation: args.LabDhcpReservation,
    connected: args.NoConnection ? false : args.VirtualNetwork === undefined ? undefined : true,
  };
}

const AN_ADAPTER = { VirtualNetworkAdapter: { type: 'object', accepts: ['adapters'], ...FIRST } } as const;

type Dvd = VmRef & { isOnScsi: boolean };

const DvdDrive = objectType<Dvd>({
  ...ofVmm('VirtualDVDDrive'),
  text: ({ name }) => name,
  properties: {
    ...from((c, machine: VmRef) => c.record(machine), {
      Name: ({ name }) => name,
      Connection: ({ dvd }) => (dvd ? 'ISOImage' : 'None'),
      ISO: ({ dvd }) => dvd?.iso ?? null,
      ISOLinked: ({ dvd }) => dvd?.host === null,
    }),
    BusType: ({ isOnScsi }) => (isOnScsi ? 'SCSI' : 'IDE'),
    ...absentIf<Dvd>(
      (name, { isOnScsi }) =>
        isOnScsi ? `${name} is not simulated for the DVD drive of generation 2.` : null,
      { Bus: { get: () => 1 }, Lun: { get: () => 0 } },
    ),
  },
});

export const ADAPTER_CMDLETS = [
  vmmCmdlet({
    name: 'Get-VirtualNetwork',
    summary: 'Returns the virtual network for guests, if the host has it.',
    example: 'Get-VirtualNetwork -VMHost NODE1',
    parameters: { Name: NAME, VMHost: { ...A_HOST, pipeline: 'value' }, ...SERVER },
    outputs: [VirtualNetwork],
    async run({ Name, VMHost }, { context: c }) {
      const hosts = VMHost === undefined ? await c.list('hosts') : [await resolveHost(c, VMHost)];
      const name = await switchName(c);
      const networks = hosts.flatMap(({ guestNetwork }) => (guestNetwork ? { name } : []));
      return matchingNames(networks, Name).map(() => VirtualNetwork.of(name));
    },
  }),
  vmmCmdlet({
    name: 'Get-VirtualNetworkAdapter',
    summary: 'Lists the network adapters of virtual machines.',
    example: 'Get-VM WEB01 | Get-VirtualNetworkAdapter',
    parameters: SOME_VMS,
    outputs: [Vmm.adapter],
    run: ({ VM }, call) =>
      eachMachine(call, VM, (record, vm) => adaptersIn(record, vm).map((one) => Vmm.adapter.of(one))),
  }),
  vmmCmdlet({
    name: 'New-VirtualNetworkAdapter',
    summary: 'Adds a network adapter to a stopped virtual machine.',
    example: 'New-VirtualNetworkAdapter -VM WEB01 -Synthetic -NoConnection',
    parameters: { VM: { ...A_VM, pipeline: 'value' }, Synthetic: { type: 'switch' }, ...SETTINGS },
    exclusive: [['VirtualNetwork', 'NoConnection']],
    changes: true,
    outputs: [Vmm.adapter],
    async run(args, call) {
      const c = call.context;
      const reading = args.VM === undefined ? null : await oneReading(c, args.VM);
      const edit = newAdapter(await settingsOf(args, c));
      if (!(await apply(call, args, reading && (await vmRecord(c, reading)), edit))) return undefined;
      const [vm] = await machineRefsOf(c, [reading!]);
      return Vmm.adapter.of(adaptersIn(await c.record(vm), vm).at(-1)!);
    },
  }),
  vmmCmdlet({
    name: 'Set-VirtualNetworkAdapter',
    summary: 'Connects or disconnects a network adapter, or changes its MAC address.',
    example: 'Get-VirtualNetworkAdapter -VM WEB01 | Set-VirtualNetworkAdapter -NoConnection',
    parameters: {
      ...AN_ADAPTER,
      ...SETTINGS,
      LabUpdateGuest: {
        type: 'switch',
        help: 'Connects an adapter, and sets the guest and its DHCP reservation to its MAC address.',
      },
    },
    exclusive: [
      ['VirtualNetwork', 'NoConnection'],
      ...['NoConnection', 'PhysicalAddressType', 'PhysicalAddress', 'LabDhcpReservation', 'JobGroup'].map(
        (other) => ['LabUpdateGuest', other],
      ),
    ],
    changes: true,
    outputs: [Vmm.adapter],
    async run(args, call) {
      const which = args.VirtualNetworkAdapter.data as Adapter;
      const [vm, settings] = [await call.context.record(which.vm), await settingsOf(args, call.context)];
      const isMade = args.LabUpdateGuest
        ? (await runVmmActions(call, args, cmdletAction(vm.name, 'reconnectVm', { vm: vm.id }))) !==
          'declined'
        : await apply(call, args, vm, adapter(which, settings));
      return isMade ? Vmm.adapter.of(which) : undefined;
    },
  }),
  vmmCmdlet({
    name: 'Remove-VirtualNetworkAdapter',
    summary: 'Removes a network adapter from a stopped virtual machine.',
    example: 'Get-VirtualNetworkAdapter -VM WEB01 | Select-Object -Last 1 | Remove-VirtualNetworkAdapter',
    parameters: { ...AN_ADAPTER, ...JOB, ...JOB_GROUP },
    changes: true,
    outputs: [],
    async run(args, call) {
      const which = args.VirtualNetworkAdapter.data as Adapter;
      await apply(call, args, await call.context.record(which.vm), adapter(which, null));
    },
  }),
  vmmCmdlet({
    name: 'Get-VirtualDVDDrive',
    summary: 'Lists the DVD drives of virtual machines.',
    example: 'Get-VirtualDVDDrive -All | Where-Object ISO',
    parameters: SOME_VMS,
    outputs: [DvdDrive],
    run: ({ VM }, call) =>
      eachMachine(call, VM, (record, vm) => DvdDrive.of({ ...vm, isOnScsi: record.generation === 2 })),
  }),
  vmmCmdlet({
    name: 'Set-VirtualDVDDrive',
    summary: 'Inserts an ISO image of the library into a DVD drive, or ejects it.',
    example: 'Get-VirtualDVDDrive -VM WEB01 | Set-VirtualDVDDrive -NoMedia',
    parameters: {
      VirtualDVDDrive: { type: 'object', accepts: [DvdDrive], ...FIRST },
      ISO: { type: 'objectOrName', accepts: [Library.iso] },
      Link: {
        type: 'switch',
        help: 'Shares the image from the library. Without it, the image is copied to the host.',
      },
      NoMedia: { type: 'switch' },
      ...JOB,
      ...JOB_GROUP,
    },
    exclusive: [['ISO', 'NoMedia']],
    changes: true,
    outputs: [DvdDrive],
    async run(args, call) {
      const c = call.context;
      const iso =
        args.ISO === undefined ? undefined : await resolveRecord(c, 'library', 'ISO image', args.ISO);
      const dvd = args.NoMedia
        ? null
        : iso && ({ iso: iso.name, source: args.Link ? 'library' : 'host' } as const);
      const vm = await c.record(args.VirtualDVDDrive.data as VmRef);
      return (await apply(call, args, vm, setting({ dvd }))) ? args.VirtualDVDDrive : undefined;
    },
  }),
];
