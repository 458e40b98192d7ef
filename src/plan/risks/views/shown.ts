/** Derives what Risks shows for a chosen tile or part: for one cluster, or for the whole datacenter against its targets. */
import type { Analysis } from '../model/analysis.ts';
import {
  riskCardOf,
  findingCard,
  NO_HOST_CARD,
  WAITING_CARD,
  type RiskCardData,
} from '../model/page/card.ts';
import type { Lead } from '../model/page/lead.ts';
import { firstRisk, riskPageOf } from '../model/page/page.ts';
import { riskSummaryOf, riskSummariesOf } from '../model/page/risk.ts';
import type { RiskRow } from '../model/page/rows.ts';
import { caseIndexOfTarget, targetCardOf } from '../model/page/target-card.ts';
import { targetTiles, type TargetPage } from '../model/page/target-page.ts';
import { sortedRisks, tileOf, type RiskTileData, type TileId } from '../model/page/tiles.ts';
import {
  riskMarksOf,
  marksOfRisk,
  partsOfCase,
  caseIndexOfPart,
  type RiskMarks,
  type PlanPart,
} from '../../components/risk-marks/marks.ts';

/** A tile, or a part of the picture. Neither is an index into the cases, so the selection survives a new analysis. */
export type RiskSelection = TileId | PlanPart | null;

type RiskPageInput = {
  analysis: Analysis;
  rows: readonly RiskRow[];
  row: RiskRow;
  choice: RiskSelection;
  isRunning: boolean;
};

/**
 * `row` is the cluster to draw. `room` is the number of tiles to reserve space for. `gainsTarget` means that the card's
 * fix serves a target.
 */
type Shown = Lead & {
  row: RiskRow;
  tiles: RiskTileData[];
  room: number;
  chosen: TileId | undefined;
  card: RiskCardData;
  marks: RiskMarks;
  gainsTarget: boolean;
};

const caseIndexOf = ({ analysis, choice }: RiskPageInput): number =>
  typeof choice === 'object' && choice ? caseIndexOfPart(analysis, choice) : -1;

export const shownOfCluster = (input: RiskPageInput): Shown => {
  const { analysis, rows, row, choice, isRunning } = input;
  const [page, place] = [riskPageOf(analysis, rows, row, isRunning), caseIndexOf(input)];
  const isFinding = choice === 'files' && page.tiles.some(({ id }) => id === 'files');
  const risk =
    place >= 0
      ? riskSummaryOf(analysis, row, [place], isRunning)
      : (page.risks.find(({ kind }) => kind === choice) ?? firstRisk(page));
  const blank = isRunning ? WAITING_CARD : NO_HOST_CARD;
  return {
    ...page,
    row,
    room: isRunning ? page.room : 0,
    chosen: isFinding ? 'files' : risk?.kind,
    card: isFinding ? findingCard(analysis, row) : risk ? riskCardOf(analysis, row, risk) : blank,
    marks: marksOfRisk(analysis, isFinding ? undefined : risk),
    gainsTarget: false,
  };
};

/** With `isAlone`, the clusters have no pages of their own, so this page also shows the failures without a target. */
export const ofTargets = (input: RiskPageInput, page: TargetPage, isAlone: boolean): Shown => {
  const { analysis, rows, choice, isRunning } = input;
  const { sentence, detail, isComplete } = page;
  const risks = sortedRisks(riskSummariesOf(analysis, input.row, isRunning));
  // Cost also simulates the switches, arrays and sites that an import only assumed, so those results get a note.
  const doubtOf = ({ id }: RiskTileData) =>
    analysis.imported &&
    risks.find(({ kind, state }) => kind === id && kind !== 'host' && state === 'unsure');
  const aims = page.aims.map(({ tile, ...aim }) => ({
    ...aim,
    tile: tile.state === 'met' && doubtOf(tile) ? { ...tile, note: `${tile.note}; setup assumed` } : tile,
  }));
  const others = isAlone ? risks : [];
  const tiles = targetTiles(
    aims,
    others.map((risk) => tileOf(analysis, input.row, risk, isRunning)),
  );
  const top = { sentence, detail, tiles, room: tiles.length > 0 ? 0 : 6 };
  const part = caseIndexOf(input);
  const rowWith = (place: number | null) =>
    [input.row, ...rows].find(({ places }) => places.includes(place!)) ?? input.row;
  const picked = aims.find((one) => one.tile.id === choice || caseIndexOfTarget(analysis, one) === part);
  if (!picked && (part >= 0 || tiles.some(({ id }) => id === choice)))
    return { ...shownOfCluster({ ...input, row: rowWith(part) }), ...top };
  const aim = picked ?? aims.find(({ tile }) => tile === tiles[0]);
  const place = aim ? caseIndexOfTarget(analysis, aim) : null;
  const host = aim?.outcome.shown?.failure.hosts.at(0) ?? '';
  const row = rows.find(({ hosts }) => hosts.has(host)) ?? rowWith(place);
  const doubt = aim && !aim.offer && doubtOf(aim.tile);
  const question = doubt ? riskCardOf(analysis, input.row, doubt).question : null;
  const card = aim ? { ...targetCardOf(analysis, row, aim, isComplete), question } : WAITING_CARD;
  const shown = aim?.outcome.downtimeMs !== null && aim?.outcome.shown;
  const marks = {
    ...riskMarksOf(analysis),
    ...(shown && { failing: partsOfCase(shown.failure), down: shown.cell.machines }),
  };
  return { ...top, row, chosen: aim?.tile.id, card, marks, gainsTarget: true };
};
