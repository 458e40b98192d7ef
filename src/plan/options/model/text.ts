/** The words of Options, for the screen, the proposal, the talk and the command line. */
import {
  type OptionComparison,
  isPlayed,
  missedBy,
  unknownIn,
  rivalPlatformOf,
  meetsAll,
} from './comparison.ts';
import type { PlanOption, OptionBreach, OptionResult } from './option.ts';
import { FAILURE_KINDS, type FailureKind, strikeTitle } from '../../../simulation/domain/failures/strike.ts';
import { capitalizeFirst, listed } from '../../../simulation/domain/text/listed.ts';
import type { ServiceRow } from '../../../simulation/domain/failures/judge.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { limitText } from '../../../simulation/domain/targets/time-text.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { resultText, phraseOf } from '../../risks/model/table/text.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { priceRangeText } from './questions/text.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import type { Cell, Wait } from '../../../simulation/domain/failures/outcome.ts';
import { termText } from '../../../simulation/domain/business-figures/plan-text.ts';

/** Stands above the name of an option. */
export const standingOf = (
  option: PlanOption,
  { recommended, closest, isAssumed, renewal }: OptionComparison,
): string => {
  if (option === recommended) return 'Recommended';
  if (option === closest) return 'Closest';
  if (option.kind === 'today') return isAssumed ? 'Assumed' : option.isOnVmware ? 'On VMware' : 'As set up';
  if (option.key === 'stay') return renewal?.isQuoted ? 'At your quote' : 'At our estimate';
  return { suggested: 'Suggested', own: 'Your own', former: 'Earlier setup' }[option.kind];
};

const BREACHES: Record<OptionBreach, string> = {
  storage: 'replaces our storage',
  platform: 'leaves VMware',
  oldHosts: 'keeps hosts that must go',
};

/** Stands below its price. Empty until all is played. */
export const verdictOfOption = (option: PlanOption): string => {
  if (!isPlayed(option)) return '';
  const [missed, unknown] = [missedBy(option).length, unknownIn(option).length];
  if (missed > 0) return `Misses ${missed} of ${FAILURE_KINDS.length}`;
  if (unknown > 0) return `${unknown} of ${FAILURE_KINDS.length} unknown`;
  return option.breaches.length > 0 ? capitalizeFirst(BREACHES[option.breaches[0]]) : 'Meets all';
};

/** Such as `1 h to 8 h`. Where no service has a limit for its downtime, that for lost work stands in. */
export const allowedRangeText = (services: readonly ServiceRow[], failure: FailureKind): string => {
  const rangeOf = (all: readonly (SimMs | null)[]) => {
    const limits = all.filter((ms) => ms !== null);
    if (limits.length === 0) return '';
    const [least, most] = [Math.min(...limits), Math.max(...limits)].map((ms) => limitText(ms));
    return limits.length < all.length ? `${least} or more` : [...new Set([least, most])].join(' to ');
  };
  const [downtime, loss] = (['downtimeMs', 'lostWorkMs'] as const).map((key) =>
    rangeOf(services.map(({ allowed }) => allowed[failure][key])),
  );
  return downtime || (loss ? `Loss of ${loss}` : 'Any');
};

/** On a screen, lost work appears only where it misses. */
export const showsLossOf = ({ verdict, misses, overload }: Cell): boolean =>
  verdict !== 'noCopy' && verdict !== 'unknown' && (misses.lostWork || overload !== undefined);

const WAITS: Record<Wait, string> = {
  nothing: 'nothing stops',
  restart: 'they have to restart',
  migration: 'they move by quick migration',
  updates: 'no other host can take them',
  failover: 'the failover is manual',
  hardware: 'they wait for the hardware',
  equipment: 'equipment must be replaced',
  containment: 'the attack must be contained first',
  directory: 'the directory must be rebuilt',
  restore: 'they must be restored',
  installation: 'they must be installed again',
  noCopy: 'no copy survives',
  staysDown: 'nothing brings them back',
};

/** Completes "Its machines are down because". */
export const awaitedText = ({ waitsFor, overload, needsDirectory, lastMachine }: Cell): string => {
  if (overload) return 'the other nodes lack cores';
  return needsDirectory && lastMachine && waitsFor !== 'directory'
    ? `they need the directory on ${lastMachine}`
    : WAITS[waitsFor];
};

/** Names the service and the case that a cell stands for. */
export const resultTipOf = ({ cell, doubt }: OptionResult): string => {
  if (cell.downtimeMs === 0 && !cell.unknown) return 'No service goes down.';
  return sentences(
    `${cell.service}. ${strikeTitle(cell.strike)}: ${resultText(cell)}.`,
    doubt ?? `${capitalizeFirst(awaitedText(cell))}.`,
  );
};

const failuresText = (failures: readonly FailureKind[]): string =>
  listed(failures.map((failure) => phraseOf({ failure })));

const platformText = (best: PlanOption, comparison: OptionComparison): string | false => {
  const rival = rivalPlatformOf(best, comparison);
  if (!comparison.renewal) return false;
  if (!rival) return !best.isOnVmware && 'That includes the move to Hyper-V.';
  const more = rival.bill.total - best.bill.total;
  const gap = `${amountText(Math.abs(more), comparison.currency)} ${more < 0 ? 'less' : 'more'}`;
  return best.isOnVmware
    ? `That stays on VMware. Moving to Hyper-V costs ${gap}.`
    : `That includes the move to Hyper-V. ${best.key === 'all' ? 'The same protection on VMware' : `“${rival.name}”`} costs ${gap}.`;
};

