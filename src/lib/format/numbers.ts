/** Arithmetic that every folder needs. */

export const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0);

export const sumOf = <T>(items: readonly T[], amount: (item: T) => number): number =>
  items.reduce((all, item) => all + amount(item), 0);

/** At least 0. */
export const maxOf = <T>(all: readonly T[], amount: (one: T) => number): number =>
  all.reduce((max, one) => Math.max(max, amount(one)), 0);

/** If `min` is more than `max`, the result is `max`. */
export const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value));
