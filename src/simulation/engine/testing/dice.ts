import { keyedRandom } from '../kernel/random.ts';

/** A seeded random generator. Draws depend only on the seed and their order. */
export type Dice = { roll: () => number; below: (n: number) => number; pick: <T>(of: readonly T[]) => T };

export const diceOf = (seed: string): Dice => {
  let n = 0;
  const roll = () => keyedRandom(seed, 'dice', 'run', n++);
  const below = (bound: number) => Math.floor(roll() * bound);
  return { roll, below, pick: (of) => of[below(of.length)]! };
};
