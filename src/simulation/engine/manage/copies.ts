/**
 * Lists the copies of a virtual machine (R-1962). Whatever says which copies exist, which are clean, or which is the
 * best, reads this list.
 */
import {
  backupLoss,
  backupsOf,
  displacedBackups,
  isRestore,
  nextBackupNumber,
  numberOfBackup,
} from '../../domain/backup/backup.ts';
import { COPY_KINDS, type CopyKind, type VmCopy } from '../../domain/backup/copies.ts';
import { diskName } from '../../domain/machines/disk-slots.ts';
import { isEncrypted, UNREADABLE } from '../../domain/machines/encryption.ts';
import { flowFraction, isActive } from '../../domain/machines/vm-status.ts';
import { stopOf } from '../../domain/outages/freezes.ts';
import { recoveryPointTimesOf, workSince } from '../../domain/replica/log.ts';
import { hasFormerPrimary } from '../../domain/replica/replica.ts';
import { joinedFlaws, type CopyLoss, copyLossText } from '../../domain/array-replication/loss.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../domain/units.ts';
import { replicatedLuns, sendsMBs } from '../hardware/array-pair.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { lostPassThrough } from './backup/lost.ts';
import { backupMB, streamMBs } from './backup/work.ts';
import { formerLoss, pointsNow, replicaFlaws, workDoneSince } from './copy-loss.ts';
import { isReplicated, mayReturn, type Machine, type Replicated } from './replica/ends.ts';
import { clockIn, logNow } from './replica/record.ts';
import { backlogAt, copyStateOf, nextMultiple } from './array-replication/copy.ts';
import { dayTimeText } from '../../domain/text/clock-text.ts';
import { capitalized, sentences } from '../../domain/diagnosis/wording.ts';
import { copyName } from '../../domain/backup/copy-text.ts';
import { isDark } from './sites/scope.ts';
import { resyncOpensAt, stepEndsAt } from '../../domain/replica/status.ts';
import { afterRecoveries } from './discarded-work.ts';
import { compareMs } from './replica/comparison.ts';
import { passThroughLuns } from '../../domain/machines/virtual-disks.ts';
import { allOf } from '../kernel/small-tables.ts';
import { pointsOfVm } from '../hardware/stores.ts';
import { cleanPointOf } from './backup/points.ts';
import { expiryOf, intervalOf, lastScheduled } from '../../domain/backup/points.ts';

/** Returns a clock for texts about copies, which can be days old. */
export const datedClockIn = ({ datacenter, now }: ReadWorld) => ({
  now,
  clock: (at: SimMs) => dayTimeText(datacenter.startsAt, at, now),
});

/** `since`: a store may leave out the points that are older, except for its newest clean one. */
type Lister = (world: ReadWorld, vm: Machine, since: SimMs) => VmCopy[];

const lossSince = (world: ReadWorld, vm: Machine, at: SimMs): CopyLoss =>
  stopOf(vm) === null && isActive(vm.phase) ? { workLostMs: world.now - at } : backupLoss(vm, { at });

const isDestroyed = (world: ReadWorld, { luns }: Pick<Machine, 'luns'>): boolean =>
  luns.some((id) => world.arrays[world.luns[id].array].dataLost || world.luns[id].inPool?.state === 'lost');

/** Returns when the running backup ends at the earliest, or null if there is none. */
const backupEndsAt = (world: ReadWorld, vm: Machine): SimMs | null => {
  const work = vm.backupWork;
  if (work === null || isRestore(work) || world.jobs[work.job]?.state !== 'running') return null;
  const flow = work.flow === null ? undefined : world.flows[work.flow];
  const leftMB = flow ? flow.total * (1 - flowFraction(flow, world.now)) : backupMB(world, vm);
  return world.now + Math.floor(leftMB / streamMBs(world, work)) * SECOND;
};

