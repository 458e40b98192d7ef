/** A story after it was played on the engine: plain data that says what to show from when to when. */
import type { EnteredMoney } from '../business-figures/money.ts';
import type { PlanText } from '../business-figures/plan-text.ts';
import type { CostPlan } from '../business-figures/plan.ts';
import type { Scenario } from '../scenario.ts';
import type { SimMs } from '../units.ts';
import type { Insurance } from './insurance.ts';
import type { FailureKind } from '../failures/strike.ts';

/** `film`: slow while the cluster decides, fast while machines boot. */
export type Pace = number | 'film';

export const DETAILS = [
  'heartbeats',
  'votes',
  'disks',
  'downtime',
  'cost',
  'plan',
  'timeline',
  'writes',
] as const;

export const BOARD_NAMES = [
  'company',
  'failures',
  'premium',
  'breakEven',
  'choice',
  'licenses',
  'backup',
  'closing',
  'average',
] as const;
export type BoardName = (typeof BOARD_NAMES)[number];

export const CELL_VERDICTS = ['met', 'missed', 'noCopy'] as const;
export const ROW_LOOKS = ['quiet', 'large'] as const;

/** A cell with an `amount` has a bar. */
export type BoardCell = {
  value: string;
  amount?: number;
  tone?: 'load' | 'error' | 'good';
  detail?: string | undefined;
  verdict?: (typeof CELL_VERDICTS)[number] | undefined;
};

export type BoardColumn = { label: string; detail?: string | undefined; proposed?: boolean | undefined };

export type BoardRow = {
  label: string;
  detail?: string;
  cells: BoardCell[];
  isSum?: true;
  failure?: FailureKind | undefined;
  look?: (typeof ROW_LOOKS)[number] | undefined;
};

/** Figures that are shown in place of the datacenter. `note` says what they are based on. */
export type Board = {
  heading?: string;
  /** Large amounts above the rows. */
  sums?: { label: string; value: string; detail?: string }[];
  columns?: (string | BoardColumn)[];
  rows: BoardRow[];
  note?: string;
};

/** A part of the datacenter, by the names of its objects. `of`: the names that the story lists. */
export type StorySide = { label: string; of: string[]; clusters: string[]; hosts: string[]; vms: string[] };

/** A server room in the picture, and the names of its hosts. */
export type StoryRoom = { label: string; hosts: string[] };

export type Camera = {
  /** With no side, the whole datacenter is shown. With one, everything else recedes. Two are shown side by side. */
  sides: StorySide[];
  detail: (typeof DETAILS)[number] | null;
  rooms?: StoryRoom[];
  /** For an audience that is not technical: no disks, networks or votes, unless `detail` names them. */
  isPlain?: boolean;
  /** Memory is the subject, so each host shows how much of it is in use. */
  hasMemory?: boolean;
  /** The name of the virtual machine whose screen and ping are shown beside the picture. */
  connect?: string | undefined;
  /** The names of the parts that are drawn as new, and of the machines whose replicas are. */
  added?: string[] | undefined;
};

/** `amount` is the number behind `value`, for bars. `of`: what is measured, such as `cost of SERVER01`; empty if it is fixed. */
export type StoryFigure = { label: string; of: string; value: string; amount: number };

const PLANNED_FIGURES = ['liveMigration', 'price', 'rebuild', 'costOfSiteLoss', 'verdict'] as const;
export type PlannedFigure = (typeof PLANNED_FIGURES)[number];

/** These figures take too long to be measured at each instant of a scene, so they have its final value throughout. */
export const isPlannedFigure = (name: string): name is PlannedFigure =>
  PLANNED_FIGURES.some((one) => one === name);

/** The periods in which something was down or lost, and the instants that explain them. `time` is the time of day. */
export type TimeLine = {
  lanes: { label: string; text: string; spans: { from: SimMs; to: SimMs }[] }[];
  marks: { at: SimMs; label: string; time: string }[];
};

/**
 * An interval of a run. The picture at a time is the state after all actions up to and including that time. The actions
 * of a scene come later than `from`, so a time alone identifies a position.
 */
export type Scene = {
  from: SimMs;
  /**
   * Where playback starts: a second before the first action that is shown, since nothing earlier is worth watching. The
   * wait for a repair is not skipped.
   */
  playsFrom: SimMs;
  /** Equal to `from` in a still picture. */
  to: SimMs;
  pace: Pace;
  camera: Camera;
  /** The caption while the scene plays. */
  screen: string;
  /** The caption at the end of the scene. */
  result: string;
  /** Up to three figures, as of the end of the scene. */
  figures: StoryFigure[];
  /** With the detail `cost`: what the bars are based on. */
  note?: string;
  /** With a board about money: the first side beside other designs. */
  plan?: CostPlan & PlanText;
  /** A named board, or that of the details `cost` and `plan`. */
  board?: Board;
  /** A table that stands beside the picture. */
  sideBoard?: Board;
  /** With the boards `closing` and `average`, which follow the cost of an hour that the audience chooses. */
  insurance?: Insurance;
  /** With the detail `timeline`: shown in place of the datacenter at the end of the scene. */
  timeLine?: TimeLine;
};

/** A question from the audience, asked at the end of a beat. */
export type WhatIf = {
  question: string;
  /** For the presenter. */
  answer: string;
  /** A still picture if the answer is only spoken. */
  scene: Scene;
  /** The story up to the end of the beat, and then the actions of the answer. */
  scenario: Scenario;
};

/** `say`: notes for the presenter. `whatIfs` are on the keys 1 to 3. Beats that continue each other share their `scenario`. */
export type Beat = Scene & { title: string; say: string; whatIfs: WhatIf[]; scenario: Scenario };

export type StoryAmounts = {
  currency: string;
  /** What an hour of downtime costs, by the name of the virtual machine; null: as the datacenter's figures say. */
  perHour: Record<string, number> | null;
  /** How long machines without a cluster would wait for their host. */
  repairMs: SimMs;
};

/** `amounts` replace the story's. `entered` applies if neither the story nor its datacenter has `money`. */
export type PresenterMoney = { amounts?: StoryAmounts; entered?: EnteredMoney };

export type StoryCard = { title: string; takes: string; audience: string; shows: string };

export type PlayedStory = StoryCard & {
  /** That of the first beat. It has the actions of its beats as timed actions, and the amounts as its figures. */
  scenario: Scenario;
  money: StoryAmounts | null;
  beats: Beat[];
  /** Some beat shows two sides, even if it has not been played yet. */
  isComparison: boolean;
};
