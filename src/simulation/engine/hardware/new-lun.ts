/** Creates LUNs while the datacenter runs, and calculates an array's space for them. */
import { allocatedMB } from '../../domain/storage/array-capacity.ts';
import { CONTROLLERS, otherController } from '../../domain/storage/controllers.ts';
import type { ArrayId, CauseId, LunId } from '../../domain/ids.ts';
import { nameKey } from '../../domain/names.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { newLun } from '../records/hardware.ts';
import { serves } from './lun-access.ts';
import { readEach } from '../kernel/small-tables.ts';
import type { VolumeLayout } from '../../domain/pools/pool.ts';
import { largestNewVolumeMB } from '../../domain/pools/layouts.ts';
import { indexBy } from '../kernel/indexes.ts';

export type NewLun = { name: string; array: ArrayId; sizeMB: number; inPool?: VolumeLayout | undefined };

/**
 * Returns an array's unallocated space in MiB. For a pool, that is the largest possible volume with this or the default
 * layout.
 */
export const unallocatedMB = (world: ReadWorld, id: ArrayId, layout?: VolumeLayout): number => {
  const { capacityMB, luns, pool } = world.arrays[id];
  if (pool) return largestNewVolumeMB(pool, readEach(world.luns, luns), layout);
  return Math.max(0, capacityMB - allocatedMB(readEach(world.luns, luns)));
};

const lunsByName = indexBy('luns', ({ name }) => nameKey(name));

export const lunNamed = (world: ReadWorld, name: string) => lunsByName.records(world, nameKey(name)).at(0);

/**
 * Returns `wanted`, with a number appended if it is taken. The default is the first free name of LUN01, LUN02 and so
 * on.
 */
export const freeLunName = (world: ReadWorld, wanted?: string): string => {
  const nameOf = (n: number): string => {
    if (wanted === undefined) return `LUN${String(n).padStart(2, '0')}`;
    return n === 1 ? wanted.slice(0, 63) : `${wanted.slice(0, 57)}-${n}`;
  };
  let n = 1;
  while (lunNamed(world, nameOf(n))) n += 1;
  return nameOf(n);
};

/** Ranks the arrays for a new LUN: those that respond first, then by most free space. Pools are excluded. */
export const arraysByFreeSpace = (world: ReadWorld): ArrayId[] =>
  Object.values(world.arrays)
    .filter(({ pool }) => !pool)
    .map((array) => ({ id: array.id, room: serves(array) ? unallocatedMB(world, array.id) : -1 }))
    .sort((a, b) => b.room - a.room)
    .map(({ id }) => id);

const lunsByDiskNumber = indexBy('luns', ({ diskNumber }) => diskNumber);

const freeDiskNumber = (world: ReadWorld): number => {
  const taken = new Set(lunsByDiskNumber.keys(world));
  let number = 1;
  while (taken.has(number)) number += 1;
  return number;
};

/** Creates an empty LUN that is presented to no host. The controllers alternate, as they do for the LUNs of a file. */
export const addLun = (ctx: Ctx, { name, array, sizeMB, inPool: layout }: NewLun, cause: CauseId): LunId => {
  const id: LunId = `lun:${ctx.newNumber('lun')}`;
  const { luns, controllers, controllersOut, bare } = ctx.edit('arrays', array);
  const diskNumber = bare ? freeDiskNumber(ctx.world) : undefined;
  const preferredController = CONTROLLERS[luns.length % controllers];
  const isOut = controllersOut.includes(preferredController);
  const controller = isOut ? otherController(preferredController) : preferredController;
  const inPool = layout && { ...layout, state: 'healthy' as const };
  ctx.add(
    'luns',
    newLun({ id, name, array, sizeMB, controller, preferredController, letter: null, inPool, diskNumber }),
  );
  luns.push(id);
  ctx.emit('lunCreated', { lun: id, array }, { data: { megabytes: sizeMB }, cause });
  return id;
};
