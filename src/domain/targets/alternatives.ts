/** The designs that the reader of a recommendation would ask about. */
import { cellsOf, type Judged, missedIn } from './judge.ts';
import { keptText } from './names.ts';
import { rebuiltText } from './rebuilt.ts';
import { bestOf, type Column, type Recommendation } from './recommend.ts';
import { isStillDue } from './still-due.ts';
import { isSmaller, joinsHosts, replacesHosts, rowOf, regroupingsOf } from './table.ts';

import { type Row, TARGET_NAMES } from './targets.ts';
import { upgradeIn } from './upgrade.ts';

/** For the paper. Several designs can be "yours, with fixes", so it names the fixes. */
export const phraseOf = ({ design, key, bill }: Column, { alreadyOwned, yours }: Recommendation): string => {
  const product =
    key === 'stay' ? 'VMware on ' : key === 'sameHosts' || key === 'newHosts' ? 'Hyper-V on ' : '';
  if (design.rebuilt) return `using ${product}${rebuiltText(design.rebuilt, 'our')}`;
  if (replacesHosts(design.source))
    return (
      (alreadyOwned || key === 'newHosts' || key === 'stay' ? 'buying ' : '') +
      design.phrase +
      (key === 'newHosts' ? ' on Hyper-V' : '')
    );
  const platform = key === 'stay' ? ' on VMware' : key === 'sameHosts' ? ' on Hyper-V' : '';
  if (joinsHosts(design.source)) return `clustering our hardware${platform} with ${design.purchase}`;
  const fixes = design.source.kind === 'fixed' && design.purchase ? ` with ${design.purchase}` : '';
  const where = design.shape.sites === 2 && yours.design.shape.sites === 2 ? ' in both sites' : '';
  if (design.keeps && key === 'sameHosts')
    return `moving to Hyper-V on ${keptText(design.keeps, 'our')}${fixes}`;
  if (design.keeps) return 'keeping ' + keptText(design.keeps, 'our') + where + platform + fixes;
  return `our ${alreadyOwned && !design.isProposed && !isStillDue(bill) ? 'present' : 'planned'} hardware${platform}${fixes || (upgradeIn(bill) > 0 ? ' with the upgrade' : '')}`;
};

/** The name of a column on a paper that is signed, where the company speaks. */
export const ourName = ({ name, design, bill }: Column, result: Recommendation): string => {
  const { source, keeps, additions } = design;
  if (!result.recommended || design.rebuilt || replacesHosts(source) || result.columns[0].key === 'stay')
    return name;
  if (joinsHosts(source)) return 'Ours, clustered';
  if (regroupingsOf(source).length > 0) return 'Ours, all clustered';
  if (keeps?.closes) return 'Ours, in one site';
  if (keeps && isSmaller(source)) return keeps.hosts < keeps.of ? 'Fewer of ours' : 'Ours, in two sites';
  if (source.kind === 'fixed') return 'Ours, with fixes';
  if (!additions && !isStillDue(bill) && upgradeIn(bill) > 0) return 'Ours, upgraded';
  return bill.now > 0 || additions ? 'Ours, as planned' : 'Ours, unchanged';
};

export const worstMiss = ({ cells, missed }: Column): Judged =>
  missed.map((row) => cells[row]!).reduce((a, b) => ((b.downtimeMs ?? 0) > (a.downtimeMs ?? 0) ? b : a));

const onlyLosesWork = ({ cells, missed }: Column): boolean =>
  missed.length > 0 && missed.every((row) => cells[row]!.losesTooMuch && !cells[row]!.isTooLong);

/**
 * A design that only loses too much work, or changing nothing, or else the best of the cheaper columns:
 * the very cheapest would flatter the recommendation.
 * So would a miss that can be fixed for less than half the difference: the design with that fix is then the rival.
 */
export const rivalOf = (chosen: Column, { columns, all }: Recommendation): Column | null => {
  const isCheaper = ({ bill }: Column) => bill.total < chosen.bill.total;
  const cheaper = columns.filter(isCheaper);
  const rival =
    bestOf(all.filter((it) => isCheaper(it) && onlyLosesWork(it))) ??
    cheaper.find(({ key, bill }) => key === 'yours' && bill.now === upgradeIn(bill)) ??
    bestOf(cheaper);
  if (rival?.key !== 'yours') return rival;
  const row = rowOf(worstMiss(rival).kind);
  const mended = all.filter(({ design, missed }) => design.source.kind === 'fixed' && !missed.includes(row));
  const fixed = bestOf(mended.filter(isCheaper));
  const isMinor = fixed && fixed.bill.total - rival.bill.total < chosen.bill.total - fixed.bill.total;
  return isMinor ? fixed : rival;
};

/** The cheapest design that meets the same targets, and at least halves the downtime of a row. */
export const saferIn = (row: Row, { cells }: Column, { all }: Recommendation): Column | null =>
  bestOf(
    all.filter(
      (one) =>
        one.missed.length === 0 && 2 * (one.cells[row]!.downtimeMs ?? Infinity) <= cells[row]!.downtimeMs!,
    ),
  );

/** The cheaper designs that would win if one target were dropped, cheapest first. */
export const withOneTargetLess = (chosen: Column, { all, targets }: Recommendation): Column[] => {
  const cheaper = all
    .filter(({ bill }) => bill.total < chosen.bill.total)
    .toSorted((a, b) => a.bill.total - b.bill.total);
  const winners = new Set(
    TARGET_NAMES.map((name) =>
      cheaper.find(
        ({ design }) => missedIn(cellsOf(design.outcomes, { ...targets!, [name]: null })).length === 0,
      ),
    ),
  );
  return cheaper.filter((one) => winners.has(one));
};
