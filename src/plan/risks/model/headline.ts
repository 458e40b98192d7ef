/** The first sentences of an analysis. Each covers only the played cases, so it is also true while the analysis runs. */
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import type { AssumptionTopic } from '../../../simulation/domain/import/assumptions.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import {
  isSingle,
  caseLossOf,
  playedOf,
  staysDown,
  type Analysis,
  type FailureCase,
  type CaseCell,
} from './analysis.ts';
import { hostVerdictOf, hostVerdictText, partlyPlayedText } from './host-verdict.ts';
import { caseOriginOf } from './origins.ts';
import { isMadeUp } from './in-risks.ts';
import { lostDisksText, anyOf, machinesCount } from './text.ts';
import { changedText, verdictsOf, verdictText } from './verdicts.ts';
import { losesAnything } from '../../../simulation/domain/array-replication/loss.ts';
import { listed, capitalizeFirst } from '../../../simulation/domain/text/listed.ts';

const isLoss = ({ verdict }: CaseCell): boolean => ['down', 'unprotected', 'losesDisks'].includes(verdict);

/**
 * Returns the played cases that `isWanted` accepts, those among them that are not survived, and the total. Machines
 * that are not highly available always stay down with their host, so by default they count only if there are no others.
 */
const sift = (
  analysis: Analysis,
  isWanted: (one: FailureCase) => boolean,
  countsAll = analysis.highlyAvailable === 0,
) => {
  const played = playedOf(analysis, isWanted);
  const lost = played.filter(({ cell }) =>
    countsAll ? isLoss(cell) : cell.verdict === 'down' || cell.failover?.missingDisks,
  );
  return { played, lost, all: analysis.cases.filter(isWanted).length };
};

const isHost = ({ kind }: FailureCase): boolean => kind === 'host';

const ofHosts = (analysis: Analysis): string => {
  const { played, all } = sift(analysis, isHost);
  if (played.length === 0) return '';
  const verdict = hostVerdictOf(played, all);
  return verdict.survives && played.length < all
    ? partlyPlayedText(played.length, all)
    : `${capitalizeFirst(hostVerdictText(verdict))}.`;
};

/** Parts that are counted instead of named if there are more than `max`. */
const COUNTED: Partial<Record<FailureCase['kind'], { plural: string; max: number }>> = {
  adapter: { plural: 'network adapters', max: 1 },
  path: { plural: 'storage paths', max: 1 },
  drive: { plural: 'drives', max: 1 },
  array: { plural: 'arrays', max: 2 },
  controller: { plural: 'array controllers', max: 2 },
};

/**
 * Returns the sentence about single failures other than of hosts. For an import, it names only those that depend on no
 * assumption and do not merely restate an answer.
 */
const ofOthers = (analysis: Analysis): string => {
  const { played, lost: down, all } = sift(analysis, (one) => isSingle(one) && !isHost(one), true);
  const isKnown = ({ cell, ...one }: (typeof played)[number]) =>
    (isMadeUp(one.kind) ? ['files'] : ['files', 'answers']).includes(
      caseOriginOf(analysis, one, cell.reasons),
    );
  const lost = down.filter(isKnown);
  if (lost.length === 0)
    return all > 0 && played.length === all && !analysis.imported
      ? 'Survives every other single failure.'
      : '';
  const clusters = new Set(analysis.cases.filter(isHost).map(({ cluster }) => cluster));
  const things = [...Map.groupBy(lost, ({ kind }) => kind)].flatMap(([kind, some]) => {
    const counted = COUNTED[kind];
    const own = [...new Set(some.map(({ cluster }) => cluster ?? 'stand-alone hosts'))];
    const where = clusters.size > 1 && some[0].hosts.length > 0 ? ` in ${listed(own)}` : '';
    return counted && some.length > counted.max
      ? `any one of ${formatCount(some.length)} ${counted.plural}${where}`
      : some.map(({ subject }) => subject);
  });
  const lead = !analysis.imported && sift(analysis, isHost).lost.length > 0 ? 'Also does' : 'Does';
  return `${lead} not survive the loss of ${anyOf(things, 'parts')}.`;
};

