/** Error messages that dialogs show beside a field. */
import { cleanName, isVisible, NAME_PATTERN, NAME_RULE } from '../../simulation/domain/names.ts';
import type { ApiProblem } from '../../api/client/problem.ts';

/**
 * Rewords an API problem for display beside its field, where the field's path and advice about requests would mean
 * nothing.
 */
export const fieldProblemText = ({ field, detail, next }: ApiProblem): string => {
  const path = `"${field}"`;
  return detail.startsWith(path) ? `The value${detail.slice(path.length)}` : `${detail} ${next}`.trim();
};

/** Validates a name while it is typed. Only the datacenter knows whether the name is taken. */
export const nameMistake = (typed: string): string | undefined => {
  const name = cleanName(typed);
  if (!isVisible(name))
    return 'The name contains an invisible character. Type it again instead of pasting it.';
  return NAME_PATTERN.test(name) ? undefined : `Enter a name of ${NAME_RULE}.`;
};
