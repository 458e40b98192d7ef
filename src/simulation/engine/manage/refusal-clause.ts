/** Turns a refusal's reason into a clause, for the event of a job that the refusal ends. */
import { REFUSALS, type Refusal } from '../../domain/refusals.ts';
import { fillRefusal } from '../../domain/refusals/refusal-info.ts';

/** Edits the template before filling it in, so that names keep their capitals and periods. */
const clauseFrom = (template: string, { because, facts }: Refusal): string => {
  const reason = template.replace(/^(The|There|No)\b/, (word) => word.toLowerCase()).replace(/\.$/, '');
  return fillRefusal({ ...REFUSALS[because], reason }, facts).reason;
};

export const refusalClause = (refusal: Refusal): string =>
  clauseFrom(REFUSALS[refusal.because].reason, refusal);

/** Like `refusalClause`, but uses only the first sentence. */
export const briefClause = (refusal: Refusal): string =>
  clauseFrom(REFUSALS[refusal.because].reason.split('. ')[0], refusal);