/**
 * Says that a failover is manual. A failure that is survived only with an administrator must not pass for one that the
 * cluster handles.
 */
const manualText = (cells: readonly (CaseCell | null)[]): string => {
  const all = cells.flatMap((cell) => cell?.failover ?? []);
  const ofSites = cells.flatMap((it) =>
    it?.machines.length && it.orders.some((action) => 'fault' in action && action.fault === 'siteDestroyed')
      ? it
      : [],
  );
  const isSiteAutomatic = ofSites.length > 0 && ofSites.every((it) => !it.failover && it.verdict !== 'down');
  return all.length === 0
    ? ''
    : `${isSiteAutomatic ? 'Unless a whole site is lost, a' : 'A'} failover to the copies is manual${all.some(losesAnything) ? ', and loses work' : ''}.`;
};

const alreadyText = ({ alreadyDown: { length } }: Analysis): string =>
  length > 0 ? `${machinesCount(length)} ${length === 1 ? 'is' : 'are'} already down.` : '';

/** What the headline of an imported datacenter says after the verdicts of its clusters. */
export const restOfHeadline = (analysis: Analysis): string =>
  sentences(ofOthers(analysis), lostDisksText(analysis.cells), alreadyText(analysis));

/** Returns the headline: "Survives the loss of any one host. Does not survive the loss of the LAN switch." */
export const risksHeadlineOf = (analysis: Analysis): string => {
  const verdicts = verdictsOf(analysis);
  if (verdicts.length > 0)
    return sentences(...verdicts.map(verdictText), changedText(analysis), restOfHeadline(analysis));
  if (analysis.machines === 0)
    return sentences('No virtual machine is available, so none can go down.', alreadyText(analysis));
  return sentences(
    sentences(ofHosts(analysis), ofOthers(analysis)) || 'No failure has been played yet.',
    lostDisksText(analysis.cells) || manualText(analysis.cells),
    alreadyText(analysis),
  );
};

/** `when` begins the sentence: "If two hosts fail at once". */
const ofDouble = (analysis: Analysis, kind: FailureCase['kind'], when: string): string => {
  const { played, lost, all } = sift(analysis, (one) => one.kind === kind);
  if (played.length === 0) return '';
  const cases = `${formatQuantity(played.length, 'case')}${played.length < all ? ' played so far' : ''}`;
  if (lost.length === 0) {
    const hasApart = played.some(({ cell }) => cell.verdict === 'unprotected');
    const which = hasApart ? 'only virtual machines that are not highly available stay' : 'nothing stays';
    return `${when}, ${which} down (${cases}).`;
  }
  const counts = lost.map(({ cell }) => caseLossOf(cell).down);
  const maxDown = counts.reduce((a, b) => Math.max(a, b));
  const down = `${counts.some((it) => it < maxDown) ? 'up to ' : ''}${machinesCount(maxDown)} ${maxDown === 1 ? 'stays' : 'stay'} down`;
  return `${when}, ${down} (${formatCount(lost.length)} of ${cases}).`;
};

/** Returns the sentences about the loss of two hosts; empty until one such case has been played. */
export const doublesText = (analysis: Analysis): string => {
  const calculated = analysis.cells.filter((cell) => cell?.isCalculated).length;
  const text = sentences(
    ofDouble(analysis, 'pair', 'If two hosts fail at once'),
    ofDouble(analysis, 'maintenance', 'If a host fails during maintenance'),
    calculated > 0 &&
      `The result of ${formatCount(calculated)} of these cases is calculated instead of played: the other nodes have enough votes and memory.`,
  );
  return text && analysis.imported ? `As simulated on Hyper-V, with our assumptions. ${text}` : text;
};

/** Returns the assumptions that any single failure depends on. */
export const headlineCaveats = (analysis: Analysis): AssumptionTopic[] => [
  ...new Set(playedOf(analysis, isSingle).flatMap(({ cell }) => cell.caveats)),
];

/** Whether the loss of one host leaves a highly available virtual machine down. */
export const failsWithOneHost = (analysis: Analysis): boolean =>
  playedOf(analysis, isHost).some(({ cell }) =>
    cell.machines.some((it) => it.isHighlyAvailable && staysDown(it)),
  );
