/** The queries that report a Hyper-V replication to the console and the API. */
import type { VmId } from '../../../domain/ids.ts';
import { diskName } from '../../../domain/machines/disk-slots.ts';
import type { Refusal } from '../../../domain/refusals.ts';
import { cyclesOf } from '../../../domain/replica/log.ts';
import type { ReplicaReport } from '../../../domain/replica/replica.ts';
import { otherCopyStatus, stepEndsAt } from '../../../domain/replica/status.ts';
import { replicaSummaryText } from '../../../domain/replica/text.ts';
import { SECOND } from '../../../domain/units.ts';
import { owningHostOf } from '../../hyperv/vm-files.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { missingDisks } from '../copy-loss.ts';
import { checkReplicated, replicaPositionOf } from './checks.ts';
import { mergedReplicaSettings } from './enable.ts';
import { holderOf, replicaObstacleText, type Replicated, mayReturn } from './ends.ts';
import { clockIn, logNow, replicatedIn } from './record.ts';
import { pendingMB } from './stages.ts';
import { disksLeft, lossesOf, encryptedPointText } from './losses.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';
import { pointsAtStake } from '../discarded-work.ts';

const reportOf = (world: ReadWorld, vm: Replicated): ReplicaReport => {
  const { replica } = vm;
  const { mode, state, health, trouble, lastFailover, obstacle, host, stage } = replica;
  const [log, clock, own] = [
    logNow(world, replica),
    clockIn(world),
    owningHostOf(world, vm.id) ?? vm.lastHost,
  ];
  const hasLogs = mode === 'Primary' && log.lastCopyAt !== null;
  const logMB = hasLogs ? clock.writesAt(log.load, world.now) * replica.frequencySeconds : 0;
  const counts = stage === 'replicating';
  const report = {
    at: world.now,
    mode,
    state,
    health,
    trouble,
    lastFailover: lastFailover && { ...lastFailover },
    ...mergedReplicaSettings(replica),
    ...(mode === 'Primary' ? { primary: own, replica: host } : { primary: host, replica: own }),
    lastCopyAt: log.lastCopyAt,
    points: pointsAtStake(world, vm),
    pendingMB: pendingMB(world, vm, log),
    other: otherCopyStatus(replica),
    logMB,
    latencyMs: !hasLogs || log.sendsMBs === 0 ? null : Math.ceil((logMB / log.sendsMBs) * SECOND),
    cycles: counts ? cyclesOf({ ...replica, log }, clock) : 0,
    missedCycles: counts ? log.missed : 0,
    missingDisks: missingDisks(vm).map((disk) => diskName(vm, disk)),
    ...(mayReturn(world, vm) && { mayReturn: true }),
    obstacle: obstacle && replicaObstacleText(world, vm, obstacle.why, replica),
  };
  const summary = replicaSummaryText(report, {
    ...replicaPositionOf(vm),
    why: obstacle?.why ?? null,
    disksLeft: replica.isAway && !replica.removedAt ? disksLeft(vm) : [],
    isEncrypted: isEncrypted(vm),
    encryptedPoint: encryptedPointText(world, vm),
    isRemoved: replica.removedAt !== undefined,
    endsAt: stepEndsAt({ ...replica, log }),
    isReached: holderOf(world, replica) !== null,
    logs: replica.waiting
      ? { ...replica.waiting, lun: world.luns[replica.waiting.lun]?.name ?? 'a deleted LUN' }
      : null,
    test: replica.test && world.vms[replica.test.vm].name,
  });
  return { ...report, summary, stakes: lossesOf(world, vm) };
};

const ofReplica =
  <T>(answer: (world: ReadWorld, vm: Replicated) => T) =>
  (world: ReadWorld, { vm }: { vm: VmId }): T | Refusal =>
    checkReplicated(world, vm) ?? answer(world, replicatedIn(world, vm));

export const replicaAnswers = {
  replica: ofReplica(reportOf),
  replicaSettings: ofReplica((_, { replica }) => mergedReplicaSettings(replica)),
};
