/** Chooses how a virtual machine without usable files comes back (R-2110, R-2111). */
import type { VmCopy } from '../../../domain/backup/copies.ts';
import { appHoldsWork, type RestorePoint } from '../../../domain/backup/disaster.ts';
import type { ArrayId } from '../../../domain/ids.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';
import { HOUR, type SimMs } from '../../../domain/units.ts';
import { isController } from '../../hardware/directory.ts';
import { dataLunsOf, hasArrayCopy } from '../../hyperv/lost-files.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { copyStateOf } from '../array-replication/copy.ts';
import { bestPointOf } from '../backup/points.ts';
import { cleanCopiesOf, isInReach } from '../copies.ts';
import type { Machine } from '../moving/route.ts';
import { cachedIn } from '../../../../lib/cached-in.ts';

export type WayBack =
  | { way: 'none' | 'install' }
  | { way: 'restore'; point: RestorePoint }
  /** To a replica, a former primary or a checkpoint. */
  | { way: 'failover'; copy: VmCopy }
  | { way: 'copyBack'; array: ArrayId; at: SimMs };

export const holdsWork = (world: ReadWorld, { id, app }: Machine): boolean =>
  appHoldsWork(app) && !(app === 'none' && isController(world, id));

/** A failover takes minutes, and a restore hours or days. So a backup must save more work than this to be preferred. */
const WORTH_A_RESTORE_MS = HOUR;

/** The time of each array's copy, as of one event. Finding it reads all machines of the array. */
const copyTimes = new WeakMap<object, { asOf: string; times: Map<ArrayId, SimMs | null> }>();

const copyTimeOf = (world: ReadWorld, array: ArrayId): SimMs | null => {
  const asOf = `${world.now} ${world.nextFact}`;
  if (copyTimes.get(world)?.asOf !== asOf) copyTimes.set(world, { asOf, times: new Map() });
  return cachedIn(copyTimes.get(world)!.times, array, () => copyStateOf(world, array).currentTo);
};

const byArrayCopy = (world: ReadWorld, vm: Machine): Extract<WayBack, { way: 'copyBack' }> | null => {
  if (!hasArrayCopy(world, vm)) return null;
  const array = dataLunsOf(world, vm)
    .map((lun) => world.luns[lun].array)
    .find((id) => world.arrays[id].damage)!;
  const at = copyTimeOf(world, array);
  return at === null || isEncrypted(vm, at) ? null : { way: 'copyBack', array, at };
};

/** Returns the way back by a restore or a new installation alone. */
export const rebuildWayOf = (world: ReadWorld, vm: Machine): WayBack => {
  const point = bestPointOf(world, vm);
  return point ? { way: 'restore', point } : { way: holdsWork(world, vm) ? 'none' : 'install' };
};

export const wayBackOf = (world: ReadWorld, vm: Machine): WayBack => {
  const rebuild = rebuildWayOf(world, vm);
  const copy =
    vm.replica || !vm.loss
      ? cleanCopiesOf(world, vm, ['recoveryPoint', 'formerPrimary', 'checkpoint']).find(isInReach)
      : undefined;
  const ofArray = byArrayCopy(world, vm);
  const [quick, at]: [WayBack | null, SimMs] =
    copy && (!ofArray || (copy.at > ofArray.at && !copy.missingDisks))
      ? [{ way: 'failover', copy }, copy.missingDisks ? -Infinity : copy.at]
      : [ofArray, ofArray?.at ?? -Infinity];
  if (quick === null) return rebuild;
  const savesWork =
    rebuild.way === 'restore' && holdsWork(world, vm) && rebuild.point.at - at > WORTH_A_RESTORE_MS;
  return savesWork ? rebuild : quick;
};
