/**
 * VMotion: memory is copied while the guest runs, then the guest pauses for less than a second. No
 * storage changes owner, because both hosts have the datastore mounted. It is recorded as a live migration, so every
 * view shows it.
 */
import type { CauseId, HostId, VmId } from '../../../domain/ids.ts';
import type { GuestPhase, Migration } from '../../../domain/records/virtual-machines.ts';
import { SECOND } from '../../../domain/units.ts';
import { isVmotion, NO_GROUP } from '../../../domain/vmware/esx.ts';
import { addNetworkLinks, networkPath } from '../../hardware/links.ts';
import { carries, isCutBetween } from '../../hardware/network.ts';
import { freezeGuest, thawGuest } from '../../hyperv/guest.ts';
import { endRecord, newMigrationRecord } from '../../hyperv/quick-migration.ts';
import { UNDRAWN } from '../../hyperv/saved-state.ts';
import { reserveShell, setPhase } from '../../hyperv/virtual-machine.ts';
import type { Ctx, ReadWorld, Rule, Rules } from '../../kernel/context.ts';
import { endFlow, startFlow } from '../../kernel/flows.ts';
import { timingOf } from '../../kernel/timing.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { copyNetwork } from '../moving/route.ts';
import { accept, type CommandRule } from '../../checks/command-rule.ts';
import { completeStep, endJob } from '../../vmm/job.ts';
import { checkVmotion, whyNotThere } from './vmotion-checks.ts';

/** Our model: 10 s whatever the size, and a tenth of the memory is copied twice because it changed meanwhile. */
const PREPARE_MS = 9_500;
const PAUSE_MS = 500;
const COPIED = 1.1;

const STEPS = [
  'Reserve memory on the target',
  'Copy memory while the virtual machine is running',
  'Pause, and resume on the target',
];

const copiedMB = (world: ReadWorld, vm: VmId): number =>
  Math.round(world.vms[vm].ramMB * COPIED * timingOf(world).megabytesPerMiB);

const scheduleStep = (ctx: Ctx, { id, vm }: Migration, ms: number, cause: CauseId): void =>
  ctx.after(
    ms,
    'vmware.vmotionGoesOn',
    { vm },
    { class: PRIORITY.vm, owner: { kind: 'migrations', id }, cause },
  );

const vmotionOf = (ctx: Ctx, vm: VmId): Migration | null => {
  const { migration } = ctx.world.vms[vm];
  return migration !== null && isVmotion(ctx.world.migrations[migration])
    ? ctx.edit('migrations', migration)
    : null;
};

export const vmotion: CommandRule<'vmotion'> = (ctx, { vm, to, forecast = null }) => {
  const { world } = ctx;
  const refusal = checkVmotion(world, vm, to);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'vmotion', { vm, target: to, steps: STEPS });
  const from = world.vms[vm].lastHost;
  const megabytes = copiedMB(world, vm);
  const saveMs = PREPARE_MS + Math.ceil((megabytes / timingOf(world).network) * SECOND);
  const migration = newMigrationRecord(ctx, {
    vm,
    group: NO_GROUP,
    job,
    from,
    to,
    drawn: { ...UNDRAWN },
    predicted: { ...(forecast?.parts ?? { saveMs, ownerMs: PAUSE_MS, restoreMs: 0 }) },
    live: { round: 1, megabytes, network: copyNetwork(world, from, to)! },
  });
  Object.assign(ctx.edit('jobs', job), { forecast, migration });
  reserveShell(ctx, vm, to, true);
  const data = { from: world.hosts[from].name };
  const eventId = ctx.emit('vmotionStarted', { vm, host: to, migration }, { data, cause });
  scheduleStep(ctx, ctx.edit('migrations', migration), PREPARE_MS, eventId);
  return { ok: true, value: { job } };
};

const whyBroken = (world: ReadWorld, { vm: id, from, to, live }: Migration): string | null => {
  const vm = world.vms[id];
  if (vm.phase.kind !== 'running' && vm.phase.kind !== 'switching')
    return 'the virtual machine stopped running on the source';
  const { network } = live!;
  const isLinked =
    network === null ? !isCutBetween(world, from, to, null) : carries(world, from, to, network);
  return (
    whyNotThere(world, vm, world.hosts[to]) ?? (isLinked ? null : 'the connection to the target was lost')
  );
};

