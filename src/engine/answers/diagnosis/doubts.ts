/**
 * Some blockers say what will happen. That holds only in the circumstances that are listed here; in any others, the diagnosis
 * says what is, and no more.
 */
import type { Blocker } from '../../../domain/diagnosis.ts';
import type { Fault } from '../../../domain/faults.ts';
import type { ClusterId, HostId, NodeId } from '../../../domain/ids.ts';
import { isAboutToStop } from '../../checks/about-to-stop.ts';
import { memberAbsence } from '../../checks/absence.ts';
import { setsAmong } from '../../checks/sides.ts';
import { livingMembers } from '../../cluster/membership/component.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';

export const hasOnly = (world: ReadWorld, isKnown: (fault: Fault) => boolean): boolean =>
  allOf(world.faults).every(({ fault }) => isKnown(fault));

/** Whether these nodes are working members that stay and reach each other, and their cluster keeps its quorum. */
export const runsOnWith = (world: ReadWorld, id: ClusterId, nodes: readonly NodeId[]): boolean =>
  nodes.every(
    (node) => memberAbsence(world, node) === null && world.hosts[world.nodes[node].host].goingDown === null,
  ) &&
  setsAmong(world, nodes).sets[0]?.length === nodes.length &&
  !isAboutToStop(world, world.clusters[id]);

/** `isSteady`: its living members go on as they are. `isDecided`: it has no other members. `hosts`: those of the living ones. */
const standingOf = (world: ReadWorld, id: ClusterId) => {
  const { component, updateRun } = world.clusters[id];
  const { members, phase } = world.components[component!];
  const living = livingMembers(world, component!);
  return {
    hosts: new Set(living.map((node) => world.nodes[node].host)),
    isSteady: updateRun === null && runsOnWith(world, id, living),
    isDecided: phase.kind === 'stable' && living.length === members.length,
  };
};
type Standing = ReturnType<typeof standingOf>;

/** The faults whose repair gives storage back, and does nothing else to a host that is running. */
const OF_ACCESS: ReadonlySet<Fault['kind']> = new Set([
  'storagePathLoss',
  'hostStorageLoss',
  'lunPathLoss',
  'lunLost',
  'arrayDown',
  'controllerFailover',
  'driveFailure',
  'drivePulled',
  'cacheDriveFailure',
  'nodePowerLoss',
  'nicFailure',
  'networkDown',
  'fileSharingOff',
]);

/** Whether no second fault can reach the nodes that are left. A fault of storage may take their witness later. */
const areSpared = (world: ReadWorld, { hosts }: Standing): boolean => {
  const isFirst = (fault: Fault) => allOf(world.faults).length === 1 && !('lun' in fault || 'array' in fault);
  return hasOnly(
    world,
    (fault) => 'vm' in fault || ('host' in fault && !hosts.has(fault.host as HostId)) || isFirst(fault),
  );
};

const doubted = (world: ReadWorld, blocker: Blocker, standing: Standing, host: HostId): Blocker => {
  const isSure = () => standing.isSteady && areSpared(world, standing);
  if (blocker.kind === 'unmonitored') return isSure() ? blocker : { ...blocker, isUnsure: true };
  if (blocker.kind === 'site') {
    const { isAutomatic: _, ...rest } = blocker;
    return isSure() ? blocker : rest;
  }
  if (blocker.kind !== 'obstacle') return blocker;
  const { offAt: _, ...rest } = blocker;
  const isSettled = standing.isSteady && standing.isDecided && standing.hosts.has(host);
  return isSettled && hasOnly(world, ({ kind }) => OF_ACCESS.has(kind))
    ? blocker
    : { ...rest, isPaused: true };
};

const promises = (blocker: Blocker): boolean =>
  blocker.kind === 'unmonitored' ||
  (blocker.kind === 'site' && blocker.isAutomatic === true) ||
  (blocker.kind === 'obstacle' && blocker.offAt !== undefined);

/** Returns a function that takes from a blocker what it cannot promise. It serves one instant, and looks at each cluster once. */
export const doubtsIn = (world: ReadWorld) => {
  const standings = new Map<ClusterId, Standing>();
  return (blocker: Blocker, { group, lastHost }: ReadWorld['vms'][string]): Blocker => {
    if (!promises(blocker)) return blocker;
    const cluster = group === null ? world.hosts[lastHost].cluster : world.groups[group].cluster;
    if (cluster === null) return blocker;
    if (!standings.has(cluster)) standings.set(cluster, standingOf(world, cluster));
    return doubted(world, blocker, standings.get(cluster)!, lastHost);
  };
};
