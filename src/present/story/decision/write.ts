/** Writes the talk that follows a proposal, as an ordinary story file. */
import type { StoryInput } from '../schema.ts';
import type { PlanOption } from '../../../plan/options/model/option.ts';
import {
  type FailureKind,
  isOfRunbook,
  FAILURE_KINDS,
  strikeTitle,
  FAILURE_LABELS,
  type RunbookStrike,
} from '../../../simulation/domain/failures/strike.ts';
import { harmMs, isMiss } from '../../../simulation/domain/failures/judge.ts';
import { spokenName, downtimeText } from '../../../plan/risks/model/table/text.ts';
import { capitalizeFirst } from '../../../simulation/domain/text/listed.ts';
import { fixed, notes, MAX_TITLE, fittingSentence } from '../beat-texts.ts';
import { limitText, roundedTimeText } from '../../../simulation/domain/targets/time-text.ts';
import { resultTipOf, proposalHeadlineOf } from '../../../plan/options/model/text.ts';
import { fileOf } from '../../../simulation/replay/play/failures/course.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import {
  missedBy,
  meetsAll,
  rivalPlatformOf,
  conditionsFor,
  type OptionComparison,
  findOutFor,
} from '../../../plan/options/model/comparison.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { failuresBoard, optionsBoard, decisionBoard, additionsOf } from './boards.ts';
import { reasonsText, claimText, rivalLabelOf } from '../../../plan/options/model/proposal-text.ts';
import { NOT_COUNTED } from '../../../plan/bill/model/bill.ts';
import type { DecisionToPresent } from '../../../plan/options/model/to-present.ts';
import { STORY_FORMAT } from '../../../simulation/scenario/file-kind.ts';
import type { Cell } from '../../../simulation/domain/failures/outcome.ts';
import { type StagedStrike, stageStrike, stagedFileOf } from '../staged-strike.ts';

type Beat = StoryInput['beats'][number];

/** The stage plays the failures that have a runbook. */
const isStaged = ({ results }: PlanOption, failure: FailureKind): boolean =>
  results[failure]!.isPlayable && isOfRunbook(results[failure]!.cell.strike);

/** Returns the failure that improves most. If none does, it is the loss of a host, which boards ask about first. */
const shownFailureOf = (option: PlanOption, before: PlanOption | null): FailureKind | undefined => {
  const harmIn = ({ results }: PlanOption, failure: FailureKind) => harmMs(results[failure]!.cell);
  const gainOf = (failure: FailureKind) =>
    before && isStaged(before, failure) ? Math.max(0, harmIn(before, failure) - harmIn(option, failure)) : 0;
  return FAILURE_KINDS.filter((it) => isStaged(option, it))
    .sort((a, b) => gainOf(b) - gainOf(a))
    .at(0);
};

/** With `isPlayedOut`, the picture shows the end of the recovery. Otherwise it stays at the damage. */
const endingText = ({ verdict, downtimeMs, service }: Cell, time: string, isPlayedOut: boolean): string => {
  const who = capitalizeFirst(spokenName(service));
  if (verdict === 'noCopy')
    return fittingSentence(`No copy of ${spokenName(service)} is left.`, 'Data is lost for good.');
  if (downtimeMs === null) return 'A service stays down.';
  if (downtimeMs === 0) return 'No service goes down.';
  if (!isPlayedOut)
    return fittingSentence(`${who} would be down for ${time}.`, `Work would stop for ${time}.`);
  return verdict !== 'missed'
    ? `Everything is back after ${time}.`
    : fittingSentence(`${who} is back after ${time}.`, `Work resumes after ${time}.`);
};

/** The failures in the words of a beat's title. */
const TITLES: Record<FailureKind, string> = {
  host: 'Host failure',
  storage: 'Storage outage',
  patching: 'Patching',
  array: 'Storage loss',
  site: 'Fire',
  ransomware: 'Ransomware',
};

