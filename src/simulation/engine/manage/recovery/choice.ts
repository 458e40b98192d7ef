/**
 * Chooses the copy of a machine that has the least sum of its age and the time until the machine runs (R-2113). That time
 * includes the machines that were given the same store before it. Otherwise a slow store with slightly newer points would
 * get all machines, and having it would make the recovery longer.
 */
import { holdsData, MOUNT_MS, type RestorePoint } from '../../../domain/backup/disaster.ts';
import type { StoreId, VmId } from '../../../domain/ids.ts';
import { MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import { cachedIn } from '../../../../lib/cached-in.ts';
import { attackIn } from '../../hardware/disasters.ts';
import { storeMBs } from '../../hardware/stores.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { cleanPointsOf, storeOf } from '../backup/points.ts';
import type { Machine } from '../moving/route.ts';
import { storedMB } from '../moving/storage.ts';
import { hardwareDueAt } from './hardware-due.ts';
import { queueJobsIn } from './queues.ts';
import { lacksHome, Room } from './room.ts';
import { canRunFromStore, capacityOf, pointMB } from './sizes.ts';
import { isProvider, restorableAt } from './waits.ts';

type Option = { point: RestorePoint; runsAt: SimMs; isMounted: boolean };

/** Restores that differ by no more count as equally quick. */
const AS_QUICK_MS = 20 * MINUTE;

export class CopyChoice {
  readonly #world: ReadWorld;
  readonly before: SimMs;
  /** For each store: when it has finished with the machines that it was given, and how many of them it runs. */
  readonly #queues = new Map<StoreId | null, { freeAt: SimMs; mounted: number }>();
  readonly #fits = new Map<string, boolean>();
  #room: Room | undefined;
  /** What all copies of the machine that was asked for last have in common. */
  #last: { vm: VmId; sizeMB: number; roomAt: SimMs } | undefined;

  /** Only copies that are older than `before` are trusted. */
  constructor(world: ReadWorld, before: SimMs = Infinity) {
    this.#world = world;
    this.before = before;
  }

  /** Counts the machines that the stores are already restoring or have yet to. */
  withQueues(): this {
    const world = this.#world;
    for (const { queue } of queueJobsIn(world))
      for (const id of [...queue.running, ...queue.waiting]) {
        const { loss, fromStore } = world.vms[id];
        const { point, work } = loss!.rebuild!;
        if (!point || fromStore) continue;
        if (!work) this.take(world.vms[id], point);
        else
          this.#add(
            point.store,
            ['copying', 'mounting'].includes(work.stage) ? work.until : 0,
            work.isMounted,
          );
      }
    return this;
  }

  /** Returns the point to restore, of those older than `before` and in `store`. A tie goes to the newer. */
  pointOf(
    vm: Machine,
    { before = this.before, store }: { before?: SimMs; store?: StoreId | undefined } = {},
  ): RestorePoint | null {
    const points = cleanPointsOf(this.#world, vm, before).filter((it) => !store || it.store === store);
    if (points.length < 2) return points.at(0) ?? null;
    const options = (holdsData(vm) ? points : this.#quickestOf(vm, points)).map((point) =>
      this.#optionOf(vm, point),
    );
    return options.sort(
      (a, b) => a.runsAt - a.point.at - (b.runsAt - b.point.at) || b.point.at - a.point.at,
    )[0].point;
  }

  /** Whether a restore beats a copy of this time that runs at once. */
  isBetter(vm: Machine, point: RestorePoint, than: SimMs): boolean {
    // Most replicas are newer than any backup, which saves the search for room.
    return point.at > than && point.at - than >= this.#optionOf(vm, point).runsAt - this.#world.now;
  }

  take(vm: Machine, point: RestorePoint): void {
    // With one store and no rival, the queue decides nothing.
    if (allOf(this.#world.stores).length < 2 && this.#world.nextId.replica === undefined) return;
    const { runsAt, isMounted } = this.#optionOf(vm, point);
    this.#add(point.store, runsAt, isMounted);
  }

  /** Gives a machine its point, and returns it. */
  takeBest(vm: Machine, store?: StoreId): RestorePoint | null {
    const point = this.pointOf(vm, { store });
    if (point) this.take(vm, point);
    return point;
  }

  /** A machine without data loses no work, so a newer point is not worth a slower restore. */
  #quickestOf(vm: Machine, points: RestorePoint[]): RestorePoint[] {
    const times = points.map((point) => this.#optionOf(vm, point, { freeAt: 0, mounted: 0 }).runsAt);
    return points.filter((_, i) => times[i] <= Math.min(...times) + AS_QUICK_MS);
  }

  #queueOf(store: StoreId | null) {
    return this.#queues.get(store) ?? { freeAt: 0, mounted: storeOf(this.#world, store)?.runs.length ?? 0 };
  }

  #add(store: StoreId | null, until: SimMs, isMounted: boolean | undefined): void {
    const { freeAt, mounted } = this.#queueOf(store);
    this.#queues.set(store, { freeAt: Math.max(freeAt, until), mounted: mounted + Number(isMounted ?? 0) });
  }

  #optionOf(vm: Machine, point: RestorePoint, queue = this.#queueOf(point.store)): Option {
    const world = this.#world;
    const store = storeOf(world, point.store);
    // During an attack, every copy waits for the directory, which takes longer than the backup server.
    const from = Math.max(
      world.now,
      queue.freeAt,
      attackIn(world) ? 0 : restorableAt(world, vm, point.store),
    );
    if (this.#last?.vm !== vm.id)
      this.#last = {
        vm: vm.id,
        sizeMB: pointMB(world, vm),
        roomAt: this.#hasRoom(vm) ? 0 : hardwareDueAt(world),
      };
    const copyMs = (this.#last.sizeMB / storeMBs(world, world.hosts[vm.lastHost].site, store)) * SECOND;
    const copiedAt = Math.max(from, this.#last.roomAt) + copyMs;
    if (!canRunFromStore(vm) || queue.mounted >= capacityOf(store))
      return { point, runsAt: copiedAt, isMounted: false };
    const hasHost =
      isProvider(world, point.store) || allOf(world.hosts).some(({ damage }) => damage !== 'destroyed');
    const mountedAt = Math.max(from, hasHost ? 0 : hardwareDueAt(world)) + MOUNT_MS;
    return { point, runsAt: Math.min(copiedAt, mountedAt), isMounted: mountedAt < copiedAt };
  }

  /** The search is slow. It is skipped where all copies need the same room, and done once for machines of one size. */
  #hasRoom(vm: Machine): boolean {
    const world = this.#world;
    const hasRivals = world.nextId.replica !== undefined || allOf(world.stores).some((it) => it.runsMachines);
    if (!hasRivals || !vm.loss || hardwareDueAt(world) === 0 || !lacksHome(world, vm)) return true;
    const isOrdinary = !vm.replica && !vm.esx && canRunFromStore(vm);
    return cachedIn(
      this.#fits,
      isOrdinary ? `${vm.ramMB} ${vm.vcpus} ${storedMB(vm)}` : vm.id,
      () => (this.#room ??= new Room(world, queueJobsIn(world))).placeFor(vm, () => true) !== null,
    );
  }
}
