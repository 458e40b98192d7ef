/**
 * Where the stage puts backup stores. The Map gives each a row, but a slide has no height to spare. So a store that is
 * outside all sites gets a column, and one in a site shares the row of its array where it can.
 */
import { divide, type Size } from '../../../console/view-models/layout/geometry.ts';
import type { PictureLayout, ZoneLayout } from '../../../console/view-models/layout/layout.ts';
import { STORE, type StoreBox } from '../../../console/view-models/layout/store-rows.ts';
import type { Zone } from '../../../console/view-models/layout/structure.ts';
import type { BackupStore } from '../../../simulation/domain/backup/stores.ts';
import type { StoreId } from '../../../simulation/domain/ids.ts';
import { toPixels } from './geometry.ts';

const COLUMN = { w: 24, h: 20, gap: 1.5, margin: 2, max: 3 };
const ARRAY_SHARE = 0.42;

/** Returns the boxes of the column at the right edge, the stores that are not in it, and the width that it leaves. */
export const storeColumnOf = (stores: readonly BackupStore[], room: Size, isUpright: boolean) => {
  const { w, h, gap, margin, max } = COLUMN;
  const outside = stores.filter((it) => it.outside);
  const own = isUpright || outside.length > max ? [] : outside;
  const x = room.w - w - margin;
  return {
    column: own.map(({ id }, i) => ({
      id,
      ...toPixels({ x, y: room.h - (own.length - i) * (h + gap), w, h }),
    })),
    others: stores.filter((it) => !own.includes(it)),
    w: own.length > 0 ? x : room.w,
  };
};

/**
 * A store belongs to the first zone of its site, and otherwise stands below all zones. `mayShare` must be false if paths
 * are drawn, because they would seem to lead to the store.
 */
export const storePlacesOf = (zones: readonly Zone[], stores: readonly BackupStore[], mayShare: boolean) => {
  const idsIn = (zone?: Zone) =>
    stores.flatMap(({ id, site }) => (zones.find((it) => it.site && it.site.id === site) === zone ? id : []));
  const besideArrays = zones.map((zone) =>
    mayShare && zone.arrays.length === 1 && idsIn(zone).length === 1 ? idsIn(zone)[0] : undefined,
  );
  const withRows = zones.map((zone, i) => ({ ...zone, stores: besideArrays[i] ? [] : idsIn(zone) }));
  return { structure: { zones: withRows, outside: idsIn() }, besideArrays };
};

const besideArray = (zone: ZoneLayout, id: StoreId): ZoneLayout => {
  const [array] = zone.arrays;
  const [left, right] = divide(array, [ARRAY_SHARE, 1 - ARRAY_SHARE], STORE.gap);
  return {
    ...zone,
    arrays: [
      { ...array, ...left, label: { ...array.label, w: array.label.w - array.w + left.w }, disks: null },
    ],
    stores: [{ id, ...right, y: array.y, h: array.h }],
  };
};

/** Adds the stores for which the layout has no rows. `besideArrays` has an entry for each zone. */
export const withStores = (
  layout: PictureLayout,
  besideArrays: readonly (StoreId | undefined)[],
  column: readonly StoreBox[],
): PictureLayout => ({
  ...layout,
  zones: layout.zones.map((zone, i) => (besideArrays[i] ? besideArray(zone, besideArrays[i]) : zone)),
  outside: [...layout.outside, ...column],
});
