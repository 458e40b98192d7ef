/** The actions that begin and change the replication of a virtual machine (R-1800, R-1802, R-1804, R-1810). */
import type { ReplicaSettingsInput } from '../../../domain/replica/action-rows.ts';
import { outgrownDisks, twinOf } from '../../../domain/replica/disks.ts';
import type { CauseId, ClusterId, HostId, VmId } from '../../../domain/ids.ts';
import { diskName, diskNamed } from '../../../domain/machines/disk-slots.ts';
import { expansionMB, passThroughLuns } from '../../../domain/machines/virtual-disks.ts';
import { recoveryPointTimesOf, withClosedLog } from '../../../domain/replica/log.ts';
import {
  FREQUENCIES,
  isDetached,
  MAX_RECOVERY_POINTS,
  DEFAULT_REPLICA,
  type ReplicaSettings,
} from '../../../domain/replica/replica.ts';
import { backlogMB } from '../../../domain/array-replication/backlog.ts';
import { same } from '../../../../lib/same.ts';
import { listed } from '../../../domain/text/listed.ts';
import type { Args } from '../../../protocol/commands.ts';
import { checkKnownLun } from '../../checks/lun-checks.ts';
import {
  checkInOrder,
  checkRange,
  checkKnownHost,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { checkVersionHas } from '../../checks/version-has.ts';
import { checkVmCommand } from '../../checks/vm-checks.ts';
import { checkRunsVersionOf } from '../../checks/vm-version.ts';
import { noteCopy } from '../../hyperv/replica-luns.ts';
import { owningHostOf, versionOf } from '../../hyperv/vm-files.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { allOf, readAll } from '../../kernel/small-tables.ts';
import { timingOf } from '../../kernel/timing.ts';
import { missingDisks } from '../copy-loss.ts';
import {
  checkAcceptsReplicas,
  runInstantJob,
  checkNothingBlocksSending,
  checkEndAnswers,
  refusalDetailsOf,
  checkHasBroker,
  checkHasNoTest,
  checkSpaceForReplica,
  checkReached,
  checkReplicating,
  checkReplicaCommand,
  takeSpace,
} from './checks.ts';
import {
  canHold,
  hostsAtLocation,
  isReplicated,
  replicaObstacleOf,
  obstacleTo,
  senderOf,
  serverName,
  replicaServerOf,
  type Machine,
  type Replicated,
} from './ends.ts';
import {
  editReplica,
  clockIn,
  copiedDisk,
  logNow,
  newReplica,
  replicatedIn,
  emitReplicaEvent,
  usedBy,
  type NewReplica,
} from './record.ts';
import { checkCanDeleteCopy, deleteCopy } from './remove.ts';
import { checkHasReplicaVersion, checkVolumeOf, volumesOf } from './servers.ts';
import { startSendingDisks, startFirstCopy } from './stages.ts';

export const mergedReplicaSettings = (
  of: ReplicaSettings,
  input: ReplicaSettingsInput = {},
): ReplicaSettings => ({
  frequencySeconds: input.frequencySeconds ?? of.frequencySeconds,
  recoveryPoints: input.recoveryPoints ?? of.recoveryPoints,
  autoResynchronize: input.autoResynchronize ?? of.autoResynchronize,
  connected: input.connected ?? of.connected,
  failoverAddress: input.failoverAddress === undefined ? of.failoverAddress : input.failoverAddress,
  resyncFromMinute: input.resyncFromMinute ?? of.resyncFromMinute,
  resyncToMinute: input.resyncToMinute ?? of.resyncToMinute,
});

const checkSettings = ({ frequencySeconds: seconds, recoveryPoints }: ReplicaSettings): CheckResult =>
  FREQUENCIES.some((it) => it === seconds)
    ? checkRange('recoveryPoints', 'The number of hourly recovery points', recoveryPoints, [
        0,
        MAX_RECOVERY_POINTS,
      ])
    : refuse('replica-frequency', 'frequencySeconds', { seconds });

export const isSameServer = ({ hosts }: ReadWorld, a: HostId, b: HostId): boolean =>
  a === b || (hosts[a].cluster !== null && hosts[a].cluster === hosts[b].cluster);

/** The first other host that accepts replicas, preferably in another site, which protects against more failures. */
const defaultServer = (world: ReadWorld, from: HostId): HostId | undefined => {
  const servers = allOf(world.hosts).filter(
    ({ id }) => replicaServerOf(world, id) && !isSameServer(world, id, from),
  );
  return (servers.find(({ site }) => site !== world.hosts[from].site) ?? servers.at(0))?.id;
};

const checkPrimary = (world: ReadWorld, vm: Machine): CheckResult => {
  const old =
    isReplicated(vm) &&
    (isDetached(vm.replica)
      ? checkCanDeleteCopy(world, vm)
      : refuse('vm-is-replicated', 'vm', refusalDetailsOf(world, vm)));
  if (old) return old;
  const host = owningHostOf(world, vm.id)!;
  const unfit = (why: string) => refuse('replica-unfit', 'vm', { vm: vm.name, why });
  return checkInOrder(
    () => checkHasReplicaVersion(world, host, 'vm'),
    () => (passThroughLuns(vm).length > 0 ? unfit('it has a pass-through disk') : null),
    () => vm.guestCluster && unfit('the replication of guest clusters is not simulated'),
    () => checkHasBroker(world, world.hosts[host].cluster, 'vm'),
  );
};

const checkExcluded = (vm: Machine, name: string): CheckResult => {
  const disk = diskNamed(vm, name);
  const known = listed(vm.disks.map((it) => diskName(vm, it)));
  if (disk === undefined) return refuse('no-such-disk', 'excludedDisks', { vm: vm.name, disk: name, known });
  return disk === vm.disks[0]
    ? refuse('replica-unfit', 'excludedDisks', {
        vm: vm.name,
        why: 'its replica could not boot without the system disk',
      })
    : null;
};

const checkServer = (world: ReadWorld, vm: Machine, to: HostId): CheckResult => {
  const server = serverName(world, { host: to, cluster: world.hosts[to].cluster });
  return isSameServer(world, to, owningHostOf(world, vm.id)!)
    ? refuse('replica-at-primary', 'to', { vm: vm.name, server })
    : (checkHasReplicaVersion(world, to, 'to') ??
        checkAcceptsReplicas(world, to, 'to') ??
        checkRunsVersionOf(world, vm.id, to));
};

/** R-1801: the broker places a replica on the node that has the fewest. */
const leastUsed = (world: ReadWorld, hosts: readonly HostId[]): HostId | undefined => {
  const counts = Map.groupBy(readAll(world.vms), ({ replica }) => replica?.host);
  const countOn = (host: HostId) => counts.get(host)?.length ?? 0;
  return hosts.toSorted((a, b) => countOn(a) - countOn(b)).at(0);
};

/** Whether a broker is still coming online. That is tolerated, so that a cluster can be prepared and used in one go. */
const isBrokerStarting = ({ clusters, groups }: ReadWorld, id: ClusterId | null): boolean => {
  const broker = id && clusters[id].replicaBroker;
  return Boolean(broker && groups[broker].work.kind === 'comingOnline');
};

const planReplica = (
  world: ReadWorld,
  args: Args<'enableReplication'>,
): NewReplica | NonNullable<CheckResult> => {
  const vm = world.vms[args.vm];
  const settings = mergedReplicaSettings(DEFAULT_REPLICA, args);
  const to = args.to ?? defaultServer(world, owningHostOf(world, vm.id)!);
  const refusal =
    checkPrimary(world, vm) ??
    checkSettings(settings) ??
    checkInOrder(...args.excludedDisks.map((name) => () => checkExcluded(vm, name))) ??
    (to === undefined ? refuse('no-replica-server', 'to', {}) : checkServer(world, vm, to));
  if (refusal) return refusal;
  const volumes = volumesOf(world, to!);
  const lun = args.lun ?? volumes.find((it) => it === replicaServerOf(world, to!)!.lun) ?? volumes[0];
  const disks = vm.disks.filter((disk) => !args.excludedDisks.some((name) => diskNamed(vm, name) === disk));
  const location = { host: to!, cluster: world.hosts[to!].cluster, machine: { luns: [lun] } };
  const unfit = checkVolumeOf(world, to!, lun);
  if (unfit) return unfit;
  const host =
    leastUsed(
      world,
      hostsAtLocation(world, location).filter((it) => canHold(world, it, location)),
    ) ?? to!;
  const why = obstacleTo(world, senderOf(world, vm), { ...location, host });
  const isPassing = why === 'broker' && isBrokerStarting(world, location.cluster);
  return (
    checkSpaceForReplica(world, vm, lun, usedBy(disks.map((disk) => copiedDisk(vm, disk, lun))), 'lun') ??
    checkNothingBlocksSending(world, vm, isPassing ? null : why, location) ?? {
      host,
      cluster: location.cluster,
      lun,
      disks,
      settings,
    }
  );
};

export const enableReplication: CommandRule<'enableReplication'> = (ctx, args) => {
  const { world } = ctx;
  const { vm: id, to, lun } = args;
  const plan =
    (to && checkKnownHost(world, to, 'to')) ??
    (lun && checkKnownLun(world, lun)) ??
    checkVmCommand(world, id) ??
    planReplica(world, args);
  if ('ok' in plan) return plan;
  return runInstantJob(ctx, 'enableReplication', id, (cause) => {
    if (world.vms[id].replica) deleteCopy(ctx, id, cause);
    const replica = newReplica(world, world.vms[id], plan);
    ctx.edit('vms', id).replica = replica;
    // The replica rules subscribe to events only once this counter shows that the datacenter has had a replica.
    ctx.newNumber('replica');
    noteCopy(ctx.edit('luns', plan.lun), id, true);
    const what = `to ${serverName(world, plan)} was enabled, on ${world.luns[plan.lun].name}`;
    const eventId = emitReplicaEvent(ctx, id, 'replicaChanged', { data: { what }, cause });
    takeSpace(ctx, plan.lun, usedBy(replica.machine.disks), eventId);
    if (args.start) startFirstCopy(ctx, id, eventId);
    return eventId;
  });
};

const addedDisks = (vm: Replicated) =>
  missingDisks(vm).map((disk) => copiedDisk(vm, disk, vm.replica.machine.luns[0]));

const checkCanAddDisks = (world: ReadWorld, vm: Replicated): CheckResult =>
  checkVersionHas(
    { name: vm.name, os: versionOf(world, vm.id) },
    'replicatedDisks',
    'allDisks',
    'adding a disk to a replica',
  ) ??
  (['ready', 'replicating'].includes(vm.replica.stage)
    ? null
    : checkReplicating(vm, 'a replication that is running, or not yet started')) ??
  checkNothingBlocksSending(world, vm, replicaObstacleOf(world, vm), vm.replica) ??
  checkHasNoTest(world, vm) ??
  checkSpaceForReplica(world, vm, vm.replica.machine.luns[0], usedBy(addedDisks(vm)), 'allDisks');

/** Adds the missing disks to the replica (R-1802). Earlier recovery points lack them, and are dropped. */
const addDisks = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const disks = addedDisks(replicatedIn(ctx.world, id));
  const { machine, stage, log } = editReplica(ctx, id, { pointsFrom: ctx.world.now + 1 });
  machine.disks.push(...disks);
  machine.diskMB += disks.reduce((sum, { sizeMB }) => sum + sizeMB, 0);
  for (const { files } of machine.checkpoints) files.push(...disks.map(() => 0));
  takeSpace(ctx, machine.luns[0], usedBy(disks), cause);
  if (stage === 'replicating')
    startSendingDisks(ctx, id, backlogMB(log) + usedBy(disks) * timingOf(ctx.world).megabytesPerMiB);
};

