/** Completes or fails the copy of a virtual machine to the library. */
import type { CauseId, VmId } from '../../../domain/ids.ts';
import type { RecordInput } from '../../../domain/records/record-input.ts';
import type { LibraryItem } from '../../../domain/records/library.ts';
import { isFrozen } from '../../cluster/groups/group.ts';
import { isPending, resourcesOf } from '../../cluster/resources/resource.ts';
import { lunsGoingWith } from '../../hyperv/own-luns.ts';
import { removeVm } from '../../hyperv/removal.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { newLibraryItem } from '../../records/library.ts';
import { completeStep, endJob } from '../../vmm/job.ts';
import { blueprintOf } from './blueprint.ts';
import { endCopy } from './routes.ts';

export const addToLibrary = (
  ctx: Ctx,
  item: Omit<RecordInput<LibraryItem, 'name' | 'kind'>, 'id'>,
  cause: CauseId,
): CauseId => {
  const id = `libraryItem:${ctx.newNumber('libraryItem')}` as const;
  ctx.add('library', newLibraryItem({ ...item, id }));
  return ctx.emit('libraryItemAdded', { libraryItem: id }, { data: { name: item.name }, cause });
};

export const notStored = (ctx: Ctx, id: VmId, why: string, cause: CauseId): void => {
  endCopy(ctx, id);
  const vm = ctx.edit('vms', id);
  vm.lastFact = ctx.emit('vmNotStored', { vm: id }, { data: { why }, cause });
  if (vm.job !== null) endJob(ctx, ctx.edit('jobs', vm.job), 'failed', vm.lastFact);
};

/** Resources cannot be removed while the cluster works on their group. */
const isGroupBusy = (world: ReadWorld, vm: VmId): boolean => {
  const { group: id } = world.vms[vm];
  if (id === null) return false;
  const { work, job, heldFailure } = world.groups[id];
  const isChanging = resourcesOf(world, world.groups[id]).some(({ state }) => isPending(state));
  return work.kind !== 'none' || job !== null || heldFailure !== null || isChanging || isFrozen(world, id);
};

/** Rule: the library has the files. A stored virtual machine then leaves its host like one that is deleted. */
export const vmCopied: Rule<'vm'> = (ctx, ids) => {
  const { world } = ctx;
  const { id, name, fileWork: work, job } = world.vms[ids.vm];
  if (work?.kind !== 'store') return;
  const leaves = work.as === 'storedVm';
  if (leaves && isGroupBusy(world, id)) return notStored(ctx, id, 'its cluster was working on it', ctx.cause);
  const description = `From ${leaves ? world.hosts[work.on].name : name}`;
  const item = { name: work.name, kind: work.as, description, ...blueprintOf(world, id, !leaves) };
  const added = addToLibrary(ctx, item, ctx.cause);
  endCopy(ctx, id);
  const cause = leaves ? ctx.emit('vmStored', { vm: id, host: work.on }, { cause: added }) : added;
  completeStep(ctx, job!, cause);
  if (leaves) removeVm(ctx, id, cause, lunsGoingWith(world, [id]));
};
