/** Plays a copy of the datacenter, and records when each virtual machine is available. */
import { sameFault, type Fault } from '../../../domain/faults.ts';
import { isDisaster } from '../../../domain/faults/disaster-faults.ts';
import type { VmId } from '../../../domain/ids.ts';
import { isStored, type PlanStep, type RecoveryAction } from '../../../domain/outages/recovery-plan.ts';
import { MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { Changed } from '../../../protocol/frames.ts';
import { lazyEngineParts } from '../../wiring/lazy-rules.ts';
import { engineOn, type Engine } from '../../wiring/core.ts';
import { unavailableIn } from '../diagnosis/diagnose.ts';
import { disastersIn } from '../../hardware/disasters.ts';
import { copy } from '../../kernel/copy.ts';
import { lazyCopy, wholeCopy } from '../../kernel/lazy-copy.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { wiring } from '../../wiring/wiring.ts';
import { movesEndAt } from './more-space.ts';
import { encryptedIn, threatsOf } from '../diagnosis/copy-threat.ts';
import { stoppedOnStoreBy } from '../diagnosis/store-threat.ts';
import type { RandomSource } from '../../kernel/kernel.ts';
import type { ActionName, ActionArgs } from '../../../domain/actions.ts';

/**
 * A virtual machine counts as back if it stays available this long. That is longer than it takes the cluster to find any
 * fault: a hung resource takes 5 min.
 */
export const CALM_MS = 6 * MINUTE;
/** A play ends if nothing has come back for this long. A host may take 20 min to shut down, and 7 min to boot. */
export const TIMEOUT_MS = 30 * MINUTE;
export const UNNOTICED_MS = 5 * SECOND;

/**
 * From `at` on, only the virtual machines in `down` are unavailable. Those in `hit` were unavailable before that, and
 * those in `noticed` for longer than a live migration. `servedAt` is `at` ignoring such short pauses. By `firstBackAt`,
 * each machine that was unavailable at the start has been back once. `firstReturns` has that time for each of them.
 */
export type RehearsalOutcome = {
  steps: PlanStep[];
  at: SimMs;
  servedAt: SimMs;
  firstBackAt: SimMs;
  firstReturns: Map<VmId, SimMs>;
  down: Set<VmId>;
  hit: Set<VmId>;
  noticed: Set<VmId>;
  world: World;
};

type Change = { at: SimMs; vm: VmId; isDown: boolean };

const apply = (down: Set<VmId>, { vm, isDown }: Change): void => {
  if (isDown) down.add(vm);
  else down.delete(vm);
};

/** Returns the earliest time from which the fewest virtual machines are down throughout the calm period. */
const bestPeriod = (from: SimMs, first: readonly VmId[], changes: readonly Change[], end: SimMs) => {
  const down = new Set(first);
  let best = { at: from, past: 0, count: Infinity, falling: new Set<VmId>() };
  for (let i = 0, at = from; at + CALM_MS <= end; at = changes[i]?.at ?? Infinity) {
    for (; changes[i]?.at === at; i += 1) apply(down, changes[i]);
    if (down.size >= best.count) continue;
    const falling = new Set<VmId>();
    for (let k = i; changes[k]?.at <= at + CALM_MS; k += 1)
      if (changes[k].isDown && !down.has(changes[k].vm)) falling.add(changes[k].vm);
    if (down.size + falling.size < best.count)
      best = { at, past: i, count: down.size + falling.size, falling };
  }
  // The sets are built once, since a recovery can improve on its best period with each of thousands of machines.
  const past = changes.slice(0, best.past);
  const then = new Set(first);
  for (const change of past) apply(then, change);
  const hit = new Set([...first, ...past.flatMap(({ vm, isDown }) => (isDown ? vm : []))]);
  return { at: best.at, down: then.union(best.falling), hit };
};

type RehearsalOptions = {
  /** Is called with the changed records after each event or action. */
  watch?: (changed: Changed) => void;
  chance?: RandomSource | undefined;
  /** Strikes before the play begins. */
  fault?: Fault | undefined;
};

/** A disaster changes most records. */
const copyFor = (world: World, fault: Fault | undefined): World =>
  (fault && isDisaster(fault)) || disastersIn(world).length > 0 ? wholeCopy(world) : lazyCopy(world);

export type TakenOrder = {
  [Name in ActionName]: { at: SimMs; name: Name; args: ActionArgs[Name] };
}[ActionName];

export class Rehearsal {
  readonly world: World;
  /** All actions that were accepted since the play began. */
  readonly orders: TakenOrder[] = [];
  /** The unavailable virtual machines, except those that are left alone. */
  readonly down: Set<VmId>;
  /** Those of them that have not lost their files. */
  readonly downWithFiles: Set<VmId>;
  readonly #engine: Engine;
  readonly #start: { at: SimMs; seq: number; down: VmId[] };
  readonly #leftAlone: ReadonlySet<VmId>;
  readonly #encrypted: readonly VmId[];
  readonly #watch: ((changed: Changed) => void) | undefined;
  readonly #steps: PlanStep[] = [];
  readonly #changes: Change[] = [];
  readonly #wasBack = new Set<VmId>();
  #progressAt: SimMs;

  constructor(before: World, leftAlone: ReadonlySet<VmId>, { watch, chance, fault }: RehearsalOptions = {}) {
    this.#watch = watch;
    this.#engine = engineOn(copyFor(before, fault), wiring, () => lazyEngineParts, chance);
    this.world = this.#engine.world;
    if (fault) this.#engine.order('injectFault', { fault });
    const world = fault ? this.world : before;
    this.#leftAlone = leftAlone;
    this.#encrypted = encryptedIn(world);
    this.down = new Set(unavailableIn(world).filter((vm) => !leftAlone.has(vm)));
    this.downWithFiles = new Set([...this.down].filter((vm) => !world.vms[vm].loss));
    this.#start = { at: world.now, seq: world.nextSeq, down: [...this.down] };
    this.#progressAt = Math.max(world.now, movesEndAt(world));
  }

  /** The number of queue entries so far: a measure of effort that is the same on every computer. */
  get work(): number {
    return this.world.nextSeq - this.#start.seq;
  }

  nextAt(): SimMs | null {
    return this.#engine.nextAt();
  }

  /** When the play can end, unless something changes before then. */
  get endsAt(): SimMs {
    const lastAt = Math.max(this.#progressAt, this.#changes.at(-1)?.at ?? 0);
    return Math.min(this.#progressAt + TIMEOUT_MS, this.down.size === 0 ? lastAt + CALM_MS : Infinity);
  }

  /**
   * Starts an action now, and returns whether it was accepted. No plan destroys the best clean copy (R-1963), or stops a
   * machine that runs from a store.
   */
  take(action: RecoveryAction): boolean {
    const { world } = this;
    const active = action.name === 'healFault' ? world.faults[action.args.fault] : undefined;
    const fault = active?.fault;
    // Of two identical faults, such as two drives of a host, a step or a datacenter file always means the older one.
    if (fault && allOf(world.faults).find((it) => sameFault(it.fault, fault))!.id !== active.id) return false;
    if (threatsOf(world, this.#encrypted, action).length > 0) return false;
    if (stoppedOnStoreBy(world, action).length > 0) return false;
    if (!this.order(action.name, action.args)) return false;
    if (isStored(action))
      this.#steps.push({ ...action, at: world.now, ...(fault && { fault: copy(fault) }) });
    return true;
  }

  /** Like `take`, for any action, and without making it a step of the recovery. */
  order<Name extends ActionName>(name: Name, args: ActionArgs[Name]): boolean {
    const at = this.world.now;
    if (!this.#engine.order(name, args).ok) return false;
    this.orders.push({ at, name, args } as TakenOrder);
    this.#progressAt = at;
    this.#note();
    return true;
  }

  downAt(time: SimMs): Set<VmId> {
    const down = new Set(this.#start.down);
    for (const change of this.#changes) if (change.at <= time) apply(down, change);
    return down;
  }

  /** Returns the stops of each machine that have ended. One that was under way begins at `since`. */
  endedStops(since: SimMs): Map<VmId, { from: SimMs; to: SimMs }[]> {
    return new Map(
      Array.from(
        Map.groupBy(this.#changes, ({ vm }) => vm),
        ([vm, own]) => [
          vm,
          own.flatMap(({ isDown, at }, i) => (isDown ? [] : { from: own[i - 1]?.at ?? since, to: at })),
        ],
      ),
    );
  }

  /** Returns which virtual machines went down, and when. A live migration is too short to count. */
  interruptions(): { vm: VmId; at: SimMs; ms: SimMs }[] {
    return [...Map.groupBy(this.#changes, ({ vm }) => vm).values()].flatMap((own) =>
      own.flatMap(({ vm, isDown, at }, i) => {
        const ms = (own[i + 1]?.at ?? Infinity) - at;
        return isDown && ms > UNNOTICED_MS ? { vm, at, ms } : [];
      }),
    );
  }

  runUntil(end: SimMs): void {
    for (let at = this.nextAt(); at !== null && at <= end; at = this.nextAt()) {
      const seenNextEventId = this.world.nextFact;
      this.#engine.runUntil(at);
      if (this.world.nextFact !== seenNextEventId) this.#note();
    }
    this.#engine.runUntil(end);
  }

  outcome(): RehearsalOutcome {
    const { at, down } = this.#start;
    const end = Math.max(this.world.now, at + CALM_MS);
    const noticed = new Set(this.interruptions().map(({ vm }) => vm));
    const best = bestPeriod(at, down, this.#changes, end);
    const awaited = new Set(down.filter((vm) => !best.down.has(vm)));
    const returns = this.#changes.filter(({ vm }) => awaited.delete(vm));
    const firstBackAt = returns.at(-1)?.at ?? at;
    const firstReturns = new Map(returns.map((it) => [it.vm, it.at]));
    const servedAt = this.servedAt(best.at);
    return { ...best, servedAt, firstBackAt, firstReturns, noticed, steps: this.#steps, world: this.world };
  }

  /** The end of the last outage up to `by` that was more than the pause of a live migration. */
  servedAt(by: SimMs): SimMs {
    const downSince = new Map<VmId, SimMs>();
    let last = this.#start.at;
    for (const { at, vm, isDown } of this.#changes) {
      if (isDown) downSince.set(vm, at);
      else if (at <= by && at - (downSince.get(vm) ?? -Infinity) > UNNOTICED_MS) last = at;
    }
    return last;
  }

  #note(): void {
    const at = this.world.now;
    const { changed } = this.#engine.takeChanges();
    this.#watch?.(changed);
    for (const vm of changed.vms ?? []) {
      const isDown = !isServing(vm);
      if (this.#leftAlone.has(vm.id)) continue;
      apply(this.downWithFiles, { at, vm: vm.id, isDown: isDown && !vm.loss });
      if (isDown === this.down.has(vm.id)) continue;
      this.#changes.push({ at, vm: vm.id, isDown });
      apply(this.down, { at, vm: vm.id, isDown });
      // A machine that fails and recovers repeatedly does not count as progress.
      if (isDown || this.#wasBack.has(vm.id)) continue;
      this.#wasBack.add(vm.id);
      this.#progressAt = at;
    }
    this.#progressAt = Math.max(this.#progressAt, movesEndAt(this.world));
  }
}
