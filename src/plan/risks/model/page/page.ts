/** The top of the Risks page for one cluster, on screen and in print. See docs/risks.md. */
import { formatQuantity } from '../../../../lib/format/format.ts';
import { staysDown, type Analysis } from '../analysis.ts';
import { pageLeadOf, type Lead } from './lead.ts';
import { fixOf, countsAsRisk, riskSummaryOf, riskSummariesOf, type RiskSummary } from './risk.ts';
import type { RiskRow } from './rows.ts';
import { tileOf, riskTilesOf, type RiskTileData } from './tiles.ts';

/** `room`: how many tiles fit. */
type RisksPage = Lead & { risks: RiskSummary[]; tiles: RiskTileData[]; room: number };

/**
 * Returns the headline, risks and tiles of `row`. One tile fewer fits if the page also lists several `rows` or an
 * import's questions.
 */
export const riskPageOf = (
  analysis: Analysis,
  rows: readonly RiskRow[],
  row: RiskRow,
  isRunning = false,
): RisksPage => {
  const risks = riskSummariesOf(analysis, row, isRunning);
  const isNamed = rows.length > 1 || analysis.imported !== undefined;
  const room = isNamed ? 5 : 6;
  return {
    ...pageLeadOf({ analysis, row, risks, isNamed, isRunning }),
    risks,
    room,
    tiles: riskTilesOf(analysis, row, risks, { room, isRunning }),
  };
};

/** Returns the first tile of a row, without calculating the others. */
const hostTileOf = (analysis: Analysis, row: RiskRow, isRunning: boolean): RiskTileData | undefined => {
  const places = row.places.filter((place) => analysis.cases[place].kind === 'host');
  return places.length > 0
    ? tileOf(analysis, row, riskSummaryOf(analysis, row, places, isRunning), isRunning)
    : undefined;
};

/** Returns the risk that the page opens with: the loss of a host, unless that is survived and another risk has a fix. */
export const firstRisk = ({ risks, tiles }: RisksPage): RiskSummary | undefined => {
  const shown = tiles.flatMap(({ id }) => risks.find(({ kind }) => kind === id) ?? []);
  return (shown.at(0)?.state === 'fine' && shown.find(fixOf)) || shown.at(0);
};

/** The label of a cluster in the list of clusters. `isOfHost`: the figure is that of the loss of one host. */
export type RowLabel = Pick<RiskTileData, 'state' | 'figure'> & { isOfHost: boolean };

/**
 * Returns a row's label: the result of losing a host. If that is survived, the label counts any other risks, so that
 * they are not hidden. An import always shows the host result.
 */
export const rowLabelOf = (analysis: Analysis, row: RiskRow, isRunning: boolean): RowLabel | undefined => {
  const host = hostTileOf(analysis, row, isRunning);
  if (!host) return isRunning ? undefined : { state: 'weak', figure: 'Not running', isOfHost: false };
  const isCounted = host.state === 'fine' && analysis.isComplete && !analysis.imported;
  const risks = isCounted ? riskSummariesOf(analysis, row, false) : [];
  const { length } = risks.filter((it) => countsAsRisk(it) || it.cell?.verdict === 'losesDisks');
  return length > 0
    ? { state: 'weak', figure: formatQuantity(length, 'weak point'), isOfHost: false }
    : { state: host.state, figure: host.figure, isOfHost: !row.isEmpty };
};

/** Returns the largest number of the row's own machines that one failure leaves down. */
const maxDownIn = (analysis: Analysis, row: RiskRow): number =>
  Math.max(
    0,
    ...riskSummariesOf(analysis, row, false)
      .filter(countsAsRisk)
      .map(({ cell }) => cell!.machines.filter((it) => staysDown(it) && row.machines.has(it.name)).length),
  );

/**
 * Returns the row that the page opens with: the first cluster in use that does not survive the loss of a host, or else
 * the one that can lose the most machines. Rows for a move to Hyper-V and for stand-alone hosts come last, since they
 * interest visitors less.
 */
export const firstRow = (analysis: Analysis, rows: readonly RiskRow[], isRunning: boolean): RiskRow => {
  const inUse = rows.filter(({ isEmpty }) => !isEmpty);
  const clusters = inUse.filter(({ cluster }, i) => cluster !== null && cluster !== inUse[i - 1]?.cluster);
  // Ranking is skipped for an import, whose other failures depend on assumptions, and during the analysis, when the row
  // would change often.
  const isRanked = clusters.length > 1 && !isRunning && !analysis.imported;
  const losses = clusters.map((row) => (isRanked ? maxDownIn(analysis, row) : 0));
  return (
    clusters.find((row) => hostTileOf(analysis, row, isRunning)?.state === 'weak') ??
    clusters.at(losses.indexOf(Math.max(...losses))) ??
    inUse.at(0) ??
    rows.find(({ machines }) => machines.size > 0) ??
    rows[0]
  );
};
