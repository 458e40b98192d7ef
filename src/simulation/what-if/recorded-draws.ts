/**
 * Gives a replay the same luck as its original from certain instants on. A draw depends on the number of earlier ones,
 * so leaving out an earlier restart would otherwise change the boot time and the node of a later one.
 */
import type { SimMs } from '../domain/units.ts';
import type { RandomSource } from '../engine/kernel/kernel.ts';
import { keyedRandom } from '../engine/kernel/random.ts';

export class RecordedDraws {
  /** By stream and object, the ordinal and the time of each draw. */
  readonly #draws = new Map<string, { ordinal: number; at: SimMs }[]>();

  /** Returns the random source of the original. */
  recording(now: () => SimMs): RandomSource {
    return (seed, stream, id, ordinal) => {
      const key = `${stream} ${id}`;
      if (!this.#draws.has(key)) this.#draws.set(key, []);
      this.#draws.get(key)!.push({ ordinal, at: now() });
      return keyedRandom(seed, stream, id, ordinal);
    };
  }

  /** Returns a random source that continues, at each of `instants`, where the original was then. */
  repeating(now: () => SimMs, instants: readonly SimMs[]): RandomSource {
    const inOrder = [...new Set(instants)].sort((a, b) => a - b);
    const shifts = new Map<string, number>();
    return (seed, stream, id, ordinal) => {
      const [key, since] = [`${stream} ${id}`, inOrder.findLast((at) => at <= now())];
      if (since === undefined) return keyedRandom(seed, stream, id, ordinal);
      if (!shifts.has(`${key} ${since}`)) {
        const next = this.#draws.get(key)?.find(({ at }) => at >= since);
        shifts.set(`${key} ${since}`, next ? next.ordinal - ordinal : 0);
      }
      return keyedRandom(seed, stream, id, ordinal + shifts.get(`${key} ${since}`)!);
    };
  }
}
