/**
 * The legs that playback still has to run, each with a speed and a minimum real time. The Questions feature supplies
 * them, and the clock pauses after the last. This lives in the worker, because a page sees time only in frames, and
 * late.
 */
import type { Leg } from '../../domain/replay/leg.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Speed } from '../../protocol/frames.ts';

export class PlaybackPlan {
  #legs: readonly Leg<Speed>[] = [];
  #spentMs = 0;

  get leg(): Leg<Speed> | undefined {
    return this.#legs[0];
  }

  set(legs: readonly Leg<Speed>[]): void {
    this.#legs = legs;
    this.#spentMs = 0;
  }

  /** Drops the legs that a step or a jump has passed. */
  resume(now: SimMs): void {
    this.set(this.#legs.filter(({ to }) => to > now));
  }

  /** Plays the rest at the user's speed, keeping the end time. */
  overrule(speed: Speed): void {
    this.set(this.#legs.slice(-1).map(({ to }) => ({ to, speed, leastMs: 0 })));
  }

  /** Counts real time, and returns whether that ends the leg. */
  spend(wallMs: number, now: SimMs): boolean {
    const { leg } = this;
    this.#spentMs += wallMs;
    if (!leg || now < leg.to || this.#spentMs < leg.leastMs) return false;
    this.set(this.#legs.slice(1));
    return true;
  }
}