const runOn = (ctx: Ctx, { vm, from }: Migration, on: HostId, cause: CauseId): void => {
  const { phase } = ctx.world.vms[vm];
  if (phase.kind !== 'switching') return;
  setPhase(ctx, vm, { kind: 'running', on, since: ctx.world.now, guest: phase.guest as GuestPhase }, cause);
  thawGuest(ctx, vm, cause);
  // A host that began to shut down during the pause skipped this virtual machine, so its shutdown rule runs again.
  if (ctx.world.hosts[from].goingDown !== null)
    ctx.after(0, 'hyperv.hostShutsDown', { host: from }, { class: PRIORITY.vm, cause });
};

/** Aborts a VMotion. Until the pause has ended, the virtual machine is intact on its source. */
const fail = (ctx: Ctx, it: Migration, reason: string, cause: CauseId): void => {
  if (it.flow !== null && ctx.world.flows[it.flow]?.vm === it.vm) endFlow(ctx, it.flow);
  it.flow = it.timer = null;
  reserveShell(ctx, it.vm, it.to, false);
  const eventId = ctx.emit(
    'vmotionFailed',
    { vm: it.vm, host: it.to, migration: it.id },
    { data: { reason }, cause },
  );
  it.phase = { kind: 'failed', at: ctx.world.now, because: eventId };
  endRecord(ctx, it);
  runOn(ctx, it, it.from, eventId);
  if (ctx.world.jobs[it.job!].state === 'running') endJob(ctx, ctx.edit('jobs', it.job!), 'failed', eventId);
};

/** `copy`, `pause` and `arrive` each begin a step, and return the event that ends the previous one. */
const copy = (ctx: Ctx, it: Migration): CauseId => {
  const { world, cause } = ctx;
  const { megabytes, network } = it.live!;
  for (const host of [it.from, it.to]) addNetworkLinks(world as World, host);
  it.phase = { kind: 'copying', since: world.now };
  it.flow = startFlow(ctx, {
    kind: 'live',
    vm: it.vm,
    host: it.from,
    lun: world.vms[it.vm].luns[0],
    links: networkPath(it.from, it.to, network),
    total: megabytes,
    cap: timingOf(world).network / 1000,
    stalled: false,
    next: 'vmware.vmotionGoesOn',
    cause,
  });
  return cause;
};

const pause = (ctx: Ctx, it: Migration): CauseId => {
  const { now, vms } = ctx.world;
  const { guest: running } = vms[it.vm].phase as { guest: GuestPhase };
  const guest = freezeGuest(ctx, running);
  const eventId = ctx.emit('vmotionPaused', { vm: it.vm, host: it.from });
  setPhase(ctx, it.vm, { kind: 'switching', on: it.from, to: it.to, since: now, guest }, eventId);
  it.phase = { kind: 'switching', since: now };
  it.savedAt = now;
  scheduleStep(ctx, it, PAUSE_MS, eventId);
  return eventId;
};

const arrive = (ctx: Ctx, it: Migration): CauseId => {
  const { now } = ctx.world;
  reserveShell(ctx, it.vm, it.to, false);
  it.phase = { kind: 'completed', at: now };
  it.restoringAt = now;
  endRecord(ctx, it);
  const data = { seconds: Math.round((now - it.startedAt) / 100) / 10 };
  const eventId = ctx.emit('vmotionCompleted', { vm: it.vm, host: it.to, migration: it.id }, { data });
  runOn(ctx, it, it.to, eventId);
  return eventId;
};

/** Rule: a step has finished. */
const continueVmotion: Rule<'vm'> = (ctx, ids) => {
  const it = vmotionOf(ctx, ids.vm);
  if (it === null) return;
  it.flow = null;
  const why = whyBroken(ctx.world, it);
  if (why !== null) return fail(ctx, it, why, ctx.cause);
  const next = it.phase.kind === 'preparing' ? copy : it.phase.kind === 'copying' ? pause : arrive;
  completeStep(ctx, it.job!, next(ctx, it));
};

/** Rule: a host, a network or the virtual machine itself went down. */
const updateVmotion: Rule<'vm'> = (ctx, ids) => {
  const it = vmotionOf(ctx, ids.vm);
  const why = it && whyBroken(ctx.world, it);
  if (it && why) fail(ctx, it, why, ctx.cause);
};

export const cancelVmotion = (ctx: Ctx, vm: VmId, cause: CauseId): void =>
  fail(ctx, vmotionOf(ctx, vm)!, 'the job was canceled', cause);

export const vmotionRules: Rules = {
  'vmware.vmotionGoesOn': continueVmotion,
  'vmware.vmotionFollows': updateVmotion,
};
