/** Helpers that the Overview and the stage share for offering the recovery plan. */
import { approximateTimeText } from '../../../simulation/domain/diagnosis/wording.ts';
import type { DescribedPlan, RecoveryStage } from '../../../simulation/domain/outages/recovery-plan.ts';

export const TRYING = 'Trying repairs on a copy of the datacenter…';

/** The label names the risk that the request confirms. Without a plan to show, it confirms none. */
export const runPlanOffer = (plan?: Pick<DescribedPlan, 'stages'>) => {
  const mayRiskData = plan?.stages.some(({ risk }) => risk !== null) ?? false;
  return { mayRiskData, label: mayRiskData ? 'Carry out the plan and risk data' : 'Carry out the plan' };
};

/** Says when a step of a plan is due; empty if it can be taken now. */
export const stageDueText = (
  { isReady, steps }: RecoveryStage,
  { at, stages }: Pick<DescribedPlan, 'at' | 'stages'>,
): string => {
  const waitMs = steps[0].at - at;
  if (isReady || (waitMs <= 0 && steps === stages[0].steps)) return '';
  return waitMs > 0 ? `after about ${approximateTimeText(waitMs)}` : 'right afterward';
};
