/** Tells the drills that are generated for a datacenter from all others. */
import { nightNumber, type Drill } from '../../simulation/domain/exercise/drill.ts';
import { RUNBOOK_FAILURES } from '../../simulation/domain/failures/runbook.ts';
import { DRILLS } from './drills.ts';

/** A night on call, or the disaster of one runbook. */
export const DRILL_ROLES = ['night', ...RUNBOOK_FAILURES] as const;
export type DrillRole = (typeof DRILL_ROLES)[number];

/** Takes a drill or its file. A disaster that comes with the app is not about the learner's datacenter. */
export const roleOf = (drill: object): DrillRole | undefined => {
  const { title, disaster } = drill as Pick<Drill, 'title' | 'disaster'>;
  if (nightNumber(title) !== null) return 'night';
  return DRILLS.some((bundled) => bundled.title === title) ? undefined : disaster?.failure;
};

/** Returns the name of the datacenter for which a drill file was generated; undefined for any other drill. */
export const generatedFor = (file: object): string | undefined =>
  roleOf(file) && (file as { datacenter: { name: string } }).datacenter.name;
