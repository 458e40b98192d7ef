/** The designs that the reader of a recommendation would ask about. */
import type { JudgedOutcome } from './judge.ts';
import { retainedHostsText } from './names.ts';
import { rebuiltText } from './rebuilt.ts';
import { bestOf, type DesignColumn, type Recommendation } from './recommend.ts';
import { isStillDue } from './still-due.ts';
import { isSmaller, replacesHosts, regroupingsOf } from './table.ts';

import type { TargetRow } from '../../../simulation/domain/targets/targets.ts';
import { upgradeIn } from './upgrade.ts';

/** Describes a design for the decision paper. Several designs can be "yours, with fixes", so the phrase names the fixes. */
export const designPhraseOf = (
  { design, key, bill }: DesignColumn,
  { alreadyOwned, yours }: Recommendation,
): string => {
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
  const fixes = design.source.kind === 'fixed' && design.purchase ? ` with ${design.purchase}` : '';
  const where = design.shape.sites === 2 && yours.design.shape.sites === 2 ? ' in both sites' : '';
  if (regroupingsOf(design.source).length > 0 && !design.keeps)
    return `clustering our hardware${platform}${fixes}`;
  if (design.keeps && key === 'sameHosts')
    return `moving to Hyper-V on ${retainedHostsText(design.keeps, 'our')}${fixes}`;
  if (design.keeps) return 'keeping ' + retainedHostsText(design.keeps, 'our') + where + platform + fixes;
  return `our ${alreadyOwned && !design.isProposed && !isStillDue(bill) ? 'present' : 'planned'} hardware${platform}${fixes || (upgradeIn(bill) > 0 ? ' with the upgrade' : '')}`;
};

/** The name of a column on the signed paper, which speaks for the company ("ours"). */
export const ourName = ({ name, design, bill }: DesignColumn, result: Recommendation): string => {
  const { source, keeps, additions } = design;
  if (!result.recommended || design.rebuilt || replacesHosts(source) || result.columns[0].key === 'stay')
    return name;
  if (regroupingsOf(source).length > 0) return 'Ours, clustered';
  if (keeps?.closes) return 'Ours, in one site';
  if (keeps && isSmaller(source)) return keeps.hosts < keeps.of ? 'Fewer of ours' : 'Ours, in two sites';
  if (source.kind === 'fixed') return 'Ours, with fixes';
  if (!additions && !isStillDue(bill) && upgradeIn(bill) > 0) return 'Ours, upgraded';
  return bill.now > 0 || additions ? 'Ours, as planned' : 'Ours, unchanged';
};

export const worstMissedCell = ({ cells, missed }: DesignColumn): JudgedOutcome =>
  missed.map((row) => cells[row]!).reduce((a, b) => ((b.downtimeMs ?? 0) > (a.downtimeMs ?? 0) ? b : a));

/**
 * Returns the cheaper design that comes nearest to the targets: the fewest misses, then the lowest price. The very
 * cheapest would flatter the recommendation.
 */
export const rivalOf = (chosen: DesignColumn, { all, excluded }: Recommendation): DesignColumn | null => {
  const missesOf = ({ missed, breaks }: DesignColumn) => missed.length + breaks.length;
  const isToday = ({ design }: DesignColumn) => design.source.kind === 'open';
  return (
    [...all, ...excluded]
      .filter(({ bill }) => bill.total < chosen.bill.total)
      .sort((a, b) => missesOf(a) - missesOf(b) || +isToday(b) - +isToday(a) || a.bill.total - b.bill.total)
      .at(0) ?? null
  );
};

/** The cheapest design that meets the same targets, and at least halves the downtime of a row. */
export const saferIn = (
  row: TargetRow,
  { cells }: DesignColumn,
  { all }: Recommendation,
): DesignColumn | null =>
  bestOf(
    all.filter(
      (one) =>
        one.missed.length === 0 &&
        Number.isFinite(one.cells[row]!.downtimeMs) &&
        2 * one.cells[row]!.downtimeMs! <= cells[row]!.downtimeMs!,
    ),
  );
