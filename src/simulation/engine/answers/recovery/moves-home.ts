/** Moves displaced virtual machines home: a few at a time, and never one whose stand-in is itself on its way. */
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { HostId, VmId } from '../../../domain/ids.ts';
import { homesIn } from '../../../domain/machines/moved-away.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { RecoveryAction } from '../../../domain/outages/recovery-plan.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import { SECOND } from '../../../domain/units.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { checkProcessorsFit } from '../../checks/live-checks.ts';
import { obstacleOn } from '../../checks/obstacles.ts';
import { isHeard, memberOf, nextNode } from '../../guests/member.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { reachesGuest } from '../../hardware/network.ts';
import { assignedMB } from '../../hyperv/memory.ts';
import { vmsMovingWith } from '../../hyperv/migration-forecast.ts';
import { allEvents } from '../../kernel/history.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { numberOf, type World } from '../../kernel/world.ts';
import { passes } from '../../manage/placement/targets.ts';
import { accepts, checkCommand } from '../offers/refusal.ts';
import { TIMEOUT_MS, type Rehearsal } from './rehearsal.ts';
import { standInsIn } from './stand-ins.ts';

/** As many as Hyper-V migrates at once by default. */
const MAX_AT_ONCE = 2;
const POLL_MS = 5 * SECOND;

export type Homes = ReadonlyMap<VmId, HostId>;

const tableOf = <T>(records: Record<string, T>) => ({
  get: (id: string): T | undefined => records[id],
  values: () => Object.values(records),
});

const clusterOf = ({ hosts }: World, host: HostId) => hosts[host]?.cluster ?? hosts[host]?.esx?.cluster;

const isBeingUpdated = ({ hosts, clusters }: World, host: HostId): boolean =>
  Boolean(clusters[hosts[host]?.cluster ?? '']?.updateRun);

const isOrderedToMove = ({ jobs, groups }: World, { job, migration, queued, group }: Vm): boolean => {
  const work = group === null ? null : groups[group].work;
  return (
    migration !== null ||
    queued !== undefined ||
    (job !== null && jobs[job]?.kind === 'liveMigrate') ||
    (work !== null && 'reason' in work && work.reason === 'move')
  );
};

/**
 * Returns the host of each virtual machine: the one that it had to leave, or else the one on which it last ran. While a
 * machine is being moved, or its cluster updated, the latter may be temporary, so such a machine has none yet.
 */
export const homesOf = (world: World): Homes => {
  const { jobs, groups, vms, nodes, migrations, resources, hosts, history } = world;
  const tables = {
    jobs: tableOf(jobs),
    groups: tableOf(groups),
    vms: tableOf(vms),
    nodes: tableOf(nodes),
    migrations: tableOf(migrations),
    resources: tableOf(resources),
    hosts: tableOf(hosts),
  };
  const last = allOf(vms)
    .filter((vm) => !isOrderedToMove(world, vm) && !isBeingUpdated(world, vm.lastHost))
    .map(({ id, lastHost }) => [id, lastHost] as const);
  return new Map([...last, ...homesIn({ tables, events: allEvents(history) })]);
};

/**
 * Returns the machines that should move home, sorted by that host. One that is in another cluster by now, such as a
 * replica, returns by a failback or not at all.
 */
export const awayIn = (world: World, homes: Homes): VmId[] =>
  allOf(world.vms)
    .flatMap((vm) => {
      const home = homes.get(vm.id) ?? vm.lastHost;
      const cluster = home !== vm.lastHost && isServing(vm) && clusterOf(world, home);
      return cluster && cluster === clusterOf(world, vm.lastHost) ? { vm: vm.id, home } : [];
    })
    .sort((a, b) => numberOf(a.home) - numberOf(b.home))
    .map(({ vm }) => vm);

/** Whether a machine is moving or starting, or its guest cluster is about to take it back. */
const isUnsettled = (world: World, id: VmId): boolean => {
  const { phase, group, guestCluster } = world.vms[id];
  if (isOrderedToMove(world, world.vms[id]) || (group && world.groups[group].work.kind !== 'none'))
    return true;
  if (phase.kind !== 'running') return !['off', 'saved', 'paused'].includes(phase.kind);
  if (phase.guest.kind === 'booting' || phase.guest.kind === 'applicationStarting') return true;
  if (guestCluster === null) return false;
  const cluster = world.guestClusters[guestCluster];
  const member = memberOf(cluster, id);
  return (
    cluster.application.kind === 'starting' ||
    member.removed ||
    (member.state === 'down' && isHeard(world, member))
  );
};

