/** The scripts that hold the clock. Time passes only while each of them waits, and no further than its wait. */
import type { ScriptWait } from '../../domain/replay/script-wait.ts';
import type { SimMs } from '../../domain/units.ts';
import type { World } from '../../engine/kernel/world.ts';
import { endOfWait } from '../../replay/play/end-of-wait.ts';

/** `turn` counts the waits of a script. `speed` replaces 1× while no film sets the pace. */
export type PacedWait = ScriptWait & { turn: number; speed?: number };

type Waiting = PacedWait & { isOver: () => boolean; ended: PromiseWithResolvers<void> };

/** `isOpen`: whether its window still exists. `waiting` is null while the script works. */
type Holder = { isOpen: () => boolean; turn: number; waiting: Waiting | null };

export class ScriptHolds {
  readonly #holders = new Map<string, Holder>();

  get isEmpty(): boolean {
    return this.#holders.size === 0;
  }

  /** The speed that the waits ask for; undefined unless each asks for one. */
  get speed(): number | undefined {
    const slowest = Math.min(...Array.from(this.#holders.values(), ({ waiting }) => waiting?.speed ?? 1));
    return slowest > 1 && !this.isEmpty ? slowest : undefined;
  }

  hold(script: string, isOpen: () => boolean): void {
    if (!this.#holders.has(script)) this.#holders.set(script, { isOpen, turn: 0, waiting: null });
  }

  release(script: string): void {
    this.#holders.get(script)?.waiting?.ended.resolve();
    this.#holders.delete(script);
  }

  releaseAll(): void {
    for (const script of this.#holders.keys()) this.release(script);
  }

  /**
   * Begins a wait, unless its turn has begun before, and resolves when it is over. Returns null if the script does not
   * hold the clock.
   */
  wait(script: string, wait: PacedWait, world: World): Promise<void> | null {
    const holder = this.#holders.get(script);
    if (!holder) return null;
    if (wait.turn > holder.turn) {
      holder.waiting?.ended.resolve();
      holder.turn = wait.turn;
      holder.waiting = { ...wait, isOver: endOfWait(world, wait), ended: Promise.withResolvers() };
    }
    this.wake();
    return holder.waiting?.ended.promise ?? Promise.resolve();
  }

  /** Ends the waits that are over, and returns whether a script is working now. To be called after each instant. */
  wake(): boolean {
    let isWorking = false;
    for (const [script, holder] of this.#holders) {
      if (holder.waiting?.isOver()) {
        holder.waiting.ended.resolve();
        holder.waiting = null;
      }
      if (holder.isOpen()) isWorking ||= holder.waiting === null;
      else this.release(script);
    }
    return isWorking;
  }

  /** Returns the time that the clock must not pass. */
  limit(now: SimMs): SimMs {
    if (this.wake()) return now;
    return Math.min(...Array.from(this.#holders.values(), ({ waiting }) => waiting?.until ?? Infinity));
  }
}
