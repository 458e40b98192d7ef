/** What a change of the design costs and saves: the difference between what Cost shows after it and before. */
import type { SimMs } from '../units.ts';
import type { ChangeKind } from '../runs/changes.ts';
import type { DesignCost, DesignCosts } from './plan.ts';

/** Each figure can be negative. */
export type ChangeValue = {
  currency: string;
  years: number;
  /** To buy and run for the term, and the part of it that is paid at the start. */
  price: number;
  purchase: number;
  /** In a year, of the average virtual machine: unplanned downtime, and planned restarts. */
  savedMs: SimMs;
  savedRestartsMs: SimMs;
  /** The expected loss that is avoided over the term. */
  savedLoss: number;
  /** What `price` lacks, in sentences. Without any, a price of 0 means that the change is free. */
  caveats: string[];
};

const UPGRADE = 'The upgrade itself is not included.';
const SHARE = 'File share not included.';
const SPACE = 'We assume that the drives have room.';

/** What the price lists do not know. */
const NOT_PRICED: Partial<Record<ChangeKind, string>> = {
  r2: UPGRADE,
  newestVersion: UPGRADE,
  liveMigration: UPGRADE,
  heartbeatMonitoring: 'An upgrade of Windows Server, if it is needed, is not included.',
  processorCompatibility: 'An upgrade of Windows Server, if it is needed, is not included.',
  witness: SHARE,
  outsideWitness: SHARE,
  sameProcessors: 'The new processors are not included.',
  fasterStorage: 'Faster ports and switches are priced like the present ones.',
  raid6: SPACE,
  threeWayMirror: SPACE,
  nestedMirror: SPACE,
  separateLun: SPACE,
  fixedDisks: SPACE,
};

/** `before` and `after` can be whole plans. `changes` only add their caveats. */
export const changeValue = (
  before: DesignCosts,
  after: DesignCosts,
  changes: readonly { kind: ChangeKind }[],
): ChangeValue => {
  const more = (of: (design: DesignCost) => number) => of(after.designs[0]) - of(before.designs[0]);
  const less = (of: (design: DesignCost) => number) => of(before.designs[0]) - of(after.designs[0]);
  const caveats = [
    before.basis.priceYear !== after.basis.priceYear &&
      `The amount ${changes.length === 1 ? 'is only' : 'includes'} the gap between the price lists of ${before.basis.priceYear} and ${after.basis.priceYear}.`,
    ...changes.map(({ kind }) => NOT_PRICED[kind]),
    before.quoteShare !== after.quoteShare &&
      'Your quote still stands for all hardware and licenses. Enter a new one to price the change.',
  ].filter((text) => typeof text === 'string');
  return {
    currency: after.currency,
    years: after.years,
    price: more(({ price }) => price),
    purchase: more(({ hardware, licenses, setup }) => hardware + licenses + setup),
    savedMs: less(({ downtimeMs }) => downtimeMs),
    savedRestartsMs: less(({ restartsMs }) => restartsMs),
    savedLoss: less(({ downtime }) => downtime),
    caveats: [...new Set(caveats)],
  };
};
