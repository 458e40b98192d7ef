import type { Designs } from '../../client/use-designs.ts';

type Needed = 'decision' | 'money' | 'job' | 'workingHour' | 'hourFrom';

/** The run of the designs, from its first prices on. */
export type Compared = Designs & { [Name in Needed]: NonNullable<Designs[Name]> };

/** A decision is made from the job and the targets, so those are there with it. */
export const isCompared = (run: Designs): run is Compared =>
  run.decision !== undefined && run.money !== undefined && !run.error;
