/** What each failure does to the copies of a datacenter. */
import { isSameStrike, type Strike } from '../../../../simulation/domain/failures/strike.ts';
import type { Column, CopyFate, CopyRow, Play } from '../../../../simulation/domain/failures/outcome.ts';

export const FATE_LABELS: Record<CopyFate, string> = {
  survives: 'Survives',
  destroyed: 'Destroyed',
  encrypted: 'Encrypted',
  partly: 'Partly survives',
  unknown: 'Unknown',
};

export const playOf = ({ plays }: Column, strike: Strike): Play | undefined =>
  plays.find((it) => isSameStrike(it.strike, strike));

/** Returns the fate of a copy in the worst failure of a column. */
export const fateOf = (column: Column, { key }: CopyRow): CopyFate =>
  (column.worst && playOf(column, column.worst)?.fates[key]) ?? 'survives';