const failureBeat = (
  when: string,
  { results }: PlanOption,
  failure: FailureKind,
  isPlayedOut: boolean,
): Omit<Beat, 'title'> => {
  const result = results[failure]!;
  const { cell } = result;
  const lost = result.cells.filter(({ verdict }) => verdict === 'noCopy').length;
  const [time, { downtimeMs, lostWorkMs, allowed, strike }] = [downtimeText(cell, 'about '), cell];
  return {
    screen: fittingSentence(`${when}: ${strikeTitle(strike)}.`, `${when}: ${FAILURE_LABELS[failure]}.`),
    result: endingText(cell, time, isPlayedOut),
    figures: fixed({
      downtime: Boolean(downtimeMs) && lostWorkMs !== null && lost === 0 && time,
      // Services have different limits, so only one that is missed is named.
      allowed:
        isMiss(cell) && lostWorkMs !== null && allowed.downtimeMs !== null && limitText(allowed.downtimeMs),
      'of work lost': Boolean(lostWorkMs) && roundedTimeText(lostWorkMs!),
      'without a copy': lost > 0 && formatQuantity(lost, 'service'),
    }),
    say: notes(resultTipOf(result)),
  };
};

const stagedOf = ({ setup, results }: PlanOption, failure: FailureKind): StagedStrike => {
  const { cell, cells } = results[failure]!;
  const times = cells.map(({ downtimeMs }) => downtimeMs ?? Infinity);
  return stageStrike(fileOf(setup, cell.strike as RunbookStrike), Math.max(...times));
};

const todayBeat = (option: PlanOption, comparison: OptionComparison): Beat => {
  const { sketch, setup, bill, isOnVmware } = option;
  const hosts = formatQuantity(
    sumOf(sketch.sites, (it) => it.hosts.length),
    isOnVmware ? 'VMware host' : 'host',
  );
  const isRunning = option.kind === 'today' && comparison.isOwned;
  const missed = missedBy(option).length;
  return {
    title: isRunning ? 'Today' : 'The plan',
    screen: `${isRunning ? 'Today, we run' : 'We plan'} ${formatQuantity(setup.vms.length, 'machine')} on ${hosts}.`,
    figures: fixed({
      'targets missed': `${missed} of ${FAILURE_KINDS.length}`,
      'a year to run': amountText(bill.perYear, comparison.currency),
    }),
    say: 'A machine is a virtual server, such as the one for mail. A host is a physical server, which runs many machines. We have set targets for six failures, and simulated each.',
  };
};

const verdictSentence = (option: PlanOption): string => {
  const [missed, subject] = [missedBy(option).length, option.kind === 'today' ? 'Our setup' : 'The proposal'];
  if (missed > 0) return `${subject} misses the targets for ${missed} of six failures.`;
  return meetsAll(option)
    ? `${subject} meets our targets in all six failures.`
    : `${subject} misses no target that we can judge.`;
};

const optionsSentence = (option: PlanOption, comparison: OptionComparison): string => {
  const rival = rivalPlatformOf(option, comparison);
  const more = rival ? rival.bill.total - option.bill.total : 0;
  if (rival && more > 0)
    return `The ${rivalLabelOf(option, rival) === rival.name ? 'option' : 'same'} on ${rival.isOnVmware ? 'VMware' : 'Hyper-V'} costs ${amountText(more, comparison.currency)} more.`;
  const [today] = comparison.options;
  const gap = option.bill.total - today.bill.total;
  if (option === today || comparison.isAssumed || gap === 0)
    return option === comparison.recommended ? 'Every cheaper option falls short.' : 'These are the options.';
  const amount = `${amountText(Math.abs(gap), comparison.currency)} ${gap > 0 ? 'more' : 'less'}`;
  return fittingSentence(
    `${meetsAll(option) ? 'Meeting all targets' : 'The proposal'} costs ${amount} than today.`,
    `It costs ${amount}.`,
  );
};

