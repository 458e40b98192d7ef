/** Compares results before and after a change. */
import { MINUTE, type SimMs } from '../../../../simulation/domain/units.ts';
import { harmMs, isMiss, weightOf } from '../../../../simulation/domain/failures/judge.ts';
import type { RiskTable, CellChange } from './table.ts';
import { SEVERITY } from '../../../../simulation/domain/failures/column.ts';
import { columnsIn } from './columns.ts';
import { resultText } from './text.ts';
import { isEveryday } from '../../../../simulation/domain/failures/strike.ts';

type Table = Pick<RiskTable, 'columns'>;

/** A target that is still missed must come closer by this share, or the purchase is not worth proposing. */
const MIN_GAIN = 0.1;

const isShorter = (before: SimMs | null, after: SimMs | null): boolean =>
  after !== null && after < (1 - MIN_GAIN) * (before ?? Infinity);

/** Without a target, any downtime that is much shorter counts. */
export const helps = ({ before, after }: CellChange): boolean => {
  const { verdict, misses, downtimeMs, lostWorkMs, overload } = before;
  if (SEVERITY[after.verdict] > SEVERITY[verdict] || after.unknown) return false;
  return (
    SEVERITY[after.verdict] < SEVERITY[verdict] ||
    ((misses.downtime || downtimeMs === null || verdict === 'unjudged') &&
      isShorter(downtimeMs, after.downtimeMs)) ||
    (misses.lostWork && isShorter(lostWorkMs, after.lostWorkMs)) ||
    (overload !== undefined && !after.overload)
  );
};

const regains = ({ before, after }: CellChange): boolean =>
  before.verdict === 'noCopy' && after.verdict !== 'noCopy';

/** The time of a boot differs a little from play to play. */
const isLonger = (before: SimMs | null, after: SimMs | null): boolean =>
  (after ?? Infinity) > (before ?? Infinity) + 2 * MINUTE;

/** Only for a way back, or for a failover in place of a repair, may a cell trade downtime against lost work, and never at a loss in their sum. */
const worsens = ({ before, after }: CellChange, mayTrade: boolean): boolean =>
  SEVERITY[after.verdict] > SEVERITY[before.verdict] ||
  (mayTrade
    ? isLonger(harmMs(before), harmMs(after))
    : isLonger(before.downtimeMs, after.downtimeMs) || isLonger(before.lostWorkMs, after.lostWorkMs));

/** Returns the cells of `after` that differ, the most important first; null if any is worse. */
export const changesOf = (table: Table & Pick<RiskTable, 'services'>, after: Table): CellChange[] | null => {
  const weights = new Map(table.services.map((row) => [row.name, weightOf(row)]));
  const changes = columnsIn(after)
    .flatMap(({ failure, cells }) =>
      cells.map((cell, i) => ({ before: table.columns[failure]!.cells[i], after: cell })),
    )
    .filter((it) => it.before.verdict !== it.after.verdict || resultText(it.before) !== resultText(it.after));
  if (changes.some((it) => worsens(it, changes.some(regains) || isEveryday(it.before.failure)))) return null;
  const savedBy = (it: CellChange) =>
    isMiss(it.before) ? (harmMs(it.before) - harmMs(it.after)) * weights.get(it.before.service)! : 0;
  const rankOf = (it: CellChange) => Number(regains(it)) + Number(helps(it));
  return changes.sort((a, b) => rankOf(b) - rankOf(a) || savedBy(b) - savedBy(a));
};
