/** The customers of a company. The load of its virtual machines grows with their number. */
import { CURVE_KEYS, type CurveKey } from '../load/curves.ts';

export type Customers = {
  count: number;
  /** The number of customers with which the virtual machines have their stated load. */
  plannedFor: number;
  /** Virtual machines on these curves work for customers. */
  curves: CurveKey[];
};

export const MAX_CUSTOMERS = 10_000_000;

/** A flat load does not depend on users. */
export const defaultCurves = (): CurveKey[] => CURVE_KEYS.filter((curve) => curve !== 'flat');

/** The load of the virtual machines on `curves`, as a multiple of their stated load. */
export type Growth = { scale: number; curves: readonly CurveKey[] };

export const growthOf = (customers: Customers | null | undefined): Growth | null =>
  customers ? { scale: customers.count / customers.plannedFor, curves: customers.curves } : null;
