/** Creates and changes the record of a replica. Every change first advances its logs to the current time. */
import { replicatedDisks } from '../../../domain/replica/disks.ts';
import { growthOf } from '../../../domain/customers/customers.ts';
import { SIM_EVENTS, type SimEventName } from '../../../domain/events.ts';
import type { CauseId, ClusterId, HostId, LunId, VmId } from '../../../domain/ids.ts';
import { cpuActivityOf } from '../../../domain/load/activity.ts';
import { PROFILES } from '../../../domain/load/profiles.ts';
import { STARTING } from '../../../domain/load/utilization.ts';
import type { VmDisk } from '../../../domain/records/virtual-machines.ts';
import { replicaClockOf, logAt, type Clock } from '../../../domain/replica/log.ts';
import {
  emptyLog,
  NO_WRITES,
  type CopiedMachine,
  type Replica,
  type ReplicaLoad,
  type ReplicaLog,
  type ReplicaSettings,
} from '../../../domain/replica/replica.ts';
import { configurationOf } from '../../checks/vm-version.ts';
import { isServed } from '../../hardware/lun-access.ts';
import { owningHostOf } from '../../hyperv/vm-files.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { copy } from '../../kernel/copy.ts';
import type { World } from '../../kernel/world.ts';
import { type Machine, type ReadReplica, type Replicated } from './ends.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';

export const clockIn = ({ datacenter }: ReadWorld): Clock => replicaClockOf(datacenter.startsAt);

export const replicatedIn = (world: ReadWorld, id: VmId): Replicated => world.vms[id] as Replicated;

export const logNow = (world: ReadWorld, replica: ReadReplica): ReplicaLog =>
  logAt(replica, clockIn(world), world.now);

/**
 * Applies `fields` and returns the editable record, with its logs advanced to now. `update.ts` reevaluates it in the
 * same instant.
 */
export const editReplica = (ctx: Ctx, id: VmId, fields?: Partial<Replica>): Replica => {
  const replica = ctx.edit('vms', id).replica!;
  if (replica.log.at < ctx.world.now) replica.log = logNow(ctx.world, replica);
  replica.lookAt = ctx.world.now;
  return fields ? Object.assign(replica, fields) : replica;
};

export const changeLog = (ctx: Ctx, id: VmId, fields: Partial<ReplicaLog>): void => {
  const replica = editReplica(ctx, id);
  replica.log = { ...replica.log, ...fields };
};

type EmitOptions = { data?: Record<string, string | number>; host?: HostId; cause?: CauseId };

/** Emits a replication event. The default cause is the replication's previous event. */
export const emitReplicaEvent = (
  ctx: Ctx,
  id: VmId,
  eventName: SimEventName,
  { data, host, cause }: EmitOptions = {},
): CauseId => {
  const replica = ctx.edit('vms', id).replica!;
  // Events that exist in Windows are logged on the primary's host.
  const on =
    host ?? (SIM_EVENTS[eventName].event && (owningHostOf(ctx.world, id) ?? ctx.world.vms[id].lastHost));
  const options = { ...(data && { data }), cause: cause ?? replica.because };
  return (replica.because = ctx.emit(eventName, { vm: id, ...(on && { host: on }) }, options));
};

/** The I/O of a virtual machine is divided evenly among its disks, as in R-1102. */
const shareOf = (vm: Replicated): number => replicatedDisks(vm, vm.replica.machine).length / vm.disks.length;

/** The I/O load on the replicated disks while the application is working. */
export const replicatedLoadOf = (world: ReadWorld, vm: Replicated): ReplicaLoad => {
  const { app, load } = vm;
  const curve = load?.curve ?? PROFILES[app].curve;
  const growth = growthOf(world.customers);
  const scale = growth?.curves.includes(curve) ? growth.scale : 1;
  return { app, curve, iops: (load?.iops ?? PROFILES[app].iops) * scale * shareOf(vm) };
};

/** The primary's current I/O load. After an unplanned failover, this is still that of the former primary. */
export const loadOf = (world: ReadWorld, vm: Replicated): ReplicaLoad => {
  const { former, lastFailover } = vm.replica;
  const ofFormer = former?.runsSince === null ? 'none' : 'working';
  const activity = former !== null && !lastFailover!.isPlanned ? ofFormer : cpuActivityOf(vm.phase);
  // A guest whose storage is gone keeps running for a while, but its writes are lost.
  if (former === null && !vm.luns.every((lun) => isServed(world, world.luns[lun]))) return NO_WRITES;
  // A guest with encrypted data can boot, but does no work that a recovery point could lack.
  if (former === null && isEncrypted(vm)) return NO_WRITES;
  if (activity === 'working') return replicatedLoadOf(world, vm);
  return activity === 'starting' ? { ...NO_WRITES, iops: STARTING.iops * shareOf(vm) } : NO_WRITES;
};

/** The copy of a disk is one file, with the data of its parent and of its checkpoints. */
export const copiedDisk = (vm: Machine, disk: Machine['disks'][number], lun: LunId): VmDisk => {
  const index = vm.disks.indexOf(disk);
  const usedMB = vm.checkpoints.reduce((sum, { files }) => sum + files[index], disk.usedMB);
  const type = disk.type === 'differencing' ? 'dynamic' : disk.type;
  return { ...disk, lun, type, usedMB: Math.ceil(Math.min(disk.sizeMB, usedMB)), rateMBh: 0, parent: null };
};

export const usedBy = (disks: readonly Pick<VmDisk, 'usedMB'>[]): number =>
  disks.reduce((sum, { usedMB }) => sum + usedMB, 0);

/** Captures a virtual machine's hardware and disks, for the copy that it leaves behind in a failover. */
export const copiedMachineOf = (world: ReadWorld, id: VmId): CopiedMachine => {
  const { luns, disks, diskMB, checkpoints, checkpoint, ramMB, usedMB, dynamicMemory, vcpus, dvd } = (
    world as World
  ).vms[id];
  return {
    ...copy({ luns, disks, diskMB, checkpoints, checkpoint, ramMB, usedMB, dynamicMemory, vcpus, dvd }),
    configurationVersion: configurationOf(world, id),
  };
};

export type NewReplica = {
  host: HostId;
  cluster: ClusterId | null;
  lun: LunId;
  disks: Machine['disks'];
  settings: ReplicaSettings;
};

/** Creates the record of a replica whose first copy has not been made yet. */
export const newReplica = (
  world: ReadWorld,
  vm: Machine,
  { host, cluster, lun, settings, ...input }: NewReplica,
): Replica => {
  const { now } = world;
  const disks = input.disks.map((disk) => copiedDisk(vm, disk, lun));
  const diskMB = disks.reduce((sum, { sizeMB }) => sum + sizeMB, 0);
  return {
    mode: 'Primary',
    state: 'ReadyForInitialReplication',
    health: 'Warning',
    trouble: 'noCopy',
    ...settings,
    host,
    cluster,
    machine: {
      ...copiedMachineOf(world, vm.id),
      luns: [lun],
      disks,
      diskMB,
      checkpoints: [],
      checkpoint: null,
      dvd: null,
    },
    role: null,
    stage: 'ready',
    paused: null,
    obstacle: null,
    log: emptyLog(now),
    pointsFrom: now,
    test: null,
    work: null,
    lastFailover: null,
    former: null,
    address: null,
    addressAt: null,
    lookAt: now,
    because: 0,
  };
};
