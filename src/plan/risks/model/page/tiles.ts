/**
 * The tiles of the Risks page as plain data. The loss of one host comes first, then risks that a repair removes, then
 * those that leave the most machines down.
 */
import { formatCount, formatQuantity } from '../../../../lib/format/format.ts';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import { isSingle, caseLossOf, type Analysis, type CaseKind } from '../analysis.ts';
import { decidingIn } from '../origins.ts';
import { cellLabel, caseDowntimeText, KIND_LABELS, VERDICT_LABELS, verdictLabel } from '../text.ts';
import { otherWeaknesses } from '../risk-text.ts';
import { fixLabels } from './fix-text.ts';
import { fixOf, type RiskSummary } from './risk.ts';
import type { RiskRow } from './rows.ts';
import { capitalizeFirst, spelled } from './wording.ts';

/** `files`: faults that the files of an import show, but no played case does. `more`: the risks whose tiles do not fit. */
export type TileId = CaseKind | 'patching' | 'files' | 'more';

/** `place`: the index of the case that the figure or the note describes. */
export type RiskTileData = {
  id: TileId;
  state: RiskSummary['state'] | 'met';
  title: string;
  figure: string;
  note: string;
  place: number | null;
};

export const TITLES: Record<CaseKind, string> = {
  host: 'One host fails',
  switch: 'A switch fails',
  adapter: 'An adapter fails',
  path: 'A storage path fails',
  controller: 'A controller fails',
  drive: 'A drive fails',
  witness: 'The witness fails',
  directory: 'A domain controller fails',
  siteLink: 'The site link fails',
  array: 'The array fails',
  site: 'The site is destroyed',
  pair: 'Two hosts fail',
  maintenance: 'Host fails while patching',
};
const OF_SEVERAL: Partial<Record<CaseKind, string>> = {
  array: 'An array fails',
  site: 'A site is destroyed',
  siteLink: 'A site link fails',
};

/**
 * Breaks ties between risks by the order of `TITLES`. Tiles that are no risk follow `OTHER_ORDER`, which begins with
 * the failures that users ask about most.
 */
const ORDER = Object.keys(TITLES);
const OTHER_ORDER = ['pair', 'maintenance', 'switch', 'site', 'array', ...ORDER];

/** Risks shows which machines these failures stop. How long each service is down is for Continuity to say. */
export const isOfContinuity = (kind: TileId): boolean => kind === 'array' || kind === 'site';

const QUESTIONS: Partial<Record<CaseKind, string>> = {
  switch: 'Are there two?',
  path: 'Are there two?',
  array: 'Is it mirrored?',
  site: 'Is there only one?',
};

const unsureNote = (
  analysis: Analysis,
  { verdict }: RiskRow,
  { kind, cell, place, played, all, isFromFiles }: RiskSummary,
): string => {
  if (played < all) return `${formatCount(played)} of ${formatCount(all)} played`;
  const asked =
    decidingIn(analysis, analysis.cases[place!]).some(({ answered }) => !answered) && QUESTIONS[kind];
  if (asked) return asked;
  const isDown = caseLossOf(cell!).down > 0;
  // If the files contradict the simulated survival of a host loss, the verdict omits it, and so do the tiles for host
  // losses.
  const isRefuted = verdict !== null && verdict.survives !== true && verdict.ifAssumed === '';
  if (isRefuted && (isFromFiles || (!isDown && !isSingle({ kind })))) return 'The files leave it open';
  return `Simulated: ${isDown ? cellLabel(cell!) : verdictLabel(cell!).toLowerCase()}`;
};

const weakNote = (
  { isComplete, broken }: Analysis,
  row: RiskRow,
  risk: RiskSummary,
  isRunning: boolean,
): string => {
  const [fix, { point, cell }] = [fixOf(risk), risk];
  if (cell!.verdict === 'losesDisks') return 'The copy is incomplete';
  if (fix) return `Fix: ${fixLabels(fix, row.hosts.size, broken).name}`;
  if (isOfContinuity(risk.kind)) return 'See Continuity';
  if (!point?.remedy && !isComplete) return isRunning ? 'Testing fixes…' : 'No fix was tested';
  if (cell!.failover) return 'Despite a manual failover';
  return cell!.verdict === 'unprotected' ? VERDICT_LABELS.unprotected : 'No tested fix';
};

const ofVerdict = ({ verdict, platform }: RiskRow, { state }: RiskSummary): [string, string] => {
  const note = platform === 'vmware' ? 'On VMware, by your files' : 'By your files';
  if (state === 'fine') return ['Survives', note];
  if (verdict!.survives) return ['Overloaded', 'Too few processors'];
  return [verdict!.isOnlyShort ? 'Short of memory' : 'Does not survive', note];
};

