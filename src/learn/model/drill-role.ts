/** Tells the drills that are generated for a datacenter from all others. */
import { nightNumber } from '../../simulation/domain/exercise/drill.ts';
import { FAILURE_KINDS } from '../../simulation/domain/runbook/runbook.ts';

/** A night on call, or the disaster of one failure of Continuity. */
export const DRILL_ROLES = ['night', ...FAILURE_KINDS] as const;
export type DrillRole = (typeof DRILL_ROLES)[number];

/** Takes a drill or its file. */
export const roleOf = (drill: object): DrillRole | undefined =>
  nightNumber(String(Reflect.get(drill, 'title'))) === null ? undefined : 'night';
