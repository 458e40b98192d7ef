/** Which real tests say something about a runbook, and their words. */
import { spanText } from '../../../simulation/domain/targets/time-text.ts';
import { playsIn } from '../../risks/model/table/columns.ts';
import type { RiskTable, TestRow } from '../../risks/model/table/table.ts';
import type { Play } from '../../../simulation/domain/failures/outcome.ts';

/** Returns the rehearsals of these failures, and the restores from a store that their steps use. */
export const testsFor = ({ tests }: RiskTable, plays: readonly Play[]): TestRow[] => {
  const used = new Set(plays.flatMap(({ steps }) => steps.flatMap(({ source }) => source?.name ?? [])));
  return tests.filter(({ store, failure }) =>
    store === null ? plays.some(({ strike }) => strike.failure === failure) : used.has(store),
  );
};

/** Such as `Passed, 2.5 h; simulated 2 h`. */
export const testResultText = ({ passed, tookMs, simulatedMs }: TestRow): string =>
  (passed === null ? 'No result' : passed ? 'Passed' : 'Failed') +
  (tookMs === null ? '' : `, ${spanText(tookMs)}`) +
  (simulatedMs === null ? '' : `; simulated ${spanText(simulatedMs)}`);

export const testPair = (test: TestRow) => ({
  label: `${test.date}: ${test.what}`,
  value: testResultText(test),
});

/** Returns the tests for which the first page of the plan has room. */
export const latestTestsOf = (table: RiskTable): TestRow[] => testsFor(table, playsIn(table)).slice(0, 3);
