/**
 * The copies of a mirrored volume on the servers of its pool. A few sample parts represent all of its data: one for
 * each combination of servers.
 */
import type { ArrayId, HostId } from '../../../simulation/domain/ids.ts';
import { isAway } from '../../../simulation/domain/pools/copies.ts';
import { LAYOUTS } from '../../../simulation/domain/pools/layouts.ts';
import type { Pool } from '../../../simulation/domain/pools/pool.ts';
import type { Lun } from '../../../simulation/domain/records/hardware.ts';
import type { Status } from '../../ui/controls/status-badge.tsx';

export type VolumeCopy = { part: string; tone: Status; word: string };

const RANK = ['lost', 'detached', 'degraded', 'healthy'];

const worstFirst = ({ inPool: a }: Lun, { inPool: b }: Lun): number =>
  RANK.indexOf(a!.state) - RANK.indexOf(b!.state) ||
  LAYOUTS[a!.resiliency].survives - LAYOUTS[b!.resiliency].survives;

/** Returns the pool's volume in the worst state, which represents all of them. */
export const worstVolume = (luns: Iterable<Lun>, pool: ArrayId): Lun | undefined =>
  [...luns]
    .filter(({ array }) => array === pool)
    .toSorted(worstFirst)
    .at(0);

const PARTS = ['A', 'B', 'C', 'D'];

const choicesOf = <T>(all: readonly T[], count: number): T[][] =>
  count === 0
    ? [[]]
    : all.flatMap((first, i) => choicesOf(all.slice(i + 1), count - 1).map((rest) => [first, ...rest]));

const lackOf = (pool: Pool, { id, inPool }: Lun, host: HostId): Omit<VolumeCopy, 'part'> | null => {
  if (inPool!.state === 'lost') return { tone: 'error', word: 'Lost' };
  const gaps = pool.gaps.filter((gap) => gap.lun === id && gap.host === host);
  if (gaps.length === 0) return null;
  if (isAway(pool, { host, drive: null })) return { tone: 'error', word: 'Away' };
  if (gaps.some(({ state }) => state === 'repairing')) return { tone: 'busy', word: 'Copying' };
  return {
    tone: 'error',
    word: gaps.every(({ kind, drive }) => kind === 'missed' && !drive) ? 'Stale' : 'Incomplete',
  };
};

/**
 * Returns, for each part, its copies by server. The result is empty for parity, for nesting, or for more combinations
 * than parts, which cannot be drawn truthfully.
 */
export const volumeCopiesOf = (pool: Pool, volume: Lun): Map<HostId, VolumeCopy>[] => {
  const { resiliency } = volume.inPool!;
  const hosts = pool.servers.map(({ host }) => host);
  if ((resiliency !== 'twoWayMirror' && resiliency !== 'threeWayMirror') || hosts.length > PARTS.length)
    return [];
  const choices = choicesOf(hosts, LAYOUTS[resiliency].servers);
  return (choices.length > PARTS.length ? [] : choices).map((holders, i) => {
    const current = holders.filter((host) => lackOf(pool, volume, host) === null).length;
    const intact: Omit<VolumeCopy, 'part'> =
      current === holders.length
        ? { tone: 'ok', word: '' }
        : { tone: 'warning', word: current === 1 ? 'Last copy' : `${current} of ${holders.length} copies` };
    return new Map(
      holders.map((host) => [
        host,
        { part: choices.length > 1 ? PARTS[i] : 'Copy', ...(lackOf(pool, volume, host) ?? intact) },
      ]),
    );
  });
};
