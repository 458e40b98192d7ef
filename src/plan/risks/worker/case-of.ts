/** Finds the case of All failures that a strike stands for. */
import type { Strike } from '../../../simulation/domain/failures/strike.ts';
import type { FailureCase } from '../model/analysis.ts';
import { partOfStrike, caseIndexOfPart } from '../model/parts.ts';

/** The host that is patched stands for its loss, which has the same causes. Equipment has none. */
export const caseOf = (cases: readonly FailureCase[], strike: Strike): FailureCase | undefined => {
  const part = partOfStrike(strike);
  return part ? cases[caseIndexOfPart({ cases }, part)] : undefined;
};
