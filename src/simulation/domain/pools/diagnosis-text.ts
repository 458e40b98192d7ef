/** The texts of a diagnosis about a storage pool. */
import { withDetail, type ProblemPredicate } from '../diagnosis/predicate.ts';
import {
  clauses,
  namesOf,
  sentences,
  verbsFor,
  type Explanation,
  type TextContext,
  approximateTimeText,
} from '../diagnosis/wording.ts';
import type { ArrayId, HostId, LunId } from '../ids.ts';
import type { SimMs } from '../units.ts';

/**
 * Why a volume is offline. `away`: the servers, or those with drives, that the pool cannot use. `behind`: others that lack data.
 * `evicted`: those of `away` that are no longer nodes.
 */
export type PoolObstacle = {
  kind: 'pool';
  array: ArrayId;
  lun: LunId;
  why: 'noQuorum' | 'copies' | 'dataLost';
  away: HostId[];
  behind: HostId[];
  evicted: HostId[];
};

/** `hosts` lack data of `volumes`. `spare`: how many more servers may fail. `until`: when all is repaired. */
export type PoolHealthFinding = {
  kind: 'pool';
  array: ArrayId;
  why: 'noQuorum' | 'detached' | 'suspended' | 'degraded' | 'stale' | 'rebuilding' | 'lastCopy';
  hosts: HostId[];
  volumes: LunId[];
  spare: number;
  until: SimMs | null;
  /** The last copy is on a node that the cluster is about to remove. */
  isCutOff?: true;
};

export const explainPool = (it: PoolObstacle & { luns?: LunId[] }, textContext: TextContext): Explanation => {
  const { array, lun, luns = [lun], why, behind, evicted } = it;
  const away = it.away.filter((host) => !evicted.includes(host));
  const [volume, { is, has }] = [textContext.nameOf(lun), verbsFor(1, textContext)];
  if (why === 'dataLost')
    return {
      reason: `${volume} ${has} lost its data, because too many drives failed.`,
      next: 'Create a new volume.',
    };
  const lacks = clauses(
    [
      away.length > 0 && `drives of ${namesOf(away, textContext)} ${verbsFor(2, textContext).is} out of use`,
      evicted.length > 0 &&
        `${namesOf(evicted, textContext)} ${verbsFor(evicted.length, { isPast: true }).is} evicted`,
      behind.length > 0 && `the data on ${namesOf(behind, textContext)} ${is} incomplete`,
    ].filter((it) => it !== false),
  );
  return {
    reason:
      why === 'noQuorum'
        ? `${textContext.nameOf(array)} ${has} no quorum, so its volumes ${verbsFor(2, textContext).is} offline: ${lacks}.`
        : `${namesOf(luns, textContext)} ${verbsFor(luns.length, textContext).is} offline, because too few copies ${verbsFor(2, textContext).is} current: ${lacks}.`,
    next:
      sentences(
        // Of several servers, one may be enough, and the recovery plan knows which.
        away.length === 1 && `Bring back the drives of ${namesOf(away, textContext)}.`,
        evicted.length > 0 && `Add ${namesOf(evicted, textContext)} to the cluster again.`,
      ) || (away.length > 0 ? '' : 'Wait for the storage jobs.'),
  };
};

/**
 * Returns the severity and text of a pool's warning, and the name that it begins with. `isIntended`: all missing drives
 * are in maintenance.
 */
export const poolLine = (it: PoolHealthFinding & { isIntended?: boolean }, textContext: TextContext) => {
  const [pool, hosts, volumes] = [[it.array], it.hosts, it.volumes].map((ids) => namesOf(ids, textContext));
  const [h, v] = [it.hosts.length, it.volumes.length].map((count) => verbsFor(count, {}).is);
  const { until } = it;
  const withAdvice = (text: string): ProblemPredicate =>
    until === null
      ? { text }
      : withDetail(
          text,
          `${it.spare > 0 ? 'postpone the maintenance of other servers' : 'do not restart another server'} for ${approximateTimeText(Math.max(0, until - textContext.now))}`,
        );
  const lines: Record<typeof it.why, [name: string, ProblemPredicate]> = {
    noQuorum: [pool, withDetail('has no quorum', 'its volumes are offline')],
    detached: [volumes, withDetail(`${v} offline`, `the copies on ${hosts} are missing or stale`)],
    suspended: [
      pool,
      withDetail(`cannot repair the data of ${hosts}`, 'no server that may hold the copies has free space'),
    ],
    degraded: [
      volumes,
      withDetail(
        `${v} degraded`,
        it.isIntended ? `the drives of ${hosts} are in maintenance` : `copies on ${hosts} are missing`,
      ),
    ],
    stale: [hosts, withAdvice(`${h} back, but with stale data`)],
    rebuilding: [pool, withAdvice(`is repairing the data of ${hosts}`)],
    lastCopy: [
      volumes,
      withDetail(
        `${v} down to the last copy of some data`,
        it.isCutOff
          ? 'that copy is cut off, so all I/O is about to stop'
          : 'one more failure can stop all I/O',
      ),
    ],
  };
  const [name, predicate] = lines[it.why];
  return {
    severity: it.why === 'noQuorum' || it.why === 'detached' ? 'serious' : 'warning',
    name,
    ...predicate,
  } as const;
};
