/** The migration slots and memory that live migrations in progress use, for clusters that run several simultaneously. */
import type { HostId, VmId } from '../../domain/ids.ts';
import { vmMemoryMB } from '../../domain/hosts/memory.ts';
import { clusterRolesOf } from '../../domain/roles/settings.ts';
import { assignedMB } from '../hyperv/memory.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { indexBy } from '../kernel/indexes.ts';

export const { records: liveNow } = indexBy(
  'migrations',
  ({ live, endedAt }) => live !== null && endedAt === null,
);

export const liveLimit = (world: ReadWorld, host: HostId): number => {
  const { cluster } = world.hosts[host];
  return cluster === null ? 1 : clusterRolesOf(world.clusters[cluster]).liveMigrations;
};

/** A live migration counts at both of its nodes (R-1380). */
export const isAtLimit = (world: ReadWorld, host: HostId): boolean =>
  liveNow(world).filter(({ from, to }) => from === host || to === host).length >= liveLimit(world, host);

/** The memory that live migrations to a host have yet to reserve, MiB. */
export const unreservedMB = (world: ReadWorld, host: HostId): number =>
  liveNow(world)
    .filter(({ to, phase }) => to === host && phase.kind === 'preparing')
    .reduce((sum, { vm }) => sum + vmMemoryMB(assignedMB(world, vm)), 0);

/** Whether a live migration of a virtual machine is queued or in progress. */
export const isMovingLive = (world: ReadWorld, vm: VmId): boolean => {
  const { queued, migration } = world.vms[vm];
  return queued !== undefined || (migration !== null && world.migrations[migration].live !== null);
};
