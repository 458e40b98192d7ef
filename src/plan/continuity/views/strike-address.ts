/** Keeps the open runbook in the address, as `tab=site` or `tab=site:Warehouse`. */
import { FAILURE_KINDS } from '../../../simulation/domain/runbook/runbook.ts';
import type { Continuity } from '../model/table.ts';
import type { Strike } from '../../../simulation/domain/runbook/strike.ts';

export const strikeTab = ({ failure, subject }: Strike): string =>
  subject === null ? failure : `${failure}:${subject}`;

/** Returns the worst strike of its kind if the address names no known one, and null until that kind is played. */
export const strikeAt = (tab: string | null, { columns }: Continuity): Strike | null => {
  const failure = FAILURE_KINDS.find((kind) => kind === tab?.split(':')[0]);
  const column = failure && columns[failure];
  return column?.plays.find(({ strike }) => strikeTab(strike) === tab)?.strike ?? column?.worst ?? null;
};
