/** Writes the talk about a decision as the window does, and compares it with Cost and the decision paper. */
import { openForAnalysis } from '../../../../plan/risks/worker/open.ts';
import { rivalOf } from '../../../../plan/options/model/alternatives.ts';
import { outcomeTimeText } from '../../../../plan/options/model/cell-text.ts';
import { judgeOutcome } from '../../../../plan/options/model/judge.ts';
import { recommend, type Requirements } from '../../../../plan/options/model/recommend.ts';
import { acceptedRisks } from '../../../../plan/options/model/remaining.ts';
import {
  type DesignTable,
  type FailureOutcome,
  sameFailureIn,
} from '../../../../plan/options/model/table.ts';
import { TARGET_ROWS } from '../../../../simulation/domain/targets/targets.ts';
import { decisionOf } from '../../../../plan/options/model/text.ts';
import { amountText, roughText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import { termText } from '../../../../simulation/domain/business-figures/plan-text.ts';
import type { Beat } from '../../../../simulation/domain/replay/story.ts';
import type { RisksJob } from '../../../../plan/risks/model/analysis.ts';
import { figuresIn } from '../../../../simulation/engine/business/figures/figures.ts';
import { targetsIn } from '../../../../simulation/engine/business/figures/targets.ts';
import { openStory } from '../../open.ts';
import { outlineOf, type Contender } from '../outline.ts';
import { stageDesign } from '../stage.ts';
import { readWordsIn } from '../wording.ts';
import { decisionStory } from '../write.ts';

export const talkAbout = (job: RisksJob, table: DesignTable, wishes: Partial<Requirements>) => {
  const { world } = openForAnalysis(job.saved);
  const present = { ...targetsIn(world), ...wishes };
  const outline = outlineOf({
    ...present,
    decision: recommend(table, present),
    job,
    money: figuresIn(world),
  });
  const { today, chosen } = outline;
  const staged = ({ column, outcome }: Contender) => stageDesign(job, column.design.source, outcome);
  const file = decisionStory(outline, staged(today), chosen === today ? null : staged(chosen));
  return { outline, file, opened: openStory(JSON.parse(JSON.stringify(file)), undefined) };
};

const printed = (outcome: FailureOutcome): string => outcomeTimeText(outcome, 'about ');

type Talk = ReturnType<typeof talkAbout>;

/** What the audience reads as a beat ends, besides the labels of the picture. */
export const textOf = ({ result, figures, board }: Beat): string =>
  [
    result,
    ...[...figures, ...(board?.sums ?? [])].flatMap((one) => [
      one.label,
      one.value,
      'detail' in one ? one.detail : '',
    ]),
    board?.heading,
    ...(board?.columns ?? []),
    ...(board?.rows ?? []).flatMap(({ label, detail, cells }) => [
      label,
      detail,
      ...cells.map(({ value }) => value),
    ]),
    board?.note,
  ]
    .filter(Boolean)
    .join(' ');

/** For each beat by its title, the texts that it must have, taken from the functions behind Cost and the paper. */
const expectedIn = ({ outline: { decision, workingHour, today } }: Talk): Record<string, string[]> => {
  const best = (decision.recommended ?? decision.closest)!;
  const amount = (value: number) => amountText(value, decision.currency);
  const { now, perYear, total } = best.bill;
  const order = decisionOf(decision, workingHour);
  const rival = rivalOf(best, decision);
  const { kind } = today.outcome;
  const missed = Object.values(today.column.design.outcomes).filter(
    (it) =>
      it.kind !== 'patching' &&
      it.downtimeMs !== null &&
      judgeOutcome(it, decision.targets).status === 'missed',
  );
  const worst = Math.max(0, ...missed.map(({ workingHours }) => workingHours));
  const isPriced = worst * workingHour >= 1 && today.outcome.downtimeMs !== null && !today.outcome.overload;
  const risks = acceptedRisks(best, decision, workingHour);
  return {
    Failure: [
      printed(today.column.design.outcomes[kind]!),
      ...(isPriced ? [roughText(worst * workingHour, decision.currency)] : []),
    ],
    Proposal: [amount(now), amount(perYear)],
    'Same failure': [printed(sameFailureIn(best.design.outcomes[kind]!, today.outcome))],
    Targets: TARGET_ROWS.flatMap((row) => [today.column, best].map(({ cells }) => printed(cells[row]!))),
    Risks: risks.flatMap(({ title, harm }) => [title, ...(/(?<=\().*(?=\))/.exec(harm) ?? [])]),
    Cheaper: rival ? [total, rival.bill.total, total - rival.bill.total].map(amount) : [],
    Options: decision.columns.flatMap(({ bill }) =>
      [bill.total, ...(bill === best.bill ? [] : [Math.abs(bill.total - total)])].map(amount),
    ),
    Prices: [amount(total), `Total ${now === 0 ? '–' : amount(now)} ${amount(perYear)}`],
    Decision: order
      ? [
          `${order.findOut.length > 0 ? 'Budget at the start' : 'Due now'} ${amount(now)}`,
          `Each year ${amount(perYear)}`,
          `Over ${termText(decision)} ${amount(total)}`,
          ...order.steps.flatMap(({ verb, items }) => (verb === 'Buy' ? items[0] : [])),
        ]
      : ['nothing to sign'],
  };
};

const [MAX_BEATS, MAX_WORDS] = [9, 40];

const plain = (text: string): string => text.replaceAll(/\s/g, ' ');

export const faultsOf = (talk: Talk): string[] => {
  if (!talk.opened.ok) return talk.opened.problems.map(({ field, reason }) => `${field}: ${reason}`);
  const { beats } = talk.opened.story;
  const expected = expectedIn(talk);
  const faults = beats.flatMap((beat, i) => {
    const text = plain(textOf(beat));
    const missing = (expected[beat.title] ?? []).filter((part) => !text.includes(plain(part)));
    const isLong = i < beats.length - 1 && readWordsIn(text) > MAX_WORDS;
    return [
      ...missing.map((part) => `"${part}" is missing in: ${text}`),
      ...(isLong ? [`Too long: ${text}`] : []),
    ];
  });
  return beats.length > MAX_BEATS ? [...faults, `${beats.length} beats`] : faults;
};
