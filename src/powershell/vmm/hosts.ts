/** The cmdlets that find, add, change and remove hosts. */
import { OS_KEYS } from '../../simulation/domain/versions/cluster-os.ts';
import { FABRIC_KEYS } from '../../simulation/domain/storage/fabric-names.ts';
import { guidOf } from '../../simulation/domain/text/guid.ts';
import type { Connection } from '../connection/connection.ts';
import type { ApiRecord } from '../connection/records.ts';
import type { Arguments } from '../language/cmdlet.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import type { Value } from '../language/values.ts';
import { hasWildcard } from '../language/wildcard.ts';
import { runVmmActions, eachOf, cmdletAction, type CmdletAction, type WaitOptions } from './change.ts';
import {
  A_CLUSTER,
  A_HOST,
  A_HOST_GROUP,
  CREDENTIAL,
  FIRST,
  JOB,
  NAME,
  SERVER,
  vmmCmdlet,
  VmmServer,
  type CmdletCall,
} from './define.ts';
import {
  hostGroupOf,
  resolveHost,
  isSameName,
  matchingNames,
  resolveRecord,
  hostRefOf,
  type ObjectOrName,
} from './inventory.ts';
import { hostsOfCluster, hostsUnder } from './objects/hosts.ts';
import { Vmm } from './objects/types.ts';
import { definedFields, isEmpty } from './values.ts';

type Host = ApiRecord<'hosts'>;

export const THE_HOST = { VMHost: { ...A_HOST, ...FIRST }, ...JOB } as const;

const hostObject = async (c: Connection, host: Host): Promise<Value> => Vmm.host.of(await hostRefOf(c, host));

/** Changes a host, and returns it. */
export async function onHost(
  call: CmdletCall,
  args: WaitOptions & { VMHost: ObjectOrName },
  make: (host: Host) => CmdletAction[],
): Promise<Value> {
  const host = await resolveHost(call.context, args.VMHost);
  const object = await hostObject(call.context, host);
  return (await runVmmActions(call, args, ...make(host))) === 'declined' ? undefined : object;
}

const GET = {
  ComputerName: { ...NAME, completes: 'hosts', pipeline: 'string' },
  VMHostGroup: A_HOST_GROUP,
  VMHostCluster: A_CLUSTER,
  ID: { type: 'string' },
  ...SERVER,
  InputObject: {
    type: 'object',
    accepts: ['clusters', 'hostGroups', VmmServer],
    pipeline: 'value',
    help: 'A piped cluster, host group or server.',
  },
} as const;

async function within(
  c: Connection,
  { VMHostGroup, VMHostCluster, InputObject: piped }: Arguments<typeof GET>,
) {
  const cluster = VMHostCluster ?? (piped?.reference?.kind === 'clusters' ? piped : undefined);
  const group = VMHostGroup ?? (piped?.reference?.kind === 'hostGroups' ? piped : undefined);
  if (cluster !== undefined) return hostsOfCluster(c, await resolveRecord(c, 'clusters', 'cluster', cluster));
  return hostsUnder(c, group === undefined ? null : await hostGroupOf(c, group));
}

const get = vmmCmdlet({
  name: 'Get-VMHost',
  summary: 'Lists hosts, including those that do not respond.',
  example: 'Get-VMHost | Format-Table Name, OverallState, AvailableMemory',
  parameters: GET,
  exclusive: [['VMHostGroup', 'VMHostCluster']],
  outputs: [Vmm.host],
  async run(args, call) {
    const c = call.context;
    const hosts = (await within(c, args)).filter(({ id }) => isSameName(args.ID ?? guidOf(id), guidOf(id)));
    const find = async (name: string) => {
      if (hasWildcard(name)) return matchingNames(hosts, name);
      const { id } = await resolveHost(c, name);
      return hosts.filter((host) => host.id === id);
    };
    await eachOf(call, args.ComputerName ?? ['*'], find, (host) => hostObject(c, host));
  },
});

const LIKE = 'Without it, the value is copied from the host of -LabLike.';

