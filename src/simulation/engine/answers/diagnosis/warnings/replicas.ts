/**
 * Warns about replicas whose health is not Normal, and finds which unavailable virtual machines could fail over to
 * theirs (R-1817).
 */
import type { ReplicaFinding } from '../../../../domain/replica/diagnosis-text.ts';
import { lacksDisks, outgrownDisks } from '../../../../domain/replica/disks.ts';
import type { BlockedVms, Blocker } from '../../../../domain/diagnosis.ts';
import type { Warning, WarningAction } from '../../../../domain/diagnosis/warnings.ts';
import type { VmId } from '../../../../domain/ids.ts';
import { isUnawareOfFailover, type ReplicaProblem, FREQUENCIES } from '../../../../domain/replica/replica.ts';
import { stepEndsAt } from '../../../../domain/replica/status.ts';
import { joinedLoss } from '../../../../domain/array-replication/loss.ts';
import { type SimMs, SECOND } from '../../../../domain/units.ts';
import type { ReadWorld } from '../../../kernel/context.ts';
import { replicaFlaws } from '../../../manage/copy-loss.ts';
import { isReplicated, type Replicated } from '../../../manage/replica/ends.ts';
import { checkFailover, needsTurnOff } from '../../../manage/replica/failover.ts';
import { replicatedIn } from '../../../manage/replica/record.ts';
import { accepts } from '../../offers/refusal.ts';
import { warningOf } from './warning.ts';
import { pointsAtStake } from '../../../manage/discarded-work.ts';
import { isEncrypted } from '../../../../domain/machines/encryption.ts';

/**
 * States that an administrator chose. Not reversing is a choice too, since reversing discards work that only the former
 * primary has.
 */
const INTENDED: ReadonlySet<ReplicaProblem> = new Set([
  'suspended',
  'noCopy',
  'firstCopy',
  'notReversed',
  'suspendedAtReplica',
  'removed',
]);
/** Problems during which the replica receives no newer copy. */
const NOT_COPYING: ReadonlySet<ReplicaProblem> = new Set([
  'failed',
  'needsResync',
  'interrupted',
  'suspended',
  'resynchronizing',
  'suspendedAtReplica',
  'error',
]);

/** Whether the former primary is running while the copy that took over is not. */
const isLastRunning = ({ replica, phase }: Replicated): boolean =>
  replica.trouble === 'twoCopies' && phase.kind !== 'running' && phase.kind !== 'starting';

const actionFor = (vm: Replicated): Extract<WarningAction, { args: { vm: VmId } }> | null => {
  const { trouble, machine } = vm.replica;
  const args = { vm: vm.id };
  switch (trouble) {
    case 'twoCopies':
      return { name: 'turnOffReplica', args };
    case 'notReversed':
      // Discarding the former primary loses work, so only a dialog or the recovery plan offers it.
      return isUnawareOfFailover(vm.replica)
        ? null
        : { name: 'reverseVmReplication', args: { ...args, start: true } };
    case 'failed':
      return { name: outgrownDisks(vm, machine).length > 0 ? 'expandReplica' : 'resumeVmReplication', args };
    case 'needsResync':
      return { name: outgrownDisks(vm, machine).length > 0 ? 'expandReplica' : 'resyncVmReplication', args };
    case 'suspended':
    case 'suspendedAtReplica':
    case 'error':
      return { name: 'resumeVmReplication', args };
    case 'noCopy':
      return { name: 'startInitialReplication', args };
    case 'firstCopy':
      return { name: 'importInitialReplica', args };
    default:
      return null;
  }
};

const extreme = (
  pick: (a: number, b: number) => number,
  all: readonly (SimMs | null | undefined)[],
): SimMs | null =>
  all.reduce<SimMs | null>(
    (best, at) => (at === null || at === undefined ? best : pick(best ?? at, at)),
    null,
  );

const stepOf = ({ replica: { trouble, firstCopy } }: Replicated) =>
  trouble === 'noCopy' || trouble === 'firstCopy' ? firstCopy?.step : undefined;

const muchOlderAmong = (all: readonly Replicated[]): VmId | undefined => {
  const copiedAt = ({ replica }: Replicated) => replica.log.lastCopyAt!;
  const [first, second] = all
    .filter((it) => copiedAt(it) !== null)
    .toSorted((a, b) => copiedAt(a) - copiedAt(b));
  return second && copiedAt(second) - copiedAt(first) > Math.max(...FREQUENCIES) * SECOND
    ? first.id
    : undefined;
};

