/** How the comparison of designs is asked for. It plays failures on copies, and so runs beside the simulation. */
import type { Signal } from '../signal.ts';
import type { Scenario } from '../scenario.ts';
import type { VmAmount } from './money.ts';
import type { PlanText } from './plan-text.ts';
import type { CostPlan, DesignCosts, DesignPrices } from './plan.ts';

/** `plan` is null without virtual machines. */
export type CostAnswer = { plan: (CostPlan & PlanText) | null; amounts: VmAmount[] };

/** How many failures have been played, and of how many. `estimate` comes once, from a few of them. */
export type PlanProgress = { played: number; of: number; estimate?: CostPlan & PlanText };

/** The datacenter as it was stored before the last change was applied. */
export type EarlierDatacenter = { state: { version: number }; scenario: Scenario };

/** What is known before any failure is played. `earlier` has only the earlier design, at the present figures. */
export type FirstPrices = {
  prices: DesignPrices & Pick<CostPlan, 'workloads' | 'hourFrom'>;
  earlier?: DesignPrices | undefined;
};

export type PlanAnswer = CostAnswer & { earlier?: DesignCosts | undefined };

export type PlanWatch = {
  onProgress: (progress: PlanProgress) => void;
  onPrices?: (first: FirstPrices) => void;
  earlier?: EarlierDatacenter | undefined;
  signal: Signal;
};

/** `state`: a datacenter as it is stored. After `signal`, the answer is null. */
export type PlanCost = (state: { version: number }, watch: PlanWatch) => Promise<PlanAnswer | null>;
