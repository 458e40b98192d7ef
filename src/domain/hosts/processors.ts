/**
 * Which instructions the processors of a server offer, as far as their family tells. Each generation of a vendor has what
 * the one before has, and more. A guest finds out when it starts, and may then use all of them (rule R-81).
 */
import type { Host } from '../records/hardware.ts';

type Processors = Readonly<Host['cpu']>;

/** Series by the first two digits of their number, oldest generation first; they are those of servers up to 2012. */
const GENERATIONS: Record<Processors['vendor'], readonly RegExp[]> = {
  Intel: [
    // SSE3
    /(50|70|71)\d\d/,
    // SSSE3
    /(30|32|51|53|72|73)\d\d/,
    // SSE4.1
    /(31|33|52|54|74)\d\d/,
    // SSE4.2 and POPCNT
    /(34|35|55|65|75)\d\d/,
    // AES-NI
    /(36|56)\d\d|E7-/,
    // AVX
    /E[35]-/,
  ],
  AMD: [
    // SSE3
    /(12|22|82)\d\d/,
    // SSE4a and POPCNT
    /(13|23|24|41|61|83|84)\d\d/,
    // SSE4.2, AES-NI and AVX
    /(32|33|42|43|62|63)\d\d/,
  ],
};

/** -1: a family that is not in the table. */
const generationOf = ({ vendor, family }: Processors): number =>
  GENERATIONS[vendor].findIndex((series) => series.test(family));

/** Whether `there` offers every instruction of `before`. Of a family that nobody knows the best is assumed. */
export const offersAllOf = (there: Processors, before: Processors): boolean => {
  if (there.vendor !== before.vendor) return false;
  const generation = generationOf(there);
  return generation === -1 || generation >= generationOf(before);
};
