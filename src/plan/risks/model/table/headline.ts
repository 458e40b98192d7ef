/** The worst fact of a table, and its cause. */
import { listed, capitalizeFirst } from '../../../../simulation/domain/text/listed.ts';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import { factsOf, losesData, type TableFact, isUnknown } from './worst-fact.ts';
import { causeOf, lostText, noCopyCause, unknownCause, playIn } from './cause.ts';
import { cellsIn, playsIn, worstCellOf, hasAllColumns } from './columns.ts';
import { isMiss } from '../../../../simulation/domain/failures/judge.ts';
import { failuresWorstFirst } from './rows.ts';
import type { RiskTable } from './table.ts';
import type { Strike } from '../../../../simulation/domain/failures/strike.ts';
import { downtimeText, phraseOf, afterText, spokenName } from './text.ts';
import { limitText, roundedTimeText } from '../../../../simulation/domain/targets/time-text.ts';
import type { Cell, Column, Play } from '../../../../simulation/domain/failures/outcome.ts';
import { anyOf } from '../text.ts';
import { cellsOfPlay } from '../../../../simulation/domain/failures/column.ts';
import { OTHER_MACHINES } from '../../../../simulation/domain/failures/rows.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';

const lacksCopy = ({ verdict }: Cell): boolean => verdict === 'noCopy';

const servicesIn = (cells: readonly Cell[]): number =>
  cells.filter(({ service }) => service !== OTHER_MACHINES).length;

/** Such as `2 of 3 services`. Other machines are no service. */
const shareText = (some: readonly Cell[], all: readonly Cell[]): string =>
  `${servicesIn(some)} of ${formatQuantity(servicesIn(all), 'service')}${servicesIn(some) < some.length ? ' and other machines' : ''}`;

/** Such as `no service comes back`. */
const strandedText = (cells: readonly Cell[], lost = cells.filter(lacksCopy)): string => {
  if (servicesIn(lost) === servicesIn(cells) && lost.length > 1) return 'no service comes back';
  if (lost.length > 2) return `${shareText(lost, cells)} do not come back`;
  return `${listed(lost.map(({ service }) => service))} ${lost.length > 1 || lost[0].service === OTHER_MACHINES ? 'do' : 'does'} not come back`;
};

const strandedHeadline = ([first, second]: readonly Column[]): string => {
  const [phrase, fact] = [phraseOf(first), strandedText(first.cells)];
  if (!second) return `After ${phrase}, ${fact}.`;
  const [otherPhrase, otherFact] = [phraseOf(second), strandedText(second.cells)];
  const isAlike = first.cells.every((cell, i) => lacksCopy(cell) === lacksCopy(second.cells[i]));
  return isAlike
    ? `After ${phrase} or ${otherPhrase}, ${fact}.`
    : `After ${phrase} ${fact}, and after ${otherPhrase} ${otherFact}.`;
};

const missText = (cell: Cell): string => {
  const { service, strike, misses, downtimeMs, lostWorkMs, allowed } = cell;
  const after = `${afterText(strike)}, ${spokenName(service)}`;
  if (downtimeMs === null) return `${after} stays down.`;
  if (!misses.downtime && !misses.lostWork) return `${after} runs on overloaded processors.`;
  const [down, loss] = [
    `is down for ${downtimeText(cell, 'about ')}`,
    `loses ${roundedTimeText(lostWorkMs!)} of work`,
  ];
  if (misses.downtime && misses.lostWork) return `${after} ${down}, and ${loss}.`;
  return misses.downtime
    ? `${after} ${down}, against a target of ${limitText(allowed.downtimeMs!)}.`
    : `${after} ${loss}, against a target of ${limitText(allowed.lostWorkMs!)}.`;
};

/** `strike` is the case that the headline is about. */
export type Headline = { headline: string; cause: string; strike: Strike };

/** Such as `a fire or ransomware`. */
const phrasesOf = (plays: readonly Play[]): string =>
  anyOf([...new Set(plays.map(({ strike }) => phraseOf(strike)))], 'failures');

/** For data that is lost although every service comes back. */
const lostOutside = (after: string, play: Play): Headline => ({
  headline: `${after}, no copy of ${lostText(play)} is left.`,
  cause: 'That data is lost for good, even if every service comes back.',
  strike: play.strike,
});

const ofLostData = (table: RiskTable): Headline => {
  const stranding = failuresWorstFirst(table)
    .map((failure) => table.columns[failure]!)
    .filter((it) => it.cells.some(lacksCopy))
    .slice(0, 2);
  if (stranding.length > 0) {
    const strikes = stranding.map((it) => it.cells.find(lacksCopy)!.strike);
    return { headline: strandedHeadline(stranding), cause: noCopyCause(table, strikes), strike: strikes[0] };
  }
  const plays = playsIn(table).filter(losesData);
  const [worst] = plays.toSorted((a, b) => b.withoutCopy.length - a.withoutCopy.length);
  return lostOutside(`After ${phrasesOf(plays.filter((it) => lostText(it) === lostText(worst)))}`, worst);
};

