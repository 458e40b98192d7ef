/** The actions that deploy a new virtual machine on a host. */
import type { NewLunChoice, PlannedDeployment } from '../../../domain/machines/deployment.ts';
import type { CauseId, HostId, LunId, VmId } from '../../../domain/ids.ts';
import type { Deployment, Storing } from '../../../domain/records/library.ts';
import { can } from '../../../domain/versions/versions.ts';
import type { Reply } from '../../../protocol/commands.ts';
import { buildMachine } from '../../build/machine.ts';
import { presentLun } from '../../cluster/storage/presentation.ts';
import { addLun } from '../../hardware/new-lun.ts';
import { putOnDisk } from '../../hyperv/note.ts';
import { changeFiles, owningHostOf } from '../../hyperv/vm-files.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { startFlow } from '../../kernel/flows.ts';
import { shift } from '../../kernel/series.ts';
import { timingOf } from '../../kernel/timing.ts';
import type { World } from '../../kernel/world.ts';
import { accept } from '../../checks/command-rule.ts';
import { blueprintFilesMB } from './blueprint.ts';
import { scheduleCopyCheck, copyEndpointsOf, isVm } from './copy.ts';
import { isIdle } from './luns.ts';
import { deferPath, isSharedKind } from './paths.ts';
import { planDeployment, type ResolvedDeployment } from './plan.ts';
import { copyRouteOf } from './routes.ts';

/** Starts copying `sizeMB` MiB to or from a virtual machine. */
export const startDeploymentCopy = (
  ctx: Ctx,
  id: VmId,
  work: Deployment | Storing,
  sizeMB: number,
  cause: CauseId,
): void => {
  const { world } = ctx;
  const on = owningHostOf(world, id)!;
  const { megabytesPerMiB, stream } = timingOf(world);
  const flow = startFlow(ctx, {
    ...copyRouteOf(world, ...copyEndpointsOf(id, work)),
    kind: work.kind,
    vm: id,
    host: on,
    lun: world.vms[id].luns[0],
    total: Math.max(1, sizeMB) * megabytesPerMiB,
    cap: stream / 1000,
    next: work.kind === 'store' ? 'vmm.vmCopied' : 'vmm.deploymentGoesOn',
    cause,
  });
  ctx.edit('vms', id).fileWork = { ...work, on, since: world.now, flow, extra: [] };
  scheduleCopyCheck(ctx, id, cause);
};

/** Until the virtual machine is complete, its dedicated LUN belongs to its host alone. */
const reserveFor = (ctx: Ctx, id: LunId, host: HostId, cause: CauseId): void => {
  const lun = ctx.world.luns[id];
  if (isIdle(lun) && (lun.cluster !== null || lun.mountedOn !== host)) presentLun(ctx, id, { host }, cause);
};

const prepareLun = (
  ctx: Ctx,
  { home, host }: ResolvedDeployment,
  choice: NewLunChoice,
  cause: CauseId,
): LunId => {
  const id = 'id' in home ? home.id : addLun(ctx, home, cause);
  if (!isSharedKind(choice)) reserveFor(ctx, id, host, cause);
  else presentLun(ctx, id, { cluster: ctx.world.hosts[host].cluster!, kind: choice.newLunKind }, cause);
  return id;
};

/** The hosts keep no file system on a pass-through disk, so it has no letter and no free space. */
const passThroughTo = (ctx: Ctx, id: LunId, vm: VmId): void => {
  const lun = ctx.edit('luns', id);
  Object.assign(lun, { passThrough: true, letter: null, usedMB: lun.sizeMB, vms: [vm] });
};