const againstTodayText = (
  best: PlanOption,
  { options: [today], currency, isOwned, isAssumed }: OptionComparison,
): string | false => {
  if (best === today || isAssumed) return false;
  const more = best.bill.total - today.bill.total;
  const gap = `${amountText(Math.abs(more), currency)} ${more < 0 ? 'less' : 'more'} than ${isOwned ? 'changing nothing' : 'today’s setup, bought new'}`;
  return `That is ${gap}.`;
};

const closestLeadOf = (closest: PlanOption, comparison: OptionComparison, price: string) => {
  const [missed, unknown] = [missedBy(closest), unknownIn(closest)];
  if (missed.length === 0)
    return {
      headline: `So far, meeting the targets costs ${price}.`,
      detail: `The result of ${failuresText(unknown)} is not known yet. ${closest.results[unknown[0]]!.doubt ?? ''}`,
    };
  return {
    headline: `No option meets all targets. The closest costs ${price}.`,
    detail: sentences(
      `“${closest.name}” misses those for ${failuresText(missed)}.`,
      comparison.keeps.storage && 'All suggestions keep our storage.',
    ),
  };
};

export const optionsLeadOf = (comparison: OptionComparison): { headline: string; detail: string } => {
  const { recommended, closest, hasTargets, isDecided, currency, inquiry, isImported, isOwned, leftOut } =
    comparison;
  if (!hasTargets)
    return {
      headline: 'How long may your services be down?',
      detail: 'Choose targets to get suggestions. You can change them later.',
    };
  const best = recommended ?? closest;
  if (!best)
    return isDecided
      ? { headline: 'No option can be suggested.', detail: leftOut.join(' ') }
      : { headline: 'Comparing the options…', detail: '' };
  const range = inquiry?.questions.length ? inquiry.ranges[best.key] : undefined;
  const price = `${range ? priceRangeText(range, currency) : amountText(best.bill.total, currency)} over ${termText(comparison)}`;
  if (!recommended) return closestLeadOf(best, comparison, price);
  if (isImported && inquiry?.questions.length !== 0)
    return {
      headline: `So far, meeting all targets costs ${price}.`,
      detail: inquiry
        ? `Answer ${formatQuantity(inquiry.questions.length, 'question')} to settle the choice and the price.`
        : 'Trying other answers to what your files leave open…',
    };
  const detail = platformText(best, comparison) || againstTodayText(best, comparison);
  if (best.kind !== 'today') return { headline: `Meeting all targets costs ${price}.`, detail: detail || '' };
  return {
    headline: 'Today’s setup meets all targets.',
    detail: sentences(
      `It costs ${price}${isOwned && best.bill.now === 0 ? ', with nothing to buy' : ''}.`,
      detail,
    ),
  };
};

/** Why an option stands where it does, in one line. `subject` begins its first sentence. */
export const standingText = (option: PlanOption, comparison: OptionComparison, subject = 'It'): string => {
  if (option === comparison.recommended) return 'The cheapest option that meets all targets.';
  if (!isPlayed(option) || !comparison.hasTargets) return '';
  const [missed, unknown] = [missedBy(option), unknownIn(option)];
  const claims = [
    missed.length > 0 && `misses the targets for ${failuresText(missed)}`,
    unknown.length > 0 && `has no known result for ${failuresText(unknown)}`,
    meetsAll(option) && 'meets all targets',
    ...option.breaches.map((it) => BREACHES[it]),
  ].filter((it) => it !== false);
  return sentences(...claims.map((claim, i) => `${i === 0 ? subject : 'It'} ${claim}.`));
};

export const proposalHeadlineOf = (option: PlanOption, { renewal, isOwned }: OptionComparison): string => {
  const { changes, sketch, isOnVmware, kind } = option;
  if (kind === 'today')
    return isOwned ? 'Keep our datacenter as it is.' : 'Build our datacenter as it is set up.';
  const hosts = sketch.sites.flatMap((it) => it.hosts);
  const phrases = changes.flatMap(({ phrase }) => phrase ?? []);
  const buysAll = hosts.every(({ isNew }) => isNew);
  const bought = changes.find(({ parts }) =>
    hosts.some(({ name, isNew, machines }) => isNew && machines > 0 && parts.includes(name)),
  );
  const ofCopies = phrases.find((phrase) =>
    changes.some(
      (it) =>
        it.phrase === phrase && hosts.some(({ name, replicas }) => replicas > 0 && it.parts.includes(name)),
    ),
  );
  if (renewal && bought?.phrase)
    return `${isOnVmware ? 'Stay on VMware' : 'Move to Hyper-V'}, with ${listed([...new Set([bought.phrase, ofCopies ?? bought.phrase])])}.`;
  const first = renewal
    ? isOnVmware
      ? 'Stay on VMware'
      : 'Move to Hyper-V'
    : buysAll
      ? `Buy ${phrases.shift()}`
      : 'Keep our hosts';
  // Copies on hosts change most. Of the stores, the last one protects best.
  const added = phrases.find((phrase) => phrase === ofCopies) ?? phrases.at(-1);
  return `${first}${added ? `, with ${added}` : ''}.`;
};
