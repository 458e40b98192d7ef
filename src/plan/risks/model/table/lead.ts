/** The headline of the page Risks, the line below it, and the case with which it opens. */
import type { Cell, Play } from '../../../../simulation/domain/failures/outcome.ts';
import type { RiskTable } from './table.ts';
import { FAILURE_KINDS, type Strike } from '../../../../simulation/domain/failures/strike.ts';
import { spelled } from '../wording.ts';
import { columnsIn, worstCellOf, runbookStrikeOf } from './columns.ts';
import { isMiss } from '../../../../simulation/domain/failures/judge.ts';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { capitalizeFirst } from '../../../../simulation/domain/text/listed.ts';
import { playHeadlineOf, headlineOf } from './headline.ts';
import { downtimeText, phraseOf } from './text.ts';
import { factsOf } from './worst-fact.ts';
import { cellsOfPlay } from '../../../../simulation/domain/failures/column.ts';

/** Such as `five of the six failures`. */
export const shareText = (count: number): string =>
  count === FAILURE_KINDS.length ? 'all six failures' : `${spelled(count)} of the six failures`;

const countText = (table: RiskTable): string => {
  const countOf = (isCounted: (cell: Cell) => boolean) =>
    columnsIn(table).filter(({ cells }) => cells.some(isCounted)).length;
  const [missed, unknown] = [countOf(isMiss), countOf(({ verdict }) => verdict === 'unknown')];
  const [one, several] = table.services.some(({ hasTargets }) => hasTargets)
    ? ['misses a target', 'miss a target']
    : ['leaves no copy', 'leave no copy'];
  return sentences(
    missed > 0 && `${capitalizeFirst(shareText(missed))} ${missed === 1 ? one : several}.`,
    unknown > 0 && `Cannot tell for ${missed > 0 ? spelled(unknown) : shareText(unknown)}.`,
  );
};

const backText = (plays: readonly Play[], table: RiskTable): string => {
  const [longest] = plays
    .flatMap((play) => cellsOfPlay(table.services, play))
    .sort((a, b) => b.downtimeMs! - a.downtimeMs!);
  return longest.downtimeMs === 0 ? 'keeps running' : `is back within ${downtimeText(longest, 'about ')}`;
};

/** Tells a host from a part that is worse, so that the work of the cluster shows. */
const ofHosts = (table: RiskTable, worst: Cell): string => {
  const { plays, cells } = table.columns.host!;
  if (cells.some(({ unknown }) => unknown)) return playHeadlineOf(table, worst.strike).headline;
  if (!worst.strike.part) return `After a host or a switch fails, every service ${backText(plays, table)}.`;
  const hosts = plays.filter(({ strike }) => !strike.part);
  return `After a host failure, every service ${backText(hosts, table)}. ${capitalizeFirst(phraseOf(worst.strike))} takes ${downtimeText(worst, 'about ')}.`;
};

export type Lead = { sentence: string; detail: string; strike: Strike | null };

/** The worst miss leads. Without one, that is a failed host or switch, and for an import without targets its verdict. */
export const leadOf = (table: RiskTable): Lead => {
  const { imported, services, columns } = table;
  const hosts = columns.host?.cells ?? [];
  const worst = hosts.length > 0 ? worstCellOf(table, hosts) : null;
  const [said, strike] = [headlineOf(table), worst?.strike ?? null];
  const hasTargets = services.some((it) => it.hasTargets);
  if (imported && !hasTargets) {
    const [sentence, ...more] = imported.verdict;
    return { sentence, detail: sentences(...more), strike: runbookStrikeOf(table, 'host') };
  }
  if (!said) return { sentence: 'Playing six failures…', detail: '', strike };
  const [fact, detail] = [factsOf(table).at(0), countText(table)];
  if (fact && fact !== 'unknown') return { sentence: said.headline, detail, strike: said.strike };
  return { sentence: !fact && hasTargets ? said.headline : ofHosts(table, worst!), detail, strike };
};
