/** The options of a datacenter: setups with a name, each with its bill and the six failures. See docs/options.md. */
import type { StoreKind } from '../../../simulation/domain/backup/store-kinds.ts';
import type { COLUMN_NAMES } from '../../../simulation/domain/targets/options.ts';
import type { RetainableAsset } from '../../../simulation/domain/targets/targets.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { Bill } from '../../bill/model/bill.ts';
import type { ServiceRow } from '../../../simulation/domain/failures/judge.ts';
import type { FailureKind } from '../../../simulation/domain/failures/strike.ts';
import type { RisksJob } from '../../risks/model/analysis.ts';
import type { Cell } from '../../../simulation/domain/failures/outcome.ts';

export type SketchHost = {
  name: string;
  size: string;
  machines: number;
  replicas: number;
  isNew: boolean;
  addedGB: number;
};

export type SketchStore = { name: string; kind: 'array' | 'pool' | StoreKind; isNew: boolean };

/** `name` is empty in a datacenter without sites. */
export type SketchSite = { name: string; hosts: SketchHost[]; stores: SketchStore[] };

/** The site with the most machines comes first. */
export type OptionSketch = { sites: SketchSite[]; outside: SketchStore[] };

/** One difference from today. */
export type OptionChange = {
  title: string;
  /** What it is good for. Only a suggestion gives one. */
  reason: string;
  /** The hosts and stores of the sketch that it concerns. */
  parts: string[];
  /** A word or two for the heading of a column, and a phrase that follows "with". Minor changes have neither. */
  short?: string;
  phrase?: string;
};

/** What a failure does to an option. */
export type OptionResult = {
  /** Stands for all services: see `rowCellOf`. */
  cell: Cell;
  /** In the order of `services`. */
  cells: Cell[];
  /** What would decide a result that is unknown, in a sentence. */
  doubt?: string | undefined;
  /** The simulated datacenter bears the result out, so it can be watched. */
  isPlayable: boolean;
};

export type SuggestionKey = Exclude<keyof typeof COLUMN_NAMES, 'today'>;

/** What an option replaces although it is to stay, or keeps although it is to go. */
export type OptionBreach = RetainableAsset | 'oldHosts';

export type PlanOption = {
  /** Today and the suggestions have their key in `COLUMN_NAMES`. That of an own option is `ownKeyOf` its name. */
  key: string;
  kind: 'today' | 'suggested' | 'own' | 'former';
  name: string;
  /** See `StoredOption`. */
  billedAs?: string | undefined;
  caption: string;
  setup: Scenario;
  isOnVmware: boolean;
  bill: Bill;
  sketch: OptionSketch;
  changes: OptionChange[];
  /** What its results and its price rest on, the most important first. Each completes "This holds if". */
  conditions: string[];
  breaches: OptionBreach[];
  services: ServiceRow[];
  /** A failure is left out until it is played. */
  results: Partial<Record<FailureKind, OptionResult>>;
};

/** An own option for which today's machines give no datacenter. */
export type UnfitOption = { name: string; reason: string };

export type OwnOptions = { options: PlanOption[]; unfit: UnfitOption[] };

export type Suggestions = {
  name: string;
  currency: string;
  years: number;
  growthPercent: number;
  hasTargets: boolean;
  isOwned: boolean;
  isImported: boolean;
  /** The import knows the size of no host, so Today is only assumed. */
  isAssumed: boolean;
  /** Whether each asset must stay; absent if there is none. */
  keeps: Partial<Record<RetainableAsset, boolean>>;
  /** The yearly price of VMware for today's hosts. Null unless staying is priced. */
  renewal: { perYear: number; isQuoted: boolean } | null;
  /** The list price of today's hardware and licenses, which the figure `quote` is a share of. */
  listPrice: number;
  /** Today, then the suggestions. Empty without a running machine. */
  options: PlanOption[];
  /** Why designs could not be tried, in sentences. */
  leftOut: string[];
  /** From 0 to 1. */
  progress: number;
  /** No column that is still to come can be recommended. */
  isDecided: boolean;
};

export const ownKeyOf = (name: string): string => `own:${name}`;

/** A design for the averages. `price` is for the term, bought new. Without a `job`, it is the open datacenter. */
export type AveragedDesign = { name: string; price: number; job?: RisksJob };
