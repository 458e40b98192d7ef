/** Plays the table of a datacenter, and then the smallest fix of each failure. */
import type { RiskTable, TableJob } from '../../model/table/table.ts';
import { FixFinder, withPurchase } from './fixes.ts';
import { StagedSetup } from '../staged-setup.ts';
import { moneyOf } from '../../../../simulation/domain/business-figures/figures.ts';
import { copyRowsOf, unprotectedIn, unplacedIn } from '../../../../simulation/replay/play/failures/copies.ts';
import { caveatsOf } from './caveats.ts';
import { verdictSentences } from '../../model/summary.ts';
import { questionsOf } from '../../model/in-risks.ts';
import { FAILURE_KINDS } from '../../../../simulation/domain/failures/strike.ts';
import { decidingAssumptions } from '../../model/table/assumptions.ts';
import { testRowsOf } from './tests.ts';
import { failuresWorstFirst } from '../../model/table/rows.ts';

/** It can be canceled at each `yield`, which has the table if that has grown. */
export function* riskTableOf(
  { setup, withoutPurchases, playsAll }: TableJob,
  staged = new StagedSetup(setup),
): Generator<RiskTable | undefined, RiskTable> {
  const [{ world, rows }, { analysis }] = [staged.day, staged];
  let table: RiskTable = {
    name: setup.name,
    currency: moneyOf(setup.money).currency,
    machines: setup.vms.length,
    services: [...rows],
    columns: {},
    copies: copyRowsOf(world),
    tests: [],
    unprotected: unprotectedIn(world),
    unplaced: unplacedIn(world),
    purchases: [],
    assumptions: [],
    caveats: caveatsOf(setup),
    imported: analysis && {
      verdict: verdictSentences(analysis),
      questions: questionsOf(analysis),
      findings: analysis.imported!,
    },
    isComplete: false,
  };
  for (const failure of FAILURE_KINDS) {
    yield table;
    const column = yield* staged.play(failure, playsAll);
    table = { ...table, columns: { ...table.columns, [failure]: column } };
  }
  table = { ...table, assumptions: decidingAssumptions(table, setup), tests: testRowsOf(world, table) };
  if (withoutPurchases) return { ...table, isComplete: true };
  yield table;
  const finder = new FixFinder(table, staged);
  for (const failure of failuresWorstFirst(table)) {
    const next = yield* finder.fixOf(failure);
    if (next) yield (table = { ...table, purchases: withPurchase(table.purchases, next) });
  }
  return { ...table, isComplete: true };
}
