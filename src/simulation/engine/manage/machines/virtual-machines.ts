/** The actions on one virtual machine: migration, start and stop, pause, saved states, checkpoints. */
import type { JobKind } from '../../../domain/actions/job-labels.ts';
import type { CauseId, VmId } from '../../../domain/ids.ts';
import { isActive, vmStatus } from '../../../domain/machines/vm-status.ts';
import type { CommandName } from '../../../protocol/commands.ts';
import { adviseApart } from '../../cluster/quorum/advice.ts';
import { retryNow } from '../../cluster/resources/failure.ts';
import { powerUp } from '../../hyperv/boot.ts';
import { reset } from '../../hyperv/inside.ts';
import { deleteCheckpoint, revertToCheckpoint, takeCheckpoint } from '../../hyperv/checkpoint-actions.ts';
import { revertLossMs } from '../discarded-work.ts';
import {
  discardState,
  pauseProcessors,
  resumeProcessors,
  startShutdown,
  turnOff,
} from '../../hyperv/power.ts';
import { beginMigration } from '../../hyperv/quick-migration.ts';
import { checkpointNamed } from '../../hyperv/vm-files.ts';
import { startSave } from '../../hyperv/saved-state.ts';
import { withNeeded } from '../../cluster/resources/resource.ts';
import { setWanted } from '../../cluster/resources/wanted.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { checkSpaceToResume } from '../../checks/storage-checks.ts';
import { placeToStart } from '../vmware/hosts.ts';
import { checkCreate, checkDelete, checkCheckpointRestore } from '../../checks/checkpoint-checks.ts';
import { checkLive } from '../../checks/live-checks.ts';
import { migrateOrWait } from './live-queue.ts';
import { accept, refuse, type CommandRule } from '../../checks/command-rule.ts';
import { dropRestarts, stopAsRequested, unwant, type VmOperation } from './stop.ts';
import {
  checkCanShutDown,
  checkMigration,
  checkHasStorage,
  checkNoticed,
  checkRunning,
  checkSaved,
  checkOwnerCanStart,
  checkVmCommand,
} from '../../checks/vm-checks.ts';

const goOffline = (ctx: Ctx, kind: JobKind, vm: VmId, act: VmOperation) => {
  const { cause, job } = accept(ctx, kind, { vm });
  dropRestarts(ctx, vm);
  stopAsRequested(ctx, vm, cause, act);
  return { ok: true as const, value: { job } };
};

const startVm: CommandRule<'startVm'> = (ctx, { vm }) => {
  const { world } = ctx;
  const refusal = checkVmCommand(
    world,
    vm,
    () =>
      world.vms[vm].phase.kind === 'off' || world.vms[vm].phase.kind === 'saved'
        ? null
        : refuse('vm-not-stopped', 'vm', { vm: world.vms[vm].name, state: vmStatus(world.vms[vm].phase) }),
    () => (world.vms[vm].esx ? null : checkOwnerCanStart(world, vm)),
    () => checkNoticed(world, vm),
  );
  if (refusal) return refusal;
  const { resource, group, lastHost, name, esx } = world.vms[vm];
  const host = esx ? placeToStart(world, world.vms[vm]) : lastHost;
  if (typeof host !== 'string') return host;
  const { cause, job } = accept(ctx, 'startVm', { vm });
  if (resource === null || group === null) {
    powerUp(ctx, vm, host, cause);
    return { ok: true, value: { job } };
  }
  const whole = withNeeded(world, resource);
  setWanted(ctx, whole, true, name, cause);
  retryNow(ctx, group, cause, 'admin', whole);
  return { ok: true, value: { job } };
};

const runAsJob = (ctx: Ctx, kind: JobKind, vm: VmId, act: VmOperation) => {
  const { cause, job } = accept(ctx, kind, { vm });
  act(ctx, vm, cause);
  return { ok: true as const, value: { job } };
};

/** Whether the virtual machine is off, and the cluster will start it as soon as a possible owner is up. */
const waitsToStart = (world: ReadWorld, vm: VmId): boolean => {
  const { phase, resource } = world.vms[vm] ?? { resource: null };
  if (resource === null || isActive(phase)) return false;
  const { state, wanted } = world.resources[resource];
  return state === 'Offline' && wanted;
};

const keepOff: VmOperation = (ctx, vm, cause) => {
  dropRestarts(ctx, vm);
  unwant(ctx, vm, cause);
  ctx.emit('vmStaysOff', { vm }, { cause });
};

