/**
 * The guest inside a VM: it boots on shared processors and disks, starts its application, and can be suspended at any
 * point.
 */
import { APPS, GUESTS, type AppKey, type GuestKey } from '../../domain/machines/guests.ts';
import type { CauseId, VmId } from '../../domain/ids.ts';
import type { GuestPhase } from '../../domain/records/virtual-machines.ts';
import { bootIoRate, bootWork } from '../../domain/machines/startup.ts';
import { SECOND, type SimMs } from '../../domain/units.ts';
import { flowDone } from '../../domain/machines/vm-status.ts';
import { endFlow, startFlow } from '../kernel/flows.ts';
import type { Ctx, ReadWorld, Rule } from '../kernel/context.ts';
import { timingOf } from '../kernel/timing.ts';
import { arrayLink, processorLink } from '../hardware/links.ts';
import { isStalled } from '../hardware/lun-access.ts';
import { homeLun, setPhase } from './virtual-machine.ts';
import { isHandOver } from '../../domain/sites/failover.ts';
import { allOf } from '../kernel/small-tables.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { speedOf } from '../../domain/load/speed.ts';
import { isEncrypted } from '../../domain/machines/encryption.ts';

const runningOn = (ctx: Ctx, id: VmId) => {
  const { phase } = ctx.world.vms[id];
  return phase.kind === 'running' ? phase.on : null;
};

const setGuest = (ctx: Ctx, id: VmId, guest: GuestPhase, because: CauseId, planned = true): void => {
  const { phase } = ctx.world.vms[id];
  if (phase.kind === 'running') setPhase(ctx, id, { ...phase, guest }, because, planned);
};

/** Whether a machine's record is being handed to the second set of a split brain, whose guest booted long ago (R-1149). */
const isUpAlready = (world: ReadWorld, id: VmId): boolean =>
  allOf(world.sites).some(
    ({ failover: it }) => it?.endedAt === null && it.isUnannounced && isHandOver(it) && it.vms.includes(id),
  );

/** Starts the guest's boot after power-on. */
export const startBoot = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { boot } = timingOf(ctx.world);
  const { now } = ctx.world;
  const vm = ctx.edit('vms', id);
  vm.bootedAt = now;
  vm.ranMs = 0;
  if (isUpAlready(ctx.world, id))
    return startApplication(ctx, id, 0, ctx.emit('guestBooted', { vm: id }, { cause }));
  if (boot === 'contended') return bootOnProcessors(ctx, id, now, null, cause);
  bootFor(ctx, id, boot[GUESTS[vm.guest].install], cause);
};

/** Returns when a task began that takes `whole` and has `left` to go, ignoring pauses. */
const begunAt = (now: SimMs, whole: SimMs, left: SimMs): SimMs =>
  Math.max(0, now - Math.max(0, whole - left));

const bootFor = (ctx: Ctx, id: VmId, ms: number, cause: CauseId): void => {
  const { boot } = timingOf(ctx.world);
  const whole = boot === 'contended' ? ms : boot[GUESTS[ctx.world.vms[id].guest].install];
  const since = begunAt(ctx.world.now, whole, ms);
  setGuest(
    ctx,
    id,
    { kind: 'booting', since, stage: 'cpu', flow: null, until: ctx.world.now + ms, left: null },
    cause,
  );
  ctx.after(ms, 'hyperv.guestBooted', { vm: id }, { class: PRIORITY.vm, owner: { kind: 'vms', id }, cause });
};

/** Starts the processor stage of a boot. Machines that boot at the same time share the host's logical processors. */
const bootOnProcessors = (ctx: Ctx, id: VmId, since: number, left: number | null, cause: CauseId): void => {
  const vm = ctx.world.vms[id];
  const host = runningOn(ctx, id)!;
  const total = left ?? bootWork(vm, 'cpu');
  const flow = startFlow(ctx, {
    kind: 'bootCpu',
    vm: id,
    host,
    lun: homeLun(vm),
    links: [processorLink(host)],
    total,
    cap: vm.vcpus * speedOf(ctx.world.hosts[host]),
    stalled: false,
    next: 'hyperv.bootFromDisk',
    cause,
  });
  setGuest(ctx, id, { kind: 'booting', since, stage: 'cpu', flow, until: null, left: null }, cause);
};

