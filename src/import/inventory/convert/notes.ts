/** Collects what a conversion asks, assumes and changes, so that no step can do one of these without saying so. */
import type { Assumption, AssumptionTopic } from '../../../domain/assumptions.ts';
import type { AmountQuestion, Finding, ImportChoices, OptionQuestion, Question } from '../review.ts';
import { clamp } from '../../../format/numbers.ts';
import { FINDING_TEXTS, type FindingCode } from './finding-texts.ts';

const MOST_DETAILS = 100;

export const wholeWithin = (value: number, least: number, most: number): number =>
  clamp(Math.round(value), least, most);

export const mostOf = <T>(all: readonly T[], amount: (one: T) => number): number =>
  all.reduce((most, one) => Math.max(most, amount(one)), 0);

export class Notes {
  readonly #answers: ImportChoices['answers'];
  readonly #questions = new Map<string, Question>();
  readonly #found = new Map<string, string[]>();
  readonly #assumed = new Map<string, Assumption>();

  constructor({ answers }: ImportChoices) {
    this.#answers = answers;
  }

  /** Returns the answer, or else the suggestion. The question is listed only if it `matters`. */
  option<Value extends string>(asked: Omit<OptionQuestion<Value>, 'value'>, matters = true): Value {
    const value = asked.options.find(([one]) => one === this.#answers[asked.key])?.[0] ?? asked.suggestion;
    if (matters) this.#questions.set(asked.key, { ...asked, value });
    return value;
  }

  amount(asked: Omit<AmountQuestion, 'value'>, matters = true): number {
    const [answer, suggestion] = [
      this.#answers[asked.key],
      wholeWithin(asked.suggestion, asked.least, asked.most),
    ];
    const value = Number.isFinite(answer) ? wholeWithin(Number(answer), asked.least, asked.most) : suggestion;
    if (matters) this.#questions.set(asked.key, { ...asked, suggestion, value });
    return value;
  }

  find(code: FindingCode, detail: string): void {
    const details = this.#found.get(code) ?? [];
    details.push(detail);
    this.#found.set(code, details);
  }

  assume(topic: AssumptionTopic, cluster: string | null = null): void {
    this.#assumed.set(`${topic} ${cluster ?? ''}`, cluster === null ? { topic } : { topic, cluster });
  }

  /** Those about hosts come first, because they change the result most. */
  get questions(): Question[] {
    const rank = ({ key }: Question) => (key.startsWith('host') ? 0 : 1);
    return [...this.#questions.values()].toSorted((a, b) => rank(a) - rank(b));
  }

  get findings(): Finding[] {
    return Object.entries(FINDING_TEXTS).flatMap(([code, [kind, text]]) => {
      const all = this.#found.get(code);
      return all
        ? { code, kind, text: text(all.length), count: all.length, details: all.slice(0, MOST_DETAILS) }
        : [];
    });
  }

  get assumptions(): Assumption[] {
    return [...this.#assumed.values()];
  }
}
