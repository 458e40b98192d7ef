/**
 * Nodes send the metadata of a Cluster Shared Volume to its coordinator over SMB, even if they have a path to the disk. The
 * cluster chooses the network by its heartbeats, and does not look for another one if SMB fails there. Source:
 * Microsoft KB 2008795.
 */
import type { HostId, LunId, NetworkId } from '../../../domain/ids.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { networkBetween } from '../membership/routes.ts';

export const networksWithoutSharing = (world: ReadWorld): NetworkId[] =>
  allOf(world.faults).flatMap(({ fault }) => (fault.kind === 'fileSharingOff' ? fault.network : []));

/** The network that keeps a node from the coordinator of a volume because sharing is off on it; null if none does. */
export const unsharedNetwork = (world: ReadWorld, host: HostId, id: LunId): NetworkId | null => {
  const { kind, mountedOn: coordinator } = world.luns[id];
  if (kind !== 'csv' || coordinator === null || coordinator === host) return null;
  const without = networksWithoutSharing(world);
  const used = without.length === 0 ? null : networkBetween(world, host, coordinator);
  return without.find((network) => network === used) ?? null;
};