/** Starts the disk stage of a boot. Machines that boot at the same time share the array's IOPS. */
const bootOnDisks = (ctx: Ctx, id: VmId, since: number, left: number | null, cause: CauseId): void => {
  const vm = ctx.world.vms[id];
  const [{ lun }] = vm.disks;
  const host = runningOn(ctx, id)!;
  const disk = ctx.world.luns[lun];
  const links = [arrayLink(disk.array, 'iops')];
  const flow = startFlow(ctx, {
    kind: 'bootDisk',
    vm: id,
    host,
    lun,
    links,
    total: left ?? bootWork(vm, 'disk'),
    cap: bootIoRate(vm),
    stalled: isStalled(ctx.world, host, disk),
    next: 'hyperv.guestBooted',
    cause,
  });
  setGuest(ctx, id, { kind: 'booting', since, stage: 'disk', flow, until: null, left: null }, cause);
};

/** Rule: the processor stage of a boot is done. */
export const bootFromDisk: Rule<'vm'> = (ctx, ids) => {
  const { phase } = ctx.world.vms[ids.vm];
  if (phase.kind === 'running' && phase.guest.kind === 'booting')
    bootOnDisks(ctx, ids.vm, phase.guest.since, null, ctx.cause);
};

/**
 * Whether I/O to a guest's disks is stalled. A boot or application start then makes no progress, and checks again in a
 * second.
 */
const hasToWait = (world: ReadWorld, { phase, luns }: ReadWorld['vms'][string]): boolean =>
  phase.kind === 'running' && luns.some((lun) => isStalled(world, phase.on, world.luns[lun]));

/** Rule: the guest has booted, and its application starts. */
export const guestBooted: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  if (vm.phase.kind !== 'running' || vm.phase.guest.kind !== 'booting') return;
  if (vm.phase.guest.flow === null && hasToWait(ctx.world, vm)) return bootFor(ctx, vm.id, SECOND, ctx.cause);
  const eventId = ctx.emit('guestBooted', { vm: vm.id });
  startApplication(ctx, vm.id, readyMs(ctx.world, vm.app), eventId);
};

export const readyMs = (world: ReadWorld, app: AppKey): SimMs => {
  const { applicationReady: ready } = timingOf(world);
  return ready === 'byApplication' ? APPS[app].readyMs : ready;
};

const startApplication = (ctx: Ctx, id: VmId, ms: number, cause: CauseId): void => {
  const { now } = ctx.world;
  const since = begunAt(now, readyMs(ctx.world, ctx.world.vms[id].app), ms);
  setGuest(ctx, id, { kind: 'applicationStarting', since, until: now + ms, left: null }, cause);
  ctx.after(
    ms,
    'hyperv.applicationReady',
    { vm: id },
    { class: PRIORITY.vm, owner: { kind: 'vms', id }, cause },
  );
};

/** Rule: the application is available again, if users can reach the virtual machine. */
export const applicationReady: Rule<'vm'> = (ctx, ids) => {
  if (hasToWait(ctx.world, ctx.world.vms[ids.vm])) return startApplication(ctx, ids.vm, SECOND, ctx.cause);
  if (isEncrypted(ctx.world.vms[ids.vm])) return failEncrypted(ctx, ids.vm, ctx.cause);
  const eventName = ctx.world.vms[ids.vm].connected ? 'applicationReady' : 'applicationUnreachable';
  const eventId = ctx.emit(eventName, { vm: ids.vm });
  setGuest(ctx, ids.vm, { kind: 'ready', since: ctx.world.now }, eventId);
};

/** Crashes the guest's application. Neither the guest nor a 2008 cluster restarts it. */
export const crashApplication = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { phase } = ctx.world.vms[id];
  if (phase.kind !== 'running') return;
  freezeGuest(ctx, phase.guest as GuestPhase);
  const eventId = ctx.emit('applicationCrashed', { vm: id }, { cause });
  setGuest(ctx, id, { kind: 'applicationFailed', since: ctx.world.now }, eventId, false);
};

