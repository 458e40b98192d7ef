/** The cmdlets of Hyper-V Replica. A virtual machine is found on the host of either of its copies. */
import type { HostId } from '../../domain/ids.ts';
import { REPLICA_HEALTHS, REPLICA_STATES } from '../../domain/replica/replica.ts';
import type { Connection } from '../connection/connection.ts';
import type { Shown } from '../connection/records.ts';
import type { Arguments, Parameters } from '../language/cmdlet.ts';
import { ShellError } from '../language/errors.ts';
import type { Value } from '../language/values.ts';
import { hasWildcard } from '../language/wildcard.ts';
import { eachOf, order, type Order } from '../vmm/change.ts';
import type { Running } from '../vmm/define.ts';
import {
  hostById,
  isSameName,
  machineById,
  named,
  readingOf,
  shortName,
  type Given,
  type Machine,
} from '../vmm/inventory.ts';
import { given, settingFor, valuesOf } from '../vmm/values.ts';
import {
  AS_JOB,
  BY_VM_NAME,
  carryOut,
  computerOf,
  COMPUTERS,
  computersOf,
  eachTarget,
  hyperVCmdlet,
  type Targets,
} from './define.ts';
import {
  AUTH_TYPES,
  VmReplication,
  VmReplicationHealth,
  VmReplicationServer,
  type Replication,
} from './objects/replication.ts';

type Vm = Shown<'vms'>;
/** `isOther`: only the host of the copy that cannot run was asked. */
type Found = { vm: Vm; isOther: boolean };

const BY = { ...BY_VM_NAME, VMName: { ...BY_VM_NAME.VMName, aliases: ['Name'] } } as const;
const SWITCH = { type: 'switch' } as const;
const INTEGER = { type: 'integer' } as const;

const notFound = (message: string, target: string) =>
  new ShellError(message, {
    category: 'ObjectNotFound',
    id: 'ObjectNotFound',
    target,
    exception: 'VirtualizationException',
  });
const notEnabled = (name: string) =>
  notFound(`Replication is not enabled for virtual machine with name ${name}.`, name);

async function eachReplica(
  call: Running,
  { VM = [], VMName = [], ComputerName }: Targets,
  work: (found: Found) => Promise<Value>,
) {
  const c = call.context;
  const hosts = new Set((await computersOf(call, ComputerName)).map(({ id }) => id));
  const all = (await c.list('vms')).filter(({ replica }) => replica);
  const find = async (one: Given): Promise<Found[]> => {
    const name = typeof one === 'string' ? one : (await readingOf(c, one.data as Machine)).name;
    const found: Found[] = [];
    for (const vm of named(all, name)) {
      const isHere =
        typeof one !== 'string' || hosts.has((await readingOf(c, (await machineById(c, vm.id))!)).host);
      if (isHere || hosts.has(vm.replica!.host)) found.push({ vm, isOther: !isHere });
    }
    if (found.length === 0 && !hasWildcard(name)) throw notEnabled(name);
    return found;
  };
  await eachOf(call, [...VM, ...VMName], find, work);
}

/** A node has the settings of its cluster, and the name of its broker. */
async function endOf(c: Connection, id: HostId) {
  const host = await hostById(c, id);
  const cluster = host.cluster && (await c.table('clusters')).get(host.cluster);
  const broker = cluster?.replicaBroker && (await c.table('groups')).get(cluster.replicaBroker);
  return { name: (broker ?? host).name, server: (cluster ?? host).replicaServer };
}

async function replicationOf(c: Connection, { vm, isOther }: Found): Promise<Replication> {
  const report = await c.read('replica', { params: { vm: vm.id } });
  const [primary, replica] = [await endOf(c, report.primary), await endOf(c, report.replica)];
  const mode = isOther === (report.mode === 'Primary') ? 'Replica' : 'Primary';
  return {
    name: vm.name,
    mode,
    primary: primary.name,
    replica: replica.name,
    server: replica.server,
    report,
  };
}

const FILTERS = {
  ReplicationHealth: { type: 'string', values: REPLICA_HEALTHS },
  ReplicationState: { type: 'string', values: REPLICA_STATES },
  ReplicationMode: { type: 'string', values: ['Primary', 'Replica'] },
} as const;

