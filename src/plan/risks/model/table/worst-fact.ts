/** Ranks what a table shows, so that every headline and the exit code say its worst fact. */
import { isMiss } from '../../../../simulation/domain/failures/judge.ts';
import { cellsIn, playsIn } from './columns.ts';
import type { RiskTable } from './table.ts';
import type { Play } from '../../../../simulation/domain/failures/outcome.ts';

type Table = Pick<RiskTable, 'columns'>;

export const losesData = ({ withoutCopy, isDirectoryLost, services }: Play): boolean =>
  withoutCopy.length > 0 || isDirectoryLost || services.some((it) => it.lostWorkMs === null && !it.unknown);

export const leavesDown = ({ services }: Play): boolean =>
  services.some((it) => it.downtimeMs === null && !it.unknown);

export const isUnknown = ({ unknown, doubt }: Play): boolean => unknown !== null || doubt !== undefined;

/** Worst first. */
const FACTS = {
  lost: (table: Table) => playsIn(table).some(losesData),
  down: (table: Table) => playsIn(table).some(leavesDown),
  missed: (table: Table) => cellsIn(table).some(isMiss),
  unknown: (table: Table) => playsIn(table).some(isUnknown),
};

export type TableFact = keyof typeof FACTS;

/** Returns all that is wrong, worst first. Only an empty list is a success. */
export const factsOf = (table: Table): TableFact[] =>
  (Object.keys(FACTS) as TableFact[]).filter((fact) => FACTS[fact](table));
