/**
 * I-42: a replica is consistent with its host, its LUNs and its primary's writes, and has a check pending for any
 * coming change.
 */
import { sumOf } from '../../../lib/format/numbers.ts';
import { cpuActivityOf } from '../../domain/load/activity.ts';
import { isActive } from '../../domain/machines/vm-status.ts';
import { isLocked } from '../../domain/replica/replica.ts';
import { storedOnMB } from '../hyperv/own-luns.ts';
import { pending } from '../kernel/queue.ts';
import type { World } from '../kernel/world.ts';
import { holderOf, isReplicated, replicaObstacleOf, type Replicated } from '../manage/replica/ends.ts';
import type { InvariantCheck } from './check.ts';

const statementsOf = (world: World, vm: Replicated, nextCheckAt: number): Record<string, boolean> => {
  const { replica, phase } = vm;
  const { host, machine, log, obstacle, former, work, test, lookAt, paused } = replica;
  const writes = ['working', 'starting'].includes(cpuActivityOf(phase));
  return {
    'is on a host that exists, and that can open its files if any can':
      Object.hasOwn(world.hosts, host) && (holderOf(world, replica) ?? host) === host,
    'is known to its LUNs, which the primary does not use': machine.luns.every(
      (lun) => world.luns[lun]?.replicas?.includes(vm.id) && !vm.luns.includes(lun),
    ),
    'knows what keeps it from sending':
      (obstacle?.why ?? null) === (former ? null : replicaObstacleOf(world, vm)),
    'sends exactly while it may':
      log.sendsMBs > 0 ===
      (!obstacle &&
        !paused &&
        replica.firstCopy?.step !== 'exported' &&
        ['copying', 'replicating', 'preparing', 'prepared'].includes(replica.stage)),
    'logs no writes of a primary that makes none': former !== null || writes || log.load.iops === 0,
    'has no data from the future': log.at <= world.now && (log.lastCopyAt ?? 0) <= world.now,
    'keeps a prepared primary off': !isLocked(replica) || !isActive(phase),
    'has a job that is running':
      work === null || (world.jobs[work.job]?.state === 'running' && lookAt !== null),
    'has its test virtual machine': test === null || world.vms[test.vm]?.testOf === vm.id,
    'is looked at in time': lookAt === null || (lookAt > world.now && nextCheckAt <= lookAt),
  };
};

const ofLun = (world: World, { id, name, replicas = [], vms, usedMB }: World['luns'][string]): string[] => {
  const copies = replicas.map((vm) => world.vms[vm]?.replica?.machine);
  if (!copies.every((machine) => machine?.luns.includes(id)))
    return [`I-42 ${name} has a replica that is elsewhere`];
  const filesMB = sumOf([...copies, ...vms.map((vm) => world.vms[vm])], (it) => storedOnMB(it!, id));
  return filesMB > usedMB + 0.001 ? [`I-42 ${name} holds less than its files and replicas`] : [];
};

export const replicas: InvariantCheck = (world) => {
  if (world.nextId.replica === undefined) return [];
  const checks = pending(world.queue).filter(({ rule }) => rule === 'replicas.follow');
  const nextCheckAt = Math.min(...checks.map(({ at }) => at));
  const vms: readonly Parameters<typeof isReplicated>[0][] = Object.values(world.vms);
  return [
    ...vms
      .filter(isReplicated)
      .flatMap((vm) =>
        Object.entries(statementsOf(world, vm, nextCheckAt)).flatMap(([what, isSo]) =>
          isSo ? [] : `I-42 it is false that the replica of ${vm.name} ${what}`,
        ),
      ),
    ...Object.values(world.luns).flatMap((lun) => (lun.replicas ? ofLun(world, lun) : [])),
  ];
};
