/** The worst of some cases of one kind, and how reliable that result is. A tile and a card each show one summary. */
import {
  isSingle,
  caseLossOf,
  type Analysis,
  type CaseKind,
  type CaseCell,
  type CaseVerdict,
  type Risk,
} from '../analysis.ts';
import { isOverloaded } from '../margin.ts';
import { appliesToCluster, caseOriginOf } from '../origins.ts';
import type { RiskRow } from './rows.ts';

export type RiskSummary = {
  kind: CaseKind;
  /**
   * `waiting`: the cases are being played. `unsure`: they were not played, or the files of an import leave the result
   * open. `noted`: the failure is not survived, but is not a separate risk.
   */
  state: 'waiting' | 'fine' | 'weak' | 'unsure' | 'noted';
  /** The index of the worst case; null if none has been played. */
  place: number | null;
  cell: CaseCell | null;
  /** The risk of that case, and how many other risks of this kind there are. */
  point: Risk | null;
  others: number;
  played: number;
  all: number;
  /** The state comes from the verdict on the imported files, not from the played case. */
  isFromFiles: boolean;
};

const SEVERITY: Record<CaseVerdict, number> = {
  unknown: 0,
  unaffected: 1,
  recovers: 2,
  losesDisks: 3,
  unprotected: 4,
  down: 5,
};

/** Returns the index of the worst case. Among equals, it prefers the case on which a risk's fix was measured. */
const worstOf = (
  { cells }: Analysis,
  caseIndexes: readonly number[],
  points: readonly Risk[],
): number | null => {
  const measured = new Set(points.map(({ worst }) => worst));
  const ranked = caseIndexes.map((place) => ({
    place,
    verdict: cells[place]!.verdict,
    ...caseLossOf(cells[place]!),
  }));
  ranked.sort(
    (a, b) =>
      SEVERITY[b.verdict] - SEVERITY[a.verdict] ||
      b.down - a.down ||
      Number(b.failover !== undefined) - Number(a.failover !== undefined) ||
      Number(measured.has(b.place)) - Number(measured.has(a.place)) ||
      b.longestMs - a.longestMs,
  );
  return ranked.at(0)?.place ?? null;
};

/** Whether the result of a case, other than the loss of one host, holds for the real cluster. */
const holdsForImport = (
  analysis: Analysis,
  { verdict, platform }: RiskRow,
  place: number,
  isDown: boolean,
): boolean => {
  const [one, cell] = [analysis.cases[place], analysis.cells[place]!];
  const origin = caseOriginOf(analysis, one, cell.reasons);
  if (origin === 'assumed') return false;
  if (!isSingle(one))
    return platform === 'hyper-v' && (isDown ? verdict?.survives !== null : verdict?.survives === true);
  return (
    isDown ||
    (verdict?.survives !== null &&
      cell.remark === null &&
      (origin === 'answers' || cell.caveats.length === 0))
  );
};

/** Whether the files list exactly two hosts, so that the loss of two leaves none, on any platform. */
const hasTwoHosts = ({ imported }: Analysis, { hosts, cluster }: RiskRow): boolean =>
  hosts.size === 2 &&
  !imported!.assumptions.some(
    (it) =>
      (it.topic === 'hosts' || it.topic === 'unlisted-hosts') &&
      !it.answered &&
      appliesToCluster(it, cluster),
  );

const failsWithOne = ({ verdict }: RiskRow): boolean => verdict?.survives === false && !verdict.isOnlyShort;

type Judged = Pick<RiskSummary, 'state' | 'isFromFiles'>;

/**
 * Judges the loss of an imported host by the verdict on the files. Sets `isFromFiles` where the played case cannot
 * illustrate that verdict.
 */
const ofImportedHosts = ({ verdict, platform, margin }: RiskRow, cell: CaseCell): Judged => {
  const { survives, isOnlyShort } = verdict!;
  const isDown = caseLossOf(cell).down > 0;
  if (survives === null) return { state: 'unsure', isFromFiles: true };
  if (!survives) {
    const isShown = cell.verdict === 'down' || (isDown && verdict!.cluster === null);
    return { state: 'weak', isFromFiles: !isShown || isOnlyShort === true || platform === 'vmware' };
  }
  if (margin && isOverloaded(margin)) return { state: 'weak', isFromFiles: true };
  return { state: isDown && platform !== 'vmware' ? 'weak' : 'fine', isFromFiles: platform === 'vmware' };
};

/** Summarizes the cases at `caseIndexes`, which are of one kind. `isRunning`: the rest of them will still be played. */
export const riskSummaryOf = (
  analysis: Analysis,
  row: RiskRow,
  caseIndexes: readonly number[],
  isRunning: boolean,
): RiskSummary => {
  const { cases, cells, weakPoints, imported } = analysis;
  const { kind } = cases[caseIndexes[0]];
  const played = caseIndexes.filter((place) => cells[place] && cells[place].verdict !== 'unknown');
  const own = new Set(caseIndexes);
  const points = weakPoints.filter((it) => it.kind === kind && it.cases.some((place) => own.has(place)));
  const place = worstOf(analysis, played, points);
  const cell = place === null ? null : cells[place];
  const ofWorst = points.filter((it) => it.cases.includes(place!));
  const point = ofWorst.find(({ isUnprotected }) => !isUnprotected) ?? ofWorst.at(0) ?? null;
  const judge = (): Judged => {
    const isDown = cell !== null && (caseLossOf(cell).down > 0 || cell.verdict === 'losesDisks');
    const as = (state: RiskSummary['state']) => ({ state, isFromFiles: false });
    if (isRunning && caseIndexes.some((it) => cells[it] === null)) return as('waiting');
    if (cell === null || (played.length < caseIndexes.length && !isDown)) return as('unsure');
    if (kind === 'host' && row.verdict) {
      const judged = ofImportedHosts(row, cell);
      // The verdict on the files covers all hosts together, so it cannot decide for only some of them.
      const isPart = caseIndexes.length < row.places.filter((it) => cases[it].kind === 'host').length;
      return isPart && judged.isFromFiles ? as('unsure') : judged;
    }
    if (imported && !isSingle({ kind }) && isDown && hasTwoHosts(analysis, row)) return as('noted');
    const deciding = isDown ? [place!] : played;
    if (imported && !deciding.every((it) => holdsForImport(analysis, row, it, isDown)))
      return !isSingle({ kind }) && failsWithOne(row) ? { state: 'noted', isFromFiles: true } : as('unsure');
    return as(isDown ? 'weak' : 'fine');
  };
  const others = points.length - (point ? 1 : 0);
  return { kind, ...judge(), place, cell, point, others, played: played.length, all: caseIndexes.length };
};

/** Returns one summary for each kind of failure that the cluster has. */
export const riskSummariesOf = (analysis: Analysis, row: RiskRow, isRunning: boolean): RiskSummary[] =>
  Array.from(Map.groupBy(row.places, (place) => analysis.cases[place].kind).values(), (caseIndexes) =>
    riskSummaryOf(analysis, row, caseIndexes, isRunning),
  );

/** Returns the fix of a confirmed risk. A risk that depends on an assumption has a question instead. */
export const fixOf = ({ state, point, isFromFiles }: RiskSummary) =>
  (state === 'weak' && !isFromFiles && point?.remedy?.found) || null;

/** Whether the page counts a summary as a risk ("weak point"). */
export const countsAsRisk = ({ state, point, isFromFiles }: RiskSummary): boolean =>
  state === 'weak' && point !== null && !isFromFiles;
