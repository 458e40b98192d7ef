/** Whether the pool of a cluster can do without a server (R-1511, R-1512). */
import type { CauseId, ClusterId, HostId } from '../../../domain/ids.ts';
import { isAway } from '../../../domain/pools/copies.ts';
import type { ReadPool, VolumeGap } from '../../../domain/pools/pool.ts';
import { formatDuration } from '../../../../lib/format/format.ts';
import { refuse, type CheckResult } from '../../checks/command-rule.ts';
import { poolOfCluster, serverIn } from '../../hardware/pools.ts';
import type { ReadWorld } from '../../kernel/context.ts';

/** `why` is a clause. `isRepairing`: the volumes will become healthy without intervention. */
type Unhealthy = { why: string; isRepairing: boolean; step?: string; cause?: CauseId };

/** Returns what keeps a gap open, and the step against it. A low rank is worse: a server that is only behind is not to blame. */
const blameOf = (world: ReadWorld, pool: ReadPool, gap: Readonly<VolumeGap>) => {
  const { isPresent, maintenance } = serverIn(pool, gap.host);
  const { name, power, cluster, upgrade } = world.hosts[gap.host];
  const blame = (rank: number, text: string, step: string) => ({ gap, rank, text, step });
  if (cluster === null) return blame(0, ', which was evicted', `Add ${name} to the cluster again`);
  if (upgrade) return blame(3, ', which is running Setup', `Resume ${name} after Setup`);
  if (!isPresent)
    return blame(
      0,
      `, which is ${power.kind === 'off' ? 'off' : 'not a member of the cluster'}`,
      `Bring back ${name}`,
    );
  if (gap.state === 'suspended')
    return blame(1, ', and the pool has no space to repair it', 'Add drives or free space');
  const inMaintenance = ', which is in storage maintenance mode';
  if (maintenance === 'drain') return blame(3, inMaintenance, `Resume ${name}`);
  if (maintenance) return blame(3, inMaintenance, `Stop the storage maintenance mode of ${name}`);
  return blame(isAway(pool, gap) ? 2 : 4, '', 'Bring back the missing server or drive');
};

/**
 * A volume that has lost its data has no gaps: nothing of it is left to protect. `besides` is a server that is already
 * out of service, and may be behind (R-2006).
 */
export const whyUnhealthy = (
  world: ReadWorld,
  cluster: ClusterId | null,
  besides?: HostId,
): Unhealthy | null => {
  const pool = poolOfCluster(world, cluster)?.pool;
  const gaps = pool?.gaps.filter(({ host }) => host !== besides) ?? [];
  if (pool === undefined || gaps.length === 0) return null;
  const volume = ({ lun }: Readonly<VolumeGap>) => `the volume ${world.luns[lun].name}`;
  if (pool.healthyAt !== null) {
    const left = formatDuration(pool.healthyAt - world.now);
    return { why: `${volume(gaps[0])} is being repaired for another ${left}`, isRepairing: true };
  }
  const [worst] = gaps.map((gap) => blameOf(world, pool, gap)).toSorted((a, b) => a.rank - b.rank);
  const { name, power } = world.hosts[worst.gap.host];
  return {
    why: `${volume(worst.gap)} lacks a current copy on ${name}${worst.text}`,
    step: worst.step,
    isRepairing: false,
    ...(power.kind === 'off' && { cause: power.because }),
  };
};

export const checkVolumesAreHealthy = (
  world: ReadWorld,
  cluster: ClusterId | null,
  field: string,
  besides?: HostId,
): CheckResult => {
  const unhealthy = whyUnhealthy(world, cluster, besides);
  if (unhealthy === null) return null;
  const { why, step } = unhealthy;
  return step
    ? refuse('space-degraded', field, {
        why,
        next: `${step}, and wait until the storage jobs have finished.`,
      })
    : refuse('space-repairing', field, { why });
};
