/** A fact about an imported datacenter, which its files give or leave open. The review, Risks and Options show the same facts. */

/** The value of an option, or a whole number in the unit of a figure. */
export type Answer = string | number;

/** Answers by the key of their fact. */
export type Answers = Readonly<Record<string, Answer>>;

type FactTexts = {
  /** Unique, and the KEY of `--answer KEY=VALUE`: `switches`, `host-cores cluster Prod`. */
  key: string;
  /** For a form: "Storage paths". */
  label: string;
  /** "Does each host have two storage paths?" */
  question: string;
};

type Unread<Value> = FactTexts & {
  /** An answer that repeats the suggestion confirms it, and makes the fact `answered`. */
  origin: 'answered' | 'assumed';
  /** Why the files leave it open, in whole sentences. */
  because: string;
  /** What is assumed without an answer. An option `unknown` is no answer. */
  suggestion: Value;
  /** The answer, or else the suggestion. */
  value: Value;
  /** The answers that Options tries: of options the expected one first, of a figure in rising order. */
  plausible: readonly Value[];
  /** Set if no other answer can be tried, so that the fact must be confirmed: what to do if it is wrong. */
  ifWrong?: string;
  /** The review collapses it, because it does not change which machines run where. */
  isDetail?: boolean;
  /** A setting of the simulation or of a new design. Nothing is to find out, so it is no question and no condition of Options. */
  isChoice?: boolean;
};

export type OptionFact<Value extends string = string> = Unread<Value> & {
  options: readonly (readonly [value: Value, text: string])[];
};

/** Any whole number from `min` to `max` can be entered. */
export type FigureFact = Unread<number> & { min: number; max: number; unit: string };

/** A fact that the files leave open, and that can be answered at any time. */
export type OpenFact = OptionFact | FigureFact;

/** A fact that the files give. It takes no answer. */
export type ReadFact = FactTexts & { origin: 'read' };

export type Fact = OpenFact | ReadFact;

/** "Two paths and two controllers", "40 GB each". */
export const valueText = (open: OpenFact, value: Answer = open.value): string =>
  'options' in open ? open.options.find(([one]) => one === value)![1] : `${value} ${open.unit}`.trim();

/** Returns the answer that a text stands for, or what to enter instead. */
export const answerIn = (asked: OpenFact, text: string): { answer: Answer } | { next: string } => {
  if ('options' in asked) {
    const values = asked.options.map(([one]) => one);
    return values.includes(text) ? { answer: text } : { next: `Choose one of ${values.join(', ')}.` };
  }
  return /^\d+$/.test(text) && Number(text) >= asked.min && Number(text) <= asked.max
    ? { answer: Number(text) }
    : { next: `Enter a whole number from ${asked.min} to ${asked.max}.` };
};

/**
 * The files and choices from which the open datacenter was imported. With them, every fact can be tried, answered and
 * changed. Without them, as in a shared datacenter, only some can.
 */
export type KeptImport = {
  /** Those of the import. `content` is a Blob, a type that the domain does not know. */
  sources: readonly { name: string; content: object }[];
  choices: { answers: Answers; leftOut: readonly string[] };
};

/**
 * The key of VMware's yearly renewal quote. It is the figure `renewalQuote` and no fact of the import, so the page
 * enters it with `configureMoney`. Every other answer goes to `withAnswers` in `plan/inventory-facts/worker/answered.ts`.
 */
export const RENEWAL = 'renewal';

export const renewalFact = (value: number, currency: string): FigureFact => ({
  key: RENEWAL,
  label: 'VMware’s renewal quote',
  question: 'What is VMware’s renewal quote, per year?',
  because: 'Without one, we take the list price for each core.',
  origin: 'assumed',
  min: 1,
  max: 1_000_000_000,
  unit: currency,
  suggestion: value,
  // We assume a discount of at most a tenth. A lower quote that would decide breaks a printed condition.
  plausible: [Math.ceil(0.9 * value), value, 2 * value],
  value,
});
