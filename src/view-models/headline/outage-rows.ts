/**
 * The headline rules for while something is down: what failed and who is affected, then what blocks recovery or how
 * long it takes.
 */
import { isStopped } from '../../domain/diagnosis.ts';
import { machinesText, sentences, verbsFor, partsOf } from '../../domain/diagnosis/wording.ts';
import { listed } from '../../domain/text/listed.ts';
import { formatCount } from '../../lib/format/format.ts';
import { availableIn, missingIn } from '../../store/selectors/vms/never-started.ts';
import { isStuck, reasonsIn, shownIn, stoppedIn, stopWarning, type DownReason } from '../outages/down.ts';
import { OF_STORAGE } from '../outages/outage-causes.ts';
import type { CurrentOutage } from '../outages/outage.ts';
import { textContextOf } from '../text-context.ts';
import { causesStatement } from './causes-text.ts';
import { alsoAbsent, countText, frozenText, plannedText, stallOf } from './headline-parts.ts';
import { hasPeoplesForecast, isNobodyWaiting } from './people.ts';
import { progressOf } from './progress.ts';
import { restoredText } from './restoring.ts';
import { failoverNote, ranAsTwoNote } from './site-rows.ts';
import type { Headline, HeadlineRule, HeadlineContext } from './situation.ts';
import { MAX_LINE_LENGTH, sentenceOf, joinCauseAndEffect, type Statement } from './statement.ts';
import { repairedText, triggersOf, causesAt, lastCauses } from './trigger.ts';

type Lines = Pick<Headline, 'sentence' | 'detail' | 'reasons' | 'besideServices'>;

/** The cause and its effect share the first line if they fit. Otherwise the effect leads, and the cause begins the second. */
const linesOf = (cause: Statement | null, effect: Statement | null, rest: string): Lines => {
  const isRepeated = sentenceOf(cause) === sentenceOf(effect);
  const both = isRepeated ? sentenceOf(effect) : joinCauseAndEffect(cause, effect);
  const besideServices = {
    cause: sentenceOf(cause),
    below: sentences(!isRepeated && sentenceOf(effect), rest),
  };
  return both.length <= MAX_LINE_LENGTH || effect === null
    ? { sentence: both, detail: rest, besideServices }
    : { sentence: sentenceOf(effect), detail: sentences(sentenceOf(cause), rest), besideServices };
};

const stoppedClusters = ({ state }: HeadlineContext): Statement | null => {
  const names = stoppedIn(state).map(({ cluster }) => state.tables.clusters.get(cluster)!.name);
  return names.length === 0 ? null : { who: listed(names), what: `${verbsFor(names.length, {}).is} down` };
};

/**
 * Returns the opening of the first line when there is no trigger: a repair that was not enough, or the cluster that is
 * down.
 */
const openingOf = (situation: HeadlineContext, outage: CurrentOutage | null): Statement | null => {
  const { state, down } = situation;
  const isOfAll = isStuck(state.diagnosis) && down.every((vm) => vm.outage?.planned === false);
  return (outage && isOfAll && repairedText(outage.causes, state)) || stoppedClusters(situation);
};

/**
 * Returns the statement about unavailable machines. The plain count includes all of them, but after a cause it would
 * blame that cause for machines that were stopped on purpose.
 */
const unavailable = ({ state, down }: HeadlineContext, hasTrigger: boolean) => {
  const missing = missingIn(state);
  if (down.length === 1 || (down.length === 2 && missing > 2)) {
    const who = listed(down.map(({ name }) => name));
    return { who, what: `${verbsFor(down.length, {}).is} unavailable`, isAll: false };
  }
  return hasTrigger && missing > down.length
    ? { who: `${formatCount(down.length)} virtual machines`, what: 'have become unavailable', isAll: false }
    : { who: `${formatCount(missing)} virtual machines`, what: 'are unavailable', isAll: true };
};

/** The number of characters that fit into the two lines below the first. */
const DETAIL = 230;

const reasonsText = (reasons: readonly DownReason[]): string =>
  sentences(...new Set(reasons.flatMap((it) => [...partsOf(it), it.next])));

/** Returns the first reason and those that fit after it. *What is wrong* lists them all. */
const fitting = (reasons: readonly DownReason[]): DownReason[] =>
  reasons.filter((_, i) => i === 0 || reasonsText(reasons.slice(0, i + 1)).length <= DETAIL);

/** Mentions the machines with other reasons, so that the step for the first reason does not seem to bring back all. */
const othersText = (others: readonly DownReason[], { state }: HeadlineContext): string => {
  const vms = others.flatMap(({ told }) => told?.vms ?? []);
  if (vms.length === 0) return '';
  return `${machinesText(vms, textContextOf(state), true)} ${verbsFor(vms.length, {}).has} a separate problem.`;
};

/**
 * Describes the machines that return without intervention while others are blocked. Their cause is included unless the
 * first line names it.
 */
const returningText = ({ state, down }: HeadlineContext, hasTrigger: boolean): string => {
  const blocked = new Set(shownIn(state.diagnosis).flatMap(({ vms }) => vms));
  const vms = down.filter(({ id }) => !blocked.has(id));
  if (vms.length === 0) return '';
  // A storage fault keeps machines from starting, so it cannot be the cause for a machine that is returning.
  const causes = hasTrigger
    ? []
    : causesAt(lastCauses(vms, state.facts), state).filter(({ fault }) => !OF_STORAGE.has(fault));
  return joinCauseAndEffect(causesStatement(causes), progressOf(vms, state));
};

