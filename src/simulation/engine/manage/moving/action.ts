/** The action that moves a virtual machine with its files. */
import type { CauseId, JobId, LunId, VmId } from '../../../domain/ids.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { ownerOfLun, presentLun } from '../../cluster/storage/presentation.ts';
import { addLun } from '../../hardware/new-lun.ts';
import { settleGrowth } from '../../hyperv/disk-growth.ts';
import { startSave } from '../../hyperv/saved-state.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { accept, type CommandRule } from '../../checks/command-rule.ts';
import { stopAsRequested, unwant } from '../machines/stop.ts';
import { reserveSpace } from './files.ts';
import { hasItsTurn, movesRunning, storageLimit } from './live.ts';
import { checkMove, checkNames, planMove, type MovePlan } from './plan.ts';
import { beginTransfer } from './progress.ts';
import { filesMB, isSharedVolume } from './storage.ts';

const transferStep = ({ from, to, transfer }: MovePlan, live: boolean): string =>
  transfer === 'san'
    ? 'Present its LUNs to the target over the SAN'
    : `Copy its files ${live && from !== to ? 'and memory ' : ''}to the target`;

const stepsOf = (transfer: string, saves: boolean, resumes: boolean): string[] => [
  ...(saves ? ['Save the state of the virtual machine'] : []),
  transfer,
  ...(resumes ? [`${saves ? 'Restore' : 'Start'} the virtual machine on the target`] : []),
];

const subjectOf = (world: ReadWorld, name: string, { from, to, lun, newLun }: MovePlan): string => {
  if (from !== to) return `${name} to ${world.hosts[to].name}`;
  return `${name} to ${lun === null ? newLun.name : world.luns[lun].name}`;
};

/**
 * Returns the target LUN, creating it if necessary. The target host mounts a plain LUN outside the cluster, so that the
 * disk cannot move while the files are written.
 */
export const takeReceiver = (ctx: Ctx, { to, lun, newLun }: MovePlan, cause: CauseId): LunId => {
  const id = lun ?? addLun(ctx, newLun, cause);
  const owner = ownerOfLun(ctx.world, id);
  if (owner === null || ('cluster' in owner && !isSharedVolume(ctx.world.luns[id])))
    presentLun(ctx, id, { host: to }, cause);
  return id;
};

export const moveVm: CommandRule<'moveVm'> = (ctx, { forecast = null, ...choice }) => {
  const { world } = ctx;
  const unknown = checkNames(world, choice);
  if (unknown) return unknown;
  const plan = planMove(world, choice);
  const refusal = checkMove(world, choice, plan);
  if (refusal) return refusal;
  const { id, name, phase, resource } = world.vms[choice.vm];
  const { from, to } = plan;
  const live = movesRunning(world, world.vms[id], plan);
  const saves = isActive(phase) && !live;
  // A virtual machine that has failed, such as for lack of space, is still meant to run.
  const resumes = saves || (!live && resource !== null && world.resources[resource].wanted);
  const on = {
    vm: id,
    target: from === to ? undefined : to,
    steps: stepsOf(transferStep(plan, live), saves, resumes),
  };
  const { cause, job } = accept(ctx, 'moveVm', on, subjectOf(world, name, plan));
  ctx.edit('jobs', job).forecast = forecast;
  beginVmMove(ctx, id, plan, { job, resumes, cause });
  return { ok: true, value: { job } };
};

type Accepted = { job: JobId; resumes: boolean; cause: CauseId };

/** Begins a move, or the conversion of a virtual machine of ESX. All checks have passed. */
export const beginVmMove = (ctx: Ctx, id: VmId, plan: MovePlan, { job, resumes, cause }: Accepted): void => {
  const { world } = ctx;
  const { phase, luns, esx } = world.vms[id];
  const { from, to, clustered } = plan;
  const live = movesRunning(world, world.vms[id], plan);
  const saves = isActive(phase) && !live;
  const lun = plan.transfer === 'san' ? null : takeReceiver(ctx, plan, cause);
  if (saves) stopAsRequested(ctx, id, cause, startSave);
  else if (!live) unwant(ctx, id, cause);
  for (const it of luns) settleGrowth(ctx, it);
  const reservedMB = lun === null ? 0 : filesMB(world.vms[id]);
  if (lun !== null) reserveSpace(ctx, id, lun, reservedMB, cause);
  ctx.edit('vms', id).move = {
    job,
    from,
    to,
    lun,
    clustered,
    resumes,
    stage: live ? 'queued' : 'saving',
    ...(live && { live }),
    since: world.now,
    flow: null,
    reservedMB,
    ...(esx && { converts: true }),
  };
  if (live && !hasItsTurn(world, id))
    ctx.emit(
      'storageMigrationQueued',
      { vm: id, host: from },
      { data: { most: storageLimit(world, from) }, cause },
    );
  else if (!saves) beginTransfer(ctx, id, cause);
};
