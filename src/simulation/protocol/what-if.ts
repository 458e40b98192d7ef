/** The requests from a window to the worker that replays histories. */
import type { DatacenterForecast, DraftQuestion } from '../domain/new-datacenter/forecast.ts';
import type { Change } from '../domain/replay/changes.ts';
import type {
  Comparison,
  ExaminedOutage,
  NotApplicable,
  OfferedChange,
  Pair,
  Proof,
  SavedHistory,
} from '../domain/replay/comparison.ts';
import type { CauseProof, OutageSelection } from '../domain/outages/contributors.ts';
import type { DowntimeReason, Report, VmNames } from '../domain/outages/report.ts';
import type { SimEvent } from '../domain/events.ts';
import type { ExplainedOutage } from '../domain/records/outages.ts';
import type { SimMs } from '../domain/units.ts';
import type { Frame, PlaybackState } from './frames.ts';

/** A full frame has the ids of all records by kind, but only the records that the window lacks. */
export type SideFrame = Frame & { ids?: Record<string, string[]> };

/** The outage of a history that did the most harm, as *Why?* tells it. */
export type WorstOutage = {
  examined: ExaminedOutage;
  story: { outage: ExplainedOutage; causes: readonly SimEvent[]; recovery: readonly SimEvent[] };
};

/** The question that every session answers, for the player of Compare. */
export type ShowQuestion = {
  /** The sides of the last comparison or failure at an instant. */
  show: { args: { at: SimMs; transport: PlaybackState }; answer: Partial<Pair<SideFrame>> };
};

type WhatIfQuestions = ShowQuestion & {
  worstOutage: { args: { history: SavedHistory; until: SimMs }; answer: WorstOutage | null };
  /** Plays some of the changes, and returns up to three. */
  offers: {
    args: { history: SavedHistory; until: SimMs; changes: readonly Change[] };
    answer: OfferedChange[];
  };
  compare: {
    args: { left: SavedHistory; right: SavedHistory | Change; until: SimMs };
    answer: Comparison | NotApplicable;
  };
  reasons: { args: { history: SavedHistory; examined: ExaminedOutage }; answer: DowntimeReason[] };
  prove: {
    args: { history: SavedHistory; examined: ExaminedOutage; changes: readonly Change[] };
    answer: Proof[];
  };
  /** Finds what else caused all outages, or `only` some. */
  causes: { args: { history: SavedHistory; only?: OutageSelection; names?: VmNames }; answer: CauseProof };
  /** `text` is a datacenter file that is being written. */
  draftFrame: { args: { text: string }; answer: SideFrame };
  draftForecast: { args: DraftQuestion; answer: DatacenterForecast };
  report: { args: { history: SavedHistory; names: VmNames }; answer: Report };
};

export type Questions = Record<string, { args: object; answer: unknown }>;

/** The worker's side: a function for each question, which may yield its progress before it answers. */
export type WhatIfTasks<Q extends Questions = WhatIfQuestions> = {
  [N in keyof Q]: (args: Q[N]['args']) => Q[N]['answer'] | Generator<number, Q[N]['answer']>;
};

export type WhatIf<Q extends Questions = WhatIfQuestions> = {
  /** Questions are answered in order. `onProgress` gets a number from 0 to 1. */
  ask: <N extends keyof Q & string>(
    name: N,
    args: Q[N]['args'],
    onProgress?: (fraction: number) => void,
  ) => Promise<Q[N]['answer']>;
  /** Stops all work and releases its memory. Open questions are never answered. */
  close: () => void;
};
