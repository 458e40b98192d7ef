/**
 * Long calculations as generators that can pause at each `yield`. The caller decides whether to pause, so the result
 * never depends on a clock.
 */

/** It may yield how far it is, from 0 to 1. */
export type Sliced<T> = Generator<number | void, T, void>;

/** Runs a calculation to its end. */
export const runToCompletion = <T>(work: Generator<unknown, T>): T => {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
};

/** Like `map`, but yields after each `every` items. */
export function* mapInSlices<A, B>(items: readonly A[], each: (item: A) => B, every = 1): Sliced<B[]> {
  const results: B[] = [];
  for (const item of items) if (results.push(each(item)) % every === 0) yield;
  return results;
}
