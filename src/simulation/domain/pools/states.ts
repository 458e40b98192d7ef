/** The volumes, drives and storage jobs of a pool, with the states that Windows shows for them. */
import type { HostId, LunId } from '../ids.ts';
import { leftMBAt } from './copies.ts';
import type { DriveOut, VolumeGap, Pool, PoolServer, VolumeState } from './pool.ts';
import type { SimMs } from '../units.ts';
import { listed } from '../text/listed.ts';
import { sumOf } from '../../../lib/format/numbers.ts';

export type Health = { status: 'ok' | 'warning' | 'error'; text: string };

const OK: Health = { status: 'ok', text: 'OK' };

type VolumeStatus = 'OK' | 'No Redundancy' | 'Detached' | 'Degraded' | 'Incomplete' | 'In Service';

const wordOf = ({ state, kind }: VolumeGap): VolumeStatus =>
  state === 'repairing' ? 'In Service' : state === 'waiting' || kind !== 'missed' ? 'Incomplete' : 'Degraded';

export const volumeStatuses = ({ gaps }: Pool, id: LunId, state: VolumeState): VolumeStatus[] => {
  if (state === 'healthy') return ['OK'];
  if (state !== 'degraded') return [state === 'lost' ? 'No Redundancy' : 'Detached'];
  return [...new Set(['Degraded' as const, ...gaps.filter(({ lun }) => lun === id).map(wordOf)])];
};

export const volumeHealth = (pool: Pool, id: LunId, state: VolumeState): Health => ({
  status: state === 'healthy' ? 'ok' : state === 'degraded' ? 'warning' : 'error',
  text: volumeStatuses(pool, id, state).join(', '),
});

const driveText = ({ why, drive, isRetired }: DriveOut): string =>
  `${why === 'cacheFailed' ? 'cache drive' : 'drive'} ${drive}: ${why === 'pulled' ? 'Lost Communication' : 'Failed Media'}${isRetired ? ', Retired' : ''}`;

export const serverHealth = ({ gaps }: Pool, { host, isPresent, maintenance, out }: PoolServer): Health => {
  if (!isPresent) return { status: 'error', text: 'Lost Communication' };
  if (maintenance !== null) return { status: 'warning', text: 'In Maintenance Mode' };
  if (out.length > 0)
    return { status: 'warning', text: listed(out.map(driveText)).replace(/^./, (it) => it.toUpperCase()) };
  return gaps.some((gap) => gap.host === host)
    ? { status: 'warning', text: 'OK, but the data is not current' }
    : OK;
};

export type JobRow = {
  lun: LunId;
  hosts: HostId[];
  state: 'Running' | 'Suspended';
  doneMB: number;
  totalMB: number;
};

/** One job for each volume, as in Windows. It is suspended while it waits for a server, a drive or space. */
export const jobsOf = (pool: Pool, now: SimMs): JobRow[] =>
  [...Map.groupBy(pool.gaps, ({ lun }) => lun)].map(([lun, gaps]) => {
    const totalMB = sumOf(gaps, (gap) => Math.max(gap.totalMB, leftMBAt(pool, gap, now)));
    return {
      lun,
      hosts: [...new Set(gaps.map(({ host }) => host))],
      state: gaps.some(({ state }) => state === 'repairing') ? 'Running' : 'Suspended',
      doneMB: totalMB - sumOf(gaps, (gap) => leftMBAt(pool, gap, now)),
      totalMB,
    };
  });
