/**
 * Calculates the data that an array copy, a replica or a backup lacks (R-1820). Every statement of a loss derives from
 * this.
 */
import type { ArrayId, LunId } from '../../domain/ids.ts';
import { diskName } from '../../domain/machines/disk-slots.ts';
import { stopOf, stopsAmong } from '../../domain/outages/freezes.ts';
import { isInSubnet } from '../../domain/replica/address.ts';
import { twinOf } from '../../domain/replica/disks.ts';
import { recoveryPointTimesOf, workSince } from '../../domain/replica/log.ts';
import { isLocked } from '../../domain/replica/replica.ts';
import { lagOf } from '../../domain/array-replication/backlog.ts';
import { joinedFlaws, type CopyFlaws, type CopyLoss } from '../../domain/array-replication/loss.ts';
import type { Backlog } from '../../domain/array-replication/replication.ts';
import { SECOND, type SimMs } from '../../domain/units.ts';
import { mayFallBack, replicatedLuns, replicationOf, sendsMBs } from '../hardware/array-pair.ts';
import { guestSubnetsOn, hasSubnetOf } from '../hardware/network.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';
import { type Machine, type Replicated, mayReturn } from './replica/ends.ts';
import { clockIn, logNow } from './replica/record.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import { sumOf } from '../../../lib/format/numbers.ts';

/** Our assumption for the writes in flight while an asynchronous copy keeps up. */
const IN_FLIGHT_MS = SECOND;

const labelsOf = (vm: Machine, disks: Machine['disks']): string[] =>
  disks.map((disk) => (disk === vm.disks[0] ? diskName(vm, disk) : `${diskName(vm, disk)} of ${vm.name}`));

const isRunning = ({ phase }: Machine): boolean => phase.kind === 'running';
const wasWriting = (vm: Machine): boolean => isRunning(vm) || vm.outage?.planned === false;

export const missingDisks = (vm: Replicated) => vm.disks.filter((disk) => !twinOf(vm.replica.machine, disk));

/** Whether the guest's own address or its failover address works on the replica's host (R-1815). */
const hasAddressThere = (world: ReadWorld, vm: Replicated): boolean => {
  const [host, { failoverAddress: address }] = [world.hosts[vm.replica.host], vm.replica];
  return (
    hasSubnetOf(world, host, vm) ||
    (address !== null &&
      vm.integrationServices &&
      guestSubnetsOn(world, host).some((subnet) => isInSubnet(address, subnet)))
  );
};

export const replicaFlaws = (world: ReadWorld, vm: Replicated): CopyFlaws =>
  joinedFlaws([
    {
      missingDisks: labelsOf(vm, missingDisks(vm)),
      cutOff: vm.replica.connected && hasAddressThere(world, vm) ? [] : [vm.name],
    },
  ]);

/** Returns the work that the former primary lacks: everything done at the replica since the failover. */
export const formerLoss = (world: ReadWorld, vm: Replicated): CopyLoss => ({
  ...replicaFlaws(world, vm),
  workLostMs: Math.max(0, (stopOf(vm)?.from ?? world.now) - vm.replica.lastFailover!.at),
});

/** Returns the work that only the former primary has: that lost in the failover, plus its later writes. */
export const givenUpLoss = (world: ReadWorld, { replica }: Replicated): CopyLoss => {
  const { at, workLostMs, isPlanned } = replica.lastFailover!;
  return { workLostMs: isPlanned ? 0 : workLostMs + workSince(logNow(world, replica), at) };
};

/** Returns the current recovery points, latest first, each with the loss of failing over to it. */
export const pointsNow = (world: ReadWorld, vm: Replicated): (CopyLoss & { at: SimMs })[] => {
  const { replica } = vm;
  if (mayReturn(world, vm)) return [{ at: replica.lastFailover!.at, ...formerLoss(world, vm) }];
  const [log, flaws] = [logNow(world, replica), replicaFlaws(world, vm)];
  const minMs = (at: SimMs) =>
    log.lastWriteAt === at && !isLocked(replica) && wasWriting(vm) ? IN_FLIGHT_MS : 0;
  return recoveryPointTimesOf({ ...replica, log }, clockIn(world)).map((at) => ({
    at,
    workLostMs: workSince(log, at) || minMs(at),
    ...flaws,
  }));
};

/** A frozen guest still holds what its users have entered, so only stops interrupt their work. */
export const stopsOf = ({ outages }: ReadWorld, vm: Machine) =>
  stopsAmong([...outages.past.filter((it) => it.vm === vm.id), vm.outage ?? []].flat());

/** Returns how long users have worked with a virtual machine since an instant. One that was never available has no work. */
export const workDoneSince = (world: ReadWorld, vm: Machine, since: SimMs): SimMs => {
  const { outages, now } = world;
  const own = stopsOf(world, vm);
  const start = Math.max(since, outages.firstAvailable?.[vm.id] ?? 0);
  if (own.length === 0 && !isServing(vm)) return 0;
  return now - start - sumOf(own, ({ from, to }) => Math.max(0, (to ?? now) - Math.max(from, start)));
};

export const machinesOnLuns = (world: ReadWorld, luns: readonly LunId[]): Machine[] =>
  [...new Set(luns.flatMap((lun) => world.luns[lun].vms))].map((vm) => world.vms[vm]);

/** A former source lacks only what was written since the failover. */
export const formerLag = (backlog: Backlog) => lagOf({ ...backlog, resyncMB: 0 });

/** Like `lagOf`, but an asynchronous copy is complete only if its writers stopped while the link was still sending. */
export const arrayLag = (world: ReadWorld, source: ArrayId, backlog: Backlog): ReturnType<typeof lagOf> => {
  const { kind, suspended, takenOver } = replicationOf(world, source);
  if (mayFallBack(world, source))
    return { ...formerLag(backlog)!, currentTo: takenOver!.currentTo + takenOver!.workLostMs };
  const lag = suspended ? null : lagOf(backlog);
  if (lag === null || lag.workLostMs > 0 || kind === 'synchronous') return lag;
  const writes = machinesOnLuns(world, replicatedLuns(world, source)).some(
    sendsMBs(world, source) > 0 ? isRunning : wasWriting,
  );
  return writes ? { ...lag, workLostMs: IN_FLIGHT_MS } : lag;
};

/** Returns the disks on an array's unreplicated LUNs, and the guests whose subnet the other site lacks. */
export const arrayFlaws = (world: ReadWorld, source: ArrayId): CopyFlaws => {
  const { to, skipped } = replicationOf(world, source);
  const hosts = allOf(world.hosts).filter(({ site }) => site === world.arrays[to].site);
  const isSkipped = ({ lun }: { lun: LunId }) => world.luns[lun].array === source && skipped.includes(lun);
  return joinedFlaws(
    machinesOnLuns(world, world.arrays[source].luns).map((vm) => ({
      missingDisks: labelsOf(vm, vm.disks.filter(isSkipped)),
      cutOff:
        hosts.length === 0 || vm.disks.some(isSkipped) || hosts.some((host) => hasSubnetOf(world, host, vm))
          ? []
          : [vm.name],
    })),
  );
};
