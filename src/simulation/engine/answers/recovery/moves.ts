/** The actions available to a recovery plan: repairs that may help any virtual machine, and the action for each blocker. */
import type { Blocker } from '../../../domain/diagnosis.ts';
import type { ClusterId, SimEventId, HostId } from '../../../domain/ids.ts';
import { guaranteedMB } from '../../../domain/hosts/memory.ts';
import type { PlanAction } from '../../../domain/outages/recovery-plan.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { isLoss } from '../../manage/backup/lost.ts';
import { hardConflict } from '../../cluster/groups/affinity.ts';
import { resourcesOf } from '../../cluster/resources/resource.ts';
import { hostAbsence } from '../../checks/absence.ts';
import { accepts } from '../offers/refusal.ts';
import { obstacleOn } from '../../checks/obstacles.ts';
import { diagnoseStopped } from '../../checks/stopped-cluster.ts';
import { possibleHostsOf } from '../diagnosis/stopped-machine.ts';
import { plannedStageOf } from '../diagnosis/warnings/hosts.ts';
import { isRestarting, stepsToRejoin } from '../diagnosis/warnings/pools.ts';
import { isController } from '../../hardware/directory.ts';
import { reachesGuest } from '../../hardware/network.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { extensionOf } from './more-space.ts';
import { poolOfHost, serverIn } from '../../hardware/pools.ts';
import { hasLostData, stepToCopy } from './from-backup.ts';
import { isUnfinished, lacks } from '../../../domain/hosts/bare.ts';
import { stepToCleanCopy, stepToProtect } from './to-copy.ts';

type Machine = ReadWorld['vms'][string];

const ofHost = (world: ReadWorld, { id: host, node }: ReadWorld['hosts'][string]): PlanAction[] => {
  const why = hostAbsence(world, host);
  const pool = poolOfHost(world, host)?.pool;
  const { paused, leaving, phase } =
    node === null ? { paused: false, leaving: null, phase: null } : world.nodes[node];
  const isStopped = leaving !== null || (phase?.kind === 'stopped' && phase.restartAt === null);
  const names = [
    (why === 'shutDown' || why === 'shuttingDown') && 'startHost',
    // A quarantine outlasts the return of its host, unless the service is started by hand.
    ((why === null && isStopped) || (node !== null && world.nodes[node].quarantine)) && 'startClusterService',
    // A rolling update resumes its node itself.
    paused && plannedStageOf(world, host) === null && 'resumeNode',
    pool &&
      serverIn(pool, host).maintenance === 'administrator' &&
      !isRestarting(world, host) &&
      'stopStorageMaintenance',
  ] as const;
  return [
    ...names.flatMap((name) => (name ? [{ name, args: { host } }] : [])),
    ...(pool && node === null ? stepsToRejoin(world, pool, host) : []),
  ];
};

/**
 * Returns the faults in order, except that in clusters without a witness disk, the node that lost power last comes
 * first. It has the newest configuration, and a real cluster may not start without it.
 */
const faultsInTurn = (world: ReadWorld) => {
  const faults = allOf(world.faults);
  const isOfShare = ({ fault }: (typeof faults)[number]) => {
    const cluster = fault.kind === 'nodePowerLoss' ? world.hosts[fault.host].cluster : null;
    return cluster !== null && ['NFSM', 'NCM'].includes(world.clusters[cluster].quorumModel);
  };
  const losses = faults.filter(isOfShare);
  // A LUN can be repaired only on an array that is on.
  const isEarly = ({ fault }: (typeof faults)[number], i: number) =>
    'lun' in fault &&
    faults
      .slice(i)
      .some((it) => it.fault.kind === 'arrayDown' && it.fault.array === world.luns[fault.lun!]?.array);
  return [...faults.filter((it, i) => !isEarly(it, i)), ...faults.filter(isEarly)].map((it) =>
    isOfShare(it) ? losses.pop()! : it,
  );
};

