/**
 * Collects a conversion's questions, assumptions, evidence and findings, so that no step assumes or changes anything
 * silently.
 */
import type {
  ImportSubject,
  Assumption,
  AssumptionTopic,
} from '../../../../simulation/domain/import/assumptions.ts';
import { type FactKind, type FactRow, FACTS, rowOf } from '../../../inventory-facts/model/catalog.ts';
import type { FigureFact, OpenFact, OptionFact, ReadFact } from '../../../inventory-facts/model/fact.ts';
import type { ImportEvidence } from '../../../../simulation/domain/import/evidence.ts';
import { cleanLine, LINE_PATTERN } from '../../../../simulation/domain/names.ts';
import { LIMITS } from '../../../../simulation/scenario/limits.ts';
import type { ReviewFinding, ImportChoices } from '../review.ts';
import { clamp } from '../../../../lib/format/numbers.ts';
import { FINDING_TEXTS, type ConversionFindingCode } from './finding-texts.ts';

const MAX_DETAILS = 100;

export const clampToInteger = (value: number, min: number, max: number): number =>
  clamp(Math.round(value), min, max);

/** Returns a volume or switch name that is valid in a datacenter file. */
export const validNameOf = (name: string): string => {
  const line = cleanLine(Array.from(name.toWellFormed()).slice(0, 60).join(''));
  return LINE_PATTERN.test(line) ? line : 'Unnamed';
};

/** Merges entries that differ only in their hosts or machines. */
const joined = <T extends ImportSubject>(all: readonly T[]): T[] => {
  const keyOf = (one: T) => JSON.stringify({ ...one, [one.vms ? 'vms' : 'hosts']: undefined });
  return Array.from(Map.groupBy(all, keyOf).values(), (alike) => {
    const field = alike[0].vms ? 'vms' : 'hosts';
    return {
      ...alike[0],
      ...(alike[0][field] && { [field]: [...new Set(alike.flatMap((it) => it[field] ?? []))] }),
    };
  }).slice(0, LIMITS.evidence);
};

/**
 * What the files add to the row of a fact. `of` tells several facts of one row apart, and `title` names it. `isRead`: the
 * files give the fact, which is therefore not asked.
 */
type Particulars<Asked extends OpenFact> = Partial<Omit<Asked, 'key' | 'value' | 'origin'>> & {
  of?: string;
  title?: string | false;
  isRead?: boolean;
};

type OptionOf<Kind extends FactKind> = (typeof FACTS)[Kind] extends {
  options: readonly (readonly [infer Value extends string, string])[];
}
  ? Value
  : never;

const textsOf = (kind: FactKind, { of, title }: Particulars<OpenFact>) => {
  const { label, question, because = '', condition, ifWrong, isDetail }: FactRow = FACTS[kind];
  return {
    key: of === undefined ? kind : `${kind} ${of}`,
    label: title ? `${label}, ${title}` : label,
    question: title ? `${title}: ${question}` : question,
    because,
    isChoice: condition === undefined,
    ...(ifWrong && { ifWrong }),
    ...(isDetail && { isDetail }),
  };
};

export class ConversionNotes {
  readonly #answers: ImportChoices['answers'];
  readonly #questions = new Map<string, OpenFact>();
  readonly #read = new Map<string, ReadFact>();
  readonly #found = new Map<string, string[]>();
  readonly #assumed: Assumption[] = [];
  readonly #evidence: ImportEvidence[] = [];

  constructor({ answers }: ImportChoices) {
    this.#answers = answers;
  }

