/** Notes on the costs that the price of a change leaves out. */
import type { ChangeKind } from '../replay/changes.ts';

const UPGRADE = 'The upgrade itself is not included.';
const SHARE = 'File share not included.';
const SPACE = 'We assume that the drives have room.';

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
