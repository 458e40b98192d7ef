/**
 * The last phase of a run: heals every fault, starts hosts and services, and checks the recovery. Then it starts
 * everything that is still down and checks again, with few exceptions left.
 */
import type { FaultId } from '../../domain/ids.ts';
import { reachesWitness } from '../cluster/quorum/witness-reach.ts';
import { displaced } from '../hardware/controllers.ts';
import { poolsIn } from '../hardware/pools.ts';
import type { SimEvent } from '../../domain/events.ts';
import { eventsSince } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';
import { DAY, MINUTE, SECOND, type SimMs } from '../../domain/units.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import { notRecovered } from './recovered.ts';
import type { Watched } from './watched.ts';

type Give = (entry: Omit<JournalEntry, 'at'>) => boolean;

/** Any shutdown in progress ends within this grace period. */
const STOPPING_MINUTES = 25;
/**
 * Covers a host's boot, a failed volume's 15 min wait for a retry (R-1660), and the hour's wait of a machine that fails
 * meanwhile.
 */
const RECOVERY_MS = 90 * MINUTE;

const healAll = ({ engine }: Watched, give: Give): boolean =>
  (Object.keys(engine.world.faults) as FaultId[]).every((fault) =>
    give({ name: 'healFault', args: { fault } }),
  );

/** Waits for rolling updates, Setup and site failovers, which can take hours, before anything is checked. */
const awaitUpdates = (run: Watched): boolean => {
  const { world } = run.engine;
  const until = world.now + DAY;
  const isBusy = () =>
    Object.values(world.clusters).some(({ updateRun }) => updateRun !== null) ||
    Object.values(world.hosts).some(({ upgrade }) => upgrade) ||
    Object.values(world.sites).some(({ failover }) => failover?.endedAt === null);
  while (isBusy() && world.now < until) if (!run.reach(world.now + MINUTE)) return false;
  return true;
};

/**
 * Waits for detached volumes to be repaired, which can take hours on hard disks. Recovery time counts from a volume's
 * return.
 */
const awaitRepairs = (run: Watched): boolean => {
  const { world } = run.engine;
  const from = world.now;
  const isAwaited = () =>
    poolsIn(world)
      .flatMap(({ pool }) => pool.gaps)
      .some(({ lun, state }) => state === 'repairing' && world.luns[lun]!.inPool!.state === 'detached');
  while (isAwaited() && world.now < from + DAY) if (!run.reach(world.now + MINUTE)) return false;
  const facts = eventsSince(world.history, world.history.from);
  const isOnline = ({ kind }: SimEvent) => kind === 'poolVolumeDegraded' || kind === 'poolVolumeHealthy';
  const returns = facts.flatMap(({ kind, ids }, i) =>
    kind === 'poolVolumeDetached'
      ? (facts.slice(i).find((it) => isOnline(it) && it.ids.lun === ids.lun)?.at ?? [])
      : [],
  );
  const due = Math.max(world.now === from ? 0 : world.now, ...returns) + RECOVERY_MS;
  return due <= world.now || run.reach(due);
};

/**
 * A witness disk in a different site from the Cluster Group returns only through a failover, and the group may have
 * used up its failovers. Recovery time then counts from the end of the failover period.
 */
const awaitFailoverPeriod = (run: Watched): boolean => {
  const { world } = run.engine;
  const ends = Object.values(world.clusters).flatMap(({ id, coreGroup, witnessFailure }) => {
    const { owner, failoverTimes, failoverPeriodMs } = world.groups[coreGroup]!;
    const isApart = witnessFailure !== null && owner !== null && !reachesWitness(world, id, owner);
    return isApart ? failoverTimes.map((at) => at + failoverPeriodMs + RECOVERY_MS) : [];
  });
  const due = Math.max(...ends);
  return due <= world.now || run.reach(due);
};

/** Longer than any tip takes: a shutdown, a change and a start, or a migration. */
const TIP_MS = 15 * MINUTE;

/**
 * Checks that everything has recovered by `due`. A cluster that implements tips automatically may start one in any
 * minute, so a recent tip job may finish first. A job that does not finish is still reported.
 */
