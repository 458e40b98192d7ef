/** Finds the outcomes of a disaster that depend on something that the user has not entered (R-2100). */
import { holdsData } from '../../../domain/backup/disaster.ts';
import type { MachineOutcome } from '../../../domain/backup/outcome.ts';
import { coversServer, type MissingEntry } from '../../../domain/backup/stores.ts';
import type { Fault } from '../../../domain/faults.ts';
import type { ServerId } from '../../../domain/ids.ts';
import { isController } from '../../hardware/directory.ts';
import { areBackupsUnknown, burnsIn, pointsOfVm, type ReadStore } from '../../hardware/stores.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { serverPointOf } from '../../manage/backup/points.ts';
import type { Machine } from '../../manage/moving/route.ts';
import {
  doesDirectorySurvive,
  hasFiles,
  isDirectoryLost,
  physicalControllersIn,
  virtualControllersIn,
} from '../../manage/recovery/controllers.ts';
import { quickWayOf } from '../../manage/recovery/quick-way.ts';

export class Unknowns {
  readonly #before: ReadWorld;
  /** The stores that were played as burnt, because their place is unknown. */
  readonly #unplaced: ReadStore[];
  readonly isDirectoryLost: boolean;
  /** What the outcome of the directory depends on. */
  readonly ofDirectory: MissingEntry | undefined;

  /** `struck` is the world just after `fault`. `guessed` has the ids of the domain controllers that are only assumed. */
  constructor(
    before: ReadWorld,
    struck: ReadWorld,
    fault: Fault | null,
    guessed: ReadonlySet<string> = new Set(),
  ) {
    this.#before = before;
    this.#unplaced = allOf(before.stores).filter(
      (it) => it.outside === null && fault && burnsIn(before, it, fault),
    );
    this.isDirectoryLost = isDirectoryLost(struck);
    if (this.isDirectoryLost) this.ofDirectory = this.#ofLostDirectory();
    else if (restsOnGuess(struck, guessed)) this.ofDirectory = this.#ofLostDirectory() ?? 'role';
    else if (fault?.kind === 'siteDestroyed' && restsOnUnplacedServer(struck)) this.ofDirectory = 'place';
    else if (restsOnFailedStore(struck)) this.ofDirectory = 'test';
  }

  #ofLostDirectory(): MissingEntry | undefined {
    const world = this.#before;
    const isIn = ({ id }: { id: ServerId }) => this.#unplaced.some((store) => coversServer(store, id));
    if (physicalControllersIn(world).some(isIn)) return 'place';
    return areBackupsUnknown(world)
      ? 'backups'
      : virtualControllersIn(world)
          .map((vm) => this.#ofCopy(vm, -Infinity))
          .find(Boolean);
  }

  /** A store without a place matters if it has a point at least as new as the one that is used. */
  #ofCopy(vm: Machine, pointAt: number): MissingEntry | undefined {
    const world = this.#before;
    if (areBackupsUnknown(world)) return pointAt === -Infinity ? 'backups' : undefined;
    const hasPoint = (store: ReadStore) =>
      pointsOfVm(world, store, vm)
        .take(1)
        .some((at) => at >= pointAt);
    return this.#unplaced.some(hasPoint) ? 'place' : undefined;
  }

  ofMachine(
    vm: Machine,
    { by, store, pointAt, lostWorkMs }: Omit<MachineOutcome, 'vm' | 'downtimeMs'>,
  ): MissingEntry | undefined {
    const lacksCopy = by === 'reinstall' || lostWorkMs === null;
    if (store && this.#before.stores[store].tested.failedOn) return 'test';
    if (!lacksCopy) return by === 'restore' ? this.#ofCopy(vm, pointAt!) : undefined;
    const isPromoted = !holdsData(vm) && isController(this.#before, vm.id);
    return isPromoted ? this.ofDirectory : this.#ofCopy(vm, -Infinity);
  }
}

/** Whether only the backup of a physical controller brings the directory back, from a store whose test has failed. */
const restsOnFailedStore = (struck: ReadWorld): boolean => {
  const isDoubtful = (server: ReadWorld['servers'][string]) => {
    const store = server.loss && serverPointOf(struck, server)?.store;
    return Boolean(store && struck.stores[store].tested.failedOn);
  };
  const doubtful = new Set<string>(
    physicalControllersIn(struck).flatMap((it) => (isDoubtful(it) ? it.id : [])),
  );
  return doubtful.size > 0 && !doesDirectorySurvive(struck, ({ id }) => !doubtful.has(id));
};

/** A physical server in none of the sites survives every fire, although it must stand somewhere. */
const restsOnUnplacedServer = (struck: ReadWorld): boolean => {
  const left = physicalControllersIn(struck).filter(({ loss }) => !loss);
  return (
    left.length > 0 &&
    left.every(({ site }) => site === null) &&
    !virtualControllersIn(struck).some((vm) => hasFiles(vm) || quickWayOf(struck, vm))
  );
};

/**
 * Whether only an assumed controller has the directory, and none that the user named. While all are assumed, each machine
 * holds data, so the loss of the real controller shows whichever it is.
 */
const restsOnGuess = (struck: ReadWorld, guessed: ReadonlySet<string>): boolean => {
  const isEntered = ({ id }: { id: string }) => !guessed.has(id);
  return (
    guessed.size > 0 &&
    struck.nextId.recovery !== undefined &&
    [...physicalControllersIn(struck), ...virtualControllersIn(struck)].some(isEntered) &&
    !doesDirectorySurvive(struck, isEntered)
  );
};
