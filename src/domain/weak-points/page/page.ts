/** The top of Risks for one cluster, on screen and on paper. See docs/weak-points.md. */
import type { Analysis } from '../analysis.ts';
import { leadOf, type Lead } from './lead.ts';
import { fixOf, riskOf, risksOf, type Risk } from './risk.ts';
import type { Row } from './rows.ts';
import { tileOf, tilesOf, type Tile } from './tiles.ts';

/** `room`: how many tiles fit. */
type RisksPage = Lead & { risks: Risk[]; tiles: Tile[]; room: number };

/** `rows`: all that the datacenter has. They take the place of one tile, and so do the questions of an import. */
export const pageOf = (analysis: Analysis, rows: readonly Row[], row: Row, isRunning = false): RisksPage => {
  const risks = risksOf(analysis, row, isRunning);
  const isNamed = rows.length > 1 || analysis.imported !== undefined;
  const room = isNamed ? 5 : 6;
  return {
    ...leadOf({ analysis, row, risks, isNamed, isRunning }),
    risks,
    room,
    tiles: tilesOf(analysis, row, risks, { room, isRunning }),
  };
};

/** The first tile of a row, without the work for the others. */
export const hostTileOf = (analysis: Analysis, row: Row, isRunning: boolean): Tile | undefined => {
  const places = row.places.filter((place) => analysis.cases[place].kind === 'host');
  return places.length > 0
    ? tileOf(analysis, row, riskOf(analysis, row, places, isRunning), isRunning)
    : undefined;
};

/** What the page opens with: the loss of a host, unless that is fine and something else has a fix. */
export const firstRisk = ({ risks, tiles }: RisksPage): Risk | undefined => {
  const shown = tiles.flatMap(({ id }) => risks.find(({ kind }) => kind === id) ?? []);
  return (shown.at(0)?.state === 'fine' && shown.find(fixOf)) || shown.at(0);
};

/** The row that the page opens with. A move to Hyper-V and hosts outside of clusters are not what a visitor came for. */
export const firstRow = (analysis: Analysis, rows: readonly Row[], isRunning: boolean): Row =>
  rows.find(
    (row, i) =>
      row.cluster !== null &&
      row.cluster !== rows[i - 1]?.cluster &&
      hostTileOf(analysis, row, isRunning)?.state === 'weak',
  ) ?? rows[0];
