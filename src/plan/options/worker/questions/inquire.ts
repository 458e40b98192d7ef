/** Turns the facts of an import into the questions of Options, the ranges of its prices, and the conditions of its paper. */
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { rowOf } from '../../../inventory-facts/model/catalog.ts';
import type {
  Answer,
  Answers,
  Fact,
  FigureFact,
  OpenFact,
  OptionFact,
} from '../../../inventory-facts/model/fact.ts';
import type { CostQuestion, Effect, Inquiry, PriceRange } from '../../model/questions/inquiry.ts';
import { answerLabel, conditionText, effectOf, tippingText } from '../../model/questions/text.ts';
import type { RisksJob } from '../../../risks/model/analysis.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { same } from '../../../../lib/same.ts';
import { openForAnalysis } from '../../../risks/worker/open.ts';
import { AnsweredImport, type ImportOrigin } from './answered.ts';
import {
  answersOf,
  decidingAmong,
  type DecidingFact,
  expectedOf,
  type Extreme,
  extremeOf,
} from './deciding.ts';
import { aboutRenewal, renewalIn } from './renewal.ts';
import { orderOf, Trials, type Overrides } from './trials.ts';
import { type OptionComparison, bestIn } from '../../model/comparison.ts';
import { findingsOf } from '../../../../simulation/domain/import/findings.ts';
import { setupOf } from '../../../../simulation/replay/setup/setup-of.ts';

type Context = { now: OptionComparison; trials: Trials; imported: AnsweredImport };

const assumedIn = (facts: readonly Fact[]): OpenFact[] =>
  facts.flatMap((it) => (it.origin === 'assumed' && !it.isChoice ? it : []));

const changesOrder = async ({ now, trials }: Context, answers: Answers): Promise<boolean> =>
  orderOf(await trials.with(answers)) !== orderOf(now);

const effectWith = async ({ now, trials }: Context, answers: Answers): Promise<Effect> => {
  const then = await trials.with(answers);
  return effectOf(then && bestIn(then), now);
};

/** Searches the plausible figures, from our estimate to the end at which the order is known to change. */
const tippingOf = async (context: Context, figure: FigureFact, at: Extreme) => {
  const { key, suggestion, plausible } = figure;
  const rising = extremeOf(figure, at) === plausible.at(-1);
  const steps = rising
    ? plausible.filter((it) => it >= suggestion)
    : plausible.filter((it) => it <= suggestion).reverse();
  let [low, high] = [0, steps.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (await changesOrder(context, { [key]: steps[middle] })) high = middle;
    else low = middle + 1;
  }
  const effect = await effectWith(context, { [key]: steps[high] });
  return { at: steps[high], effect, text: tippingText(figure, steps[high], effect) };
};

const questionOf = async (
  context: Context,
  deciding: DecidingFact,
  confirmsAlike: boolean,
): Promise<CostQuestion> => {
  const { fact, at, with: others } = deciding;
  const labels = others.map(({ label }) => `“${label}”`);
  const hint = others.length > 0 ? `This decides only together with ${listed(labels, Infinity)}.` : '';
  if (!('options' in fact))
    return { fact, hint, tipping: others.length > 0 ? null : await tippingOf(context, fact, at) };
  const answers = [];
  for (const value of fact.plausible) {
    const isAsNow = confirmsAlike && value === expectedOf(fact);
    const effect = isAsNow
      ? effectOf(bestIn(context.now), context.now)
      : await effectWith(context, { [fact.key]: value });
    answers.push({ value, label: answerLabel(fact, value), effect });
  }
  return {
    fact,
    hint: sentences(hint, answers.length === 1 && 'If not, import again with more data.'),
    answers,
  };
};

const confirmationOf = (untried: OpenFact): CostQuestion => {
  const hint = untried.ifWrong!;
  return 'options' in untried
    ? {
        fact: untried,
        hint,
        answers: untried.plausible.map((value) => ({
          value,
          label: answerLabel(untried, value),
          effect: null,
        })),
      }
    : { fact: untried, hint, tipping: null };
};

const effectsOf = (question: CostQuestion): Effect[] =>
  ('answers' in question ? question.answers : [question.tipping]).flatMap((it) => it?.effect ?? []);

/** What may be misread comes first, because it can change all else. Then come changes of the design, then large amounts. */
const weightOf = (question: CostQuestion, now: OptionComparison): number => {
  const effects = effectsOf(question);
  if (question.fact.ifWrong) return Number.MAX_VALUE;
  if (effects.some(({ changesDesign }) => changesDesign)) return Number.MAX_SAFE_INTEGER;
  return Math.max(
    0,
    ...effects.map((it) => Math.abs((it.recommended?.total ?? 0) - (bestIn(now)?.bill.total ?? 0))),
  );
};

/**
 * Returns the answers that give the lowest and the highest prices. Options that are not asked take part, because they
 * may be asked after other answers. The platform opens facts of its own, so each has its own extremes.
 */
