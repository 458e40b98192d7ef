import type { DatacenterProblem } from '../../view-models/problems/problem.ts';
import { currentProblems } from '../../view-models/problems/problems.ts';
import { useDerived } from '../../store/selectors/rows.ts';

/** Selects the problems that the Overview lists. Recovering virtual machines are left to the picture. */
export const isListed = ({ isRecovering }: DatacenterProblem): boolean => !isRecovering;

export const useProblems = (): DatacenterProblem[] => useDerived(currentProblems).filter(isListed);