/**
 * Returns all repairs, and the actions that put hosts, shared volumes and domain controllers back into service. Each is
 * taken as soon as it is accepted. The planner tries to drop the last ones first.
 */
export const repairsIn = (world: ReadWorld): PlanAction[] => [
  ...allOf(world.hosts).flatMap((host) => ofHost(world, host)),
  ...faultsInTurn(world).map(({ id }): PlanAction => ({ name: 'healFault', args: { fault: id } })),
  ...allOf(world.servers).flatMap(({ vm }): PlanAction[] => {
    const phase = vm !== null && isController(world, vm) ? world.vms[vm].phase : null;
    if (phase?.kind === 'paused') return [{ name: 'resumeVm', args: { vm: vm! } }];
    return phase === null || isActive(phase) ? [] : [{ name: 'startVm', args: { vm: vm! } }];
  }),
];

/**
 * Returns the build steps that were skipped. They do not count as repairs, because Risks and Options judge a datacenter as
 * it was built.
 */
export const omissionsIn = (world: ReadWorld): PlanAction[] =>
  allOf(world.hosts)
    .filter(isUnfinished)
    .flatMap((it) => {
      const host = it.id;
      const steps: (PlanAction | false)[] = [
        lacks(it, 'switch') && { name: 'createVirtualSwitch', args: { host, name: null } },
        it.nics.some(({ session }) => session === 'none') && {
          name: 'connectIscsi',
          args: { host, network: null, multipath: !lacks(it, 'multipath'), persistent: true },
        },
      ];
      return steps.filter((step) => step !== false);
    });

/** Returns the hosts on which the machine could start, limited to those where users can reach it if there are any. */
const homesOf = (world: ReadWorld, vm: Machine): HostId[] => {
  const isAllowed = (host: HostId) =>
    vm.group === null || !hardConflict(world, vm.group, world.hosts[host].node!);
  const able = possibleHostsOf(world, vm).filter(
    (host) => obstacleOn(world, vm, host) === null && isAllowed(host),
  );
  const reached = able.filter((host) => reachesGuest(world, world.hosts[host], vm));
  return reached.length > 0 ? reached : able;
};

/**
 * A start fails over from node to node only within the failover threshold, so the group is moved directly to a node
 * that can run it.
 */
const startOf = (world: ReadWorld, vm: Machine): PlanAction | null => {
  const start: PlanAction = { name: 'startVm', args: { vm: vm.id } };
  const [to] = homesOf(world, vm) as (HostId | undefined)[];
  if (vm.group === null || to === undefined || world.hosts[to].node === world.groups[vm.group].owner)
    return start;
  return { name: 'moveGroup', args: { group: vm.group, to } };
};

const volumeOf = (
  world: ReadWorld,
  { obstacle }: Extract<Blocker, { kind: 'obstacle' }>,
): PlanAction | null => {
  if (obstacle.kind === 'lun' && obstacle.why === 'maintenance')
    return { name: 'stopVolumeMaintenance', args: { lun: obstacle.lun } };
  if (obstacle.kind !== 'lun' || obstacle.why !== 'offline') return null;
  const group = world.clusters[world.luns[obstacle.lun].cluster!].groups.find((id) =>
    resourcesOf(world, world.groups[id]).some(({ lun }) => lun === obstacle.lun),
  );
  return group === undefined ? null : { name: 'onlineGroup', args: { group } };
};

/** After a site failover, no node on the old subnet has the disks. One job serves the whole site. */
const addressesOf = (world: ReadWorld, host: HostId): PlanAction | null => {
  const { site } = world.hosts[host];
  const isUnderWay = allOf(world.jobs).some(
    ({ kind, state }) => state === 'running' && (kind === 'updateSiteAddresses' || kind === 'failOverSite'),
  );
  return site === null || isUnderWay ? null : { name: 'updateSiteAddresses', args: { site } };
};

