/**
 * The top of the Risks page once there are targets: the Cost page's results for the open datacenter, as a headline and
 * tiles.
 */
import { sumOf } from '../../../../lib/format/numbers.ts';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { amountText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import { termText } from '../../../../simulation/domain/business-figures/plan-text.ts';
import { outcomeTimeText } from '../../../cost/model/cell-text.ts';
import { targetText, roundedTimeText } from '../../../../simulation/domain/targets/time-text.ts';
import { judgeOutcome, type JudgedOutcome, type TargetStatus } from '../../../cost/model/judge.ts';
import type { Recommendation } from '../../../cost/model/recommend.ts';
import { FAILURES, regroupingsOf, type FailureKind } from '../../../cost/model/table.ts';
import { costVerdictOf, withRetainedText } from '../../../cost/model/text.ts';
import { upgradeIn } from '../../../cost/model/upgrade.ts';
import { isSingle, type CaseKind } from '../analysis.ts';
import type { Lead } from './lead.ts';
import { offerFor, pricePerTarget, type FixOffer } from './offers.ts';
import type { RowLabel } from './page.ts';
import { isOfContinuity, TITLES, type RiskTileData } from './tiles.ts';
import { capitalizeFirst, spelled } from './wording.ts';

/** A failure of the open datacenter, compared with its target. */
export type TargetResult = {
  tile: RiskTileData;
  outcome: JudgedOutcome;
  offer: FixOffer | null;
  /** Continuity has the verdict and the fixes. */
  isLeft?: true;
};

/** `isComplete`: all fixes have been played. */
export type TargetPage = Lead & { aims: TargetResult[]; isComplete: boolean; label: RowLabel };

const NAMES: Record<FailureKind, Pick<RiskTileData, 'id' | 'title'>> = {
  host: { id: 'host', title: TITLES.host },
  switch: { id: 'switch', title: TITLES.switch },
  storage: { id: 'array', title: 'Storage fails' },
  site: { id: 'site', title: 'The site is lost' },
  patching: { id: 'patching', title: 'Patching' },
};

/** If one of these does more harm than the switch or the array, the tile names it. */
const PARTS: CaseKind[] = ['adapter', 'path', 'controller'];

/** The tile state for each target status, in the order of the tiles. */
const STATES: Record<TargetStatus, RiskTileData['state']> = {
  missed: 'weak',
  unknown: 'unsure',
  met: 'met',
  accepted: 'noted',
};

const figureOf = (outcome: JudgedOutcome): string => {
  if (outcome.isTooFull && !outcome.isTooLong) return 'Too full';
  return outcome.downtimeMs === 0 ? 'No outage' : outcomeTimeText(outcome);
};

const aimOf = (outcome: JudgedOutcome, result: Recommendation): TargetResult => {
  const { kind, status, isTooLong, losesTooMuch, lostWorkMs } = outcome;
  const { minutes, lostWorkMinutes } = outcome.target;
  const offer = status === 'missed' ? offerFor(kind, result) : null;
  const part = PARTS.find((it) => it === outcome.shown?.failure.kind);
  const isOfWork = losesTooMuch && !isTooLong;
  const target = targetText(isOfWork || minutes === null ? lostWorkMinutes : minutes).toLowerCase();
  const tile: RiskTileData = {
    ...NAMES[kind],
    ...(part && outcome.downtimeMs !== 0 && { title: TITLES[part] }),
    state: STATES[status],
    figure: isOfWork ? `Loses ${roundedTimeText(lostWorkMs)}` : figureOf(outcome),
    note:
      status === 'accepted'
        ? 'Accepted'
        : `${outcome.service ? `${outcome.service}: target` : 'Target'} ${target}`,
    place: null,
  };
  return { tile, outcome, offer };
};

/** Adds the price of each fix to the first tile that it applies to. Readers would add up a price that is on two tiles. */
const withPrices = (aims: readonly TargetResult[], currency: string): TargetResult[] =>
  aims.map((aim) => {
    const { tile, offer } = aim;
    if (!offer) return aim;
    const price = offer.price > 0 ? `fix ${amountText(offer.price, currency)}` : 'has a fix';
    const isFirst = aims.find((it) => it.offer?.trial === offer.trial) === aim;
    return { ...aim, tile: { ...tile, note: `${tile.note}; ${isFirst ? price : 'same fix'}` } };
  });

const fixingText = (result: Recommendation, aims: readonly TargetResult[]): string => {
  const { yours, fixed, currency } = result;
  const { length } = yours.missed;
  if (length === 0) return '';
  const best = result.recommended?.design;
  if (
    best?.clusters &&
    (regroupingsOf(best.source).length > 0 || (best.hasCluster && !yours.design.hasCluster))
  )
    return 'Single hosts need a cluster.';
  if (!fixed) return `No tested fix meets ${length === 1 ? 'it' : 'them'}.`;
  const gained = length - fixed.missed.length;
  const which = gained < length ? spelled(gained) : (['it', 'both'][length - 1] ?? 'all');
  const price = fixed.bill.total - yours.bill.total;
  // Fixes can cost more together than apart: another node also needs a port on the second switch.
  const parts = [...new Set(aims.flatMap(({ offer }) => offer?.price ?? []))];
  const gap = parts.length > 1 ? price - sumOf(parts, (part) => part) : 0;
  const why = gap > 2 * result.years ? ', as one fix enlarges another' : '';
  return `Fixing ${which} adds ${price > 0 ? `${amountText(price, currency)} over ${termText(result)}${why}` : 'nothing to the price'}.`;
};

/** Describes the Cost page's recommendation, so that a fix is never mistaken for it. */
const choiceText = (result: Recommendation): string => {
  const { yours, fixed, recommended, currency, columns } = result;
  if (!recommended || columns[0].key === 'stay') return `${costVerdictOf(result).headline} See Cost.`;
  if (recommended === yours)
    return `No cheaper tested design${withRetainedText(result, 'your')} does. The price is ${amountText(yours.bill.total, currency)} over ${termText(result)}.`;
  if (recommended === fixed)
    return `That is the cheapest tested way to meet your targets${withRetainedText(result, 'your')}.`;
  const { phrase, isPlural } = recommended.design;
  // Like the price of a fix, this amount is relative to the open datacenter.
  const more = recommended.bill.total - yours.bill.total;
  const gap = `${amountText(Math.abs(more), currency)} ${more > 0 ? 'more' : 'less'}`;
  const own = upgradeIn(yours.bill) > 0 ? 'upgraded' : result.alreadyOwned ? 'unchanged' : 'if bought new';
  return `${capitalizeFirst(phrase)} ${isPlural ? 'meet' : 'meets'} all targets for ${gap} than yours ${own}: see Cost.`;
};

export const WAITING_PAGE: TargetPage = {
  sentence: 'Playing each failure against your targets…',
  detail: '',
  aims: [],
  isComplete: false,
  label: { state: 'waiting', figure: 'Playing…', isOfHost: false },
};

const leftToContinuity = ({ tile, outcome }: TargetResult): TargetResult => ({
  tile: { ...tile, state: 'noted', note: 'See Continuity' },
  outcome,
  offer: null,
  isLeft: true,
});

/** With targets of single services, a second verdict on storage and sites would count and buy differently from Continuity. */
const pageBesideContinuity = (result: Recommendation, all: readonly TargetResult[]): TargetPage => {
  const own = all.filter(({ tile }) => !isOfContinuity(tile.id));
  const left = all.filter((aim) => !own.includes(aim)).map(leftToContinuity);
  const isMissed = own.some(({ tile }) => tile.state === 'weak');
  const isUnknown = own.some(({ tile }) => tile.state === 'unsure');
  const verdict = isMissed
    ? 'a service misses its target'
    : isUnknown
      ? 'a service may miss its target'
      : 'every service meets its target';
  return {
    sentence: `If a host or a switch fails, or hosts are patched, ${verdict}.`,
    detail: 'Continuity judges each service after destroyed storage, a fire and ransomware.',
    isComplete: result.isComplete,
    aims: [...withPrices(own, result.currency), ...left],
    label:
      isMissed || isUnknown
        ? { state: 'weak', figure: 'Misses a target', isOfHost: false }
        : { state: 'fine', figure: 'See Continuity', isOfHost: false },
  };
};

/** `result` must have targets. */
export const targetPageOf = (result: Recommendation): TargetPage => {
  const { design, missed, cells } = result.yours;
  if (FAILURES.some((kind) => !design.outcomes[kind])) return WAITING_PAGE;
  const rank = ({ outcome }: TargetResult) => Object.keys(STATES).indexOf(outcome.status);
  const aims = FAILURES.map((kind) => aimOf(judgeOutcome(design.outcomes[kind]!, result.targets), result));
  const sorted = aims.toSorted(
    (a, b) => rank(a) - rank(b) || pricePerTarget(a.offer) - pricePerTarget(b.offer),
  );
  if (aims.some(({ outcome }) => outcome.service)) return pageBesideContinuity(result, sorted);
  const [meet, miss] = design.isPlural ? ['meet', 'miss'] : ['meets', 'misses'];
  const { length } = missed;
  const verb = missed.some((row) => cells[row]!.status === 'unknown') ? 'may miss' : miss;
  const isEstimated = design.clusters?.some(({ margin }) => margin?.memory.isAssumed);
  const predicate =
    length === 0 ? `${meet} all targets` : `${verb} ${spelled(length)} target${length === 1 ? '' : 's'}`;
  return {
    sentence: `${capitalizeFirst(`${result.columns[0].key === 'stay' ? 'on Hyper-V, ' : ''}${design.phrase}`)} ${predicate}${isEstimated ? ', with estimated sizes' : ''}.`,
    detail: result.isComplete
      ? sentences(fixingText(result, aims), choiceText(result))
      : 'Testing fixes and other designs…',
    isComplete: result.isComplete,
    aims: withPrices(sorted, result.currency),
    label: {
      state: length > 0 ? 'weak' : 'fine',
      figure: length > 0 ? `Misses ${length}` : 'Targets met',
      isOfHost: false,
    },
  };
};

/** Whether the loss of such a part is within its target or accepted, so that the picture does not warn of it. */
export const isWithinTarget = (aims: readonly TargetResult[], kind: string): boolean =>
  aims.some(({ tile }) => tile.id === kind && (tile.state === 'met' || tile.state === 'noted'));

/** The failures that have no row in Cost. */
const UNTARGETED: CaseKind[] = ['witness', 'directory', 'siteLink', 'pair', 'maintenance'];

const MAX_TILES = 6;

/**
 * Returns the tiles of `aims`, and then those of `others` that have no target. If they do not all fit, a met or
 * accepted patching tile is dropped first.
 */
export const targetTiles = (
  aims: readonly TargetResult[],
  others: readonly RiskTileData[],
): RiskTileData[] => {
  if (aims.length === 0) return [];
  const untargeted = others
    .filter(({ id, state }) =>
      UNTARGETED.some((kind) => kind === id && (state === 'weak' || !isSingle({ kind }))),
    )
    .map((tile): RiskTileData => ({ ...tile, state: 'noted', note: 'No target' }));
  const isSpare = ({ id, state }: RiskTileData) =>
    id === 'patching' && (state === 'met' || state === 'noted');
  const all = [...aims.map(({ tile }) => tile), ...untargeted];
  return all.filter((tile) => all.length <= MAX_TILES || !isSpare(tile)).slice(0, MAX_TILES);
};
