/** The two decisions that change a setup, for a play and for *Keep in the runbook*. */
import { withOwnStep } from '../../../simulation/domain/failures/edits.ts';
import { withServices } from '../../../simulation/domain/failures/rows.ts';
import {
  EMPTY_RUNBOOK,
  type OwnRunbook,
  type OwnStep,
  type RunbookFailure,
} from '../../../simulation/domain/failures/runbook.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';

export const withBlockingStep = (
  runbook: OwnRunbook = EMPTY_RUNBOOK,
  step: Pick<OwnStep, 'text' | 'minutes'>,
  failure: RunbookFailure,
): OwnRunbook => withOwnStep(runbook, undefined, { ...step, failures: [failure], timing: 'blocking' });

/** Machines are restored in the order of the services. */
export const withFirstService = (setup: Scenario, first: string): Scenario => {
  const listed = withServices(setup);
  const services = listed.services!.toSorted((a, b) => Number(b.name === first) - Number(a.name === first));
  return { ...listed, services };
};