/** Returns the action that a blocker calls for, if there is one that risks no data. */
export const actionFor = (world: ReadWorld, vm: Machine, blocker: Blocker): PlanAction | null => {
  switch (blocker.kind) {
    case 'idle':
      return blocker.why === 'paused' ? { name: 'resumeVm', args: { vm: vm.id } } : startOf(world, vm);
    case 'wrongOwner':
      return startOf(world, vm);
    case 'haRestart':
      return blocker.step === 'waiting' ? startOf(world, vm) : null;
    case 'stopped':
      // The machine was not stopped on purpose when the plan began, or the plan would leave it alone.
      return homesOf(world, vm).length === 0 ? null : startOf(world, vm);
    case 'guestHung':
      return { name: 'resetVm', args: { vm: vm.id } };
    case 'otherSubnet':
      return blocker.homes.length === 0
        ? addressesOf(world, blocker.host)
        : { name: 'moveGroup', args: { group: vm.group!, to: blocker.homes[0] } };
    case 'obstacle':
      return blocker.obstacle.kind === 'iso'
        ? { name: 'ejectDvd', args: { vm: vm.id } }
        : volumeOf(world, blocker);
    case 'encrypted':
      return stepToProtect(world, vm);
    case 'adapter':
      return { name: 'reconnectVm', args: { vm: vm.id } };
    default:
      return null;
  }
};

/** Quorum is forced on the node with the newest copy of the cluster database, so that the fewest changes are lost. */
export const forceOf = (world: ReadWorld, id: ClusterId): PlanAction | null => {
  const { stop, absent } = diagnoseStopped(world, id);
  const isBooting = absent.some(({ host }) => hostAbsence(world, host) === 'booting');
  if (stop.lacks === 'time' || stop.controllers !== null || isBooting) return null;
  const host = world.clusters[id].nodes
    .map((node) => world.nodes[node])
    .toSorted((a, b) => b.dbEpoch - a.dbEpoch)
    .find((node) => accepts(world, 'forceQuorum', { host: node.host }))?.host;
  return host === undefined ? null : { name: 'forceQuorum', args: { host } };
};

const lastResortFor = (world: ReadWorld, vm: Machine, blocker: Blocker): PlanAction | null => {
  if (blocker.kind === 'obstacle' && isLoss(blocker.obstacle)) return stepToCopy(world, vm);
  if (blocker.kind === 'stopped' && hasLostData(world, vm)) return stepToCopy(world, vm);
  if (blocker.kind === 'lunFull') return extensionOf(world, blocker.lun);
  if (blocker.kind === 'obstacle' && blocker.obstacle.kind === 'space')
    return extensionOf(world, blocker.obstacle.lun);
  return blocker.kind === 'obstacle' && blocker.obstacle.kind === 'savedState'
    ? { name: 'discardSavedState', args: { vm: vm.id } }
    : null;
};

/**
 * Returns a function, valid for one instant, that gives the last-resort action for a blocker. All machines of a stopped
 * cluster need the same one, so it is cached until the next event.
 */
export const lastResortsIn = (world: ReadWorld, mayUseOlderCopy = false) => {
  const forces = new Map<ClusterId, { asOf: SimEventId; action: PlanAction | null }>();
  return (vm: Machine, blocker: Blocker): PlanAction | null => {
    if (blocker.kind === 'encrypted') return stepToCleanCopy(world, vm, mayUseOlderCopy);
    if (blocker.kind !== 'clusterStopped') return lastResortFor(world, vm, blocker);
    const { cluster } = blocker;
    if (forces.get(cluster)?.asOf !== world.nextFact)
      forces.set(cluster, { asOf: world.nextFact, action: forceOf(world, cluster) });
    return forces.get(cluster)!.action;
  };
};

/** Sorts the largest machines first, while there is still memory for them. */
export const largestFirst = (a: Machine, b: Machine): number => guaranteedMB(b) - guaranteedMB(a);
