import type { Designs } from './use-designs.ts';
import type { Money } from '../../../simulation/domain/business-figures/money.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';

type Needed = 'decision' | 'money' | 'job' | 'workingHour' | 'hourFrom';

/** The state of the design comparison once its first prices are available. */
export type ComparedDesigns = Designs & { [Name in Needed]: NonNullable<Designs[Name]> };

/** Only two fields are checked: a decision is computed from the job and the targets, so those are set whenever it is. */
export const isCompared = (run: Designs): run is ComparedDesigns =>
  run.decision !== undefined && run.money !== undefined && !run.error;

/** Returns a new design's scenario with the current cost of an hour, which may have changed since the design was built. */
export const withHourCost = (scenario: Scenario, { costOfHour, costOfWorkingHour }: Money): Scenario => {
  const { costOfHour: _average, costOfWorkingHour: _working, ...figures } = scenario.money ?? {};
  const hour = { ...(costOfHour > 0 && { costOfHour }), ...(costOfWorkingHour > 0 && { costOfWorkingHour }) };
  return { ...scenario, money: { ...figures, ...hour } };
};