const ofUnknown = (table: RiskTable): Headline => {
  const all = playsIn(table).filter(isUnknown);
  const plays = all.some(({ unknown }) => unknown) ? all.filter(({ unknown }) => unknown) : all;
  const [{ unknown, doubt, strike }] = plays;
  return {
    headline: `The way back after ${phrasesOf(plays)} is unknown.`,
    cause: unknown ? unknownCause(table, unknown) : doubt!.text,
    strike,
  };
};

const ofMiss = (table: RiskTable, cells: readonly Cell[]): Headline => {
  const miss = worstCellOf(table, cells);
  return { headline: missText(miss), cause: causeOf(table, miss), strike: miss.strike };
};

const mostLostIn = (cells: readonly Cell[]): SimMs =>
  Math.max(0, ...cells.map(({ lostWorkMs }) => lostWorkMs ?? 0));

const longestOf = (cells: readonly Cell[]): Cell =>
  cells.toSorted((a, b) => b.downtimeMs! - a.downtimeMs!)[0];

const ofSuccess = (table: RiskTable): Headline => {
  const cells = cellsIn(table);
  const [longest, lostMs] = [longestOf(cells), mostLostIn(cells)];
  return {
    headline: table.services.every(({ hasTargets }) => hasTargets)
      ? 'Every service meets its targets in all six failures.'
      : `Every service comes back from all six failures, within ${downtimeText(longest, 'about ')}.`,
    cause: sentences(
      `${capitalizeFirst(phraseOf(longest.strike))} takes longest.`,
      causeOf(table, longest),
      lostMs > 0 && `Up to ${roundedTimeText(lostMs)} of work can be lost.`,
    ),
    strike: longest.strike,
  };
};

const HEADLINES: Record<TableFact, (table: RiskTable) => Headline> = {
  lost: ofLostData,
  down: (table) =>
    ofMiss(
      table,
      playsIn(table).flatMap((play) =>
        cellsOfPlay(table.services, play).filter((it) => it.downtimeMs === null && !it.unknown),
      ),
    ),
  missed: (table) => ofMiss(table, cellsIn(table).filter(isMiss)),
  unknown: ofUnknown,
};

/** Returns null until every failure is played, and without services. */
export const headlineOf = (table: RiskTable): Headline | null => {
  if (cellsIn(table).length === 0 || !hasAllColumns(table)) return null;
  const worst = factsOf(table).at(0);
  return (worst ? HEADLINES[worst] : ofSuccess)(table);
};

export const isStranded = ({ unknown, downtimeMs, verdict }: Cell): boolean =>
  !unknown && (downtimeMs === null || verdict === 'noCopy');

/** Says how one case ends. `timeOf` writes its longest downtime. */
export const playHeadlineOf = (table: RiskTable, strike: Strike, timeOf = downtimeText): Headline => {
  const play = playIn(table, strike);
  const cells = cellsOfPlay(table.services, play);
  const stranded = cells.filter(isStranded);
  // Each host runs other services, so the table can have a longer time than this host's runbook.
  const after =
    strike.failure === 'host' && !strike.part ? `After ${strike.subject} fails` : afterText(strike);
  const cause = causeOf(table, worstCellOf(table, stranded.length > 0 ? stranded : cells));
  const saying = (text: string, why = cause) => ({ headline: `${after}, ${text}.`, cause: why, strike });
  if (stranded.length > 0) return saying(strandedText(cells, stranded));
  if (losesData(play)) return lostOutside(after, play);
  if (isUnknown(play)) {
    const isWorseCase = play.unknown === 'backups' || Object.values(play.fates).includes('unknown');
    const why = play.unknown ? unknownCause(table, play.unknown) : play.doubt!.text;
    return saying('the way back is unknown', sentences(why, isWorseCase && 'The steps show the worse case.'));
  }
  const [slowest, missed] = [longestOf(cells), cells.filter(isMiss)];
  if (slowest.downtimeMs === 0 && missed.length === 0) return saying('every service keeps running', '');
  const time = timeOf(slowest, 'about ');
  if (missed.length === 0) return saying(`every service is back within ${time}`);
  const who =
    missed.length === 1 ? `${spokenName(missed[0].service)} misses` : `${shareText(missed, cells)} miss`;
  const loss =
    mostLostIn(cells) > 0 ? `, and up to ${roundedTimeText(mostLostIn(cells))} of work is lost` : '';
  return saying(`${who} a target`, sentences(`All are back within ${time}${loss}.`, cause));
};
