/** The cmdlets of Hyper-V Replica. As in Hyper-V, each works on the copy that the asked host has, and most need a certain one. */
import type { HostId, LunId } from '../../domain/ids.ts';
import { failoverJob } from '../../domain/replica/actions.ts';
import { COPY_STATES, REPLICA_HEALTHS } from '../../domain/replica/replica.ts';
import { volumeAt } from '../../domain/storage/volume-paths.ts';
import type { Connection } from '../connection/connection.ts';
import type { Shown } from '../connection/records.ts';
import type { Arguments, Parameters } from '../language/cmdlet.ts';
import { ShellError } from '../language/errors.ts';
import type { Value } from '../language/values.ts';
import { hasWildcard } from '../language/wildcard.ts';
import { eachOf, order, type Order } from '../vmm/change.ts';
import { FIRST, type Running } from '../vmm/define.ts';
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
  reachableCopy,
  type Targets,
} from './define.ts';
import {
  otherMode,
  RecoveryPoint,
  recoveryPointsOf,
  replicatedIn,
  type Point,
  type Replicated,
} from './objects/other-copy.ts';
import {
  AUTH_TYPES,
  VmReplication,
  VmReplicationHealth,
  VmReplicationServer,
  type Replication,
} from './objects/replication.ts';

type Mode = 'Primary' | 'Replica';
/** `modes`: those of the copies that the asked hosts have. */
type Found = { vm: Replicated; modes: Mode[] };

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

const ownHostOf = async (c: Connection, { id }: Replicated): Promise<HostId> =>
  (await readingOf(c, (await machineById(c, id))!)).host;

async function eachReplica(
  call: Running,
  { VM = [], VMName = [], ComputerName }: Targets,
  work: (found: Found) => Promise<Value>,
) {
  const c = call.context;
  const hosts = new Set((await computersOf(call, ComputerName)).map(({ id }) => id));
  const all = await replicatedIn(c);
  const ofObject = async (machine: Machine): Promise<Found> => {
    if (machine.isOtherCopy) {
      const vm = await reachableCopy(c, machine);
      return { vm, modes: [otherMode(vm)] };
    }
    const { id, name } = await readingOf(c, machine);
    const vm = all.find((it) => it.id === id);
    if (!vm) throw notEnabled(name);
    return { vm, modes: [vm.replica.mode] };
  };
  const find = async (one: Given): Promise<Found[]> => {
    if (typeof one !== 'string') return [await ofObject(one.data as Machine)];
    const found: Found[] = [];
    for (const vm of named(all, one)) {
      const modes: Mode[] = hosts.has(await ownHostOf(c, vm)) ? [vm.replica.mode] : [];
      if (hosts.has(vm.replica.host)) modes.push(otherMode(vm));
      if (modes.length > 0) found.push({ vm, modes });
    }
    if (found.length === 0 && !hasWildcard(one)) throw notEnabled(one);
    return found;
  };
  await eachOf(call, [...VM, ...VMName], find, work);
}

/** Throws unless the copy with this mode was asked. */
async function checkEnd(c: Connection, { vm, modes }: Found, mode: Mode): Promise<void> {
  if (modes.includes(mode)) return;
  const { name } = await hostById(c, mode === vm.replica.mode ? await ownHostOf(c, vm) : vm.replica.host);
  throw new ShellError(
    `This must be done at the ${mode.toLowerCase()} of ${vm.name}, which is on ${name}. Use -ComputerName ${name}.`,
    {
      category: 'InvalidOperation',
      id: 'InvalidState',
      target: vm.name,
      exception: 'VirtualizationException',
    },
  );
}

/** A node has the settings of its cluster, and the name of its broker. */
async function endOf(c: Connection, id: HostId) {
  const host = await hostById(c, id);
  const cluster = host.cluster && (await c.table('clusters')).get(host.cluster);
  const broker = cluster?.replicaBroker && (await c.table('groups')).get(cluster.replicaBroker);
  return { name: (broker ?? host).name, server: (cluster ?? host).replicaServer };
}

