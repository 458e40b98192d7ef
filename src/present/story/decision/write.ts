/** Writes the talk about the recommendation of Cost, as an ordinary story file. */
import { fixed, MAX_SENTENCE, MAX_TITLE, notes } from '../beat-texts.ts';
import { rivalOf } from '../../../plan/options/model/alternatives.ts';
import { lostWorkSentence } from '../../../plan/options/model/cell-text.ts';
import { targetText, roundedTimeText } from '../../../simulation/domain/targets/time-text.ts';
import { orderHeadline } from '../../../plan/options/model/order.ts';
import { acceptedRisks, needsOnCall, untargetedRisks } from '../../../plan/options/model/remaining.ts';
import { hasNoWayBack, type FailureKind } from '../../../plan/options/model/table.ts';
import { TARGET_ROWS } from '../../../simulation/domain/targets/targets.ts';
import { decisionOf, easingText, costVerdictOf, type Decision } from '../../../plan/options/model/text.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { amountText, roughText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { termText } from '../../../simulation/domain/business-figures/plan-text.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { STORY_FORMAT } from '../../../simulation/scenario/file-kind.ts';
import type { StoryInput } from '../schema.ts';
import type { Contender, Outline } from './outline.ts';
import type { StagedDesign } from './stage.ts';
import {
  cheaperTable,
  machinesTable,
  optionsTable,
  orderTable,
  pricesTable,
  remainingTable,
  targetsTable,
} from './tables.ts';
import { effectTexts, hostsText, outageLossText, spokenDowntime } from './wording.ts';
import { capitalizeFirst } from '../../../simulation/domain/text/listed.ts';

type Beat = StoryInput['beats'][number];

const platformText = ({ column: { key } }: Contender): string =>
  key === 'stay' ? ' with VMware' : key === 'sameHosts' || key === 'newHosts' ? ' with Hyper-V' : '';

const todayBeat = ({ today, decision, isRunning }: Outline, { opening }: StagedDesign): Beat => {
  const { missed, cells, design, bill } = today.column;
  const targets = TARGET_ROWS.filter((row) => cells[row]!.status !== 'accepted').length;
  const machines = formatQuantity(decision.machines, 'machine');
  return {
    title: today.name,
    screen: `${isRunning ? 'Today, we have' : design.isProposed ? 'We assume' : 'Our first plan:'} ${machines} on ${today.column.key === 'stay' ? formatQuantity(design.hosts, 'VMware host') : hostsText(design)}.`,
    figures: fixed({
      'targets missed': `${missed.length} of ${targets}`,
      'a year to run':
        isRunning && Boolean(bill.perYearToday) && amountText(bill.perYearToday!, decision.currency),
    }),
    say: notes(
      'A machine is a virtual server, such as the one for mail. A host is a physical server, which runs many machines.',
      `The design has ${design.equipment}${platformText(today)}.`,
      'We have set targets for how long each kind of failure may stop our work, and simulated each.',
    ),
    ...opening,
  };
};

const purchaseBeats = (outline: Outline): Beat[] => [
  {
    title: 'Machines',
    screen: `We need hosts for ${formatQuantity(outline.decision.machines, 'machine')}.`,
    table: machinesTable(outline),
    say: 'Memory and processors are those of the machines that run. We have set targets for how long each kind of failure may stop our work.',
  },
  {
    title: 'Options',
    screen: 'We priced these designs, and simulated their failures.',
    table: optionsTable(outline),
    say: notes(
      'In a cluster, the other hosts restart the machines of a failed one automatically. That is called failover.',
      `Next, we watch a failure on ${hostsText(outline.today.column.design)}.`,
    ),
  },
];

/** Hosts that are all kept are not named as if they were bought. */
const proposalText = ({ today, chosen, decision, isRunning }: Outline): string => {
  const { key, design } = chosen.column;
  if (!decision.recommended) return `The closest is ${hostsText(design)}${platformText(chosen)}.`;
  const keepsAll = isRunning && design.source.kind === 'fixed' && design.hosts === today.column.design.hosts;
  return keepsAll && key !== 'sameHosts'
    ? `We propose changes to our ${hostsText(design)}.`
    : `We propose ${hostsText(design)}${platformText(chosen)}.`;
};