/** Checks that the affected ends respond. Network settings belong to the replica, all others to the primary. */
const checkEndsAnswer = (world: ReadWorld, vm: Replicated, wanted: ReplicaSettings): CheckResult => {
  const withNetwork = mergedReplicaSettings(vm.replica, {
    connected: wanted.connected,
    failoverAddress: wanted.failoverAddress,
  });
  return (
    (same(withNetwork, mergedReplicaSettings(vm.replica)) ? null : checkEndAnswers(world, vm, 'replica')) ??
    (same(withNetwork, wanted) ? null : checkEndAnswers(world, vm, 'primary'))
  );
};

export const configureVmReplication: CommandRule<'configureVmReplication'> = (
  ctx,
  { vm: id, allDisks, ...input },
) => {
  const { world } = ctx;
  const refusal = checkReplicaCommand(world, id, (vm) => {
    const settings = mergedReplicaSettings(vm.replica, input);
    if (vm.replica.former !== null) return checkReplicating(vm, 'a replication that was reversed');
    if (allDisks && missingDisks(vm).length > 0)
      return checkSettings(settings) ?? checkCanAddDisks(world, vm);
    return same(settings, mergedReplicaSettings(vm.replica))
      ? refuse('nothing-to-change', 'frequencySeconds', { what: `The replication of ${vm.name}` })
      : (checkSettings(settings) ?? checkEndsAnswer(world, vm, settings));
  });
  if (refusal) return refusal;
  return runInstantJob(ctx, 'configureVmReplication', id, (cause) => {
    const before = replicatedIn(world, id).replica;
    const settings = mergedReplicaSettings(before, input);
    const log = logNow(world, before);
    // Raising the number of recovery points does not bring back discarded ones.
    const [, ...hourly] = recoveryPointTimesOf({ ...before, log }, clockIn(world));
    const pointsFrom = hourly.at(-1) ?? Math.max(before.pointsFrom, (log.lastCopyAt ?? world.now) + 1);
    const isOtherCycle = settings.frequencySeconds !== before.frequencySeconds;
    const newCycle = isOtherCycle && { log: { ...withClosedLog(log), missed: 0, countedFrom: world.now } };
    editReplica(ctx, id, { ...settings, pointsFrom, ...newCycle });
    const eventId = emitReplicaEvent(ctx, id, 'replicaChanged', {
      data: { what: 'has new settings' },
      cause,
    });
    if (allDisks && missingDisks(replicatedIn(world, id)).length > 0) addDisks(ctx, id, eventId);
    return eventId;
  });
};

