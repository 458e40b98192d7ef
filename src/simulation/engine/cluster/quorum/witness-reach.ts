/** Whether a node can use the witness. Shared by the rules and the diagnosis. */
import { witnessKind } from '../../../domain/clusters/quorum.ts';
import type { WitnessObstacle } from '../../../domain/diagnosis.ts';
import type { ClusterId, HostId, NodeId } from '../../../domain/ids.ts';
import { answers } from '../../hardware/directory.ts';
import { canReserve } from '../../hardware/lun.ts';
import { hasPathTo, reachesLun } from '../../hardware/lun-access.ts';
import { hasWayToShare } from '../../hardware/witness-share.ts';
import type { ReadWorld } from '../../kernel/context.ts';

export const NOT_RESERVED = 'the storage array does not support persistent reservations';
export const SHARE_CLOSED = 'no domain controller responded, so the file server refuses access';

export const witnessLun = (world: ReadWorld, cluster: ClusterId) => {
  const { witness } = world.clusters[cluster];
  const lun = witness === null ? null : world.resources[witness].lun;
  return lun === null ? null : world.luns[lun];
};

/**
 * Whether a host cannot join because it does not reach the disk of a Disk Only cluster (rule R-15). Forced quorum
 * waives this.
 */
export const lacksDisk = (world: ReadWorld, cluster: ClusterId, host: HostId): boolean => {
  const { quorumModel, forced } = world.clusters[cluster];
  return quorumModel === 'DO' && forced === null && !reachesLun(world, host, witnessLun(world, cluster)!);
};

/**
 * Whether a host has the witness share open. The lock on a share outlasts its owner, but the open connection
 * ends with the owner's cluster service.
 */
const hasShareOpen = (world: ReadWorld, cluster: ClusterId, host: HostId): boolean => {
  const { share, witness } = world.clusters[cluster];
  const { kind } = world.nodes[world.hosts[host].node!].phase;
  const isHeld = share!.lockedBy === host && world.resources[witness!].state === 'Online';
  return isHeld && (kind === 'active' || kind === 'forming');
};

/** Returns why a host could not use the witness even with its cluster service running, or null. */
export const witnessBarrier = (
  world: ReadWorld,
  cluster: ClusterId,
  host: HostId,
): Extract<WitnessObstacle, 'shareDown' | 'wrongKey' | 'unreachable'> | 'noDirectory' | null => {
  const { quorumModel, share } = world.clusters[cluster];
  const lun = witnessLun(world, cluster);
  if (lun !== null) return hasPathTo(world, host, lun) ? null : 'unreachable';
  const isCloud = witnessKind(quorumModel) === 'cloud';
  if (share?.up !== true) return isCloud ? 'wrongKey' : 'shareDown';
  if (!hasWayToShare(world, cluster, host)) return 'unreachable';
  // Azure needs only its key. A file server authenticates every new connection with a domain controller.
  return isCloud || hasShareOpen(world, cluster, host) || answers(world, 'directory', host)
    ? null
    : 'noDirectory';
};

/** Whether the cluster service of a node can read and write the witness now. */
export const reachesWitness = (world: ReadWorld, cluster: ClusterId, node: NodeId): boolean => {
  const { host, phase, hungUntil } = world.nodes[node];
  if (world.clusters[cluster].witness === null || phase.kind === 'stopped' || hungUntil !== null)
    return false;
  return world.hosts[host].power.kind === 'on' && witnessBarrier(world, cluster, host) === null;
};

/** Whether the only thing that keeps these nodes from the witness share is that no domain controller responds. */
export const isLockedOut = (world: ReadWorld, cluster: ClusterId, nodes: readonly NodeId[]): boolean => {
  if (world.clusters[cluster].witness === null) return false;
  const barriers = nodes.map((node) => witnessBarrier(world, cluster, world.nodes[node].host));
  return barriers.includes('noDirectory') && !barriers.includes(null);
};

/** Returns the event text for why a node cannot reach the witness. */
export const unreachedText = (world: ReadWorld, id: ClusterId, node: NodeId | null): string => {
  const kind = witnessKind(world.clusters[id].quorumModel) ?? 'disk';
  if (kind === 'disk') return 'its LUN can no longer be reached';
  const barrier = node && witnessBarrier(world, id, world.nodes[node].host);
  if (barrier === 'noDirectory') return SHARE_CLOSED;
  if (barrier === 'unreachable')
    return `no network leads to ${kind === 'cloud' ? 'Azure' : 'its file share'}`;
  return kind === 'cloud'
    ? 'Azure does not accept the key of its storage account'
    : 'its file share is not responding';
};

/** Returns why a node cannot hold the witness, or null if it can. */
export const whyCannotHoldWitness = (world: ReadWorld, id: ClusterId, node: NodeId): string | null => {
  const lun = witnessLun(world, id);
  if (!reachesWitness(world, id, node)) return unreachedText(world, id, node);
  return lun === null || canReserve(world, lun, world.nodes[node].host) ? null : NOT_RESERVED;
};