const proposalBeat = (outline: Outline, { opening }: StagedDesign): Beat => {
  const { bill, design } = outline.chosen.column;
  const { currency } = outline.decision;
  return {
    title: 'Proposal',
    datacenter: 'proposal.json',
    screen: proposalText(outline),
    figures: fixed({
      'at the start': amountText(bill.now, currency),
      'a year': amountText(bill.perYear, currency),
    }),
    say: notes(`The design has ${design.equipment}.`, design.details),
    ...opening,
  };
};

const FAILS: Record<FailureKind, string> = {
  host: 'A host fails.',
  storage: 'The storage fails.',
  array: 'The storage is destroyed.',
  site: 'The site is lost.',
  patching: 'A host needs its updates.',
};

const assumptionText = (outcome: Contender['outcome']): string | false =>
  outcome.assumed.length > 0 &&
  Number.isFinite(outcome.downtimeMs) &&
  `The time ${needsOnCall(outcome) ? 'until an administrator reacts' : 'for the repair'} is an assumption.`;

const failureBeat = (
  outline: Outline,
  { name, outcome }: Contender,
  { failure }: StagedDesign,
): Omit<Beat, 'title'> => {
  const [{ currency }, allowed] = [outline.decision, outcome.target.minutes];
  const [loss, effects] = [outageLossText(outcome, outline), effectTexts(outcome)];
  const sentence = effects
    .map((effect) => `${name}: ${effect}.`)
    .find(({ length }) => length <= MAX_SENTENCE)!;
  const figures = fixed({
    downtime: spokenDowntime(outcome),
    ...(outcome.losesTooMuch
      ? { 'of work lost': hasNoWayBack(outcome) ? 'All' : roundedTimeText(outcome.lostWorkMs) }
      : { allowed: allowed !== null && targetText(allowed) }),
    'lost each time': loss,
  });
  const cause =
    Boolean(outcome.downtimeMs) &&
    outcome.cause &&
    `Machines ${outcome.overload ? 'are slow' : 'go down'} because ${outcome.cause}.`;
  const say = notes(
    capitalizeFirst(`${effects[0]}.`),
    cause,
    outcome.excess && `The failure leaves ${outcome.excess.text}.`,
    assumptionText(outcome),
    lostWorkSentence(outcome),
    outcome.keepsData && 'The array keeps its data.',
    loss &&
      `A working hour without any machine costs us about ${roughText(outline.workingHour, currency)}${outline.hourFrom === 'assumed' ? ', which is an assumption' : ''}.`,
    outline.decision.columns[0].key === 'stay' && failure && 'The picture plays the failure on Hyper-V.',
  );
  // No slide before this one has shown the alternative of a purchase.
  const screen = sentences(
    outline.isPurchase && `${name}.`,
    outcome.kind === 'host' && outcome.shown?.strike.part
      ? 'A part of the network fails.'
      : FAILS[outcome.kind],
  );
  if (failure) return { screen, result: sentence, figures, say, ...failure };
  const sums = figures.map(({ label, value }) => ({ label: capitalizeFirst(label), value }));
  const reason = cause || outcome.note;
  const rows = [
    { label: 'Reason', detail: capitalizeFirst(reason ?? 'no machine depends on one part alone') },
  ];
  return { screen: sentence, table: { sums, rows }, say };
};

const targetsSentence = ({ today, chosen, decision, isRunning, isPurchase }: Outline): string => {
  if (!decision.recommended) return 'A target stays unmet.';
  if (chosen === today) return `${isRunning ? 'Today’s design' : 'This plan'} meets our targets.`;
  const more = chosen.column.bill.total - today.column.bill.total;
  const amount = amountText(Math.abs(more), decision.currency);
  if (today.column.missed.length === 0) return `Both meet our targets. The proposal saves ${amount}.`;
  return isPurchase && more > 0
    ? `For ${amount} more, the proposal meets our targets.`
    : 'Only the proposal meets our targets.';
};

const targetsBeat = (outline: Outline): Beat => {
  const { decision } = outline;
  const { lostWorkMinutes } = decision.targets!;
  return {
    title: 'Targets',
    screen: targetsSentence(outline),
    table: targetsTable(outline),
    say: notes(
      'Each time is that of the service that waits longest, in the worst single failure of its kind. Patching means installing updates on a host.',
      `Prices are compared over ${termText(decision)}.`,
      lostWorkMinutes !== null && `Our limit for lost work is ${targetText(lostWorkMinutes).toLowerCase()}.`,
      outline.targetsAssumed && 'The targets are assumed. Confirm them before signing.',
    ),
  };
};