const recoversBy = (run: Watched, due: SimMs): boolean => {
  const { world } = run.engine;
  if (!run.reach(due) || !awaitRepairs(run) || !awaitFailoverPeriod(run)) return false;
  const at = world.now;
  const hasBegunTip = () =>
    Object.values(world.jobs).some(
      ({ proTipId, state, startedAt }) => proTipId !== null && state === 'running' && startedAt > at - TIP_MS,
    );
  while (hasBegunTip() && world.now < at + TIP_MS) if (!run.reach(world.now + SECOND)) return false;
  return run.note(...notRecovered(run));
};

const endMaintenance = ({ engine: { world } }: Watched, give: Give): boolean =>
  Object.values(world.luns).every(
    ({ id, maintenance }) =>
      maintenance !== 'on' || give({ name: 'stopVolumeMaintenance', args: { lun: id } }),
  ) &&
  poolsIn(world)
    .flatMap(({ pool }) => pool.servers)
    .every(
      ({ host, maintenance }) =>
        maintenance !== 'administrator' || give({ name: 'stopStorageMaintenance', args: { host } }),
    );

/** Starts hosts that are off, and cluster services that will not restart automatically. */
const startAll = ({ engine: { world } }: Watched, give: Give): boolean =>
  Object.values(world.hosts).every(({ id, power, node, goingDown }) => {
    if (power.kind === 'off') return give({ name: 'startHost', args: { host: id } });
    const phase = node === null ? null : world.nodes[node]!.phase;
    return phase?.kind === 'stopped' && phase.restartAt === null && power.kind === 'on' && goingDown === null
      ? give({ name: 'startClusterService', args: { host: id } })
      : true;
  });

const startActionFor = (vm: World['vms'][string]): Omit<JournalEntry, 'at'> | null => {
  if (vm.phase.kind === 'paused') return { name: 'resumeVm', args: { vm: vm.id } };
  if (vm.phase.kind === 'running') return null;
  return vm.group === null
    ? { name: 'startVm', args: { vm: vm.id } }
    : { name: 'onlineGroup', args: { group: vm.group } };
};

/** A repaired controller gets its LUNs back only on request. */
const rebalanceAll = ({ engine: { world } }: Watched, give: Give): boolean =>
  Object.values(world.arrays).every(
    ({ id }) => displaced(world, id).length === 0 || give({ name: 'rebalanceLuns', args: { array: id } }),
  );

/** Resumes nodes, brings shared volumes Online, then starts or resumes every virtual machine. */
const startEverything = (run: Watched, give: Give): boolean => {
  const { world } = run.engine;
  const paused = Object.values(world.nodes).filter((node) => node.paused);
  const volumes = Object.values(world.groups).filter(({ kind }) => kind === 'csv');
  return (
    paused.every(({ host }) => give({ name: 'resumeNode', args: { host } })) &&
    run.reach(world.now + MINUTE) &&
    volumes.every(({ id }) => give({ name: 'onlineGroup', args: { group: id } })) &&
    run.reach(world.now + MINUTE) &&
    Object.values(world.vms).every((vm) => {
      const action = startActionFor(vm);
      return action === null || give(action);
    })
  );
};

/** Heals a run that has passed so far, and expects recovery within `RECOVERY_MS` of the last start action. */
export const afterHealing = (run: Watched, give: Give): boolean => {
  const { world } = run.engine;
  if (!healAll(run, give) || !awaitUpdates(run)) return false;
  let healedAt = world.now;
  for (let minute = 0; minute < STOPPING_MINUTES; minute += 1) {
    const started = run.orders;
    if (!startAll(run, give) || !endMaintenance(run, give)) return false;
    if (run.orders > started) healedAt = world.now;
    if (!run.reach(world.now + MINUTE)) return false;
  }
  if (!recoversBy(run, healedAt + RECOVERY_MS)) return false;
  const { orders } = run;
  if (!rebalanceAll(run, give) || !startEverything(run, give)) return false;
  return run.orders === orders || recoversBy(run, world.now + RECOVERY_MS);
};
