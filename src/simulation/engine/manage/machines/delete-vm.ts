/** The action that deletes a virtual machine. */
import type { VmId } from '../../../domain/ids.ts';
import type { ServerRole } from '../../../domain/records/hardware.ts';
import { FILE_WORK, isActive, vmStatus } from '../../../domain/machines/vm-status.ts';
import { lunsGoingWith, lunsOwnedBy } from '../../hyperv/own-luns.ts';
import { removeVm } from '../../hyperv/removal.ts';
import { owningHostOf, lunOutOfReach } from '../../hyperv/vm-files.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { completeStep } from '../../vmm/job.ts';
import { accept, refuse, type CheckResult, type CommandRule } from '../../checks/command-rule.ts';
import { checkAtRest } from '../../checks/vm-at-rest.ts';
import { checkNoticed, checkVmCommand } from '../../checks/vm-checks.ts';

const ROLES: Record<ServerRole, string> = { directory: 'domain controller', dns: 'DNS server' };

/** No action brings back a node of a guest cluster or a server of the hosts, so they could not do without it. */
const checkDispensable = (world: ReadWorld, id: VmId): CheckResult => {
  const { name: vm, guestCluster } = world.vms[id];
  if (guestCluster !== null)
    return refuse('vm-is-guest-node', 'vm', { vm, guestCluster: world.guestClusters[guestCluster].name });
  const rolesOf = (isOwn: boolean) =>
    allOf(world.servers).flatMap((server) => ((server.vm === id) === isOwn ? server.roles : []));
  const only = rolesOf(true).find((role) => !rolesOf(false).includes(role));
  return only ? refuse('vm-is-last-server', 'vm', { vm, role: ROLES[only] }) : null;
};

const checkStopped = (world: ReadWorld, id: VmId): CheckResult => {
  const { name: vm, phase, fileWork } = world.vms[id];
  if (isActive(phase)) return refuse('vm-must-stop', 'vm', { vm, state: vmStatus(phase) });
  // A running merge is canceled, as it is for a start.
  return fileWork === null || fileWork.kind === 'merge'
    ? checkNoticed(world, id)
    : refuse('files-busy', 'vm', { vm, state: FILE_WORK[fileWork.kind] });
};

/**
 * The host must reach the LUNs that others use too, to delete the files there. The array clears a dedicated LUN, and
 * lost files need no deletion.
 */
const checkFilesCanGo = (world: ReadWorld, id: VmId): CheckResult => {
  const { name: vm, luns } = world.vms[id];
  const host = world.hosts[owningHostOf(world, id)!];
  if (host.power.kind !== 'on') return refuse('vm-has-no-host', 'vm', { vm });
  const owned = lunsOwnedBy(world, [id]);
  const shared = luns.filter((it) => !owned.includes(it) && !world.arrays[world.luns[it].array].dataLost);
  const lun = lunOutOfReach(world, shared, host.id);
  return lun && refuse('files-not-reached', 'vm', { vm, host: host.name, lun: world.luns[lun].name });
};

export const checkDeleteVm = (world: ReadWorld, vm: VmId): CheckResult =>
  checkVmCommand(
    world,
    vm,
    () => checkDispensable(world, vm),
    () => checkStopped(world, vm),
    () => checkAtRest(world, vm),
    () => checkFilesCanGo(world, vm),
  );

export const deleteVm: CommandRule<'deleteVm'> = (ctx, { vm, keepLuns }) => {
  const refusal = checkDeleteVm(ctx.world, vm);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'deleteVm', { vm });
  const eventId = ctx.emit('vmDeleted', { vm }, { data: { disks: ctx.world.vms[vm].disks.length }, cause });
  completeStep(ctx, job, eventId);
  removeVm(ctx, vm, eventId, keepLuns ? [] : lunsGoingWith(ctx.world, [vm]));
  return { ok: true, value: { job } };
};
