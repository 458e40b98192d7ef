/** Stands in for the engine's `copy`: each record of the copy counts how often one of its fields is read. */
import { copy as plainCopy } from '../../src/simulation/engine/kernel/copy.ts';

export const counter = { reads: 0 };

const COUNTING: ProxyHandler<object> = {
  get: (record, field): unknown => {
    counter.reads += 1;
    return Reflect.get(record, field);
  },
};

export const copy = <T>(value: T): T => {
  const made = plainCopy(value);
  return typeof made === 'object' && made !== null && 'id' in made
    ? new Proxy<T & object>(made, COUNTING)
    : made;
};