const reading = (name: string, summary: string, type: typeof VmReplication) =>
  hyperVCmdlet({
    name,
    summary,
    example: `${name} -ComputerName NODE1`,
    parameters: { ...BY, ...FILTERS },
    notSimulated: ['PrimaryServerName', 'ReplicaServerName'],
    outputs: [type],
    run: (args, call) =>
      eachReplica(call, { ...args, VMName: args.VMName ?? (args.VM ? [] : ['*']) }, async (found) => {
        const it = await replicationOf(call.context, found);
        const asked = [
          [args.ReplicationHealth, it.report.health],
          [args.ReplicationState, it.report.state],
          [args.ReplicationMode, it.mode],
        ] as const;
        return asked.every(([wanted, has]) => wanted === undefined || isSameName(wanted, has))
          ? type.of(it)
          : undefined;
      }),
  });

type Common = Arguments<typeof BY & typeof AS_JOB>;

const changing = <const P extends Parameters>(
  name: string,
  summary: string,
  own: P,
  orderOf: (vm: Vm, args: Arguments<P>) => Order,
) =>
  hyperVCmdlet({
    name,
    summary,
    example: `${name} -VMName SQL01`,
    parameters: { ...BY, ...AS_JOB, ...own },
    changes: true,
    run: (all, call) => {
      // The compiler cannot split the arguments of joined parameters.
      const args = all as unknown as Common & Arguments<P>;
      return eachReplica(call, args, ({ vm }) => carryOut(call, args, [orderOf(vm, args)]));
    },
  });

type Plain = 'startInitialReplication' | 'suspendVmReplication' | 'removeVmReplication' | 'completeFailover';
const plain = (name: string, summary: string, action: Plain) =>
  changing(name, summary, {}, (vm) => order(vm.name, action, { vm: vm.id }));

const SETTINGS = {
  ReplicationFrequencySec: INTEGER,
  RecoveryHistory: INTEGER,
  AutoResynchronizeEnabled: { type: 'boolean' },
} as const;
const settingsIn = (args: Arguments<typeof SETTINGS>) =>
  given({
    frequencySeconds: args.ReplicationFrequencySec,
    recoveryPoints: args.RecoveryHistory,
    autoResynchronize: args.AutoResynchronizeEnabled,
  });

/** The name of a broker leads to a node of its cluster. */
async function serverNamed(call: Running, name: string): Promise<HostId> {
  const c = call.context;
  const broker = (await c.list('groups')).find(
    (it) => it.kind === 'broker' && isSameName(it.name, shortName(name)),
  );
  return broker?.owner ? (await c.table('nodes')).get(broker.owner)!.host : (await computerOf(call, name)).id;
}