const manualBackups: Lister = (world, vm) => {
  const endsAt = backupEndsAt(world, vm);
  const displaced = displacedBackups(vm, vm.keepBackups);
  const access = (vm.loss ? passThroughLuns(vm).length > 0 : lostPassThrough(world, vm)) ? 'none' : 'direct';
  const completed = backupsOf(vm).map((it): VmCopy => ({
    kind: 'backup',
    at: it.at,
    isClean: it.note !== UNREADABLE,
    expiresAt: displaced.includes(it) ? endsAt : null,
    access,
    backup: numberOfBackup(it),
    ...lossSince(world, vm, it.at),
  }));
  if (endsAt === null) return completed;
  const at = vm.backupWork!.stage === 'reading' ? vm.backupWork!.since : world.now;
  const running: VmCopy = {
    kind: 'backup',
    at,
    isClean: !isEncrypted(vm, at),
    expiresAt: null,
    access: 'afterBackup',
    backup: nextBackupNumber(vm),
    ...lossSince(world, vm, at),
  };
  return [running, ...completed];
};

/**
 * The retention removes no point while the files are lost. Of the many log backups, only the newest and the newest clean one
 * are listed.
 */
const scheduledBackups: Lister = (world, vm, since) =>
  allOf(world.stores).flatMap((store) => {
    const isKept = vm.loss !== undefined || store.pauses.some(({ to, array }) => to === null && !array);
    const { startsAt } = world.datacenter;
    const nextAt = lastScheduled(store, startsAt, world.now) + intervalOf(store);
    const ofLogs = store.logs
      ? [pointsOfVm(world, store, vm).find(() => true), cleanPointOf(world, store, vm)]
      : [];
    const points = new Set(ofLogs.flatMap((at) => at ?? []));
    for (const at of pointsOfVm(world, store, vm, false)) {
      points.add(at);
      if (at <= since && !isEncrypted(vm, at)) break;
    }
    return Array.from(points, (at): VmCopy => ({
      kind: 'backup',
      at,
      isClean: !isEncrypted(vm, at),
      expiresAt: isKept ? null : Math.max(nextAt, expiryOf(store, startsAt, at)),
      access: !vm.loss && lostPassThrough(world, vm) ? 'none' : 'direct',
      store: store.id,
      ...lossSince(world, vm, at),
    }));
  });

/** The other copy of a replicated virtual machine becomes the one in use again if the failover is canceled. */
const accessToOther = ({ replica }: Replicated): VmCopy['access'] =>
  replica.stage === 'failedOver' ? 'afterCancel' : 'none';

/** Checkpoints are files beside the disks, so they stay behind in a failover, and are destroyed with their storage. */
const checkpoints: Lister = (world, vm) => {
  const listed = (files: Pick<Machine, 'luns' | 'checkpoints'>, access: VmCopy['access']) =>
    (isDestroyed(world, files) ? [] : files.checkpoints)
      .filter(({ deleted }) => !deleted)
      .map(({ at, name, inside }): VmCopy => ({
        kind: 'checkpoint',
        at,
        isClean: inside?.saved !== UNREADABLE,
        expiresAt: null,
        access,
        checkpoint: name,
        workLostMs: workDoneSince(world, vm, at),
      }));
  return [
    ...(vm.loss ? [] : listed(vm, 'direct')),
    ...(isReplicated(vm) ? listed(vm.replica.machine, accessToOther(vm)) : []),
  ];
};

/** Returns from when the replica receives newer data if nothing is done, or null if it does not. */
const receivesFrom = (world: ReadWorld, { replica }: Replicated): SimMs | null => {
  if (replica.removedAt ?? replica.former ?? replica.paused ?? replica.obstacle) return null;
  if (replica.stage === 'waiting' && replica.autoResynchronize)
    return resyncOpensAt(replica, clockIn(world), world.now);
  return ['comparing', 'copying', 'replicating', 'preparing'].includes(replica.stage) ? world.now : null;
};

