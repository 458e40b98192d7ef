/** Types for requesting the comparison of designs. It simulates failures on copies, so it runs alongside the simulation. */
import type { Watch } from '../../../lib/watch.ts';
import type { VmAmount } from './money.ts';
import type { PlanText } from './plan-text.ts';
import type { CostPlan } from './plan.ts';

/** `plan` is null without virtual machines. */
export type CostAnswer = { plan: (CostPlan & PlanText) | null; amounts: VmAmount[] };

/** `played` and `of` count failures. `estimate` is sent once, based on a few of them. */
export type PlanProgress = { played: number; of: number; estimate?: CostPlan & PlanText };

export type PlanWatch = Watch<PlanProgress> & {
  /** Simulates only the datacenter itself, without the standard designs. */
  isAlone?: boolean;
};

/** `state`: a datacenter as it is stored. */
export type PlanCost = (state: { version: number }, watch?: PlanWatch) => Promise<CostAnswer>;
