/** How long each service was down after a disaster, and what it waited for. */
import { formatDuration } from '../../../lib/format/format.ts';
import type { FilmEnding } from '../../../simulation/domain/film/film.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';

const MAX_ROWS = 4;

/** Lists only the services that are back already. Of many, it keeps the first and the last ones. */
export const returnRowsOf = ({ from, returns = [] }: FilmEnding, { at: now, tables }: DatacenterState) => {
  const back = returns.filter(({ at }) => at <= now);
  return back.toSpliced(1, back.length - MAX_ROWS).map(({ service, at, lastFor }) => {
    const reason = lastFor && at - from > HOUR ? `: it waited for ${nameOfIn(tables)(lastFor)}` : '';
    return { name: service, text: `after ${formatDuration(at - from)}${reason}` };
  });
};
