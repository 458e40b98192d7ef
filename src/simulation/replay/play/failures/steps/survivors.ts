/** The copies that a disaster has left, read before the recovery replaces them or their retention ends. */
import type { RestorePoint } from '../../../../domain/backup/disaster.ts';
import type { ServerId, StoreId, VmId } from '../../../../domain/ids.ts';
import type { SimMs } from '../../../../domain/units.ts';
import { attackIn } from '../../../../engine/hardware/disasters.ts';
import { readAll } from '../../../../engine/kernel/small-tables.ts';
import type { World } from '../../../../engine/kernel/world.ts';
import { cleanPointsOf, serverPointOf } from '../../../../engine/manage/backup/points.ts';
import { hasFiles, physicalControllersIn } from '../../../../engine/manage/recovery/controllers.ts';
import { quickWayOf } from '../../../../engine/manage/recovery/quick-way.ts';

export type Survivors = {
  /** The newest clean point of each copy of the machines that have lost their files. */
  ofVm: Map<VmId, { name: string; at: SimMs }[]>;
  /** The point from which each physical domain controller would be restored. */
  ofServer: Map<ServerId, RestorePoint | null>;
  /** The stores that have clean points, but none from before the break-in. */
  tooShort: string[];
};

/** A manual backup is in no store while there is none. */
export const storeName = ({ stores }: World, store: StoreId | null | undefined): string =>
  store ? stores[store].name : 'the manual backup';

const QUICK_COPIES = { failover: 'the replicas and checkpoints', copyBack: 'the copy on the other array' };

export const survivorsIn = (struck: World): Survivors => {
  const lost = readAll(struck.vms).filter((vm) => !hasFiles(vm));
  const breakInAt = attackIn(struck)?.attack.breakInAt;
  const backupsOf = (vm: (typeof lost)[number], before?: SimMs) =>
    cleanPointsOf(struck, vm, before).map(({ store, at }) => ({ name: storeName(struck, store), at }));
  const storesWith = (before?: SimMs) =>
    new Set(lost.flatMap((vm) => backupsOf(vm, before).map(({ name }) => name)));
  const copiesOf = (vm: (typeof lost)[number]) => {
    const quick = quickWayOf(struck, vm);
    if (!quick) return backupsOf(vm);
    const { at } = quick.way === 'copyBack' ? quick : quick.copy;
    return [...backupsOf(vm), { name: QUICK_COPIES[quick.way], at }];
  };
  return {
    ofVm: new Map(lost.map((vm) => [vm.id, copiesOf(vm)])),
    ofServer: new Map(
      physicalControllersIn(struck).map((it) => [
        it.id,
        serverPointOf(struck, it, breakInAt) ?? serverPointOf(struck, it),
      ]),
    ),
    tooShort: breakInAt === undefined ? [] : [...storesWith().difference(storesWith(breakInAt))],
  };
};
