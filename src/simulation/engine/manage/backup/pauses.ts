/** Records when the stores take no backups, since their points are calculated from that (R-2101). */
import { lastScheduled } from '../../../domain/backup/points.ts';
import type { BackupStore } from '../../../domain/backup/stores.ts';
import type { ArrayId } from '../../../domain/ids.ts';
import { isLocalDisks } from '../../../domain/storage/local-disks.ts';
import { same } from '../../../../lib/same.ts';
import { attackIn } from '../../hardware/disasters.ts';
import { serves } from '../../hardware/lun-access.ts';
import { reachesStore, siteOfStore, type ReadStore } from '../../hardware/stores.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';

type Pause = BackupStore['pauses'][number];

/** Older pauses lie beyond any retention that matters. */
const MAX_ENDED_PAUSES = 64;

/** The disks inside a host can be read only while it is on. */
const isReadable = (world: ReadWorld, array: ReadWorld['arrays'][string]): boolean =>
  serves(array) && (!isLocalDisks(array) || array.luns.some((lun) => world.luns[lun].mountedOn !== null));

/** Returns the arrays whose machines a store does not back up now, or undefined among them for all machines. */
const pausedIn = (world: ReadWorld, store: ReadStore): (ArrayId | undefined)[] => {
  const attack = attackIn(world);
  const isHeld = attack !== undefined && (attack.work !== undefined || attack.attack.containedAt !== null);
  if (isHeld || !reachesStore(world, siteOfStore(world, store), store)) return [undefined];
  return allOf(world.arrays).flatMap((array) =>
    array.luns.length === 0 || (isReadable(world, array) && reachesStore(world, array.site, store))
      ? []
      : array.id,
  );
};

const pausesOf = (world: ReadWorld, store: ReadStore): Pause[] => {
  const { now, datacenter } = world;
  const paused = new Set(pausedIn(world, store));
  const all = store.pauses.map((it) =>
    it.to === null && !paused.delete(it.array) ? { ...it, to: now } : it,
  );
  // A pause that has skipped no backup needs no record.
  const ended = all.filter(
    ({ from, to }) => to !== null && lastScheduled(store, datacenter.startsAt, to - 1) > from,
  );
  return [
    ...ended.slice(-MAX_ENDED_PAUSES),
    ...all.filter(({ to }) => to === null),
    ...Array.from(paused, (array) => ({ from: now, to: null, ...(array && { array }) })),
  ];
};

export const updatePauses = (ctx: Ctx): void => {
  for (const store of allOf(ctx.world.stores)) {
    const pauses = pausesOf(ctx.world, store);
    if (!same(pauses, store.pauses)) ctx.edit('stores', store.id).pauses = pauses;
  }
};