export const tileOf = (
  analysis: Analysis,
  row: RiskRow,
  risk: RiskSummary,
  isRunning: boolean,
): RiskTileData => {
  const { kind, state, cell, place, played, all } = risk;
  const words = (): [figure: string, note: string] => {
    if (state === 'waiting') return ['Playing…', `${formatCount(played)} of ${formatCount(all)} played`];
    if (state === 'unsure') return ['Cannot tell', unsureNote(analysis, row, risk)];
    if (state === 'noted')
      return risk.isFromFiles
        ? ['Not survived', 'Nor is the loss of one']
        : [cellLabel(cell!), 'No host is left'];
    if (row.isEmpty && cell!.verdict === 'unaffected') return ['No machines', 'None is available here'];
    if (risk.isFromFiles) return ofVerdict(row, risk);
    if (state === 'weak') return [cellLabel(cell!), weakNote(analysis, row, risk, isRunning)];
    if (cell!.verdict === 'unaffected')
      return [VERDICT_LABELS.unaffected, `${formatQuantity(all, 'case')} played`];
    const { longestMs, failover } = caseLossOf(cell!);
    // The time to decide on a failover is an assumption, so seconds would be meaningless.
    const minutes = caseDowntimeText(Math.ceil(longestMs / MINUTE) * MINUTE);
    if (failover)
      return [verdictLabel(cell!), `${minutes} down${failover.workLostMs > 0 ? ', loses work' : ''}`];
    const where = row.platform === 'both' ? ' on Hyper-V' : '';
    // A calculated case may take longer than those that were played.
    const { length } = row.places.filter(
      (it) => analysis.cases[it].kind === kind && analysis.cells[it]?.isCalculated,
    );
    if (length > 0)
      return [
        VERDICT_LABELS.recovers,
        `${formatCount(all - length)} played, ${formatCount(length)} calculated`,
      ];
    return [VERDICT_LABELS.recovers, `within ${caseDowntimeText(longestMs)}${where}`];
  };
  const [figure, note] = words();
  const isOneOfSeveral = all > 1 || (kind === 'array' && row.copied.size > 0);
  return {
    id: kind,
    state,
    title: (isOneOfSeveral && OF_SEVERAL[kind]) || TITLES[kind],
    figure,
    note,
    place,
  };
};

/** Returns the weaknesses that the files show for this cluster, and that no risk or other tile covers. */
export const importFindingsOf = (analysis: Analysis, { cluster, verdict }: RiskRow) =>
  analysis.isComplete
    ? otherWeaknesses(analysis).filter(
        (it) => (it.cluster ?? null) === cluster && !(it.topic === 'overloaded' && verdict?.survives),
      )
    : [];

/** Returns the secondary sort key, lowest first. Each block of numbers is a category, and the kind of failure orders it. */
const rankOf = (risk: RiskSummary): number => {
  const { kind, state, point } = risk;
  if (kind === 'host') return 0;
  if (fixOf(risk)?.repairs) return 50 + ORDER.indexOf(kind);
  if (state === 'weak') return (fixOf(risk) ? 100 : point ? 200 : 300) + ORDER.indexOf(kind);
  // A failure that needs a manual failover sorts before the remaining ones, so that its tile is not the one left out.
  if (risk.cell?.failover) return 350 + ORDER.indexOf(kind);
  return 400 + OTHER_ORDER.indexOf(kind);
};

/**
 * Returns the primary sort key, largest first: the number of machines that stay down. The host loss and risks that a
 * repair removes get the maximum.
 */
const weightOf = (risk: RiskSummary): number => {
  if (rankOf(risk) < 100) return Number.MAX_SAFE_INTEGER;
  return risk.state === 'weak' ? caseLossOf(risk.cell!).down : 0;
};

export const sortedRisks = (risks: readonly RiskSummary[]): RiskSummary[] =>
  risks.toSorted((a, b) => weightOf(b) - weightOf(a) || rankOf(a) - rankOf(b));

/** Returns the tile that stands for the hidden ones. Like any tile, it shows the figure of its worst case. */
const moreTile = (hidden: readonly RiskTileData[], risks: readonly RiskSummary[]): RiskTileData => {
  const own = risks.filter(({ kind }) => hidden.some(({ id }) => id === kind));
  const worst = own.toSorted((a, b) => caseLossOf(b.cell!).down - caseLossOf(a.cell!).down).at(0);
  return {
    id: 'more',
    state: 'weak',
    title: `${capitalizeFirst(spelled(hidden.length))} more weak point${hidden.length === 1 ? '' : 's'}`,
    figure: worst ? cellLabel(worst.cell!) : hidden[0].figure,
    note: worst ? `Worst: ${KIND_LABELS[worst.kind].toLowerCase()}` : 'See all failures',
    place: null,
  };
};

/**
 * Returns at most `room` tiles. While the analysis runs, only tiles whose position is final are shown, so that none
 * moves. The host's tile is always final. Once all single failures have been tested for fixes, so is a fixable one that
 * stops all machines, unless a repair may still precede it.
 */
export const riskTilesOf = (
  analysis: Analysis,
  row: RiskRow,
  risks: readonly RiskSummary[],
  { room, isRunning }: { room: number; isRunning: boolean },
): RiskTileData[] => {
  const ordered = sortedRisks(risks);
  const tilesFor = (some: readonly RiskSummary[]) =>
    some.map((risk) => tileOf(analysis, row, risk, isRunning));
  if (isRunning) {
    const hasFixes =
      !analysis.broken &&
      analysis.cases.every((one, place) => !isSingle(one) || analysis.cells[place] !== null) &&
      analysis.weakPoints.every((it) => !isSingle(it) || it.remedy !== null);
    const isFinal = (risk: RiskSummary) =>
      risk.kind === 'host' ||
      (hasFixes && weightOf(risk) === analysis.machines && rankOf(risk) < 100 + ORDER.indexOf('pair'));
    return tilesFor(ordered.filter(isFinal)).slice(0, room - 1);
  }
  const { length } = importFindingsOf(analysis, row);
  const files: RiskTileData[] =
    length === 0
      ? []
      : [
          {
            id: 'files',
            state: 'weak',
            title: 'Also in your files',
            figure: formatQuantity(length, 'finding'),
            note: 'Can be corrected',
            place: null,
          },
        ];
  const first = ordered.filter((_, i) => ordered.slice(0, i + 1).every((it) => rankOf(it) < 200));
  const all = [...tilesFor(first), ...files, ...tilesFor(ordered.slice(first.length))];
  const isWeak = ({ state }: RiskTileData) => state === 'weak';
  if (!all.slice(room).some(isWeak)) return all.slice(0, room);
  return [...all.slice(0, room - 1), moreTile(all.slice(room - 1).filter(isWeak), risks)];
};
