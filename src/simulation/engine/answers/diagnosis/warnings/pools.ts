/** Warnings about a storage pool: one for each problem with its data, its space or a server. */
import type { PoolFinding } from '../../../../domain/diagnosis/warning-kinds/pools.ts';
import type { Warning } from '../../../../domain/diagnosis/warnings.ts';
import type { Fault } from '../../../../domain/faults.ts';
import type { HostId } from '../../../../domain/ids.ts';
import type { VolumeGap, ReadPool, ReadServer } from '../../../../domain/pools/pool.ts';
import { isAway, isLastCopy } from '../../../../domain/pools/copies.ts';
import { freeMB, reserveMB } from '../../../../domain/pools/layouts.ts';
import { serverIn, volumesIn, type PoolArray } from '../../../hardware/pools.ts';
import type { ReadWorld } from '../../../kernel/context.ts';
import { warningOf } from './warning.ts';
import { splitOf } from '../split.ts';
import { hostAbsence } from '../../../checks/absence.ts';

type PoolProblem = {
  why: Extract<PoolFinding, { kind: 'pool' }>['why'];
  gaps: readonly Readonly<VolumeGap>[];
};

/** Returns all data problems, each with the gaps that cause it. The first is the one to act on. */
const problemsOf = (world: ReadWorld, pool: ReadPool): PoolProblem[] => {
  const where = (test: (gap: Readonly<VolumeGap>) => boolean) => pool.gaps.filter(test);
  const isOnline = ({ lun }: Readonly<VolumeGap>) => world.luns[lun].inPool!.state === 'degraded';
  const isStale = (gap: Readonly<VolumeGap>) =>
    gap.kind === 'missed' && gap.drive === null && !isAway(pool, gap);
  const lastCopies = [...Map.groupBy(where(isOnline), ({ lun }) => lun)].flatMap(([lun, gaps]) =>
    isLastCopy(gaps, world.luns[lun].inPool!.resiliency) ? gaps : [],
  );
  const all: PoolProblem[] = [
    { why: pool.hasQuorum ? 'detached' : 'noQuorum', gaps: where((gap) => !isOnline(gap)) },
    { why: 'suspended', gaps: where(({ state }) => state === 'suspended') },
    {
      why: 'degraded',
      gaps: pool.healthyAt === null ? where((gap) => isOnline(gap) && isAway(pool, gap)) : [],
    },
    { why: 'stale', gaps: where(isStale) },
    { why: 'rebuilding', gaps: where((gap) => gap.state === 'repairing' && !isStale(gap)) },
    { why: 'lastCopy', gaps: lastCopies },
  ];
  return all.filter(({ gaps }) => gaps.length > 0);
};

/** Whether every side of a split lacks a server with a last copy. The pool counts that server until the cluster removes it. */
const losesCopy = (world: ReadWorld, { cluster, servers }: ReadPool, behind: readonly HostId[]): boolean => {
  const { split } = splitOf(world, cluster);
  if (!split) return false;
  const needed = servers.flatMap(
    ({ host, isPresent }) => (isPresent && !behind.includes(host) && world.hosts[host].node) || [],
  );
  return split.every(({ nodes }) => needed.some((node) => !nodes.includes(node)));
};

const ofData = (world: ReadWorld, { id: array, pool }: PoolArray, { why, gaps }: PoolProblem): Warning => {
  const hosts = [...new Set(gaps.map(({ host }) => host))];
  const volumes = [...new Set(gaps.map(({ lun }) => lun))];
  const finding = {
    kind: 'pool',
    array,
    why,
    hosts,
    volumes,
    spare: pool.spare,
    until: pool.healthyAt,
    ...(why === 'lastCopy' && losesCopy(world, pool, hosts) && { isCutOff: true as const }),
  } as const;
  // An absent server has its own warning, which names its repair.
  const isInTheWay = (fault: Fault): boolean =>
    why === 'suspended'
      ? fault.kind === 'poolFill' || (fault.kind === 'driveFailure' && hosts.includes(fault.host))
      : gaps.some(
          (gap) =>
            fault.kind === 'drivePulled' &&
            fault.host === gap.host &&
            gap.drive !== null &&
            isAway(pool, gap),
        ) && pool.healthyAt === null;
  const isInMaintenance = ({ host, drive }: Readonly<VolumeGap>) =>
    drive === null && serverIn(pool, host).maintenance !== null;
  return warningOf(world, finding, {
    since: Math.min(...gaps.map(({ since }) => since)),
    isInTheWay,
    isIntended: (why === 'degraded' || why === 'lastCopy') && gaps.every(isInMaintenance),
  });
};

/** Returns the actions, in order, that make an evicted server a node again. */
export const stepsToRejoin = (world: ReadWorld, { cluster }: ReadPool, host: HostId) => [
  ...(world.hosts[host].formerCluster === undefined ? [] : [{ name: 'clearNode', args: { host } } as const]),
  { name: 'addNode', args: { cluster, host } } as const,
];

/** Storage maintenance mode must outlast the restart, or the Setup, for which it was started. */
export const isRestarting = (world: ReadWorld, host: HostId): boolean =>
  world.hosts[host].upgrade !== undefined || hostAbsence(world, host) === 'booting';

const OF_DRIVES: readonly Fault['kind'][] = ['driveFailure', 'drivePulled', 'cacheDriveFailure'];

/**
 * An eviction is not marked as intended, so a plan does not leave it alone: nothing is rebuilt after it, and the pool
 * never heals (R-1508).
 */
const ofServer = (world: ReadWorld, pool: ReadPool, { host, out, maintenance }: ReadServer): Warning[] =>
  [
    world.hosts[host].cluster === null &&
      warningOf(
        world,
        { kind: 'evicted', host },
        { since: null, action: stepsToRejoin(world, pool, host)[0] },
      ),
    out.length > 0 &&
      warningOf(
        world,
        { kind: 'drivesOut', host, count: out.length },
        {
          since: out[0].since,
          isInTheWay: (it) => OF_DRIVES.includes(it.kind) && 'host' in it && it.host === host,
        },
      ),
    maintenance === 'administrator' &&
      warningOf(
        world,
        { kind: 'storageMaintenance', host },
        {
          since: null,
          isIntended: true,
          ...(!isRestarting(world, host) && { action: { name: 'stopStorageMaintenance', args: { host } } }),
        },
      ),
  ].filter((it) => it !== false);

/** Warns only if a fill used up the reserve. Validation reports a pool that was built without one. */
const ofSpace = (world: ReadWorld, { id: array, pool }: PoolArray): Warning[] => {
  if (pool.fillMB === 0 || freeMB(pool, volumesIn(world, array)) >= reserveMB(pool.servers.length, pool))
    return [];
  const isInTheWay = (fault: Fault) => fault.kind === 'poolFill' && fault.array === array;
  return [warningOf(world, { kind: 'poolFull', array }, { since: null, isInTheWay })];
};

/** Omits data problems while the cluster is down, since that outage already explains them. */
export const poolWarnings = (world: ReadWorld, it: PoolArray): Warning[] => {
  const { id, pool } = it;
  const lost = volumesIn(world, id).flatMap((lun) => (lun.inPool!.state === 'lost' ? lun.id : []));
  const isUp = world.clusters[pool.cluster].component !== null;
  return [
    ...(lost.length > 0 ? [warningOf(world, { kind: 'volumesLost', luns: lost }, { since: null })] : []),
    ...(isUp ? problemsOf(world, pool).map((trouble) => ofData(world, it, trouble)) : []),
    ...ofSpace(world, it),
    ...pool.servers.flatMap((server) => ofServer(world, pool, server)),
  ];
};
