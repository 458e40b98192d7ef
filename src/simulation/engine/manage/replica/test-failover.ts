/** A test failover: one more virtual machine on the disks of the replica, while replication continues (R-1811). */
import { savedAt } from '../../../domain/connect/note.ts';
import type { CauseId, VmId } from '../../../domain/ids.ts';
import { adaptersOf } from '../../../domain/machines/mac-addresses.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { versionToStore } from '../../../domain/machines/vm-versions.ts';
import { nameKey } from '../../../domain/names.ts';
import { testName } from '../../../domain/replica/job-names.ts';
import { isRemovedAt } from '../../../domain/replica/replica.ts';
import { refuse, type CheckResult, type CommandRule } from '../../checks/command-rule.ts';
import { checkAtRest } from '../../checks/vm-at-rest.ts';
import { versionOn } from '../../hardware/version.ts';
import { putOnDisk } from '../../hyperv/note.ts';
import { turnOff } from '../../hyperv/power.ts';
import { removeVm } from '../../hyperv/removal.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { copy } from '../../kernel/copy.ts';
import { shift } from '../../kernel/series.ts';
import { readAll } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { newVm } from '../../records/virtual-machines.ts';
import { pointsNow } from '../copy-loss.ts';
import {
  runInstantJob,
  refusalDetailsOf,
  checkHasNoTest,
  checkState,
  checkNotRemoved,
  checkReached,
  checkReplicating,
  checkReplicaCommand,
} from './checks.ts';
import type { Replicated } from './ends.ts';
import { checkPoint, failoverHostOf } from './failover.ts';
import { editReplica, replicatedIn, emitReplicaEvent } from './record.ts';

const checkTest = (world: ReadWorld, vm: Replicated, point: number): CheckResult => {
  const { stage, cluster, machine } = vm.replica;
  const namesake = readAll(world.vms).find(({ name }) => nameKey(name) === nameKey(testName(vm.name)));
  const mayMove = cluster !== null && machine.luns.some((lun) => world.luns[lun].kind === 'plain');
  return (
    checkHasNoTest(world, vm) ??
    (isRemovedAt(vm.replica, 'replica') ? checkNotRemoved(world, vm) : null) ??
    checkPoint(world, vm, point) ??
    (stage === 'comparing' || stage === 'copying'
      ? checkReplicating(vm, 'the end of the resynchronization')
      : null) ??
    checkReached(world, vm) ??
    (mayMove ? refuse('replica-test-needs-volume', 'vm', refusalDetailsOf(world, vm)) : null) ??
    (namesake ? refuse('vm-name-taken', 'vm', { vm: namesake.name }) : null)
  );
};

/**
 * Adds the test virtual machine. It has no users, so it gets no application for services or costs to count. Its writes
 * take no space.
 */
const addTestMachine = (ctx: Ctx, of: VmId, cause: CauseId): VmId => {
  const world = ctx.world as World;
  const { name, guest, generation, integration, integrationServices, subnet, replica } = world.vms[of];
  const { disks, configurationVersion, ...machine } = copy(replica!.machine);
  const lastHost = failoverHostOf(world, replicatedIn(world, of));
  const id: VmId = `vm:${ctx.newNumber('vm')}`;
  ctx.add(
    'vms',
    newVm({
      ...machine,
      id,
      name: testName(name),
      testOf: of,
      guest,
      app: 'none',
      subnet,
      lastHost,
      integrationServices,
      ...(generation && { generation }),
      disks: disks.map((disk) => ({
        ...disk,
        type: 'differencing',
        parent: disk.lun,
        usedMB: 0,
        growMBh: 0,
      })),
      checkpoints: [],
      checkpoint: null,
      configurationVersion: versionToStore(configurationVersion, versionOn(world, lastHost)),
      integration: { ...integration },
      adapters: adaptersOf({ id, adapters: null }).map((it) => ({ ...it, connected: false })),
      phase: { kind: 'off', since: world.now, because: cause },
      startedOn: { ...world.hosts[lastHost].cpu },
      offlineAction: 'turnOff',
    }),
  );
  for (const lun of machine.luns) ctx.edit('luns', lun).vms.push(id);
  shift(world, 'vms|off', 1);
  return id;
};

export const startTestFailover: CommandRule<'startTestFailover'> = (ctx, { vm: id, point }) =>
  checkReplicaCommand(ctx.world, id, (vm) => checkTest(ctx.world, vm, point)) ??
  runInstantJob(ctx, 'startTestFailover', id, (cause) => {
    const pointAt = pointsNow(ctx.world, replicatedIn(ctx.world, id))[point].at;
    const vm = addTestMachine(ctx, id, cause);
    putOnDisk(ctx, vm, savedAt(ctx.world.vms[id].note, pointAt));
    editReplica(ctx, id, { test: { vm, pointAt } });
    const eventId = ctx.emit('replicaTested', { vm, host: ctx.world.vms[vm].lastHost }, { cause });
    return (ctx.edit('vms', vm).lastFact = eventId);
  });

export const stopTestFailover: CommandRule<'stopTestFailover'> = (ctx, { vm: id }) =>
  checkReplicaCommand(ctx.world, id, (vm) =>
    vm.replica.test
      ? (checkReached(ctx.world, vm) ?? checkAtRest(ctx.world, vm.replica.test.vm))
      : checkState(vm, 'a test failover'),
  ) ??
  runInstantJob(ctx, 'stopTestFailover', id, (cause) => {
    const { vm } = replicatedIn(ctx.world, id).replica.test!;
    const { phase, lastHost: host, disks } = ctx.world.vms[vm];
    if (isActive(phase)) turnOff(ctx, vm, cause);
    if (ctx.world.hosts[host].goingDown !== null)
      ctx.after(0, 'hyperv.shutDownGoesOn', { host }, { class: PRIORITY.bookkeeping, cause });
    editReplica(ctx, id, { test: null });
    removeVm(ctx, vm, ctx.emit('vmDeleted', { vm }, { data: { disks: disks.length }, cause }));
    return emitReplicaEvent(ctx, id, 'replicaChanged', {
      data: { what: 'is no longer being tested' },
      cause,
    });
  });
