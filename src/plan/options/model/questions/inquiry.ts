/** What Options asks about an import: the facts for which another answer changes the recommendation or its price. */
import type { Watch } from '../../../../lib/watch.ts';
import type { RisksJob } from '../../../risks/model/analysis.ts';
import type {
  Answer,
  Fact,
  FigureFact,
  KeptImport,
  OpenFact,
  OptionFact,
} from '../../../inventory-facts/model/fact.ts';
import type { OptionComparison } from '../comparison.ts';

/** What an answer does, compared with the table as it is now. */
export type Effect = {
  /** The option that is then recommended or closest, and its price. */
  recommended: { key: string; name: string; total: number } | null;
  /** Whether another column is then recommended, or none. */
  changesDesign: boolean;
  /** To show beside the answer: "adds nothing", "adds $7,350", "moving costs less". */
  text: string;
};

export type OptionQuestion = {
  fact: OptionFact;
  /**
   * One button each, with a short `label` such as "Yes". `effect` is null for an answer that cannot be tried, such as
   * the confirmation that the tables were read correctly.
   */
  answers: { value: Answer; label: string; effect: Effect | null }[];
};

export type FigureQuestion = {
  /** Its `suggestion` is our estimate. Entering that confirms it. */
  fact: FigureFact;
  /**
   * The nearest figure found at which the order differs from that at our estimate. `text` is a sentence: "Above $9,586,
   * moving costs less." Null if there is none, or the figure cannot be tried.
   */
  tipping: { at: number; effect: Effect; text: string } | null;
};

export type CostQuestion = (OptionQuestion | FigureQuestion) & {
  /** A sentence on what to do if no offered answer is true, such as to import the files again. Often empty. */
  hint: string;
};

/** The lowest and highest price over the answers to the open options, with every figure at our estimate. */
export type PriceRange = { low: number; high: number };

/** An assumption that no plausible answer turns into another order. `text` is a sentence to print above the signature. */
export type Condition = { fact: OpenFact; text: string };

/**
 * The result for one datacenter. Pass it on as the `inquiry` of its `OptionComparison`: the headline and
 * the proposal of an import offer a signature only once it is there, and has no questions.
 */
export type Inquiry = {
  /** Those that can change the design come first. An answer can bring new questions, and end others. */
  questions: CostQuestion[];
  /** Of each column. Without questions, `low` is `high`. */
  ranges: Partial<Record<string, PriceRange>>;
  /** The assumed facts that are not asked. */
  conditions: Condition[];
  /** Every fact that is read, or can be entered here: an `answered` one can be changed. */
  facts: Fact[];
};

/** `kept` is left out where the files are not stored. With `onlyFacts`, nothing is tried. */
export type InquiryJob = {
  job: RisksJob;
  now?: OptionComparison;
  onlyFacts?: boolean;
  kept?: KeptImport | undefined;
};

/**
 * Tries the answers in a worker.
 * `onProgress` gets a rising share from 0 to 1. Resolves to
 * null if the datacenter is no import.
 */
export type FindQuestions = (asked: InquiryJob, watch?: Watch<number>) => Promise<Inquiry | null>;
