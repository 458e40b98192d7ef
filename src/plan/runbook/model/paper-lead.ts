/** The opening of the continuity plan. */
import type { Play } from '../../../simulation/domain/failures/outcome.ts';
import type { RiskTable } from '../../risks/model/table/table.ts';
import { shareText } from '../../risks/model/table/lead.ts';
import { columnsIn, cellsIn, playsIn } from '../../risks/model/table/columns.ts';
import { factsOf, losesData, isUnknown, leavesDown } from '../../risks/model/table/worst-fact.ts';
import { downtimeText } from '../../risks/model/table/text.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { gainOf, firstGainOf, purchasePriceText, isSetting } from '../../risks/model/table/purchase-text.ts';
import { headlineOf } from '../../risks/model/table/headline.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';

const shareOf = (table: RiskTable, isCounted: (play: Play) => boolean): string =>
  shareText(columnsIn(table).filter(({ plays }) => plays.some(isCounted)).length);

/** For a company without targets. */
const factText = (table: RiskTable): string => {
  const fact = factsOf(table).at(0);
  if (fact === 'lost') return `we lose data for good in ${shareOf(table, losesData)}`;
  if (fact === 'unknown') return `our way back from ${shareOf(table, isUnknown)} is unknown`;
  if (fact) return `we do not recover from ${shareOf(table, leavesDown)}`;
  const [longest] = cellsIn(table).toSorted((a, b) => b.downtimeMs! - a.downtimeMs!);
  return `our services are back from all six failures within ${downtimeText(longest, 'about ')}`;
};

const metText = (table: RiskTable): string => {
  const judged = cellsIn(table).filter(({ allowed }) => (allowed.downtimeMs ?? allowed.lostWorkMs) !== null);
  const met = judged.filter(({ verdict }) => verdict === 'met').length;
  const unknown = judged.filter(({ verdict }) => verdict === 'unknown').length;
  if (judged.length === 0) return factText(table);
  const count = met === judged.length ? `all ${met}` : `${met} of ${judged.length}`;
  return `we meet ${count} targets${unknown > 0 ? `, and cannot tell for ${unknown}` : ''}`;
};

const withoutCopyText = (table: RiskTable): string | false => {
  const services = cellsIn(table).flatMap(({ verdict, service }) => (verdict === 'noCopy' ? service : []));
  const names = [
    ...new Set(services.length > 0 ? services : playsIn(table).flatMap(({ withoutCopy }) => withoutCopy)),
  ];
  if (names.length === 0) return false;
  const isAll = services.length > 0 && names.length === table.services.length && names.length > 1;
  return `${isAll ? 'Every service' : listed(names)} can be left without a copy.`;
};

const fixText = (table: RiskTable): string | null => {
  const first = table.purchases.at(0);
  if (!first) return null;
  const { effect, gain } = gainOf(firstGainOf(first));
  const price = first.lines.length === 0 ? 'free' : purchasePriceText(first, table.currency);
  return `The first ${isSetting(first) ? 'change' : 'purchase'} would be ${first.title} (${price}). ${effect} ${gain}.`;
};

/** All failures must have been played. */
export const paperLeadOf = (table: RiskTable): { headline: string; lead: string; fix: string | null } => {
  const said = headlineOf(table)!;
  return {
    headline: sentences(`In simulation, ${metText(table)}.`, withoutCopyText(table)),
    lead: `${said.headline} ${said.cause}`,
    fix: fixText(table),
  };
};
