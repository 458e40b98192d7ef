/** The cmdlets that list replications. */
import { diskSlotOf } from '../../../simulation/domain/machines/disk-slots.ts';
import { COPY_STATES, REPLICA_HEALTHS } from '../../../simulation/domain/replica/replica.ts';
import type { Connection } from '../../connection/connection.ts';
import { hostById, isSameName, machineById, unqualifiedName } from '../../vmm/inventory.ts';
import { HyperV } from '../../vmm/objects/types.ts';
import { hyperVCmdlet } from '../define.ts';
import { type ReplicatedVm, otherDrivesOf, otherMode, OtherHardDiskDrive } from '../objects/other-copy.ts';
import { VmReplication, VmReplicationHealth, type ReplicationData } from '../objects/replication.ts';
import {
  BY,
  eachReplica,
  RELATIONSHIP,
  replicatedNow,
  type ReplicaMode,
  type PassthruResult,
} from './ends.ts';
import { endOf } from './servers.ts';

/** Returns the disks of the copy with this mode: replicated if both copies have them, else excluded. */
async function drivesOf(
  c: Connection,
  vm: ReplicatedVm,
  mode: ReplicaMode,
): Promise<ReplicationData['drives']> {
  const machine = (await machineById(c, vm.id))!;
  const isOwn = mode === vm.replica.mode;
  const all = isOwn
    ? vm.disks.map((disk) => HyperV.drive.of({ vm: machine, place: diskSlotOf(disk) }))
    : (await otherDrivesOf(c, vm)).map((drive) => OtherHardDiskDrive.of(drive));
  const [here, there] = isOwn ? [vm, vm.replica.machine] : [vm.replica.machine, vm];
  const replicated = all.filter((_, i) => there.disks.map(diskSlotOf).includes(diskSlotOf(here.disks[i])));
  return { replicated, excluded: all.filter((it) => !replicated.includes(it)) };
}

async function replicationOf(c: Connection, vm: ReplicatedVm, mode: ReplicaMode): Promise<ReplicationData> {
  const report = await c.read('replica', { params: { vm: vm.id } });
  const [primary, replica] = [await endOf(c, report.primary), await endOf(c, report.replica)];
  const { state, health } = report;
  return {
    name: vm.name,
    computer: (await hostById(c, mode === 'Primary' ? report.primary : report.replica)).name,
    drives: await drivesOf(c, vm, mode),
    ...(mode === report.mode ? { mode, state, health } : report.other),
    primary: primary.name,
    replica: replica.name,
    server: replica.server,
    report,
  };
}

/** Returns the current replication object of the copy on a host. */
export const replicationOn: PassthruResult = async (c, { id }, host) => {
  const vm = await replicatedNow(c, id);
  if (!vm) return undefined;
  const mode = vm.replica.host === host ? otherMode(vm) : vm.replica.mode;
  return VmReplication.of(await replicationOf(c, vm, mode));
};

const FILTERS = {
  ...RELATIONSHIP,
  ReplicationHealth: { type: 'string', values: REPLICA_HEALTHS, aliases: ['Health'] },
  ReplicationState: { type: 'string', values: COPY_STATES, aliases: ['State'] },
  ReplicationMode: { type: 'string', values: ['Primary', 'Replica'], aliases: ['Mode'] },
  PrimaryServerName: { type: 'string' },
  ReplicaServerName: { type: 'string' },
} as const;

const reading = (name: string, summary: string, type: typeof VmReplication) =>
  hyperVCmdlet({
    name,
    summary,
    example: `${name} -ComputerName NODE1`,
    parameters: { ...BY, ...FILTERS },
    outputs: [type],
    run: (args, call) =>
      eachReplica(call, { ...args, VMName: args.VMName ?? (args.VM ? [] : ['*']) }, async ({ vm, modes }) => {
        const all = await Promise.all(modes.map((mode) => replicationOf(call.context, vm, mode)));
        const isRequested = (it: ReplicationData) =>
          [
            [args.ReplicationHealth, it.health],
            [args.ReplicationState, it.state],
            [args.ReplicationMode, it.mode],
            [args.PrimaryServerName, it.primary],
            [args.ReplicaServerName, it.replica],
          ].every(
            ([wanted, has]) =>
              wanted === undefined || isSameName(unqualifiedName(wanted), unqualifiedName(has!)),
          );
        return all.filter(isRequested).map((it) => type.of(it));
      }),
  });

export const READING_CMDLETS = [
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
];