const extremesOf = (
  { imported }: Context,
  facts: readonly OpenFact[],
  questions: readonly CostQuestion[],
) => {
  const answerAt = (at: Extreme) => (assumed: OpenFact) => {
    const question = questions.find((it) => it.fact.key === assumed.key);
    if (!('options' in assumed)) return assumed.suggestion;
    const priced = (question && 'answers' in question ? question.answers : [])
      .flatMap(({ value, effect }) => (effect?.recommended ? { value, total: effect.recommended.total } : []))
      .sort((a, b) => a.total - b.total);
    const differ = priced.length > 0 && (priced.length === 1 || priced[0].total < priced.at(-1)!.total);
    return differ ? priced.at(at === 'cheapest' ? 0 : -1)!.value : extremeOf(assumed, at);
  };
  const platforms = facts.find(({ key }) => key === 'platform')?.plausible ?? [];
  const starts: Answers[] = platforms.length > 0 ? platforms.map((platform: Answer) => ({ platform })) : [{}];
  return starts.flatMap((start) => {
    const open = 'platform' in start ? assumedIn(imported.factsWith(start)) : facts;
    const answerable = open.filter(({ plausible }) => plausible.length > 0);
    return (['cheapest', 'costliest'] as const).map((at) => ({
      ...answersOf(answerable, answerAt(at)),
      ...start,
    }));
  });
};

const rangeOf = (totals: readonly number[]): PriceRange => ({
  low: Math.min(...totals),
  high: Math.max(...totals),
});

const rangesOf = (
  now: OptionComparison,
  extremes: readonly OptionComparison[],
  questions: readonly CostQuestion[],
) => {
  const results = [now, ...extremes];
  const ofAnswers = questions
    .flatMap((it) => ('answers' in it ? effectsOf(it) : []))
    .flatMap((it) => it.recommended ?? []);
  const all = [
    ...results.flatMap(({ options }) => options).map(({ key, bill }) => ({ key, total: bill.total })),
    ...ofAnswers,
  ];
  return Object.fromEntries(
    now.options.map(({ key }) => [key, rangeOf(all.flatMap((it) => (it.key === key ? it.total : [])))]),
  );
};

const isOption = (open: OpenFact): open is OptionFact => 'options' in open;

const inquiryIn = async (context: Context): Promise<Inquiry> => {
  const { now, trials, imported } = context;
  const facts = imported.factsWith();
  // What the import has invented is not owned, so nothing depends on its wiring.
  const isMoot = ({ key }: OpenFact) => now.isAssumed && rowOf(key)?.isOfHardware === true;
  const assumed = assumedIn(facts);
  const [untried, open] = [true, false].map((is) => assumed.filter(({ ifWrong }) => Boolean(ifWrong) === is));
  const deciding = await decidingAmong(open, {
    changesOrder: (answers) => changesOrder(context, answers),
    isLikely: (candidate) => rowOf(candidate.key)?.isLikely === true && !isMoot(candidate),
  });
  const confirmed = answersOf(deciding.map((it) => it.fact).filter(isOption), expectedOf);
  const confirmsAlike = same(confirmed, {}) || !(await changesOrder(context, confirmed));
  const questions = untried.filter((it) => !isMoot(it)).map(confirmationOf);
  for (const one of deciding) questions.push(await questionOf(context, one, confirmsAlike));
  const alike = trials.all.filter((it) => orderOf(it) === orderOf(now));
  const extremes = [];
  for (const answers of questions.length > 0 ? extremesOf(context, assumed, questions) : [])
    extremes.push(await trials.with(answers, true));
  const { question, condition } = aboutRenewal(now, alike);
  const unasked = open.filter(
    (candidate) => !isMoot(candidate) && !deciding.some((it) => it.fact === candidate),
  );
  return {
    questions: [...questions, ...(question ? [question] : [])].sort(
      (a, b) => weightOf(b, now) - weightOf(a, now),
    ),
    ranges: rangesOf(
      now,
      extremes.filter((it) => it !== null),
      questions,
    ),
    conditions: [
      ...(condition ? [condition] : []),
      ...unasked.map((assumption) => ({ fact: assumption, text: conditionText(assumption) })),
    ],
    facts: [...facts, ...[renewalIn(now) ?? []].flat()],
  };
};

/** About how many trials an import takes. */
const DEFAULT_TRIALS = 8;

export type InquiryInput = {
  job: RisksJob;
  overrides?: Overrides;
  origin?: ImportOrigin | undefined;
  /** The options of `job`, if they are known. */
  now?: OptionComparison | undefined;
  /** Nothing is tried. */
  onlyFacts?: boolean;
};

/** Returns null for a datacenter that is no import. */
export const inquire = async (
  { job, overrides = {}, origin, now: known, onlyFacts }: InquiryInput,
  onProgress: (share: number) => Promise<void> = () => Promise.resolve(),
): Promise<Inquiry | null> => {
  const { history, world } = openForAnalysis(job.saved);
  if (!findingsOf(history.scenario)) return null;
  let count = 0;
  const imported = new AnsweredImport(history, origin);
  if (onlyFacts) return { questions: [], ranges: {}, conditions: [], facts: imported.factsWith() };
  const trials = new Trials(imported, overrides, () =>
    onProgress(++count / Math.max(DEFAULT_TRIALS, count + 2)),
  );
  return inquiryIn({
    now: known ?? (await trials.of(setupOf(world, history.scenario), true)),
    trials,
    imported,
  });
};
