/** Decides whether the loss of one host is survived, with one wording for the page, the report and the command line. */
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { type CaseCell, caseLossOf, staysDown } from './analysis.ts';
import { anyOf } from './text.ts';

/** `lost`: the hosts whose loss is not survived; none if they are too many to name. `unprotected`: machines that stay down anyway. */
type HostVerdict =
  | { survives: false; lost: string[] }
  | { survives: true; isManual: boolean; unprotected: number };

type HostLoss = { subject: string; cell: CaseCell };

const MAX_NAMED = 2;

const survivalOf = (losses: readonly HostLoss[]): HostVerdict => {
  const down = losses.flatMap(({ cell }) =>
    cell.machines.filter((it) => staysDown(it) && !it.isHighlyAvailable),
  );
  return {
    survives: true,
    isManual: losses.some(({ cell }) => cell.failover),
    unprotected: new Set(down.map(({ name }) => name)).size,
  };
};

/**
 * Returns the verdict from the played `losses`, out of `all` hosts. Machines that are not highly available always stay
 * down, so they count only if there are no others.
 */
export const hostVerdictOf = (losses: readonly HostLoss[], all: number): HostVerdict => {
  const hasProtected = losses.some(({ cell }) => cell.machines.some((it) => it.isHighlyAvailable));
  const lost = losses.flatMap(({ subject, cell }) =>
    cell.failover?.missingDisks || (hasProtected ? cell.verdict === 'down' : caseLossOf(cell).down > 0)
      ? subject
      : [],
  );
  if (lost.length === 0) return survivalOf(losses);
  return { survives: false, lost: lost.length <= MAX_NAMED && lost.length < all ? lost : [] };
};

/** Returns the words that follow the name of a cluster. `isOneDown`: a host is already down. */
export const hostVerdictText = (
  verdict: HostVerdict,
  { isPlural = false, isOneDown = false } = {},
): string => {
  if (!verdict.survives)
    return `${isPlural ? 'do' : 'does'} not survive the loss of ${verdict.lost.length > 0 ? anyOf(verdict.lost, 'hosts') : 'a host'}`;
  const { isManual, unprotected } = verdict;
  const exception =
    unprotected > 0 ? `, except for ${formatQuantity(unprotected, 'unprotected machine')}` : '';
  return `${isPlural ? 'survive' : 'survives'} the loss of ${isOneDown ? 'one more' : 'any one'} host${isManual ? ' with a manual failover' : ''}${exception}`;
};

/** Returns the text that replaces a verdict while only some hosts have been played, and none has left a machine down. */
export const partlyPlayedText = (played: number, all: number): string =>
  `The loss of ${formatCount(played)} of ${formatQuantity(all, 'host')} has been played.`;