const remainingBeat = (outline: Outline): Beat => {
  const { chosen, decision, workingHour } = outline;
  return {
    title: 'Risks',
    screen: decision.recommended ? 'We still accept these risks.' : 'These risks would remain.',
    table: remainingTable(outline),
    say: notes(
      ...acceptedRisks(chosen.column, decision, workingHour).flatMap(({ title, harm, otherwise }) => [
        `${title}: ${harm}`,
        otherwise,
      ]),
      ...untargetedRisks(chosen.column).map(({ title, harm }) => `${title}: ${harm}`),
    ),
  };
};

const cheaperBeats = (outline: Outline, order: Decision): Beat[] => {
  const { chosen, decision } = outline;
  const rival = rivalOf(chosen.column, decision);
  if (!rival || outline.isPurchase) return [];
  const saving = amountText(chosen.column.bill.total - rival.bill.total, decision.currency);
  const screen = `Saving ${saving} would ${rival.missed.length > 0 ? 'miss a target' : `replace our ${rival.breaks[0]}`}.`;
  return [{ title: 'Cheaper', screen, table: cheaperTable(outline, rival), say: notes(order.detail) }];
};

const pricesBeat = (outline: Outline): Beat => {
  const [{ bill }, { decision }] = [outline.chosen.column, outline];
  return {
    title: 'Prices',
    screen: `This costs ${amountText(bill.total, decision.currency)} over ${termText(decision)}.`,
    table: pricesTable(outline),
    say: notes(...bill.lines.map(({ label }) => `${label}.`)),
  };
};

const HARDWARE = new Set(['hosts', 'storage', 'network']);

const orderSentence = ({ chosen, today, decision, isRunning }: Outline, { findOut }: Decision): string => {
  const headline = orderHeadline(chosen.column, decision);
  if (isRunning && chosen.column.bill.now === 0)
    return chosen === today
      ? 'Buy nothing. Today’s design meets our targets.'
      : 'Buy nothing, and make these changes.';
  const buysHardware = chosen.column.bill.lines.some(({ key, now }) => now > 0 && HARDWARE.has(key));
  if (isRunning && chosen === today && !buysHardware)
    return 'Buy no hardware. Today’s design meets our targets.';
  return findOut.length > 0 ? `Budget: ${headline}` : headline;
};

const decisionBeat = (outline: Outline, order: Decision, { priceYear }: StagedDesign): Beat => {
  const { chosen, decision } = outline;
  return {
    title: 'Decision',
    screen: orderSentence(outline, order),
    table: orderTable(outline, order, priceYear),
    say: notes(
      order.headline,
      `The term is ${termText(decision)}. The yearly sum includes support, power and the time of our own staff.`,
      ...chosen.column.design.caveats,
    ),
  };
};

const undecidedBeat = ({ decision }: Outline): Beat => {
  const { headline, detail } = costVerdictOf(decision);
  const rows = Object.entries({ Finding: headline, Detail: detail, 'Way out': easingText(decision) });
  return {
    title: 'Decision',
    screen: 'There is nothing to sign yet.',
    table: { rows: rows.flatMap(([label, text]) => (text ? { label, detail: text } : [])) },
    say: 'Cost recommends a design only if it is known to meet every target.',
  };
};

/** `open` is the design of `outline.today`. `proposal` is null if that is the chosen one. */
export const decisionStory = (
  outline: Outline,
  open: StagedDesign,
  proposal: StagedDesign | null,
): StoryInput => {
  const { decision, workingHour, today, chosen } = outline;
  const order = decisionOf(decision, workingHour);
  const title = `Decision: ${open.name}`;
  return {
    format: STORY_FORMAT,
    title: title.length <= MAX_TITLE ? title : 'Our decision',
    takes: '5 minutes',
    audience: 'Those who sign the order',
    shows: 'What we buy, what it prevents, and what it does not',
    datacenter: 'today.json',
    plain: true,
    beats: [
      ...(outline.isPurchase ? purchaseBeats(outline) : [todayBeat(outline, open)]),
      { title: 'Failure', ...failureBeat(outline, today, open) },
      ...(proposal
        ? [
            proposalBeat(outline, proposal),
            { title: 'Same failure', ...failureBeat(outline, chosen, proposal) },
          ]
        : []),
      targetsBeat(outline),
      remainingBeat(outline),
      ...(order
        ? [...cheaperBeats(outline, order), pricesBeat(outline), decisionBeat(outline, order, open)]
        : [undecidedBeat(outline)]),
    ],
    files: { 'today.json': open.datacenter, ...(proposal && { 'proposal.json': proposal.datacenter }) },
  };
};