/** Returns when a resynchronization that begins or continues at `from` ends at the earliest; null if none is due. */
const resyncEndsAt = (world: ReadWorld, vm: Replicated, from: SimMs): SimMs | null => {
  const { stage } = vm.replica;
  if (stage === 'waiting') return from + compareMs(world, vm);
  if (stage === 'comparing') return stepEndsAt(vm.replica);
  return stage === 'copying' ? from : null;
};

/** Until a failover is completed, the copy that took over still has its recovery points. */
const pointsKept = (world: ReadWorld, vm: Replicated): ReturnType<typeof pointsNow> => {
  if (vm.replica.former === null) return pointsNow(world, vm);
  if (vm.replica.stage !== 'failedOver' || isDestroyed(world, vm)) return [];
  const log = logNow(world, vm.replica);
  return recoveryPointTimesOf({ ...vm.replica, log }, clockIn(world)).map((at) => ({
    at,
    workLostMs: workSince(log, at),
    ...replicaFlaws(world, vm),
  }));
};

/**
 * The next cycle replaces the latest point. An hourly one lasts as many hours as there are points (R-1805). A
 * resynchronization keeps them all until it ends, and then removes them all (R-1809).
 */
const recoveryPoints: Lister = (world, vm) => {
  if (!isReplicated(vm)) return [];
  const { recoveryPoints: hours, frequencySeconds, former } = vm.replica;
  const from = receivesFrom(world, vm);
  const resyncEnd = from === null ? null : resyncEndsAt(world, vm, from);
  const endOf = (at: SimMs, point: number) =>
    resyncEnd ?? (point === 0 ? clockIn(world).next(at, frequencySeconds * SECOND) : at + hours * HOUR);
  const all = pointsKept(world, vm).map((it, point): VmCopy => ({
    ...it,
    kind: 'recoveryPoint',
    isClean: !isEncrypted(vm, it.at),
    expiresAt: from === null ? null : Math.max(from, endOf(it.at, point)),
    access: former === null ? 'direct' : 'afterCancel',
    point,
  }));
  // On the hour, the latest point is also the newest hourly one, which lasts longer.
  return all.length > 1 && all[0].at === all[1].at
    ? [{ ...all[0], expiresAt: all[1].expiresAt }, ...all.slice(2)]
    : all;
};

const formerPrimary: Lister = (world, vm) => {
  if (!isReplicated(vm) || !hasFormerPrimary(vm.replica) || isDestroyed(world, vm.replica.machine)) return [];
  const returns = mayReturn(world, vm);
  return [
    {
      kind: 'formerPrimary',
      at: vm.replica.lastFailover!.at,
      isClean: vm.note?.former.at(-1)?.text !== UNREADABLE,
      expiresAt: null,
      access: returns ? 'direct' : accessToOther(vm),
      ...(returns && { point: 0 }),
      ...formerLoss(world, vm),
    },
  ];
};

/**
 * An array has one copy, which the next writes or the next snapshot overwrite (R-1102, R-1103). A site fails over as a
 * whole, so the copy is a way back only if none of the site's replicated arrays works.
 */
const arrayCopy: Lister = (world, vm) => {
  const { array: source } = world.luns[vm.luns[0]];
  const { replication } = world.arrays[source];
  const copied = replication ? replicatedLuns(world, source) : [];
  if (!replication || !copied.includes(vm.luns[0])) return [];
  const { currentTo: at, workLostMs } = copyStateOf(world, source);
  if (at === null || workLostMs === null) return [];
  const { unsent } = backlogAt(world, source, world.now);
  const waits = replication.kind === 'scheduled' && unsent.every((it) => (it.snapshotAt ?? 0) > world.now);
  const endsAt = waits ? nextMultiple(world, world.now, replication.intervalMinutes * MINUTE) : world.now;
  const isWayBack = vm.group !== null && isDark(world, source);
  const missingDisks = vm.disks.flatMap((disk) => (copied.includes(disk.lun) ? [] : diskName(vm, disk)));
  return [
    {
      kind: 'arrayCopy',
      at,
      isClean: !isEncrypted(vm, at),
      expiresAt: sendsMBs(world, source) > 0 ? endsAt : null,
      access: isWayBack ? 'direct' : 'none',
      workLostMs: isEncrypted(vm) && !isWayBack ? lossSince(world, vm, at).workLostMs : workLostMs,
      ...joinedFlaws([{ missingDisks }]),
    },
  ];
};