const growthOf = (vm: Replicated) =>
  outgrownDisks(vm, vm.replica.machine).map((disk) => {
    const twin = twinOf(vm.replica.machine, disk)!;
    return {
      place: vm.replica.machine.disks.indexOf(twin),
      lun: twin.lun,
      sizeMB: disk.sizeMB,
      moreMB: expansionMB(twin, disk.sizeMB),
    };
  });

export const expandReplica: CommandRule<'expandReplica'> = (ctx, { vm: id }) => {
  const { world } = ctx;
  const refusal = checkReplicaCommand(world, id, (vm) => {
    const all = growthOf(vm);
    if (all.length === 0) return refuse('replica-disks-fit', 'vm', { vm: vm.name });
    const needs = [...Map.groupBy(all, ({ lun }) => lun)].map(
      ([lun, some]) =>
        () =>
          checkSpaceForReplica(
            world,
            vm,
            lun,
            some.reduce((sum, { moreMB }) => sum + moreMB, 0),
          ),
    );
    return checkReached(world, vm) ?? checkHasNoTest(world, vm) ?? checkInOrder(...needs);
  });
  if (refusal) return refusal;
  return runInstantJob(ctx, 'expandReplica', id, (cause) => {
    const all = growthOf(replicatedIn(world, id));
    const { machine } = editReplica(ctx, id);
    for (const { place, lun, sizeMB, moreMB } of all) {
      const disk = machine.disks[place];
      machine.diskMB += sizeMB - disk.sizeMB;
      Object.assign(disk, { sizeMB, usedMB: disk.usedMB + moreMB });
      takeSpace(ctx, lun, moreMB, cause);
    }
    return emitReplicaEvent(ctx, id, 'replicaChanged', {
      data: { what: 'has disks of the same size at both ends again' },
      cause,
    });
  });
};