export const REPLICA_CMDLETS = [
  reading(
    'Get-VMReplication',
    'Lists the state and the settings of the replication of virtual machines.',
    VmReplication,
  ),
  reading(
    'Measure-VMReplication',
    'Lists the last copy and the waiting writes of replicated virtual machines.',
    VmReplicationHealth,
  ),
  hyperVCmdlet({
    name: 'Get-VMReplicationServer',
    summary: 'Tells whether a host accepts replicas.',
    example: 'Get-VMReplicationServer -ComputerName NODE1',
    parameters: COMPUTERS,
    outputs: [VmReplicationServer],
    run: async ({ ComputerName }, call) =>
      eachOf(
        call,
        [ComputerName],
        (names) => computersOf(call, names),
        async ({ id, name }) => VmReplicationServer.of({ ...(await endOf(call.context, id)), name }),
      ),
  }),
  hyperVCmdlet({
    name: 'Set-VMReplicationServer',
    summary: 'Lets a host, or its cluster, accept replicas.',
    example: 'Set-VMReplicationServer -ComputerName NODE1 -ReplicationEnabled $true',
    parameters: {
      ...COMPUTERS,
      ReplicationEnabled: { type: 'boolean', position: 0, mandatory: true },
      AllowedAuthenticationType: { type: 'string', values: valuesOf(AUTH_TYPES) },
      KerberosAuthenticationPort: INTEGER,
      CertificateAuthenticationPort: INTEGER,
    },
    notSimulated: ['ReplicationAllowedFromAnyServer', 'DefaultStorageLocation', 'CertificateThumbprint'],
    changes: true,
    run: async (args, call) => {
      const how = given({
        authentication: settingFor(AUTH_TYPES, args.AllowedAuthenticationType),
        port: args.KerberosAuthenticationPort ?? args.CertificateAuthenticationPort,
      });
      const hosts = await computersOf(call, args.ComputerName);
      await carryOut(
        call,
        {},
        hosts.map(({ id, name }) =>
          order(name, 'configureReplicaServer', { host: id, enabled: args.ReplicationEnabled, ...how }),
        ),
      );
    },
  }),
  hyperVCmdlet({
    name: 'Enable-VMReplication',
    summary: 'Enables the replication of a virtual machine. Start-VMInitialReplication sends the first copy.',
    example: 'Enable-VMReplication SQL01 -ReplicaServerName BROKER2',
    parameters: {
      ...BY,
      ReplicaServerName: { type: 'string', position: 1, mandatory: true },
      ReplicaServerPort: { ...INTEGER, position: 2, help: 'The port of the replica server applies.' },
      AuthenticationType: {
        type: 'string',
        position: 3,
        values: valuesOf(AUTH_TYPES),
        help: 'That of the replica server applies.',
      },
      ...SETTINGS,
      ...AS_JOB,
    },
    notSimulated: ['ExcludedVhd', 'ExcludedVhdPath', 'CompressionEnabled', 'VSSSnapshotFrequencyHour'],
    changes: true,
    run: (args, call) =>
      eachTarget(call, args, async ({ id, name }) =>
        carryOut(call, args, [
          order(name, 'enableReplication', {
            vm: id,
            to: await serverNamed(call, args.ReplicaServerName),
            start: false,
            ...settingsIn(args),
          }),
        ]),
      ),
  }),
  changing(
    'Set-VMReplication',
    'Changes the settings of a replication, or reverses it after a failover.',
    { ...SETTINGS, Reverse: SWITCH, AsReplica: SWITCH },
    ({ id: vm, name }, args) => {
      if (args.AsReplica) return order(name, 'markAsReplica', { vm });
      return args.Reverse
        ? order(name, 'reverseVmReplication', { vm, start: false })
        : order(name, 'configureVmReplication', { vm, ...settingsIn(args) });
    },
  ),
  plain(
    'Start-VMInitialReplication',
    'Sends the first copy of a virtual machine.',
    'startInitialReplication',
  ),
  plain('Suspend-VMReplication', 'Pauses a replication.', 'suspendVmReplication'),
  changing(
    'Resume-VMReplication',
    'Resumes or resynchronizes a replication.',
    { Resynchronize: SWITCH },
    ({ id: vm, name }, { Resynchronize }) =>
      order(name, Resynchronize ? 'resyncVmReplication' : 'resumeVmReplication', { vm }),
  ),
  plain('Remove-VMReplication', 'Ends a replication, and deletes the other copy.', 'removeVmReplication'),
  changing(
    'Start-VMFailover',
    'Prepares, tests or starts a failover to the latest recovery point. It starts no virtual machine.',
    { AsTest: SWITCH, Prepare: SWITCH },
    ({ id: vm, name }, { AsTest, Prepare }) => {
      if (Prepare) return order(name, 'prepareFailover', { vm });
      return AsTest
        ? order(name, 'startTestFailover', { vm })
        : order(name, 'failOverVm', { vm, start: false });
    },
  ),
  changing(
    'Stop-VMFailover',
    'Cancels a failover, or ends a test failover.',
    {},
    ({ id: vm, name, replica }) =>
      order(name, replica!.test && replica!.mode === 'Primary' ? 'stopTestFailover' : 'cancelFailover', {
        vm,
      }),
  ),
  plain('Complete-VMFailover', 'Completes a failover, and removes its recovery points.', 'completeFailover'),
  changing(
    'Set-VMNetworkAdapterFailoverConfiguration',
    'Sets the IP address that a guest gets after a failover.',
    { IPv4Address: { type: 'string', mandatory: true } },
    ({ id: vm, name }, { IPv4Address }) =>
      order(name, 'configureVmReplication', { vm, failoverAddress: IPv4Address }),
  ),
];