const warningFor = (world: ReadWorld, why: ReplicaProblem, all: readonly Replicated[]): Warning => {
  const replicas = all.map(({ replica }) => replica);
  const actions = all
    .filter((vm) => !isLastRunning(vm))
    .flatMap((vm) => actionFor(vm) ?? [])
    .filter(({ name, args }) => accepts(world, name, args));
  // After a comparison, the differences have yet to be sent.
  const ends = replicas.map((it) => (it.stage === 'copying' ? stepEndsAt(it) : null));
  const [step, oldest] = [stepOf(all[0]), NOT_COPYING.has(why) && muchOlderAmong(all)];
  const encrypted = all.flatMap((vm) =>
    NOT_COPYING.has(why) && isEncrypted(vm, vm.replica.log.lastCopyAt ?? -Infinity) ? vm.id : [],
  );
  const finding = {
    kind: 'replica',
    ...(step && { step }),
    ...(oldest && { oldest }),
    ...(encrypted.length > 0 && { encrypted }),
    ...(all.every(isLastRunning) && { areLast: true }),
    ...(why === 'twoCopies' &&
      replicas.some(({ isAway }) => isAway === false) && {
        runOn: [...new Set(replicas.map(({ host }) => host))],
      }),
    vms: all.map(({ id }) => id),
    why,
    lastCopyAt: NOT_COPYING.has(why)
      ? extreme(
          Math.min,
          replicas.map(({ log }) => log.lastCopyAt),
        )
      : null,
    until: ends.includes(null) ? null : extreme(Math.max, ends),
    ready: actions.flatMap(({ name, args }) => (name === actions[0].name ? args.vm : [])),
  } as const;
  const [{ obstacle }] = replicas;
  const isInterrupted = why === 'interrupted';
  const isOneCause = isInterrupted && replicas.every((it) => it.obstacle!.because === obstacle!.because);
  const full = new Set(replicas.flatMap((it) => (it.obstacle?.why === 'space' ? it.machine.luns : [])));
  return warningOf(world, finding, {
    since: isInterrupted
      ? extreme(
          Math.min,
          replicas.map((it) => it.obstacle!.since),
        )
      : null,
    isIntended: INTENDED.has(why),
    isInTheWay: (fault) => fault.kind === 'lunFill' && full.has(fault.lun),
    // The original fault may be repaired while another one blocks replication.
    ...(isOneCause && {
      because: Object.values(world.faults).find((it) => it.because === obstacle!.because)?.because,
    }),
    action: actions.at(0) ?? null,
  });
};

const DISKS = {
  lacksDisks: (world: ReadWorld, vm: Replicated) =>
    lacksDisks(vm) ? replicaFlaws(world, vm).missingDisks! : [],
  leftDisks: (_: ReadWorld, { replica }: Replicated) => replica.lastFailover?.missingDisks ?? [],
};

const incompleteAmong = (
  world: ReadWorld,
  vms: readonly Replicated[],
  why: keyof typeof DISKS,
): Warning[] => {
  const some = vms.filter((vm) => DISKS[why](world, vm).length > 0);
  const missingDisks = some.flatMap((vm) => DISKS[why](world, vm));
  const finding: ReplicaFinding = {
    kind: 'replica',
    vms: some.map(({ id }) => id),
    why,
    missingDisks,
    lastCopyAt: null,
    until: null,
    ready: [],
  };
  const action =
    (why === 'lacksDisks' ? some : [])
      .map(({ id: vm }) => ({ name: 'configureVmReplication', args: { vm, allDisks: true } }) as const)
      .find(({ name, args }) => accepts(world, name, args)) ?? null;
  return some.length === 0 ? [] : [warningOf(world, finding, { since: null, isIntended: true, action })];
};

/** Returns one warning for each kind of problem, with the action of the first virtual machine that would accept one. */
export const replicaWarnings = (world: ReadWorld, ids: readonly VmId[]): Warning[] => {
  // A machine without files has nothing to replicate, and its diagnosis says what became of its replica.
  const troubled = ids
    .map((id) => world.vms[id])
    .filter((vm) => !vm.loss)
    .filter(isReplicated);
  return [...Map.groupBy(troubled, ({ replica }) => replica.trouble)]
    .flatMap(([why, all]) =>
      why === null
        ? []
        : [
            ...Map.groupBy(all, (vm) =>
              [
                stepOf(vm),
                isLastRunning(vm),
                NOT_COPYING.has(why) && vm.replica.log.lastCopyAt === null,
              ].join(),
            ).values(),
          ].map((some) => warningFor(world, why, some)),
    )
    .concat(incompleteAmong(world, troubled, 'leftDisks'), incompleteAmong(world, troubled, 'lacksDisks'));
};

const OF_STORAGE: ReadonlySet<string> = new Set(['array', 'pool', 'lun', 'noPath', 'configuration']);
const OF_HOSTS: ReadonlySet<Blocker['kind']> = new Set(['clusterStopped', 'notClustered', 'noOwner', 'site']);

/** Whether the primary has lost its storage or all its hosts, so that a failover is another way to recover. */
export const isOutOfService = (blocker: Blocker): boolean =>
  blocker.kind === 'obstacle'
    ? OF_STORAGE.has(blocker.obstacle.kind)
    : OF_HOSTS.has(blocker.kind) || (blocker.kind === 'filesLost' && blocker.way === 'failover');

export const canFailOver = (world: ReadWorld, id: VmId): boolean => {
  const vm = world.vms[id];
  return isReplicated(vm) && checkFailover(world, vm, 0) === null;
};

/** Adds to a diagnosis entry the virtual machines that could be failed over now, or once they are turned off. */
export const withReplicas = (world: ReadWorld, blocked: BlockedVms): BlockedVms => {
  const vms = isOutOfService(blocked.blocker)
    ? blocked.vms.filter((id) => canFailOver(world, id) || needsTurnOff(world, id))
    : [];
  const { workLostMs: mostLostMs, ...flaws } = joinedLoss(
    vms.map((id) => pointsAtStake(world, replicatedIn(world, id))[0]),
  );
  if (vms.length === 0) return blocked;
  const former = vms.filter((id) => world.vms[id].replica!.former !== null);
  const arePaused = vms.some((id) => needsTurnOff(world, id));
  return {
    ...blocked,
    replicas: {
      vms,
      mostLostMs,
      ...flaws,
      ...(arePaused && { arePaused }),
      ...(former.length > 0 && { former }),
    },
  };
};
