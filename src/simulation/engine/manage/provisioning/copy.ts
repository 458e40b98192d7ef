/**
 * Supervises copies of virtual machine files to a host or the library. Like VMM's BITS transfers, a copy
 * detects that its other end is gone, waits for a while, and resumes where it stopped.
 */
import type { CauseId, VmId } from '../../../domain/ids.ts';
import type { Deployment, Storing } from '../../../domain/records/library.ts';
import type { FileWork } from '../../../domain/records/virtual-machines.ts';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import { owningHostOf } from '../../hyperv/vm-files.ts';
import type { Ctx, DeepReadonly, Rule } from '../../kernel/context.ts';
import { rerouteFlow, stallFlow } from '../../kernel/flows.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { notCreated } from './deployment.ts';
import { copyObstacle, filesObstacle, copyRouteOf, type CopyEndpoint, type CopyObstacle } from './routes.ts';
import { notStored } from './storing.ts';

/** Both are our assumptions. */
const CHECK_MS = 5 * SECOND;
const GIVE_UP_MS = 2 * MINUTE;

type Copy = Extract<FileWork, Deployment | Storing>;

export const isCopy = (work: DeepReadonly<FileWork> | null): work is Copy =>
  work !== null && 'waitsSince' in work;

export const isVm = (id: string): id is VmId => id.startsWith('vm:');

/** Returns the source and destination of a copy. The source is null for a blank disk. */
export const copyEndpointsOf = (
  vm: VmId,
  work: Deployment | Storing,
): [from: CopyEndpoint | null, to: CopyEndpoint] =>
  work.kind === 'store' ? [vm, 'library'] : [work.from && (isVm(work.from) ? work.from : 'library'), vm];

export const scheduleCopyCheck = (ctx: Ctx, vm: VmId, cause: CauseId): void =>
  ctx.after(
    CHECK_MS,
    'vmm.copyChecked',
    { vm },
    { class: PRIORITY.vm, owner: { kind: 'vms', id: vm }, cause },
  );

/** Rolls back a copy. Its job fails, unless it was canceled. */
export const giveUpCopy = (ctx: Ctx, vm: VmId, { why, because = ctx.cause }: CopyObstacle): void =>
  (ctx.world.vms[vm].fileWork!.kind === 'store' ? notStored : notCreated)(ctx, vm, why, because);

const wait = (ctx: Ctx, vm: VmId, work: Copy, { why, because }: CopyObstacle): CauseId => {
  const cause =
    work.waitsSince === null ? ctx.emit('copyWaits', { vm }, { data: { why }, cause: because }) : ctx.cause;
  ctx.edit('vms', vm).fileWork = { ...work, waitsSince: work.waitsSince ?? ctx.world.now };
  stallFlow(ctx, work.flow, true, cause);
  return cause;
};

/** Reroutes the copy, since its source may have changed hosts, and resumes it if it was waiting. */
const resumeCopy = (ctx: Ctx, vm: VmId, work: Copy): CauseId => {
  const { links, stalled } = copyRouteOf(ctx.world, ...copyEndpointsOf(vm, work));
  rerouteFlow(ctx, work.flow, links);
  stallFlow(ctx, work.flow, stalled, ctx.cause);
  if (work.waitsSince !== null) {
    ctx.edit('vms', vm).fileWork = { ...work, waitsSince: null };
    ctx.emit('copyContinues', { vm });
  }
  return ctx.world.flows[work.flow].cause;
};

/** Rule: a check is due, or something happened to the copying host or its LUN. */
export const copyChecked: Rule<'vm'> = (ctx, ids) => {
  const { world } = ctx;
  const { id, fileWork: work } = world.vms[ids.vm];
  if (!isCopy(work)) return;
  const lost =
    owningHostOf(world, id) === work.on ? filesObstacle(world, id) : { why: 'it changed its owner node' };
  if (lost) return giveUpCopy(ctx, id, lost);
  // The copy ended in this instant.
  if (work.kind === 'setup' || world.flows[work.flow]?.vm !== id) return;
  const [from, to] = copyEndpointsOf(id, work);
  if (from !== null && from !== 'library' && !Object.hasOwn(world.vms, from))
    return giveUpCopy(ctx, id, { why: 'its source no longer exists' });
  const obstacle = from && copyObstacle(world, from, to);
  if (obstacle && world.now - (work.waitsSince ?? world.now) >= GIVE_UP_MS)
    return giveUpCopy(ctx, id, { why: obstacle.why });
  scheduleCopyCheck(ctx, id, obstacle ? wait(ctx, id, work, obstacle) : resumeCopy(ctx, id, work));
};