async function replicationOf(c: Connection, vm: Replicated, mode: Mode): Promise<Replication> {
  const report = await c.read('replica', { params: { vm: vm.id } });
  const [primary, replica] = [await endOf(c, report.primary), await endOf(c, report.replica)];
  const { state, health } = report;
  return {
    name: vm.name,
    ...(mode === report.mode ? { mode, state, health } : report.other),
    primary: primary.name,
    replica: replica.name,
    server: replica.server,
    report,
  };
}

const FILTERS = {
  ReplicationHealth: { type: 'string', values: REPLICA_HEALTHS },
  ReplicationState: { type: 'string', values: COPY_STATES },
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
      eachReplica(call, { ...args, VMName: args.VMName ?? (args.VM ? [] : ['*']) }, async ({ vm, modes }) => {
        const all = await Promise.all(modes.map((mode) => replicationOf(call.context, vm, mode)));
        const isAsked = (it: Replication) =>
          [
            [args.ReplicationHealth, it.health],
            [args.ReplicationState, it.state],
            [args.ReplicationMode, it.mode],
          ].every(([wanted, has]) => wanted === undefined || wanted === has);
        return all.filter(isAsked).map((it) => type.of(it));
      }),
  });

/** An action, and the copy at which Hyper-V takes it; null: either. */
type AtEnd = [end: Mode | null, order: Order];

type Common = Arguments<typeof BY & typeof AS_JOB>;

const changing = <const P extends Parameters>(
  name: string,
  summary: string,
  own: P,
  orderOf: (vm: Replicated, args: Arguments<P>) => AtEnd,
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
      return eachReplica(call, args, async (found) => {
        const [end, action] = orderOf(found.vm, args);
        if (end !== null) await checkEnd(call.context, found, end);
        return carryOut(call, args, [action]);
      });
    },
  });

type Plain = 'startInitialReplication' | 'suspendVmReplication' | 'removeVmReplication' | 'completeFailover';
const plain = (name: string, summary: string, action: Plain, end: Mode | null) =>
  changing(name, summary, {}, (vm) => [end, order(vm.name, action, { vm: vm.id })]);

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

/** The name of a broker leads to a node of its cluster. A cluster takes replicas under no other name (R-1801). */
async function serverNamed(call: Running, name: string): Promise<HostId> {
  const c = call.context;
  const broker = (await c.list('groups')).find(
    (it) => it.kind === 'broker' && isSameName(it.name, shortName(name)),
  );
  if (broker?.owner) return (await c.table('nodes')).get(broker.owner)!.host;
  const host = await computerOf(call, name);
  const end = await endOf(c, host.id);
  if (end.name === host.name) return host.id;
  throw new ShellError(
    `${name} is a failover cluster or one of its nodes, and accepts replicas only through its Replica Broker. Use -ReplicaServerName ${end.name}.`,
    {
      category: 'InvalidArgument',
      id: 'InvalidParameter',
      target: name,
      exception: 'VirtualizationException',
    },
  );
}

const failingOver = ({ id: vm, name, replica }: Replicated, isTest: boolean, point: number): Order =>
  isTest
    ? order(name, 'startTestFailover', { vm, point })
    : { ...order(name, 'failOverVm', { vm, point, start: false }), job: failoverJob(replica) };

const START_FAILOVER = 'Prepares, tests or starts a failover. It starts no virtual machine.';

const toRecoveryPoint = hyperVCmdlet({
  name: 'Start-VMFailover',
  summary: START_FAILOVER,
  example: '(Get-VMSnapshot SQL01 -SnapshotType Replica)[0] | Start-VMFailover -AsTest',
  parameters: {
    VMRecoverySnapshot: { type: 'object', accepts: [RecoveryPoint], ...FIRST },
    AsTest: SWITCH,
    ...AS_JOB,
  },
  changes: true,
  async run(args, call) {
    const { vm: copy, at, name } = args.VMRecoverySnapshot.data as Point;
    const vm = await reachableCopy(call.context, copy);
    const point = (await recoveryPointsOf(call.context, vm)).toReversed().findIndex((it) => it.at === at);
    if (point === -1) throw notFound(`The recovery point ${name} no longer exists. List them again.`, name);
    return carryOut(call, args, [failingOver(vm, args.AsTest, point)]);
  },
});