  /** Returns the answer, or else the suggestion. The question is listed only if it `matters`. */
  option<Kind extends FactKind, Value extends string = OptionOf<Kind>>(
    kind: Kind,
    own: Particulars<OptionFact<Value>> = {},
    matters = true,
  ): Value {
    const row = FACTS[kind] as Partial<Pick<OptionFact<Value>, 'options' | 'plausible'>>;
    const { options, suggestion = options[0][0] } = { options: row.options!, ...own };
    const plausible = row.plausible ?? options.flatMap(([one]) => (one === 'unknown' ? [] : one));
    const texts = textsOf(kind, own);
    const answer = options.find(([one]) => one === this.#answers[texts.key])?.[0];
    const [value, isAnswered] = [answer ?? suggestion, answer !== undefined && answer !== 'unknown'];
    const origin = isAnswered ? 'answered' : 'assumed';
    this.#list({ ...texts, options, suggestion, plausible, ...own, value, origin }, matters);
    return value;
  }

  /** Like `option`. Unless the row says otherwise, half and twice the suggestion are plausible. */
  amount(kind: FactKind, own: Particulars<FigureFact> = {}, matters = true): number {
    const row = FACTS[kind] as Pick<FactRow, 'figure'> &
      Partial<Pick<FigureFact, 'suggestion' | 'plausible'>>;
    const asked = { ...textsOf(kind, own), ...row.figure!, ...own };
    const within = (amount: number) => clampToInteger(amount, asked.min, asked.max);
    const [answer, suggestion] = [this.#answers[asked.key], within(own.suggestion ?? row.suggestion!)];
    const steps = own.plausible ?? row.plausible ?? [suggestion / 2, suggestion, 2 * suggestion];
    const [plausible, isAnswered] = [[...new Set(steps.map(within))], Number.isFinite(answer)];
    const value = isAnswered ? within(Number(answer)) : suggestion;
    this.#list(
      { ...asked, suggestion, plausible, value, origin: isAnswered ? 'answered' : 'assumed' },
      matters,
    );
    return value;
  }

  #list(
    { of: _of, title: _title, isRead, ...fact }: OpenFact & Particulars<OpenFact>,
    matters: boolean,
  ): void {
    const { key, label, question } = fact;
    if (isRead) this.#read.set(key, { key, label, question, origin: 'read' });
    else if (matters) this.#questions.set(key, fact);
  }

  asks(key: string): boolean {
    return this.#questions.has(key);
  }

  isAnswered(key: string): boolean {
    return this.#questions.get(key)?.origin === 'answered';
  }

  /** Removes questions that turn out not to matter. */
  withdraw(...keys: string[]): void {
    for (const key of keys) this.#questions.delete(key);
  }

  find(code: ConversionFindingCode, detail: string): void {
    const details = this.#found.get(code) ?? [];
    details.push(detail);
    this.#found.set(code, details);
  }

  /** Records an assumption. It counts as answered if the user answered every listed question among `keys`. */
  assume(topic: AssumptionTopic, about: Omit<Assumption, 'topic'> = {}, keys: readonly string[] = []): void {
    const asked = keys.filter((key) => this.asks(key));
    const answered = asked.length > 0 && asked.every((key) => this.isAnswered(key));
    this.#assumed.push({ topic, ...about, ...(answered && { answered }) });
  }

  /** Records an assumption, and asks for the fact of the same name, which can only confirm it. */
  assumeUntilConfirmed(
    topic: AssumptionTopic & FactKind,
    about: Omit<Assumption, 'topic'> = {},
    own: Particulars<OptionFact> = {},
  ): void {
    this.option<FactKind, string>(topic, own);
    this.assume(topic, about, [topic]);
  }

  /** Records evidence, unless it is a doubt that the user has cleared. */
  show(evidence: ImportEvidence): void {
    const { topic } = evidence;
    if (!rowOf(topic)?.clearsDoubt || this.option(topic as 'rules') !== 'yes') this.#evidence.push(evidence);
  }

  /** Questions about hosts come first, because they change the result most. */
  get questions(): OpenFact[] {
    const rank = ({ key }: OpenFact) => (key.startsWith('host') ? 0 : 1);
    return [...this.#questions.values()].toSorted((a, b) => rank(a) - rank(b));
  }

  get read(): ReadFact[] {
    return [...this.#read.values()].filter(({ key }) => !this.asks(key));
  }

  get findings(): ReviewFinding[] {
    return Object.entries(FINDING_TEXTS).flatMap(([code, [kind, text]]) => {
      const all = this.#found.get(code);
      return all
        ? { code, kind, text: text(all.length), count: all.length, details: all.slice(0, MAX_DETAILS) }
        : [];
    });
  }

  get assumptions(): Assumption[] {
    return joined(this.#assumed);
  }

  get evidence(): ImportEvidence[] {
    return joined(this.#evidence);
  }
}
