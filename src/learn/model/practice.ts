/** Quorum practice: generated cases whose outcome the learner predicts. An open case is a lesson with its own kind of id. */
import type { ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import type { SimMs } from '../../simulation/domain/units.ts';

export const PRACTICE_ID = 'quorum-practice';
export const PRACTICE_TITLE = 'Quorum practice';
export const HIGHEST_LEVEL = 5;

/** The same two numbers always give the same case. */
export type CaseKey = { level: number; number: number };

export type PracticeWitness = 'none' | 'disk' | 'share' | 'cloud';

/** `count` nodes are hit at once. A split is always the last step. */
export type PracticeStep = { kind: 'powerLoss' | 'shutDown' | 'witness' | 'split'; count: number };

export type PracticeCase = { os: ClusterOs; nodes: number; witness: PracticeWitness; steps: PracticeStep[] };

/** In the order in which they are offered; a guess is stored as its position. */
export const OUTCOMES = ['runs', 'stops', 'depends'] as const;
export type PracticeOutcome = (typeof OUTCOMES)[number];

/** One run of a case, with the cluster's events about its votes after each step. */
export type PlayedCase = {
  start: { total: number; need: number };
  steps: {
    at: SimMs;
    hosts: string[];
    events: { at: SimMs; text: string }[];
    /** Whether the count omits the witness's vote, because its owner was lost and the nodes have enough votes. */
    isWitnessLeftOut: boolean;
    runs: boolean;
  }[];
};

/** `shown` is played in the console. `otherwise` is a run that hits other nodes and ends differently, if there is one. */
export type GeneratedCase = PracticeCase & {
  outcome: PracticeOutcome;
  shown: PlayedCase;
  otherwise: PlayedCase | null;
};

export const idOfCase = ({ level, number }: CaseKey): string => `${PRACTICE_ID}-${level}-${number}`;

/** Returns null for the id of any other lesson. */
export const caseKeyIn = (id: string): CaseKey | null => {
  const [, level, number] = /^quorum-practice-([1-5])-(\d{1,15})$/.exec(id) ?? [];
  return level ? { level: Number(level), number: Number(number) } : null;
};

/** A right answer leads one level up, and a wrong one leads one down. */
export const levelAfter = (level: number, wasRight: boolean): number =>
  Math.min(HIGHEST_LEVEL, Math.max(1, level + (wasRight ? 1 : -1)));
