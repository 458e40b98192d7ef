/**
 * An independent copy of a datacenter, with the timed actions that it received and the outages that followed. A refused
 * action marks the case as not played.
 */
import type { GuestClusterId, VmId } from '../../../simulation/domain/ids.ts';
import { isFreeze } from '../../../simulation/domain/outages/freezes.ts';
import type { Outage } from '../../../simulation/domain/records/virtual-machines.ts';
import { refusalText } from '../../../simulation/domain/refusals.ts';
import type { TimedAction } from '../../../simulation/domain/scenario.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { CaseStep } from '../model/analysis.ts';
import { engineOn, type Engine } from '../../../simulation/engine/wiring/core.ts';
import { eventOf } from '../../../simulation/engine/kernel/history.ts';
import type { RandomSource } from '../../../simulation/engine/kernel/kernel.ts';
import { lazyCopy } from '../../../simulation/engine/kernel/lazy-copy.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { lazyEngineParts } from '../../../simulation/engine/wiring/lazy-rules.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import { wiring } from '../../../simulation/engine/wiring/wiring.ts';
import { createPlayer, type Player, type Step } from '../../../simulation/replay/play/player.ts';
import { KINDS } from '../../../simulation/domain/records.ts';

/** An outage of a virtual machine, or of the application of a guest cluster. `isFreeze`: the machine never stopped. */
export type AvailabilityGap = Pick<Outage, 'from' | 'to'> & { of: VmId | GuestClusterId; isFreeze: boolean };

/** The engine did not accept an action of a case. */
export class RefusedActionError extends Error {}

export class Branch {
  readonly world: World;
  readonly orders: TimedAction[] = [];
  readonly steps: CaseStep[] = [];
  readonly #engine: Engine;
  readonly #chance: RandomSource | undefined;
  readonly #timed: Step[] = [];
  readonly #player: Player;
  /** The machines that changed. Only these can have a new outage, and reading any other would copy it. */
  readonly #changed = new Set<VmId>();

  /**
   * `from` must not change while the branch is used. `readsAll`: copies the tables up front, which is faster if every
   * machine is hit.
   */
  constructor(from: World, randomSource?: RandomSource, readsAll = false) {
    const world = lazyCopy(from);
    if (readsAll) for (const kind of KINDS) Object.assign(world, { [kind]: { ...world[kind] } });
    // The rule of Hyper-V Replica reads every machine after each event, with its hosts and volumes.
    else if (from.nextId.replica !== undefined)
      for (const kind of ['vms', 'hosts', 'luns', 'arrays', 'clusters', 'nodes'] as const)
        Object.assign(world, { [kind]: { ...world[kind] } });
    this.#chance = randomSource;
    this.#engine = engineOn(world, wiring, () => lazyEngineParts, randomSource);
    this.world = this.#engine.world;
    this.#player = createPlayer(this.#engine, this.#timed);
  }

  /** Returns a branch of this branch, which must not change afterward. */
  fork(): Branch {
    const next = new Branch(this.world, this.#chance);
    next.orders.push(...this.orders);
    next.steps.push(...this.steps);
    for (const { id } of this.changedMachines()) next.#changed.add(id);
    return next;
  }

  get nextAt(): SimMs {
    return this.#player.nextAt() ?? Infinity;
  }

  runUntil(at: SimMs): void {
    this.#player.runUntil(at);
  }

  /** Runs up to a timed action and takes it. */
  take(action: TimedAction): void {
    const take = (engine: Engine) => {
      const noting: Engine['order'] = (name, args) => {
        // Cases use no other actions.
        this.steps.push({ at: action.at, name, args } as CaseStep);
        return engine.order(name, args);
      };
      const outcome = runTimedAction({ world: engine.world, order: noting }, action);
      if (!outcome.ok) throw new RefusedActionError(refusalText(outcome).reason);
    };
    this.orders.push(action);
    this.#timed.push({ at: action.at, take });
    this.runUntil(action.at);
  }

  changedMachines() {
    for (const { id } of this.#engine.takeChanges().changed.vms ?? []) this.#changed.add(id);
    return [...this.#changed].flatMap((id) => (Object.hasOwn(this.world.vms, id) ? this.world.vms[id] : []));
  }

  /**
   * Returns the outages that last beyond `at`. Live migration pauses are left out: load
   * balancing causes those anyway.
   */
  gapsAfter(at: SimMs): AvailabilityGap[] {
    const { outages, guestClusters, history } = this.world;
    const open = this.changedMachines().flatMap(({ id, outage }) => (outage ? { ...outage, vm: id } : []));
    const isPause = ({ planned, to, because }: Outage) =>
      planned &&
      to !== null &&
      ['livePaused', 'vmotionPaused'].includes(eventOf(history, because)?.kind ?? '');
    const all: (Outage & { of: string })[] = [
      ...[...outages.past, ...open].map((it) => ({ ...it, of: it.vm })),
      ...(outages.others ?? []).filter(({ role }) => role === undefined),
      ...Object.values(guestClusters).flatMap(({ id, outage }) => (outage ? { ...outage, of: id } : [])),
    ];
    // A freeze always ends, at the latest in a stop, so an open one says nothing yet.
    return all.flatMap((it) =>
      (it.to ?? Infinity) > Math.max(at, it.from) && !isPause(it) && it.frozenUntil !== null
        ? { of: it.of as AvailabilityGap['of'], from: it.from, to: it.to, isFreeze: isFreeze(it) }
        : [],
    );
  }
}
