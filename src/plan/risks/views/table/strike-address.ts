/** Keeps the chosen case in the address, as `tab=site`, `tab=site:Warehouse` or `tab=host.switch:LAN`. */
import {
  FAILURE_KINDS,
  type FailureKind,
  type Strike,
} from '../../../../simulation/domain/failures/strike.ts';
import type { RiskTable } from '../../model/table/table.ts';

export const strikeTab = ({ failure, subject, part, which }: Strike): string =>
  [part ? `${failure}.${part}` : failure, subject, which].filter((it) => typeof it === 'string').join(':');

export const failureAt = (tab: string | null): FailureKind | undefined =>
  FAILURE_KINDS.find((kind) => kind === tab?.split(':')[0].split('.')[0]);

/** Returns null if the address names no case that has been played. */
export const strikeAt = (tab: string | null, { columns }: RiskTable): Strike | null => {
  const failure = failureAt(tab);
  return (failure && columns[failure]?.plays.find(({ strike }) => strikeTab(strike) === tab)?.strike) ?? null;
};