const requestSentence = (option: PlanOption, comparison: OptionComparison): string => {
  const [{ bill }, { options, currency, isOwned, isAssumed }] = [option, comparison];
  if (option === options[0] && isOwned) return proposalHeadlineOf(option, comparison);
  const more = bill.perYear - options[0].bill.perYear;
  const amount = (value: number) => amountText(Math.abs(value), currency);
  const asked = `${findOutFor(option, comparison).length > 0 ? 'Please budget' : 'Please approve'} ${amount(bill.now)} now`;
  if (!isOwned || isAssumed)
    return fittingSentence(`${asked}, and ${amount(bill.perYear)} a year.`, `${asked}.`);
  const yearly = more > 0 ? `, and ${amount(more)} more a year` : `, to save ${amount(more)} a year`;
  return fittingSentence(`${asked}${more === 0 ? '' : yearly}.`, `${asked}.`);
};

const boardBeats = (option: PlanOption, before: PlanOption | null, comparison: OptionComparison): Beat[] => [
  {
    title: 'Six failures',
    screen: verdictSentence(option),
    table: failuresBoard(option, before),
    say: notes(
      reasonsText(option, comparison),
      'Each time is that of the service that waits longest. Patching means installing updates on a host.',
    ),
  },
  ...(comparison.options.length > 1
    ? [
        {
          title: 'Options',
          screen: optionsSentence(option, comparison),
          table: optionsBoard(option, comparison),
          say: notes(
            claimText(option, comparison),
            ...comparison.options.map(({ name, caption }) => `${name}: ${caption}.`),
          ),
        },
      ]
    : []),
  {
    title: 'Decision',
    datacenter: 'decision.json',
    screen: requestSentence(option, comparison),
    camera: comparison.isOwned ? { added: additionsOf(option, comparison.options[0]) } : {},
    table: decisionBoard(option, comparison),
    say: notes(
      proposalHeadlineOf(option, comparison),
      ...option.changes.map(({ title }) => `${title}.`),
      NOT_COUNTED,
      ...conditionsFor(option, comparison),
    ),
  },
];

export const decisionStory = ({ decision: comparison, key }: DecisionToPresent): StoryInput => {
  const [today] = comparison.options;
  const option = comparison.options.find((it) => it.key === key)!;
  const before = option === today || comparison.isAssumed ? null : today;
  const failure = shownFailureOf(option, before);
  const [earlier, later] = [before, option].map((it) =>
    it && failure && isStaged(it, failure) ? stagedOf(it, failure) : null,
  );
  const first = before ?? option;
  const title = `Proposal: ${comparison.name}`;
  return {
    format: STORY_FORMAT,
    title: title.length <= MAX_TITLE ? title : 'Our proposal',
    takes: '5 minutes',
    audience: 'Those who sign the order',
    shows: 'What we buy, what it prevents, and what it does not',
    datacenter: 'today.json',
    plain: true,
    beats: [
      todayBeat(first, comparison),
      ...(earlier
        ? [
            {
              title: `${TITLES[failure!]} today`,
              datacenter: 'before.json',
              ...failureBeat('Today', before!, failure!, false),
              ...earlier.strike,
            },
          ]
        : []),
      ...(later
        ? [
            {
              title: `${TITLES[failure!]}${earlier ? ' afterward' : ''}`,
              datacenter: 'proposal.json',
              ...failureBeat(before ? 'With the proposal' : 'A test', option, failure!, true),
              ...later.whole,
            },
          ]
        : []),
      ...boardBeats(option, before, comparison),
    ],
    files: {
      'today.json': stagedFileOf(first.setup),
      'decision.json': stagedFileOf(option.setup),
      ...(earlier && { 'before.json': earlier.datacenter }),
      ...(later && { 'proposal.json': later.datacenter }),
    },
  };
};