const add = vmmCmdlet({
  name: 'Add-VMHost',
  summary: 'Adds a host. This cmdlet also creates the server, as a copy of another host.',
  example: 'Add-VMHost NODE5 -LabLike NODE1',
  parameters: {
    ComputerName: { type: 'string', position: 0, mandatory: true },
    VMHostGroup: A_HOST_GROUP,
    ...CREDENTIAL,
    LabLike: { ...A_HOST, help: 'The host to copy. Without it, the newest one.' },
    LabModel: { type: 'string', help: LIKE },
    LabMemoryMB: { type: 'integer', help: LIKE },
    LabLogicalProcessors: { type: 'integer', help: LIKE },
    LabAdapters: { type: 'string', list: true, completes: 'networks', help: 'The network of each adapter.' },
    LabStorageConnection: { type: 'string', values: FABRIC_KEYS },
    LabWindows: { type: 'string', values: OS_KEYS },
    LabEdition: { type: 'string', values: ['Standard', 'Enterprise', 'Datacenter'] },
    LabInstallation: { type: 'string', values: ['Full', 'Core'] },
    LabLogo: { type: 'boolean', help: 'Whether the server has the Designed for Windows logo.' },
    ...SERVER,
    ...JOB,
  },
  changes: true,
  outputs: [Vmm.host],
  provides: true,
  async run(args, call) {
    const c = call.context;
    const networks = args.LabAdapters?.map(
      async (name) => (await resolveRecord(c, 'networks', 'network', name)).id,
    );
    const fields = {
      name: args.ComputerName,
      hostGroup: args.VMHostGroup === undefined ? null : await hostGroupOf(c, args.VMHostGroup),
      like: args.LabLike === undefined ? null : (await resolveHost(c, args.LabLike)).id,
      model: args.LabModel,
      ramMB: args.LabMemoryMB,
      logicalCpus: args.LabLogicalProcessors,
      adapters: networks && (await Promise.all(networks)),
      fabric: args.LabStorageConnection,
      os: args.LabWindows,
      edition: args.LabEdition,
      install: args.LabInstallation,
      logo: args.LabLogo,
    };
    const outcome = await runVmmActions(call, args, cmdletAction(args.ComputerName, 'addHost', fields));
    return outcome === 'declined' ? undefined : hostObject(c, (await c.list('hosts')).at(-1)!);
  },
});

function checkOverride(args: { OverrideHostGroupReserves?: boolean | undefined }): void {
  if (args.OverrideHostGroupReserves === false)
    throw new NotSimulated(
      '-OverrideHostGroupReserves $false is not simulated, because host groups have no reserves here.',
    );
}

const set = vmmCmdlet({
  name: 'Set-VMHost',
  summary: 'Changes the reserves that placement leaves free on a host.',
  example: 'Set-VMHost NODE1 -MemoryReserveMB 2048',
  parameters: {
    ...THE_HOST,
    CPUPercentageReserve: { type: 'integer' },
    MemoryReserveMB: { type: 'integer' },
    DiskSpaceReserveMB: { type: 'integer' },
    MaxDiskIOReservation: { type: 'integer' },
    NetworkPercentageReserve: { type: 'integer' },
    OverrideHostGroupReserves: {
      type: 'boolean',
      help: 'Must be $true, because host groups have no reserves here.',
    },
  },
  changes: true,
  outputs: [Vmm.host],
  check: checkOverride,
  run(args, call) {
    checkOverride(args);
    const reserves = definedFields({
      cpuPercent: args.CPUPercentageReserve,
      memoryMB: args.MemoryReserveMB,
      diskSpaceMB: args.DiskSpaceReserveMB,
      maximumIops: args.MaxDiskIOReservation,
      networkPercent: args.NetworkPercentageReserve,
    });
    return onHost(call, args, ({ id, name }) =>
      isEmpty(reserves) ? [] : [cmdletAction(name, 'configureHostReserves', { host: id, ...reserves })],
    );
  },
});

export const HOST_CMDLETS = [
  get,
  add,
  set,
  vmmCmdlet({
    name: 'Disable-VMHost',
    summary: 'Starts maintenance mode: the virtual machines of the host are saved or migrated.',
    example: 'Disable-VMHost NODE1 -MoveWithinCluster',
    parameters: {
      ...THE_HOST,
      MoveWithinCluster: { type: 'switch', help: 'Live migrates those that are highly available.' },
    },
    changes: true,
    outputs: [Vmm.host],
    run: (args, call) =>
      onHost(call, args, ({ id, name }) => [
        cmdletAction(name, 'startMaintenanceMode', {
          host: id,
          machines: args.MoveWithinCluster ? 'migrate' : 'save',
        }),
      ]),
  }),
  vmmCmdlet({
    name: 'Enable-VMHost',
    summary: 'Stops maintenance mode. No virtual machine is started or moved back.',
    example: 'Enable-VMHost NODE1',
    parameters: THE_HOST,
    changes: true,
    outputs: [Vmm.host],
    run: (args, call) =>
      onHost(call, args, ({ id, name }) => [cmdletAction(name, 'stopMaintenanceMode', { host: id })]),
  }),
  vmmCmdlet({
    name: 'Refresh-VMHost',
    summary: 'Refreshes the properties of a host, and fails if it does not respond.',
    example: 'Get-VMHost | Refresh-VMHost',
    parameters: { VMHost: THE_HOST.VMHost, RunAsynchronously: JOB.RunAsynchronously },
    outputs: [Vmm.host],
    async run({ VMHost }, { context: c }) {
      const host = await resolveHost(c, VMHost);
      if (host.power.kind === 'on') return hostObject(c, host);
      throw new ShellError(`${host.name} does not respond.`, {
        category: 'ResourceUnavailable',
        id: 'host-not-responding',
        target: host.name,
      });
    },
  }),
  vmmCmdlet({
    name: 'Remove-VMHost',
    summary: 'Removes a host that has no virtual machines and is in no cluster.',
    example: 'Remove-VMHost NODE5',
    parameters: { ...THE_HOST, ...CREDENTIAL, Force: { type: 'switch' } },
    changes: true,
    outputs: [],
    run: async (args, call) => {
      await onHost(call, args, ({ id, name }) => [cmdletAction(name, 'removeHost', { host: id })]);
    },
  }),
];
