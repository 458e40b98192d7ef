/** What the card of Risks says about one case: its cause, and the smallest fix or what is missing. */
import type { Cell, Play } from '../../../../simulation/domain/failures/outcome.ts';
import {
  type Strike,
  isSameStrike,
  strikeTitle,
  isEveryday,
} from '../../../../simulation/domain/failures/strike.ts';
import { SHOWN_ROWS, worstRows } from './rows.ts';
import type { CellChange, Purchase, RiskTable } from './table.ts';
import type { OpenQuestion } from '../in-risks.ts';
import { type EmptyState, lackingFor } from './empty.ts';
import { playOf } from './copies.ts';
import { cellOf, isMiss } from '../../../../simulation/domain/failures/judge.ts';
import { helps } from './ranking.ts';
import { isSetting, purchasePriceText, drawbacksOf, changesAfter } from './purchase-text.ts';
import { capitalizeFirst } from '../../../../simulation/domain/text/listed.ts';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { resultText } from './text.ts';
import { playIn, causeOf } from './cause.ts';
import { worstCellOf } from './columns.ts';
import { cellsOfPlay } from '../../../../simulation/domain/failures/column.ts';
import { rangeText } from './attack.ts';
import { same } from '../../../../lib/same.ts';

/** `remark`: what it makes worse, or leaves as bad as before. */
export type CardFix = CellChange & { purchase: Purchase; heading: string; price: string; remark: string };

export type RiskCard = {
  title: string;
  cause: string;
  /** The service that fares worst. */
  cell: Cell;
  canWatch: boolean;
  fix: CardFix | null;
  /** For a miss that no tested change helps. */
  advice: string | null;
  question: OpenQuestion | null;
  needsFiles: boolean;
  lacking: EmptyState | null;
};

const fixIn = (table: RiskTable, cell: Cell): CardFix | null => {
  const { failure, strike, service } = cell;
  const purchase = table.purchases.find(({ gains }) => gains[failure]);
  if (!purchase) return null;
  const [column, row] = [
    purchase.columns[failure]!,
    table.services.findIndex(({ name }) => name === service),
  ];
  const play = playOf(column, strike);
  const own = {
    before: cell,
    after: play ? cellOf(table.services[row], strike, play.services[row]) : column.cells[row],
  };
  const gain = purchase.gains[failure]!;
  const change = helps(own) ? own : isSameStrike(gain.before.strike, strike) && gain;
  if (!change) return null;
  const next = column.cells.find((it) => it.service === change.after.service)!;
  const isOtherWorse =
    !isSameStrike(next.strike, change.after.strike) && (isMiss(next) || next.waitsFor === 'hardware');
  return {
    ...change,
    purchase,
    heading:
      purchase.fix?.heading ??
      (isSetting(purchase) ? capitalizeFirst(purchase.title) : `Add ${purchase.title}`),
    price: purchasePriceText(purchase, table.currency),
    remark: sentences(
      ...drawbacksOf(changesAfter(change, purchase)),
      isOtherWorse &&
        resultText(next) !== resultText(change.after) &&
        `Still worse: ${strikeTitle(next.strike)}, ${resultText(next)}.`,
    ),
  };
};

const adviceFor = ({ reasons }: Play, { waitsFor, misses }: Cell): string => {
  if (reasons.some(({ kind }) => kind === 'notClustered')) return 'These machines need a cluster.';
  return waitsFor === 'containment' && misses.downtime
    ? 'No purchase shortens the containment. Rehearse it, or allow more time.'
    : 'No tested change helps. Another design might.';
};

/** Of the services that fare alike, the card names one that the table shows. */
const toldCellOf = (table: RiskTable, play: Play): Cell => {
  const cells = cellsOfPlay(table.services, play);
  const worst = worstCellOf(table, cells);
  const alike = worstRows(table, SHOWN_ROWS)
    .shown.map((row) => cells[row])
    .filter(({ verdict, waitsFor }) => verdict === worst.verdict && waitsFor === worst.waitsFor);
  return alike.length > 0 ? worstCellOf(table, alike) : worst;
};

export const cardOf = (table: RiskTable, strike: Strike): RiskCard => {
  const play = playIn(table, strike);
  const cell = toldCellOf(table, play);
  const { imported, services, isComplete } = table;
  const { doubt, unknown, isFromFiles } = play;
  const isEmpty = strike.subject === null && isEveryday(strike.failure);
  const hasVerdict = strike.failure === 'host' && !isFromFiles && services.some((it) => it.hasTargets);
  const range = rangeText([cell]);
  const fix = fixIn(table, cell);
  const isOfWorst = isSameStrike(worstCellOf(table, table.columns[strike.failure]!.cells).strike, strike);
  return {
    title: strikeTitle(strike),
    cause: sentences(
      hasVerdict && (imported?.verdict[0] ?? false),
      isEmpty ? 'No machine uses shared storage.' : causeOf(table, cell),
      range !== null && `Real recoveries take ${range}; some take months.`,
    ),
    cell,
    canWatch: !isEmpty && !isFromFiles,
    fix,
    advice: isComplete && !fix && !unknown && isMiss(cell) && isOfWorst ? adviceFor(play, cell) : null,
    question: imported?.questions.find(({ assumption }) => same(assumption, doubt?.assumption)) ?? null,
    needsFiles: doubt?.needsFiles ?? false,
    lacking: unknown && lackingFor(table, unknown),
  };
};