async function lunAt(c: Connection, path: string, host: Shown<'hosts'>): Promise<LunId> {
  const lun = volumeAt(path, await c.table('luns'), host);
  if (lun === undefined) throw notFound(`${host.name} has no volume with the path '${path}'.`, path);
  return lun;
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
      DefaultStorageLocation: { type: 'string', help: 'Only its volume is kept.' },
    },
    notSimulated: ['ReplicationAllowedFromAnyServer', 'CertificateThumbprint'],
    changes: true,
    run: async (args, call) => {
      const how = given({
        authentication: settingFor(AUTH_TYPES, args.AllowedAuthenticationType),
        port: args.KerberosAuthenticationPort ?? args.CertificateAuthenticationPort,
      });
      const { ReplicationEnabled: enabled, DefaultStorageLocation: path } = args;
      const orders = (await computersOf(call, args.ComputerName)).map(async (host) => {
        const lun = path === undefined ? null : await lunAt(call.context, path, host);
        return order(host.name, 'configureReplicaServer', { host: host.id, enabled, lun, ...how });
      });
      await carryOut(call, {}, await Promise.all(orders));
    },
  }),
  hyperVCmdlet({
    name: 'Enable-VMReplication',
    summary: 'Enables the replication of a virtual machine. Start-VMInitialReplication sends the first copy.',
    example: 'Enable-VMReplication SQL01 -ReplicaServerName BROKER-B',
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
      if (args.AsReplica) return ['Primary', order(name, 'markAsReplica', { vm })];
      return args.Reverse
        ? ['Replica', order(name, 'reverseVmReplication', { vm, start: false })]
        : ['Primary', order(name, 'configureVmReplication', { vm, ...settingsIn(args) })];
    },
  ),
  plain(
    'Start-VMInitialReplication',
    'Sends the first copy of a virtual machine.',
    'startInitialReplication',
    'Primary',
  ),
  plain(
    'Suspend-VMReplication',
    'Pauses a replication. Unlike in Hyper-V, only at the primary.',
    'suspendVmReplication',
    'Primary',
  ),
  changing(
    'Resume-VMReplication',
    'Resumes or resynchronizes a replication.',
    { Resynchronize: SWITCH },
    ({ id: vm, name }, { Resynchronize }) => [
      'Primary',
      order(name, Resynchronize ? 'resyncVmReplication' : 'resumeVmReplication', { vm }),
    ],
  ),
  plain(
    'Remove-VMReplication',
    'Ends a replication, and deletes the other copy.',
    'removeVmReplication',
    null,
  ),
  changing(
    'Start-VMFailover',
    START_FAILOVER,
    { AsTest: SWITCH, Prepare: SWITCH },
    (vm, { AsTest, Prepare }) =>
      Prepare
        ? ['Primary', order(vm.name, 'prepareFailover', { vm: vm.id })]
        : ['Replica', failingOver(vm, AsTest, 0)],
  ),
  toRecoveryPoint,
  changing(
    'Stop-VMFailover',
    'Cancels a failover, or ends a test failover.',
    {},
    ({ id: vm, name, replica }) =>
      replica.test && replica.mode === 'Primary'
        ? ['Replica', order(name, 'stopTestFailover', { vm })]
        : [replica.mode, order(name, 'cancelFailover', { vm })],
  ),
  plain(
    'Complete-VMFailover',
    'Completes a failover, and removes its recovery points.',
    'completeFailover',
    'Replica',
  ),
  changing(
    'Set-VMNetworkAdapterFailoverConfiguration',
    'Sets the IP address that the guest of a replica gets after a failover.',
    { IPv4Address: { type: 'string' }, ClearFailoverIPv4Settings: SWITCH },
    ({ id: vm, name }, { IPv4Address, ClearFailoverIPv4Settings: clears }) => [
      'Replica',
      order(name, 'configureVmReplication', { vm, failoverAddress: clears ? null : IPv4Address }),
    ],
  ),
];
