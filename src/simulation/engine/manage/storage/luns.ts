/** The actions that create, extend, present and delete a LUN. All take effect immediately. */
import type { LunPresentation } from '../../../domain/actions/storage.ts';
import { FAULT_CATALOGUE } from '../../../domain/faults.ts';
import type { CauseId, JobId, LunId, ArrayId } from '../../../domain/ids.ts';
import {
  ownerName,
  ownerOfLun,
  presentLun as present,
  unpresentLun,
  type LunOwner,
} from '../../cluster/storage/presentation.ts';
import { diskOf } from '../../cluster/resources/resource.ts';
import { addLun } from '../../hardware/new-lun.ts';
import { settleGrowth } from '../../hyperv/disk-growth.ts';
import { removeLun } from '../../hyperv/removal.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { completeStep } from '../../vmm/job.ts';
import {
  checkArrayHasCapacity,
  checkArrayResponds,
  checkNewLun,
  checkOwner,
  checkLunSize,
  checkKnownLun,
  checkMayLeave,
  planLun,
  dependentOfLun,
} from '../../checks/lun-checks.ts';
import {
  accept,
  checkInOrder,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { startVolumeMaintenance, stopVolumeMaintenance } from './volume-maintenance.ts';
import { checkPath, freeLetter } from '../../checks/volume-paths.ts';
import type { Resiliency, VolumeLayout } from '../../../domain/pools/pool.ts';
import { LAYOUTS, volumeLayoutOf, defaultResiliency, whyNotOffered } from '../../../domain/pools/layouts.ts';
import type { Refusal } from '../../../domain/refusals.ts';
import { recordIn } from '../../hardware/esx-object.ts';
import { warnOfStorageChange } from '../upgrades/preparations.ts';

const ownerIn = ({ cluster, host, kind }: LunPresentation): LunOwner | null => {
  if (cluster !== null) return { cluster, kind };
  return host === null ? null : { host };
};

const checkClear = ({ cluster, host, kind }: LunPresentation): CheckResult => {
  if (cluster !== null) return host === null ? null : refuse('two-owners', 'host', {});
  return kind === 'plain' ? null : refuse('volume-needs-cluster', 'kind', {});
};

const completed = (ctx: Ctx, job: JobId, cause: CauseId, warned?: { warnings?: string[] }) => {
  completeStep(ctx, job, cause);
  return { ok: true as const, value: { job, ...warned } };
};

/** R-1513: how a new volume of a pool is protected. A LUN of an array has no such choice. */
const layoutIn = (world: ReadWorld, id: ArrayId, chosen?: Resiliency): VolumeLayout | Refusal | undefined => {
  const array = recordIn(world.arrays, id);
  if (!array?.pool)
    return chosen && array ? refuse('array-is-no-pool', 'resiliency', { array: array.name }) : undefined;
  const { servers, drives, cluster } = array.pool;
  const resiliency = chosen ?? defaultResiliency(servers.length);
  const { os, poolOs = os } = world.clusters[cluster];
  const why = whyNotOffered(resiliency, { servers: servers.length, drives, os: poolOs });
  return why === null
    ? volumeLayoutOf(resiliency, servers.length, array.pool)
    : refuse('resiliency-not-offered', 'resiliency', { resiliency: LAYOUTS[resiliency].label, why });
};

const createLun: CommandRule<'createLun'> = (ctx, args) => {
  const to = ownerIn(args);
  const defaultLun = planLun(ctx.world, args.sizeMB, to);
  const array = args.array ?? defaultLun.array;
  const inPool = layoutIn(ctx.world, array, args.resiliency);
  if (inPool && 'ok' in inPool) return inPool;
  const plan = { ...defaultLun, name: args.name ?? defaultLun.name, array, inPool };
  const refusal = checkClear(args) ?? checkNewLun(ctx.world, plan, to) ?? checkPath(ctx.world, args, to);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'createLun', { subject: plan.name });
  const lun = addLun(ctx, plan, cause);
  ctx.edit('jobs', job).lun = lun;
  if (args.driveLetter) ctx.edit('luns', lun).letter = freeLetter(ctx.world, to!);
  // In the group of its root disk, an empty LUN would only be one more thing that can fail. It joins with its first files.
  if (args.mountedUnder) ctx.edit('luns', lun).mountedUnder = args.mountedUnder;
  else if (to !== null) present(ctx, lun, to, cause);
  else if (ctx.world.arrays[array].bare) ctx.edit('luns', lun).blank = 'offline';
  return completed(ctx, job, cause, warnOfStorageChange(ctx, lun, 'created', cause));
};