/** Turns the virtual machine off first if necessary. The cluster treats it as taken Offline by an administrator. */
const restoreCheckpoint: CommandRule<'restoreCheckpoint'> = (ctx, { vm, checkpoint }) => {
  const refusal = checkCheckpointRestore(ctx.world, vm, checkpoint);
  if (refusal) return refusal;
  const { number, at } = checkpointNamed(ctx.world.vms[vm], checkpoint)!;
  const workLostMs = revertLossMs(ctx.world, ctx.world.vms[vm], at);
  const act = (_: Ctx, id: VmId, cause: CauseId) => {
    if (isActive(ctx.world.vms[id].phase)) turnOff(ctx, id, cause);
    // This also covers a virtual machine that was off, and that the cluster was about to start.
    unwant(ctx, id, cause);
    revertToCheckpoint(ctx, id, { number, workLostMs }, cause);
  };
  return isActive(ctx.world.vms[vm].phase)
    ? goOffline(ctx, 'restoreCheckpoint', vm, act)
    : runAsJob(ctx, 'restoreCheckpoint', vm, act);
};

export const vmActions = {
  liveMigrate: (ctx, { vm, to, forecast = null }) => {
    const refusal = checkLive(ctx.world, vm, to);
    if (refusal) return refusal;
    const { cause, job } = accept(ctx, 'liveMigrate', { vm, target: to });
    ctx.edit('jobs', job).forecast = forecast;
    adviseApart(ctx, ctx.world.vms[vm].group!, ctx.world.hosts[to].node!, cause);
    migrateOrWait(ctx, vm, to, job, cause);
    return { ok: true, value: { job } };
  },
  quickMigrate: (ctx, { vm, to, forecast = null }) => {
    const refusal = checkMigration(ctx.world, vm, to);
    if (refusal) return refusal;
    const { cause, job } = accept(ctx, 'quickMigrate', { vm, target: to });
    ctx.edit('jobs', job).forecast = forecast;
    adviseApart(ctx, ctx.world.vms[vm].group!, ctx.world.hosts[to].node!, cause);
    ctx.edit('jobs', job).migration = beginMigration(ctx, vm, to, job, cause);
    return { ok: true, value: { job } };
  },
  startVm,
  shutDownVm: (ctx, { vm }) =>
    checkVmCommand(
      ctx.world,
      vm,
      () => checkRunning(ctx.world, vm),
      () => checkCanShutDown(ctx.world, vm),
    ) ?? goOffline(ctx, 'shutDownVm', vm, startShutdown),
  turnOffVm: (ctx, { vm }) =>
    (waitsToStart(ctx.world, vm)
      ? (checkVmCommand(ctx.world, vm) ?? runAsJob(ctx, 'turnOffVm', vm, keepOff))
      : null) ??
    checkVmCommand(ctx.world, vm, () => checkRunning(ctx.world, vm, true)) ??
    goOffline(ctx, 'turnOffVm', vm, turnOff),
  saveVm: (ctx, { vm }) =>
    checkVmCommand(
      ctx.world,
      vm,
      () => checkRunning(ctx.world, vm, true),
      () => checkHasStorage(ctx.world, vm),
    ) ?? goOffline(ctx, 'saveVm', vm, startSave),
  pauseVm: (ctx, { vm }) =>
    checkVmCommand(ctx.world, vm, () => checkRunning(ctx.world, vm)) ??
    runAsJob(ctx, 'pauseVm', vm, pauseProcessors),
  resumeVm: (ctx, { vm }) => {
    const { phase, name } = ctx.world.vms[vm] ?? { phase: null, name: '' };
    const checkNotPaused = () =>
      phase?.kind === 'paused' ? null : refuse('vm-not-paused', 'vm', { vm: name, state: vmStatus(phase!) });
    return (
      checkVmCommand(
        ctx.world,
        vm,
        checkNotPaused,
        () => checkHasStorage(ctx.world, vm),
        () => checkSpaceToResume(ctx.world, vm),
      ) ?? runAsJob(ctx, 'resumeVm', vm, resumeProcessors)
    );
  },
  discardSavedState: (ctx, { vm }) =>
    checkVmCommand(ctx.world, vm, () => checkSaved(ctx.world, vm)) ??
    runAsJob(ctx, 'discardSavedState', vm, discardState),
  createCheckpoint: (ctx, { vm, checkpoint: name, description }) =>
    checkCreate(ctx.world, vm, name) ??
    runAsJob(ctx, 'createCheckpoint', vm, (_, id, cause) =>
      takeCheckpoint(ctx, id, { name, description }, cause),
    ),
  restoreCheckpoint,
  deleteCheckpoint: (ctx, { vm, checkpoint }) =>
    checkDelete(ctx.world, vm, checkpoint) ??
    runAsJob(ctx, 'deleteCheckpoint', vm, (_, id, cause) =>
      deleteCheckpoint(ctx, id, checkpointNamed(ctx.world.vms[id], checkpoint)!.number, cause),
    ),
  resetVm: (ctx, { vm }) =>
    checkVmCommand(
      ctx.world,
      vm,
      () => checkRunning(ctx.world, vm, true),
      () => checkHasStorage(ctx.world, vm),
    ) ?? runAsJob(ctx, 'resetVm', vm, reset),
} satisfies { [N in CommandName]?: CommandRule<N> };
