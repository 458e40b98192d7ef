import type { Money } from '../../../simulation/domain/business-figures/money.ts';
import type { RisksJob } from '../../risks/model/analysis.ts';
import type { Recommendation } from './recommend.ts';
import type { PresentTargets } from '../../../simulation/domain/targets/stored-targets.ts';

/** What Cost hands to the stage, from which a story is written. `job` has the datacenter as it was simulated. */
export type DecisionToPresent = Pick<PresentTargets, 'workingHour' | 'hourFrom'> & {
  decision: Recommendation;
  job: RisksJob;
  money: Money;
  targetsAssumed?: boolean | undefined;
};