const checkExtension = (world: ReadWorld, id: LunId, sizeMB: number): CheckResult => {
  const unknown = checkKnownLun(world, id);
  if (unknown) return unknown;
  const { name: lun, array, passThrough, inPool, sizeMB: before } = world.luns[id];
  return checkInOrder(
    () => (passThrough ? refuse('lun-has-no-files', 'lun', { lun }) : null),
    () => checkLunSize(sizeMB),
    () => (sizeMB > before ? null : refuse('lun-not-larger', 'sizeMB', { lun, sizeMB: before })),
    () => checkArrayResponds(world, array, 'lun'),
    () => checkArrayHasCapacity(world, array, sizeMB - before, inPool),
  );
};

const extendLun: CommandRule<'extendLun'> = (ctx, { lun, sizeMB }) => {
  const refusal = checkExtension(ctx.world, lun, sizeMB);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'extendLun', { lun });
  // Disks stopped growing where the LUN was full, so what they wrote is counted against the old size.
  settleGrowth(ctx, lun);
  const data = { before: ctx.world.luns[lun].sizeMB, megabytes: sizeMB };
  ctx.edit('luns', lun).sizeMB = sizeMB;
  const eventId = ctx.emit('lunExtended', { lun }, { data, cause });
  ctx.after(0, 'hyperv.watchSpace', { lun }, { class: PRIORITY.vm, cause: eventId });
  ctx.request('filesFollow', { lun }, eventId);
  return completed(ctx, job, eventId, warnOfStorageChange(ctx, lun, 'extended', eventId));
};

/**
 * Checks that a LUN can change owner or be deleted. A fault on it or its disk resource must be healed first, since it
 * would have to follow the LUN to its next owner.
 */
export const checkFreeToGo = (world: ReadWorld, id: LunId): CheckResult => {
  const { name: lun, maintenance } = world.luns[id];
  const user = dependentOfLun(world, id);
  if (user !== null) return refuse('lun-not-empty', 'lun', { lun, user });
  if (maintenance !== null) return refuse('volume-in-maintenance', 'lun', { lun });
  const disk = diskOf(world, id);
  const active = allOf(world.faults).find(({ fault }) =>
    Object.values<unknown>(fault).some((it) => it === id || (disk !== null && it === disk)),
  );
  if (active) return refuse('lun-has-fault', 'lun', { lun, fault: FAULT_CATALOGUE[active.fault.kind].label });
  return checkMayLeave(world, id);
};

const checkAnotherOwner = (
  world: ReadWorld,
  id: LunId,
  { cluster, host, kind }: LunPresentation,
): CheckResult => {
  const owner = ownerOfLun(world, id);
  const now = { cluster: null, host: null, kind: 'plain', ...owner };
  if (now.cluster !== cluster || now.host !== host || now.kind !== kind) return null;
  const to = owner === null ? 'no host' : ownerName(world, owner);
  return refuse('already-presented', host === null ? 'cluster' : 'host', { lun: world.luns[id].name, to });
};

const presentLun: CommandRule<'presentLun'> = (ctx, args) => {
  const { world } = ctx;
  const { lun } = args;
  const to = ownerIn(args);
  const refusal = checkInOrder(
    () => checkKnownLun(world, lun),
    () => checkClear(args),
    () => checkFreeToGo(world, lun),
    () => checkAnotherOwner(world, lun, args),
    () => checkArrayResponds(world, world.luns[lun].array, 'lun'),
    () => to && checkOwner(world, to, world.luns[lun]),
  );
  if (refusal) return refusal;
  const subject = `${world.luns[lun].name} to ${to === null ? 'no host' : ownerName(world, to)}`;
  const { cause, job } = accept(ctx, 'presentLun', { lun }, subject);
  ctx.edit('luns', lun).mountedUnder = null;
  // As in Windows, a disk that was prepared by hand becomes a shared volume by way of Available Storage.
  if (args.cluster && args.kind === 'csv' && world.luns[lun].diskNumber && ownerOfLun(world, lun) === null)
    present(ctx, lun, { cluster: args.cluster }, cause);
  if (to === null) unpresentLun(ctx, lun, cause);
  else present(ctx, lun, to, cause);
  return completed(ctx, job, cause);
};

const deleteLun: CommandRule<'deleteLun'> = (ctx, { lun }) => {
  const { world } = ctx;
  const refusal =
    checkKnownLun(world, lun) ??
    checkFreeToGo(world, lun) ??
    checkArrayResponds(world, world.luns[lun].array, 'lun');
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'deleteLun', { lun });
  unpresentLun(ctx, lun, cause);
  removeLun(ctx, lun, cause);
  return completed(ctx, job, cause);
};

export const lunRules = {
  createLun,
  extendLun,
  presentLun,
  deleteLun,
  startVolumeMaintenance,
  stopVolumeMaintenance,
};
