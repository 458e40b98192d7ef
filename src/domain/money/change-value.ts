/** What a change of the design costs: the difference between what Cost shows after it and before. */
import type { ChangeKind } from '../runs/changes.ts';
import type { DesignPrice, DesignPrices } from './plan.ts';

/** Each figure can be negative. */
export type ChangeValue = {
  currency: string;
  years: number;
  /** To buy and run for the term, and the part of it that is paid at the start. */
  price: number;
  purchase: number;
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
  synchronousCopy: 'We assume that the link and the arrays allow it.',
  raid6: SPACE,
  threeWayMirror: SPACE,
  nestedMirror: SPACE,
  separateLun: SPACE,
  fixedDisks: SPACE,
};

export const notPricedIn = (changes: readonly { kind: ChangeKind }[]): string[] => [
  ...new Set(changes.flatMap(({ kind }) => NOT_PRICED[kind] ?? [])),
];

/** `before` and `after` can be whole plans. `changes` only add their caveats. */
export const changeValue = (
  before: DesignPrices,
  after: DesignPrices,
  changes: readonly { kind: ChangeKind }[],
): ChangeValue => {
  const more = (of: (design: DesignPrice) => number) => of(after.designs[0]) - of(before.designs[0]);
  const caveats = [
    before.basis.priceYear !== after.basis.priceYear &&
      `The amount ${changes.length === 1 ? 'is only' : 'includes'} the gap between the price lists of ${before.basis.priceYear} and ${after.basis.priceYear}.`,
    ...notPricedIn(changes),
    before.quoteShare !== after.quoteShare &&
      'Your quote still stands for all hardware and licenses. Enter a new one to price the change.',
  ].filter((text) => typeof text === 'string');
  return {
    currency: after.currency,
    years: after.years,
    price: more(({ price }) => price),
    purchase: more(({ hardware, licenses, setup }) => hardware + licenses + setup),
    caveats,
  };
};
