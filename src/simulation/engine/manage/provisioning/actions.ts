/** The actions that create virtual machines or change the library. */
import type { ProvisioningJob } from '../../../domain/actions/provisioning.ts';
import type { VmId } from '../../../domain/ids.ts';
import { nameKey } from '../../../domain/names.ts';
import type { LibraryItem, Storing } from '../../../domain/records/library.ts';
import { vmStatus } from '../../../domain/machines/vm-status.ts';
import { owningHostOf } from '../../hyperv/vm-files.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { erase } from '../../kernel/erase.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { checkFilesReached } from '../../checks/checkpoint-checks.ts';
import { checkDeleteVm } from '../machines/delete-vm.ts';
import { accept, refuse, type CheckResult, type CommandRule } from '../../checks/command-rule.ts';
import { checkAtRest } from '../../checks/vm-at-rest.ts';
import { checkNoticed, checkVmCommand } from '../../checks/vm-checks.ts';
import { completeStep } from '../../vmm/job.ts';
import { blueprintOf, blueprintFilesMB } from './blueprint.ts';
import { deploy, startDeploymentCopy } from './deploy-actions.ts';
import { networkObstacle } from './routes.ts';
import { checkHardware, checkUnused, checkKnownItem } from './sources.ts';
import { addToLibrary } from './storing.ts';

const checkNewItem = (world: ReadWorld, name: string, field: string): CheckResult => {
  const coming = allOf(world.vms).flatMap(({ fileWork }) => (fileWork?.kind === 'store' ? fileWork : []));
  const other = [...allOf(world.library), ...coming].find((it) => nameKey(it.name) === nameKey(name));
  return other ? refuse('library-name-taken', field, { item: other.name }) : null;
};

/** As in VMM 2008, only a stopped virtual machine goes to the library. */
const checkCanCopy = (world: ReadWorld, id: VmId): CheckResult =>
  checkVmCommand(
    world,
    id,
    () => {
      const { name: vm, phase } = world.vms[id];
      return phase.kind === 'off' ? null : refuse('vm-must-be-off', 'vm', { vm, state: vmStatus(phase) });
    },
    () => checkNoticed(world, id),
    () => checkAtRest(world, id),
    () => checkFilesReached(world, id),
    () => {
      const obstacle = networkObstacle(world, owningHostOf(world, id), null);
      return obstacle && refuse('copy-blocked', 'vm', { why: obstacle.why });
    },
  );

/**
 * Storing would lose checkpoints and pass-through disks, although the user expects to get the same virtual machine
 * back.
 */
const checkStorable = (world: ReadWorld, id: VmId): CheckResult => {
  const { name: vm, checkpoints, disks } = world.vms[id];
  if (checkpoints.length > 0) return refuse('vm-not-storable', 'vm', { vm, what: 'a checkpoint' });
  const isRaw = disks.some(({ type }) => type === 'pass-through');
  return isRaw ? refuse('vm-not-storable', 'vm', { vm, what: 'a pass-through disk' }) : null;
};

const copyToLibrary = (ctx: Ctx, vm: VmId, as: Storing['as'], name: string) => {
  const kind = as === 'template' ? 'createTemplate' : 'storeVm';
  const { cause, job } = accept(ctx, kind, { vm, steps: ['Copy the virtual hard disks to the library'] });
  const megabytes = blueprintFilesMB(blueprintOf(ctx.world, vm));
  const eventId = ctx.emit('vmStoring', { vm }, { data: { megabytes }, cause });
  ctx.edit('vms', vm).lastFact = eventId;
  startDeploymentCopy(ctx, vm, { kind: 'store', as, name, waitsSince: null }, megabytes, eventId);
  return { ok: true as const, value: { job } };
};

const addProfile = (
  ctx: Ctx,
  kind: ProvisioningJob,
  item: Pick<LibraryItem, 'name' | 'kind'> & Partial<LibraryItem>,
) => {
  const { cause, job } = accept(ctx, kind, { subject: item.name });
  completeStep(ctx, job, addToLibrary(ctx, item, cause));
  return { ok: true as const, value: { job } };
};

export const provisioningActions: { [N in ProvisioningJob]: CommandRule<N> } = {
  createVm: (ctx, args) => deploy(ctx, { action: 'createVm', ...args }),
  cloneVm: (ctx, args) => deploy(ctx, { action: 'cloneVm', ...args }),
  deployVm: (ctx, args) => deploy(ctx, { action: 'deployVm', ...args }),
  storeVm: (ctx, { vm }) => {
    const { world } = ctx;
    const refusal =
      checkCanCopy(world, vm) ??
      checkDeleteVm(world, vm) ??
      checkStorable(world, vm) ??
      checkNewItem(world, world.vms[vm].name, 'vm');
    return refusal ?? copyToLibrary(ctx, vm, 'storedVm', world.vms[vm].name);
  },
  createTemplate: (ctx, { vm, name }) =>
    checkCanCopy(ctx.world, vm) ??
    checkNewItem(ctx.world, name, 'name') ??
    copyToLibrary(ctx, vm, 'template', name),
  createHardwareProfile: (ctx, { name, ...hardware }) =>
    checkNewItem(ctx.world, name, 'name') ??
    checkHardware(ctx.world, hardware) ??
    addProfile(ctx, 'createHardwareProfile', { name, kind: 'hardwareProfile', hardware }),
  createGuestProfile: (ctx, { name, ...system }) =>
    checkNewItem(ctx.world, name, 'name') ??
    addProfile(ctx, 'createGuestProfile', { name, kind: 'guestProfile', system }),
  removeLibraryItem: (ctx, { libraryItem }) => {
    const refusal =
      checkKnownItem(ctx.world, libraryItem, 'libraryItem') ?? checkUnused(ctx.world, libraryItem);
    if (refusal) return refusal;
    const { name } = ctx.world.library[libraryItem];
    const { cause, job } = accept(ctx, 'removeLibraryItem', { subject: name });
    const eventId = ctx.emit('libraryItemRemoved', { libraryItem }, { data: { name }, cause });
    completeStep(ctx, job, eventId);
    erase(ctx, 'library', libraryItem, { cause: eventId });
    return { ok: true, value: { job } };
  },
};