/** Fails an application whose data is encrypted, however often it is started (F-74). */
export const failEncrypted = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const eventId = ctx.emit('dataUnreadable', { vm: id }, { cause });
  setGuest(ctx, id, { kind: 'applicationFailed', since: ctx.world.now }, eventId, false);
};

/** Restarts a failed application. In a suspended machine, it starts when the machine resumes. */
export const repairApplication = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { phase, app } = ctx.world.vms[id];
  if (!('guest' in phase) || phase.guest.kind !== 'applicationFailed') return;
  const ms = readyMs(ctx.world, app);
  if (phase.kind === 'running') return startApplication(ctx, id, ms, cause);
  const vm = ctx.edit('vms', id);
  const guest = { kind: 'applicationStarting', since: ctx.world.now, until: null, left: ms } as const;
  if ('guest' in vm.phase) vm.phase = { ...vm.phase, guest };
};

/** Starts a shutdown from inside the guest. To Hyper-V, the machine is running until it is off. */
export const shutDownInside = (ctx: Ctx, id: VmId, ms: number, cause: CauseId): void => {
  const guest = {
    kind: 'shuttingDown',
    since: ctx.world.now,
    until: ctx.world.now + ms,
    left: null,
  } as const;
  setGuest(ctx, id, guest, cause, false);
  ctx.after(
    ms,
    'hyperv.guestShutDown',
    { vm: id },
    { class: PRIORITY.vm, owner: { kind: 'vms', id }, cause },
  );
};

/** How long an orderly shutdown of the guest takes. */
export const shutdownMs = (world: ReadWorld, guest: GuestKey): number => {
  const { shutdown } = timingOf(world);
  return shutdown === 'byGuest' ? GUESTS[guest].shutdownMs : shutdown[GUESTS[guest].install];
};

/** Returns the phase of a guest that has not begun to boot. It has no timer or flow until the VM executes. */
export const unbooted = (now: SimMs): GuestPhase => ({
  kind: 'booting',
  since: now,
  stage: 'cpu',
  flow: null,
  until: null,
  left: null,
});

/** Suspends a guest when its VM stops executing: ends its flow and returns its phase with the remaining work. */
export const freezeGuest = (ctx: Ctx, guest: GuestPhase): GuestPhase => {
  const { now } = ctx.world;
  if (guest.kind === 'ready' || guest.kind === 'hung' || guest.kind === 'applicationFailed') return guest;
  if (guest.kind === 'applicationStarting' || guest.kind === 'shuttingDown')
    return { ...guest, until: null, left: (guest.until ?? now) - now };
  if (guest.flow === null) return { ...guest, until: null, left: (guest.until ?? now) - now };
  const flow = ctx.world.flows[guest.flow];
  const left = flow.total - flowDone(flow, now);
  endFlow(ctx, guest.flow);
  return { ...guest, flow: null, left };
};

/** Resumes a guest where it was suspended. The VM must already be Running. */
export const thawGuest = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { phase } = ctx.world.vms[id];
  if (phase.kind !== 'running') return;
  const { guest } = phase;
  if (guest.kind === 'ready' || guest.kind === 'hung' || guest.kind === 'applicationFailed') return;
  if (guest.kind === 'booting' && guest.left === null) return startBoot(ctx, id, cause);
  const left = guest.left ?? 0;
  if (guest.kind === 'shuttingDown') return shutDownInside(ctx, id, left, cause);
  if (guest.kind === 'applicationStarting') return startApplication(ctx, id, left, cause);
  if (timingOf(ctx.world).boot !== 'contended') return bootFor(ctx, id, left, cause);
  if (guest.stage === 'cpu') bootOnProcessors(ctx, id, guest.since, left, cause);
  else bootOnDisks(ctx, id, guest.since, left, cause);
};

/** Ends the boot flow of a guest whose memory is lost. */
export const dropGuest = (ctx: Ctx, guest: GuestPhase): void => {
  if (guest.kind === 'booting' && guest.flow !== null) endFlow(ctx, guest.flow);
};
