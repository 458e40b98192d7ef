/** The words of the table, for the screen, the paper, the talk and the command line. */
import type { Cell, Wait } from '../../../../simulation/domain/failures/outcome.ts';
import { HOUR } from '../../../../simulation/domain/units.ts';
import type { FailureKind, FailingPart, Strike } from '../../../../simulation/domain/failures/strike.ts';
import { roundedTimeText, spanText, limitText } from '../../../../simulation/domain/targets/time-text.ts';
import type { Allowed } from '../../../../simulation/domain/failures/judge.ts';
import { OTHER_MACHINES, ALL_MACHINES } from '../../../../simulation/domain/failures/rows.ts';

const PHRASES: Record<FailureKind | FailingPart, string> = {
  host: 'a host failure',
  switch: 'a switch failure',
  adapter: 'an adapter failure',
  equipment: 'an equipment failure',
  storage: 'a storage outage',
  controller: 'a controller failure',
  path: 'the loss of a storage path',
  drive: 'the loss of a node’s drives',
  patching: 'patching',
  array: 'losing the storage',
  site: 'a fire',
  ransomware: 'ransomware',
};

type Kind = Pick<Strike, 'failure' | 'part'>;

/** For the middle of a sentence. */
export const phraseOf = ({ failure, part }: Kind): string => PHRASES[part ?? failure];

/** Begins a sentence, without its comma. */
export const afterText = (kind: Kind): string =>
  `${kind.failure === 'patching' ? 'During' : 'After'} ${phraseOf(kind)}`;

/** A row as the subject of a sentence, which it does not begin. */
export const spokenName = (row: string): string =>
  row === OTHER_MACHINES ? 'a machine without a service' : row === ALL_MACHINES ? 'a machine' : row;

const ASSUMED_WAITS: ReadonlySet<Wait> = new Set([
  'failover',
  'hardware',
  'equipment',
  'updates',
  'containment',
  'directory',
  'installation',
]);

const marked = ({ waitsFor }: Cell, about: string, time: string): string =>
  (ASSUMED_WAITS.has(waitsFor) ? about : '') + time;

/** In one unit. A time that is mostly an assumption begins with `about`. */
export const downtimeText = (cell: Cell, about = '~'): string =>
  cell.downtimeMs === null ? 'never' : marked(cell, about, roundedTimeText(cell.downtimeMs));

/** In two units, for a runbook. */
export const returnText = (cell: Cell, about = '~'): string => {
  const { downtimeMs, misses, allowed } = cell;
  if (downtimeMs === null) return 'never';
  // A time must not look like the target that it misses.
  const isClose = misses.downtime && downtimeMs - allowed.downtimeMs! < HOUR;
  return marked(cell, about, spanText(downtimeMs, isClose ? Math.ceil : Math.round));
};

const lossText = (cell: Cell): string | null => {
  const { lostWorkMs, waitsFor, overload, allowed, misses } = cell;
  if (lostWorkMs === null) return 'loses all';
  if (overload && !misses.lostWork) return 'overloaded';
  if (lostWorkMs > 0) return `loses ${roundedTimeText(lostWorkMs)}`;
  if (cell.assumesMemory) return 'with assumed host memory';
  return waitsFor === 'restart' && allowed.lostWorkMs !== null ? 'loses unsaved work' : null;
};

export const cellText = (cell: Cell, about = '~'): { time: string; loss: string | null } => {
  if (cell.verdict === 'unknown') return { time: 'Cannot tell', loss: null };
  const loss = lossText(cell);
  if (cell.verdict === 'noCopy') return { time: 'No copy', loss };
  if (cell.downtimeMs === null) return { time: 'Stays down', loss };
  return { time: cell.downtimeMs === 0 ? 'None' : downtimeText(cell, about), loss };
};

/** Such as `~2.1 days, loses 24 h`. */
export const resultText = (cell: Cell): string => Object.values(cellText(cell)).filter(Boolean).join(', ');

export const allowedText = ({ downtimeMs, lostWorkMs }: Allowed): { time: string; loss: string | null } => ({
  time: downtimeMs === null ? 'Any' : limitText(downtimeMs),
  loss: lostWorkMs === null ? null : `loses ${limitText(lostWorkMs)}`,
});