const LISTERS: Record<CopyKind, Lister> = {
  backup: (...args) => [...manualBackups(...args), ...scheduledBackups(...args)],
  checkpoint: checkpoints,
  recoveryPoint: recoveryPoints,
  formerPrimary,
  arrayCopy,
};

/** A replication accounts for the failovers before a copy's use, but not for one that must be canceled first. */
export const isOfReplication = ({ kind, access }: VmCopy): boolean =>
  kind !== 'backup' && kind !== 'checkpoint' && access !== 'afterCancel';

const listedSince = (world: ReadWorld, vm: Machine, since: SimMs, kinds: readonly CopyKind[] = COPY_KINDS) =>
  kinds.flatMap((kind) => LISTERS[kind](world, vm, since)).sort((a, b) => b.at - a.at);

const withLossIn = (world: ReadWorld, vm: Machine) => (copy: VmCopy) =>
  afterRecoveries(world, vm, copy, isOfReplication(copy));

/** Returns the copies of a virtual machine, newest first. */
export const copiesOf = (world: ReadWorld, vm: Machine, kinds: readonly CopyKind[] = COPY_KINDS): VmCopy[] =>
  listedSince(world, vm, -Infinity, kinds).map(withLossIn(world, vm));

const bestFirst = (copies: VmCopy[]): VmCopy[] =>
  copies
    .filter(({ isClean }) => isClean)
    .sort((a, b) => (a.missingDisks?.length ?? 0) - (b.missingDisks?.length ?? 0));

/** Returns the copies that are not encrypted, the best first: a missing disk is worse than any lost time. */
export const cleanCopiesOf = (world: ReadWorld, vm: Machine, kinds?: readonly CopyKind[]): VmCopy[] =>
  bestFirst(copiesOf(world, vm, kinds));

/** Returns the clean copies that are no older than `since`, without the work that each would lose. */
export const cleanCopiesSince = (world: ReadWorld, vm: Machine, since: SimMs): Omit<VmCopy, 'workLostMs'>[] =>
  listedSince(world, vm, since).filter(({ isClean, at }) => isClean && at >= since);

export const isInReach = ({ access }: Pick<VmCopy, 'access'>): boolean => access !== 'none';

/** Returns the best clean copy that the virtual machine can go back to, followed by a better one that is out of reach. */
export const copiesToKeep = (world: ReadWorld, vm: Machine): VmCopy[] => {
  const clean = bestFirst(listedSince(world, vm, Infinity));
  return [...new Set([clean.find(isInReach), clean.at(0)])]
    .filter((it) => it !== undefined)
    .map(withLossIn(world, vm));
};

/** Returns the newest completed backup that is clean. */
export const bestBackupOf = (world: ReadWorld, vm: Machine): VmCopy | undefined =>
  bestFirst(listedSince(world, vm, Infinity, ['backup']))
    .filter(({ access }) => access !== 'afterBackup')
    .map(withLossIn(world, vm))
    .at(0);

/** Says that a copy is encrypted, and which one to use instead. */
export const encryptedCopyText = (world: ReadWorld, vm: Machine, copy: VmCopy): string => {
  const [context, best] = [datedClockIn(world), copiesToKeep(world, vm).at(0)];
  return sentences(
    `${capitalized(copyName(copy, context))} has encrypted data.`,
    best
      ? `The newest clean copy is ${copyName(best, context)}, which loses ${copyLossText(best)}.`
      : `${vm.name} has no clean copy.`,
  );
};
