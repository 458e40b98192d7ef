/** Formats targets and outcomes for screens, papers and the command line. */

import { formatQuantity } from '../../../lib/format/format.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { type FailureOutcome, NO_WAY_BACK } from './table.ts';
import { roundedTimeText } from '../../../simulation/domain/targets/time-text.ts';
import { phraseOf } from '../../risks/model/table/text.ts';
import { OTHER_MACHINES } from '../../../simulation/domain/failures/rows.ts';

/** `None`, `7 min`, `~9 h`, `No way back` or `Unknown`. In a sentence, pass `about ` to replace the "~". */
export const outcomeTimeText = ({ downtimeMs, assumed, waitsFor }: FailureOutcome, about = '~'): string => {
  if (downtimeMs === null) return 'Unknown';
  if (downtimeMs === NO_WAY_BACK) return 'No way back';
  return downtimeMs === 0
    ? 'None'
    : (assumed.length > 0 || waitsFor === 'equipment' ? about : '') + roundedTimeText(downtimeMs);
};

/** Completes "loses …": `24 h` or `all data`. */
export const lostWorkText = (ms: SimMs): string => (ms === NO_WAY_BACK ? 'all data' : roundedTimeText(ms));

/** Says how much saved work is lost, in a sentence; empty if none is. */
export const lostWorkSentence = ({ lostWorkMs }: FailureOutcome): string => {
  if (lostWorkMs === NO_WAY_BACK) return 'All their data is lost.';
  return lostWorkMs > 0 ? `Up to ${roundedTimeText(lostWorkMs)} of saved work is lost.` : '';
};

/** Completes a sentence about a failure after which machines have no copy. */
export const noWayBackText = ({
  machines,
  lostMachines,
  service,
}: FailureOutcome & { service?: string }): string =>
  `no way back for ${service ?? lostMachines ?? formatQuantity(machines, 'machine')}`;

/** An array that waits for its repair says so, or it could pass for a destroyed one. */
const detailText = (outcome: FailureOutcome): string | null => {
  const { lostWorkMs, note, overload, excess, isUpperBound, lacksStore, keepsData } = outcome;
  if (overload ?? isUpperBound ?? lacksStore) return note;
  if (lostWorkMs > 0) return `${keepsData ? 'repaired, ' : ''}loses ${lostWorkText(lostWorkMs)}`;
  return keepsData ? 'keeps data' : (note ?? excess?.note ?? null);
};

/** The second line of a cell. It begins with the service that decides, or the few machines that are lost. */
export const noteText = (outcome: FailureOutcome & { service?: string }): string | null =>
  [
    outcome.downtimeMs !== 0 &&
      (outcome.service === OTHER_MACHINES
        ? (outcome.lostMachines ?? outcome.service)
        : (outcome.service ?? outcome.lostMachines)),
    detailText(outcome),
  ]
    .filter(Boolean)
    .join(', ') || null;

/** As the subject or object of a sentence. */
export const failureText = ({ kind, shown }: Pick<FailureOutcome, 'kind' | 'shown'>): string =>
  phraseOf(shown?.strike ?? { failure: kind });

/** Completes "for …". */
export const overloadTimeText = ({ overload }: FailureOutcome): string =>
  `about ${roundedTimeText(overload!.ms)}`;
