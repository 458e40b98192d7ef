/** Why a host or its node is currently unavailable. */
import type { AbsentHost } from '../../domain/diagnosis.ts';
import { takesPower } from '../../domain/faults/power.ts';
import type { HostId, NodeId } from '../../domain/ids.ts';
import { livingMembers } from '../cluster/membership/component.ts';
import { reaches } from '../cluster/membership/routes.ts';
import { isUnfit } from '../cluster/membership/start-failure.ts';
import { lacksDisk } from '../cluster/quorum/witness-reach.ts';
import { answers, needsDirectory } from '../hardware/directory.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';

type Why = AbsentHost['why'];

/** Returns null for a host that is on and stays on. A restarting host counts as booting even while it shuts down. */
export const hostAbsence = (world: ReadWorld, id: HostId): Why | null => {
  const { power, goingDown, timer, damage } = world.hosts[id];
  if (damage) return damage;
  if (power.kind === 'booting' || goingDown?.restart === true) return 'booting';
  if (power.kind === 'on') return goingDown === null ? null : 'shuttingDown';
  if (allOf(world.faults).some(({ fault }) => takesPower(fault, id, world.hosts[id].site))) return 'noPower';
  // A host that is off but has a timer is between the two halves of a restart.
  return timer === null ? 'shutDown' : 'booting';
};

/** Returns null for a node that takes part in forming its cluster: its service runs, or restarts automatically. */
export const serviceAbsence = (world: ReadWorld, id: NodeId): Why | null => {
  const { host, phase } = world.nodes[id];
  const ofHost = hostAbsence(world, host);
  if (ofHost !== null && ofHost !== 'booting') return ofHost;
  if (world.nodes[id].quarantine && phase.kind === 'stopped' && phase.restartAt === null && ofHost === null)
    return 'quarantined';
  if (isUnfit(world, id)) return 'otherOs';
  return ofHost ?? (phase.kind === 'stopped' && phase.restartAt === null ? 'serviceStopped' : null);
};

/** Returns why a node has not joined, checking in the same order as a join. */
const joinObstacle = (world: ReadWorld, id: NodeId, members: readonly NodeId[]): Why => {
  const { host, cluster, phase } = world.nodes[id];
  if (phase.kind === 'active' || members.some((member) => !reaches(world, id, member))) return 'cutOff';
  if (needsDirectory(world, cluster) && !answers(world, 'directory', host)) return 'noDirectory';
  if (lacksDisk(world, cluster, host)) return 'noWitnessDisk';
  return phase.kind === 'stopped' ? 'serviceRestarting' : 'joining';
};

/** Returns why a node is not a working member of its running cluster, or null. */
export const memberAbsence = (world: ReadWorld, id: NodeId): Why | null => {
  const { cluster, hungUntil, leaving } = world.nodes[id];
  const members = livingMembers(world, world.clusters[cluster].component!);
  if (!members.includes(id)) return serviceAbsence(world, id) ?? joinObstacle(world, id, members);
  if (hungUntil !== null) return 'serviceHung';
  if (world.nodes[id].quarantine) return 'quarantined';
  return leaving === null ? null : 'leaving';
};

export const absentHost = (world: ReadWorld, host: HostId, why: Why): AbsentHost =>
  why === 'booting' && world.hosts[host].power.kind === 'on'
    ? { host, why, isGoingDown: true }
    : { host, why };