/** Settings of 2008 R2 are dropped on other hosts, and a cluster starts its virtual machines itself. */
const optionsOf = (world: ReadWorld, { wish, host, highlyAvailable }: ResolvedDeployment) => {
  const { cluster } = world.hosts[host];
  const { dynamicMemory: memory, checkHeartbeat, cpuCompatibility, ...options } = wish.options ?? {};
  const dynamicMemory = memory && { ...memory, maximumMB: Math.max(memory.maximumMB, wish.hardware.ramMB) };
  const isMonitored =
    highlyAvailable && can(cluster && world.clusters[cluster].os, 'guestHeartbeatByDefault');
  const ofR2 = cluster !== null && can(world.clusters[cluster].os, 'dynamicMemory');
  return {
    usedMB: null,
    offlineAction: 'save' as const,
    integrationServices: true,
    ...options,
    ...(ofR2 && { dynamicMemory, checkHeartbeat: checkHeartbeat ?? isMonitored, cpuCompatibility }),
    ...(highlyAvailable && { startsWithHost: false, startsIfRunning: false, startDelaySeconds: 0 }),
  };
};

/**
 * Adds the virtual machine's record, as a datacenter file with the same settings would. Its files take their full space
 * immediately.
 */
const addMachine = (ctx: Ctx, plan: ResolvedDeployment, lun: LunId, cause: CauseId): VmId => {
  const world = ctx.world as World;
  const { name, hardware, system, disks, passThrough } = plan.wish;
  const id: VmId = `vm:${ctx.newNumber('vm')}`;
  const settings = {
    name,
    ...hardware,
    ...system,
    ...optionsOf(world, plan),
    ...(passThrough
      ? { diskMB: 0, disks: [{ type: 'pass-through' as const }], luns: [lun, passThrough] }
      : { diskMB: disks[0].sizeMB, disks, luns: [lun] }),
  };
  const phase = { kind: 'off', since: world.now, because: cause } as const;
  ctx.add('vms', buildMachine(world, settings, { id, on: plan.host, phase, lunOf: (it) => it as LunId }));
  ctx.edit('vms', id).createdAt = world.now;
  if (passThrough) passThroughTo(ctx, passThrough, id);
  putOnDisk(ctx, id, plan.wish.note ?? '');
  shift(world, 'vms|off', 1);
  changeFiles(ctx, id, cause, (vm) => {
    const edited = ctx.edit('luns', lun);
    edited.vms.push(id);
    edited.usedMB += blueprintFilesMB(plan.wish);
    if (vm.disks.some(({ growMBh }) => growMBh > 0))
      edited.growth ??= { rateMBh: 0, at: world.now, nextAt: null };
  });
  return id;
};

const stepsOf = ({ wish: { from, setupMs, passThrough }, highlyAvailable }: ResolvedDeployment): string[] => [
  passThrough
    ? 'Attach the pass-through disk'
    : from === null
      ? 'Create the virtual hard disk'
      : 'Copy the virtual hard disks',
  ...(setupMs === 0 ? [] : [from === null ? 'Install the operating system' : 'Customize the guest']),
  highlyAvailable ? 'Make the virtual machine highly available' : 'Register the virtual machine',
];

export const deploy = (ctx: Ctx, planned: PlannedDeployment): Reply<'createVm'> => {
  const { world } = ctx;
  const plan = planDeployment(world, planned);
  if ('ok' in plan) return plan;
  const { wish, host, highlyAvailable, home } = plan;
  const { name, from, setupMs } = wish;
  const { cause, job } = accept(ctx, planned.action, { subject: name, target: host, steps: stepsOf(plan) });
  const lun = prepareLun(ctx, plan, planned, cause);
  const path = deferPath(ctx, lun, planned);
  if (wish.passThrough) reserveFor(ctx, wish.passThrough, host, cause);
  const vm = addMachine(ctx, plan, lun, cause);
  const source = from === null ? 'a blank disk' : (isVm(from) ? world.vms[from] : world.library[from]).name;
  const eventId = ctx.emit(
    'vmCreating',
    { vm, host, lun },
    { data: { source, megabytes: blueprintFilesMB(wish) }, cause },
  );
  Object.assign(ctx.edit('vms', vm), { job, lastFact: eventId });
  ctx.edit('jobs', job).vm = vm;
  const outcome = { isLunNew: !('id' in home), highlyAvailable, start: planned.start, ...(path && { path }) };
  startDeploymentCopy(
    ctx,
    vm,
    { kind: 'deploy', from, setupMs, ...outcome, waitsSince: null },
    blueprintFilesMB(wish),
    eventId,
  );
  return { ok: true, value: { job } };
};
