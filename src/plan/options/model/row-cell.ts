/** Lets one cell stand for all services in a failure. */
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { Column, Cell } from '../../../simulation/domain/failures/outcome.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { isMiss } from '../../../simulation/domain/failures/judge.ts';
import type { OptionResult } from './option.ts';
import { playOf } from '../../risks/model/table/copies.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { storesOf, type MissingEntry } from '../../../simulation/domain/backup/stores.ts';

const longestOf = (cells: readonly Cell[], msOf: (cell: Cell) => SimMs | null): Cell =>
  cells.reduce((a, b) => ((msOf(b) ?? Infinity) > (msOf(a) ?? Infinity) ? b : a));

const orAll = (some: Cell[], all: readonly Cell[]): readonly Cell[] => (some.length > 0 ? some : all);

/**
 * Has the longest downtime among the services that miss, or else among all, and likewise the most lost work. Data that
 * belongs to no service counts too.
 */
export const rowCellOf = ({ cells, plays }: Column): Cell => {
  const lacking = cells.find(({ verdict }) => verdict === 'noCopy');
  if (lacking) return lacking;
  const lost = plays.find(({ withoutCopy }) => withoutCopy.length > 0);
  if (lost)
    return {
      ...cells[0],
      service: listed(lost.withoutCopy),
      strike: lost.strike,
      verdict: 'noCopy',
      waitsFor: 'noCopy',
      downtimeMs: null,
      lostWorkMs: null,
      unknown: undefined,
    };
  const missed = cells.filter(isMiss);
  const open = missed.length === 0 && cells.find(({ unknown }) => unknown);
  if (open) return open;
  const known = cells.filter(({ unknown }) => !unknown);
  const late = missed.filter(
    ({ misses, downtimeMs }) => misses.downtime || misses.load || downtimeMs === null,
  );
  const longest = longestOf(orAll(late, orAll(missed, known)), (it) => it.downtimeMs);
  const losing = longestOf(
    orAll(
      missed.filter(({ misses }) => misses.lostWork),
      known,
    ),
    (it) => it.lostWorkMs,
  );
  return {
    ...longest,
    verdict: missed.length === 0 && known.some(({ verdict }) => verdict === 'met') ? 'met' : longest.verdict,
    lostWorkMs: losing.lostWorkMs,
    misses: { ...longest.misses, lostWork: losing.misses.lostWork },
  };
};

const unplacedText = (setup: Scenario): string => {
  const stores = storesOf(setup).filter(({ site, outside }) => !site && typeof outside !== 'boolean');
  const servers = setup.sites?.length
    ? (setup.servers ?? []).filter(({ site, vm }) => !site && vm === null)
    : [];
  return `Enter in Setup where ${listed([...stores, ...servers].map(({ name }) => name))} ${stores.length + servers.length > 1 ? 'stand' : 'stands'}.`;
};

const DOUBTS: Record<MissingEntry, (setup: Scenario) => string> = {
  backups: () => 'Enter the backup stores in Setup, or that there are none.',
  place: unplacedText,
  role: () => 'Confirm in Setup which machines are domain controllers.',
  test: () => 'The last test of a backup store has failed. Test it again.',
};

export const optionResultOf = (column: Column, setup: Scenario): OptionResult => {
  const cell = rowCellOf(column);
  const { doubt, isFromFiles } = playOf(column, cell.strike)!;
  const { unknown, strike } = cell;
  return {
    cell,
    cells: column.cells,
    doubt: unknown && (unknown === 'files' ? doubt?.text : DOUBTS[unknown](setup)),
    isPlayable:
      !unknown &&
      !isFromFiles &&
      (strike.subject !== null || strike.failure === 'site' || strike.failure === 'ransomware'),
  };
};
