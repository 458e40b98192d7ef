/** The virtual machines that are down although nobody wanted that, and the reasons that the diagnosis gives. */
import { isStopped, isTrouble, type Blocked, type Blocker, type Diagnosis } from '../domain/diagnosis.ts';
import { explainCluster } from '../domain/diagnosis/cluster-text.ts';
import { explainMachines } from '../domain/diagnosis/machine-text.ts';
import type { Explanation } from '../domain/diagnosis/wording.ts';
import type { Vm } from '../domain/records/virtual-machines.ts';
import { blockedIn } from '../store/blocked.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';
import { numberOf } from '../store/followed.ts';
import { recordsWhere } from '../store/records-where.ts';
import { wordsOf } from './words.ts';

const failedVms = recordsWhere('vms', ({ outage }) => outage?.planned === false);

/** Those that failed and were not stopped on purpose since, and those that are stuck in a downtime that began as planned. */
export const downIn = (state: DatacenterState): Vm[] => {
  const stuck = state.diagnosis.machines.filter(isTrouble).flatMap(({ vms }) => vms);
  const failed = failedVms(state).filter(({ id }) => blockedIn(state, id) === undefined);
  return [...failed, ...stuck.flatMap((id) => state.tables.vms.get(id) ?? [])].sort(
    (a, b) => numberOf(a.id) - numberOf(b.id),
  );
};

/** Whether it is more than the seconds in which a cluster notices a failure and decides. */
export const isLasting = (blocked: Blocked): boolean =>
  isTrouble(blocked) && blocked.blocker.kind !== 'deciding' && blocked.blocker.kind !== 'unnoticed';

/** Whether something does not simply fail over, so that a recovery plan has something to say. */
export const isStuck = ({ clusters, machines, stalled }: Diagnosis): boolean =>
  stalled.length > 0 || clusters.some(isStopped) || machines.some(isLasting);

/**
 * Why virtual machines are down: the stopped clusters that they wait for, then what concerns the most. The seconds in which a
 * cluster decides count only if nothing lasts.
 */
export const reasonsIn = (state: DatacenterState): Explanation[] => {
  const { diagnosis } = state;
  const words = wordsOf(state);
  const isShown = diagnosis.machines.some(isLasting) ? isLasting : isTrouble;
  const machines = diagnosis.machines
    .filter((blocked) => isShown(blocked) && blocked.blocker.kind !== 'clusterStopped')
    .toSorted((a, b) => b.vms.length - a.vms.length);
  const clusters = diagnosis.clusters.filter(isStopped).map((cluster) => explainCluster(cluster, words));
  const lost = new Set(
    machines.flatMap(({ blocker }) => (blocker.kind === 'deciding' && blocker.host) || []),
  );
  // The loss of several nodes is one decision.
  const asOne = (blocker: Blocker): Blocker =>
    blocker.kind === 'deciding' && lost.size > 1 ? { ...blocker, host: null } : blocker;
  const own = machines.map((it) => explainMachines({ ...it, blocker: asOne(it.blocker) }, diagnosis, words));
  const isWaitedFor = diagnosis.machines.some(({ blocker }) => blocker.kind === 'clusterStopped');
  const all = isWaitedFor ? [...clusters, ...own] : [...own, ...clusters];
  return [...new Map(all.map((one) => [one.reason, one])).values()];
};