const runsApplication = ({ vms, guestClusters }: World, vm: VmId): boolean => {
  const application = guestClusters[vms[vm].guestCluster ?? '']?.application;
  return application?.kind === 'online' && application.on === vm;
};

/** A guest cluster that is asked fails over sooner than one that must first miss its saved node. */
const handOverOf = (world: World, vm: VmId): RecoveryAction | null => {
  const moving = vmsMovingWith(world, vm);
  const active = moving.find((it) => runsApplication(world, it));
  if (active === undefined) return null;
  const guestCluster = world.vms[active].guestCluster!;
  const to = nextNode(world, world.guestClusters[guestCluster], active);
  return to === null || moving.includes(to)
    ? null
    : { name: 'failOverApplication', args: { guestCluster, to } };
};

/** Returns the actions with the least downtime, best first; none if the machine could not work on that host now. */
const waysTo = (world: World, vm: VmId, to: HostId): RecoveryAction[] => {
  const machine = world.vms[vm];
  const args = { vm, to };
  if (machine.esx) return [{ name: 'vmotion', args }];
  if (obstacleOn(world, machine, to) !== null || !reachesGuest(world, world.hosts[to], machine)) return [];
  const refusal = checkCommand(world, 'liveMigrate', args);
  if (refusal === null) return [{ name: 'liveMigrate', args }];
  if (passes(refusal) || !accepts(world, 'quickMigrate', args)) return [];
  // A quick migration is accepted even if the saved state cannot be restored on those processors.
  if (vmsMovingWith(world, vm).some((it) => checkProcessorsFit(world, it, to) !== null)) return [];
  const handOver = handOverOf(world, vm);
  return [...(handOver ? [handOver] : []), { name: 'quickMigrate', args }];
};

/** A migration checks the memory of its target when it begins, but a quick one takes it only on arrival. */
const fitsBeside = (world: World, to: HostId, vms: readonly VmId[], arriving: readonly VmId[]): boolean =>
  vms.length + arriving.length === 1 ||
  sumOf([...vms, ...arriving], (vm) => vmMemoryMB(assignedMB(world, vm))) <= freeMemoryMB({ world }, to);

/**
 * Plays the moves. `take` starts an action, and returns whether it did. A machine for which its host has no room yet is
 * tried again after the next move. The active node of a guest cluster goes last, so that it hands over only once.
 */
export function* moveHome(
  play: Rehearsal,
  homes: Homes,
  take: (action: RecoveryAction) => boolean,
): Sliced<void> {
  const { world } = play;
  const candidates = () =>
    awayIn(world, homes)
      .filter((vm) => !isBeingUpdated(world, homes.get(vm)!))
      .sort((a, b) => Number(runsApplication(world, a)) - Number(runsApplication(world, b)));
  if (candidates().length === 0) return;
  const standInsOf = standInsIn(world);
  const isBusy = (vm: VmId) => Object.hasOwn(world.vms, vm) && isUnsettled(world, vm);
  for (let movedAt = world.now; world.now < movedAt + TIMEOUT_MS;) {
    const [moving, obstacles]: VmId[][] = [[], []];
    for (const vm of candidates()) {
      const home = homes.get(vm)!;
      const along = world.vms[vm].group === null ? [vm] : vmsMovingWith(world, vm);
      if (moving.length > 0 && moving.length + along.length > MAX_AT_ONCE) break;
      const obstacle = [...along, ...along.flatMap(standInsOf)].find(isBusy);
      const arriving = moving.filter((it) => homes.get(it) === home);
      if (obstacle !== undefined) obstacles.push(obstacle);
      else if (fitsBeside(world, home, along, arriving) && waysTo(world, vm, home).some(take))
        moving.push(...along);
    }
    if (moving.length > 0) movedAt = world.now;
    const awaited = moving.length > 0 ? moving : obstacles;
    if (awaited.length === 0) return;
    do yield play.runUntil(world.now + POLL_MS);
    while (awaited.some(isBusy) && world.now < movedAt + TIMEOUT_MS);
  }
}
