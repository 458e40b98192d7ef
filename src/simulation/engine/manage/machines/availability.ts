/** The actions that add and remove high availability for a virtual machine. */
import type { VmId } from '../../../domain/ids.ts';
import { isActive, vmStatus } from '../../../domain/machines/vm-status.ts';
import { shownState } from '../../cluster/membership/component.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import { reachesLun } from '../../hardware/lun-access.ts';
import { becomeStandalone, joinCluster } from '../../hyperv/availability.ts';
import { companionsOf, lunsNeededBy } from '../../hyperv/own-luns.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { completeStep } from '../../vmm/job.ts';
import { checkFilesReached } from '../../checks/checkpoint-checks.ts';
import { checkClusterIsUp, checkDecided } from '../../checks/cluster-checks.ts';
import { checkOwner } from '../../checks/lun-checks.ts';
import {
  accept,
  checkInOrder,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { checkAtRest, checkReadable } from '../../checks/vm-at-rest.ts';
import { checkHasStorage, checkNoticed, checkVmCommand } from '../../checks/vm-checks.ts';
import { can } from '../../../domain/versions/versions.ts';
import { versionOf } from '../../hyperv/vm-files.ts';
import { keepOnline } from '../moving/live.ts';

/**
 * The virtual machine's disks are remounted for their next owner, which needs a path. I/O waiting for a path would be
 * lost.
 */
const checkReachesDisks = (world: ReadWorld, id: VmId): CheckResult => {
  const { name: vm, luns, lastHost } = world.vms[id];
  const lun = luns
    .map((it) => world.luns[it])
    .find((it) => it.kind === 'plain' && !reachesLun(world, lastHost, it));
  return lun
    ? refuse('files-not-reached', 'vm', { vm, host: world.hosts[lastHost].name, lun: lun.name })
    : null;
};

const checkMayChange = (world: ReadWorld, id: VmId, asked: VmId): CheckResult => {
  const { name, phase } = world.vms[id];
  if (!isActive(phase)) return null;
  if (can(versionOf(world, id), 'liveAvailability'))
    return checkHasStorage(world, id) ?? checkReachesDisks(world, id);
  const details = { vm: world.vms[asked].name, state: vmStatus(phase) };
  return id === asked
    ? refuse('availability-needs-stop', 'vm', details)
    : refuse('companion-must-stop', 'vm', { ...details, other: name });
};

/** Checks the virtual machine, and each that shares a LUN with it. */
const checkAllCanChange = (world: ReadWorld, asked: VmId, more: (vm: VmId) => CheckResult): CheckResult =>
  checkInOrder(
    ...companionsOf(world, asked).map(
      (vm) => () =>
        checkVmCommand(world, vm) ??
        checkMayChange(world, vm, asked) ??
        (isActive(world.vms[vm].phase) ? null : checkNoticed(world, vm)) ??
        checkAtRest(world, vm) ??
        checkReadable(world, vm) ??
        more(vm),
    ),
  );

const checkHostTakesGroups = (world: ReadWorld, id: VmId): CheckResult => {
  const { name: vm, lastHost } = world.vms[id];
  const { name: host, cluster, node } = world.hosts[lastHost];
  if (cluster === null || node === null) return refuse('host-not-clustered', 'vm', { vm, host });
  const checkTakes = (): CheckResult => {
    const state = shownState(world, node);
    if (state === 'Up' && isActiveNode(world, node) && world.nodes[node].leaving === null) return null;
    return refuse('node-takes-no-group', 'vm', { vm, host, state: state === 'Up' ? 'not available' : state });
  };
  return checkClusterIsUp(world, cluster, 'vm') ?? checkDecided(world, cluster, 'vm') ?? checkTakes();
};

const checkLunsCanJoin = (world: ReadWorld, id: VmId): CheckResult => {
  const on = world.vms[id].lastHost;
  const cluster = world.hosts[on].cluster!;
  const refusal = checkInOrder(
    ...lunsNeededBy(world, id)
      .filter((lun) => world.luns[lun].kind === 'plain')
      .map((lun) => () => checkOwner(world, { cluster, on }, world.luns[lun])),
  );
  return refusal && { ...refusal, field: 'vm' };
};

const checkMakeHighlyAvailable = (world: ReadWorld, vm: VmId): CheckResult =>
  checkVmCommand(
    world,
    vm,
    () =>
      world.vms[vm].group === null
        ? null
        : refuse('already-highly-available', 'vm', { vm: world.vms[vm].name }),
    () => checkHostTakesGroups(world, vm),
    () =>
      checkAllCanChange(world, vm, (one) => checkFilesReached(world, one) ?? checkLunsCanJoin(world, one)),
  );

const checkHasOwnLuns = (world: ReadWorld, id: VmId): CheckResult => {
  const { name: vm, luns } = world.vms[id];
  if (can(versionOf(world, id), 'volumesWithoutRole')) return null;
  const shared = luns.find((lun) => world.luns[lun].kind !== 'plain');
  return shared ? refuse('vm-on-shared-volume', 'vm', { vm, lun: world.luns[shared].name }) : null;
};

const checkRemoveHighAvailability = (world: ReadWorld, vm: VmId): CheckResult =>
  checkVmCommand(
    world,
    vm,
    () =>
      world.vms[vm].group === null ? refuse('not-highly-available', 'vm', { vm: world.vms[vm].name }) : null,
    () => checkHasOwnLuns(world, vm),
    () => checkAllCanChange(world, vm, (one) => checkHasOwnLuns(world, one)),
  );

export const makeHighlyAvailable: CommandRule<'makeHighlyAvailable'> = (ctx, { vm }) => {
  const refusal = checkMakeHighlyAvailable(ctx.world, vm);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'makeHighlyAvailable', { vm });
  const eventId = joinCluster(ctx, vm, cause);
  for (const one of companionsOf(ctx.world, vm))
    if (isActive(ctx.world.vms[one].phase)) keepOnline(ctx, one, eventId);
  completeStep(ctx, job, eventId);
  return { ok: true, value: { job } };
};

export const removeHighAvailability: CommandRule<'removeHighAvailability'> = (ctx, { vm }) => {
  const refusal = checkRemoveHighAvailability(ctx.world, vm);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'removeHighAvailability', { vm });
  completeStep(ctx, job, becomeStandalone(ctx, vm, cause));
  return { ok: true, value: { job } };
};
