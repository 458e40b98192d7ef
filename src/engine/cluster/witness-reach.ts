/** Who gets at the witness. */
import { witnessKind } from '../../domain/clusters/quorum.ts';
import type { ClusterId, HostId, NodeId } from '../../domain/ids.ts';
import { answers } from '../hardware/directory.ts';
import { canReserve } from '../hardware/lun.ts';
import { reaches } from '../hardware/lun-access.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { reachesShare } from '../hardware/sites.ts';

export const NOT_RESERVED = 'the storage array does not support persistent reservations';
export const UNREACHED = {
  disk: 'its LUN can no longer be reached',
  share: 'its file share is not responding',
  cloud: 'Azure does not accept the key of its storage account',
} as const;

export const witnessLun = (world: ReadWorld, cluster: ClusterId) => {
  const { witness } = world.clusters[cluster];
  const lun = witness === null ? null : world.resources[witness].lun;
  return lun === null ? null : world.luns[lun];
};

/** With Disk Only whoever joins must reach the disk (rule R-15), unless the cluster runs by force. */
export const lacksDisk = (world: ReadWorld, cluster: ClusterId, host: HostId): boolean => {
  const { quorumModel, forced } = world.clusters[cluster];
  return quorumModel === 'DO' && forced === null && !reaches(world, host, witnessLun(world, cluster)!);
};

/** A share lets in who has it, or whom a domain controller knows. */
export const isLetIn = (world: ReadWorld, cluster: ClusterId, host: HostId): boolean =>
  world.clusters[cluster].share!.lockedBy === host || answers(world, 'directory', host);

/** Could the cluster service of this node read and write the witness now? */
export const reachesWitness = (world: ReadWorld, cluster: ClusterId, node: NodeId): boolean => {
  const { quorumModel, witness } = world.clusters[cluster];
  const { host, phase, hungUntil } = world.nodes[node];
  if (witness === null || phase.kind === 'stopped' || hungUntil !== null) return false;
  const lun = witnessLun(world, cluster);
  // Its key lets a node in, so a cloud witness needs no domain controller.
  if (witnessKind(quorumModel) === 'cloud') return reachesShare(world, cluster, host);
  return witnessKind(quorumModel) === 'share'
    ? reachesShare(world, cluster, host) && isLetIn(world, cluster, host)
    : lun !== null && reaches(world, host, lun);
};

/** What keeps a node from having the witness, if anything. */
export const whyNotOn = (world: ReadWorld, id: ClusterId, node: NodeId): string | null => {
  const lun = witnessLun(world, id);
  if (!reachesWitness(world, id, node))
    return UNREACHED[witnessKind(world.clusters[id].quorumModel) ?? 'share'];
  return lun === null || canReserve(world, lun, world.nodes[node].host) ? null : NOT_RESERVED;
};
