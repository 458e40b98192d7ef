/** Real tests of a restore or a recovery, which the user records, and what they say about a store (R-2116). */
import type { RunbookFailure } from '../failures/runbook.ts';
import { storesOf, STORE_LIMITS, type StoreTests } from './stores.ts';

/** A restore of `gigabytes` from `store`, or a rehearsal of a `failure` that timed a `service`. It is private. */
export type RecoveryTest<Store = string> = {
  date: string;
  what: string;
  minutes?: number | undefined;
  /** Left out: the result is not known. */
  passed?: boolean | undefined;
  store?: Store | undefined;
  gigabytes?: number | undefined;
  failure?: RunbookFailure | undefined;
  service?: string | undefined;
};

export const MAX_TESTS = 200;
export const TEST_LIMITS = { minutes: [0.1, 525_600], gigabytes: [0.1, 10_000_000] } as const;

/** The test that stands for `lastTested` of earlier versions. */
export const testWithoutResult = <Store>(store: Store, date: string): RecoveryTest<Store> => ({
  date,
  what: 'Restore',
  store,
});

type WithTests = Parameters<typeof storesOf>[0] & { readonly tests?: readonly RecoveryTest[] | undefined };

export const testsOf = (file: WithTests): RecoveryTest[] => {
  const { tests = [] } = file;
  const earlier = storesOf(file).flatMap(({ name, lastTested: date }) =>
    date && !tests.some((it) => it.store === name && it.date === date) ? testWithoutResult(name, date) : [],
  );
  return [...earlier, ...tests];
};

/** Returns the rate of a passed restore in MB/s. Its size is in the binary GB of disks. */
const measuredMBs = ({ passed, minutes, gigabytes }: RecoveryTest<unknown>): number | null => {
  if (!passed || !minutes || !gigabytes) return null;
  const [least, most] = STORE_LIMITS.restoreMBs;
  return Math.min(most, Math.max(least, (gigabytes * 2 ** 30) / 1e6 / (minutes * 60)));
};

/** Returns the fields of a store that follow from its tests. Of two on one day, the later in the list is the newer. */
export const testedFields = <Store>(
  tests: readonly RecoveryTest<Store>[],
  store: Store,
): { tested: StoreTests; restoreMBs?: number } => {
  const own = tests
    .filter((it) => it.store === store)
    .sort((a, b) => Number(a.date > b.date) - Number(a.date < b.date));
  const measured = own.findLast((it) => measuredMBs(it) !== null);
  const decided = own.findLast(({ passed }) => passed !== undefined);
  return {
    tested: {
      lastOn: own.at(-1)?.date ?? null,
      measuredOn: measured?.date ?? null,
      failedOn: decided?.passed === false ? decided.date : null,
    },
    ...(measured && { restoreMBs: measuredMBs(measured)! }),
  };
};