/** Returns the lines for a blocked recovery. `outage` is null if nothing failed but a planned downtime does not end. */
const blockedLines = (situation: HeadlineContext, outage: CurrentOutage | null): Lines => {
  const { state, down } = situation;
  const triggers = outage ? triggersOf(outage, state) : [];
  const cause = causesStatement(triggers) ?? openingOf(situation, outage);
  const { isAll, ...machines } = unavailable(situation, triggers.length > 0);
  const effect = down.length === 0 ? stoppedClusters(situation) : machines;
  const fits = joinCauseAndEffect(cause, effect).length <= MAX_LINE_LENGTH;
  // The cause can be dropped for a stopped cluster, whose reason names its nodes anyway.
  const opening = fits || !state.diagnosis.clusters.some(isStopped) ? cause : null;
  const warning = stopWarning(state);
  const followsMachines = warning === '' && (fits || opening === null);
  const all = reasonsIn(state, followsMachines ? machines.who : undefined);
  // Omit the next steps: none helps a virtual machine whose cluster is about to stop.
  const reasons = fitting(warning === '' ? all : all.map((it) => ({ ...it, next: '' })));
  const rest = sentences(
    warning,
    reasonsText(reasons),
    othersText(all.slice(reasons.length), situation),
    warning === '' && returningText(situation, triggers.length > 0),
    frozenText(state, reasons),
    plannedText(down, isAll, state),
  );
  return { ...linesOf(opening, effect, rest), reasons };
};

/**
 * Returns the cause to name for a restart. If the machines restart because their storage or their only host is back,
 * that is the repair, however long ago the failure was.
 */
const restartCause = (
  { state, down }: HeadlineContext,
  { causes, allCauses, wasStopped }: CurrentOutage,
): Statement | null => {
  // The cause of a cluster stop may be long over, or only one of several faults.
  if (wasStopped) return null;
  const awaitedRepair = causes.every(
    ({ fault, ids }) =>
      OF_STORAGE.has(fault) || down.every(({ group, lastHost }) => !group && lastHost === ids.host),
  );
  // Name all causes, or "3 of 12" would blame all twelve on whatever took down the last three.
  if (allCauses && down.length > 1) return causesStatement(allCauses);
  return (awaitedRepair && repairedText(causes, state)) || causesStatement(causes);
};

/** Returns the lines for when every virtual machine that is down will return without intervention. */
const restartLines = (situation: HeadlineContext, outage: CurrentOutage): Lines => {
  const { state, down } = situation;
  const cause = restartCause(situation, outage);
  const { outlook, isForecast, ...effect } = progressOf(down, state, outage);
  const isTogether = joinCauseAndEffect(cause, effect).length <= MAX_LINE_LENGTH;
  const concernsCluster = outage.wasStopped || outage.causes.some(({ ids }) => ids.vm === undefined);
  const rest = sentences(
    stopWarning(state) ||
      sentences(
        !(isForecast && hasPeoplesForecast(situation)) && outlook(isTogether),
        concernsCluster && outage.quorum,
        alsoAbsent(outage.wasStopped ? [] : outage.causes, state),
      ),
    frozenText(state),
    plannedText(down, false, state),
  );
  return linesOf(cause, effect, rest);
};

/** Returns the lines for when a node was lost and the cluster has not decided yet. */
const lossLines = ({ state }: HeadlineContext, { causes, hit, quorum }: CurrentOutage): Lines => {
  const warning = stopWarning(state);
  const isHarmless = hit.length === 0 && warning === '';
  const effect = isHarmless ? { who: '', what: 'No virtual machine went down' } : null;
  const lines = linesOf(causesStatement(causes), effect, sentences(quorum, warning, frozenText(state)));
  return lines.sentence === '' ? { ...lines, sentence: countText(state) } : lines;
};

/** A failure for which nobody waits is only a risk. */
const failure = (situation: HeadlineContext, { besideServices, ...lines }: Lines): Headline => {
  const withNotes = (text: string) =>
    sentences(ranAsTwoNote(situation.state), text, failoverNote(situation.state));
  return {
    ...lines,
    tone: isNobodyWaiting(situation) ? 'warning' : 'error',
    detail: withNotes(lines.detail),
    ...(besideServices && { besideServices: { ...besideServices, below: withNotes(besideServices.below) } }),
  };
};

const openIn = ({ outage }: HeadlineContext): CurrentOutage | null =>
  outage?.overAt === null ? outage : null;

const areAllAvailable = ({ state }: HeadlineContext): boolean => {
  const { vms, serving } = availableIn(state);
  return vms > 0 && serving === vms;
};

export const machinesDown: HeadlineRule = (situation) => {
  const [{ state, down }, outage] = [situation, openIn(situation)];
  if (reasonsIn(state).length > 0)
    return areAllAvailable(situation) ? null : failure(situation, blockedLines(situation, outage));
  if (outage === null) return null;
  if (down.length > 0) return failure(situation, restartLines(situation, outage));
  return outage.state === 'recovering' ? null : failure(situation, lossLines(situation, outage));
};

export const frozen: HeadlineRule = (situation) => {
  const stall = stallOf(situation.state);
  return stall && failure(situation, { sentence: stall.effect, detail: sentences(stall.reason, stall.next) });
};

/** A cluster can be down without affecting any user: it has only replicas, or its virtual machines were failed over. */
export const idleClusterDown: HeadlineRule = (situation) => {
  const { state, outage } = situation;
  if (reasonsIn(state).length === 0) return null;
  const lines = blockedLines(situation, openIn(situation));
  const lost = outage && restoredText(outage, state);
  return failure(situation, { ...lines, detail: sentences(countText(state), lost, lines.detail) });
};
