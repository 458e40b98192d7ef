/** Whether the file share or cloud witness of a cluster responds, and to which hosts. */
import { shareServerOf } from '../../domain/clusters/witness-share.ts';
import { hasManagementLink } from '../../domain/hosts/adapters.ts';
import type { CauseId, ClusterId, HostId } from '../../domain/ids.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';
import { isSiteLost, shareSiteOf, sitesReach } from './sites.ts';

const isOn = (world: ReadWorld, path: string, host: HostId): boolean =>
  shareServerOf(path)?.toUpperCase() === world.hosts[host].name.toUpperCase();

/** The host of the datacenter that serves this path, if any does. */
export const hostOfShare = (world: ReadWorld, path: string) =>
  Object.values(world.hosts).find(({ id }) => isOn(world, path, id));

export const isOnDarkHost = (world: ReadWorld, path: string): boolean =>
  (hostOfShare(world, path)?.power.kind ?? 'on') !== 'on';

/** Whether a fault keeps the share down, regardless of its host's state. */
export const hasShareFailed = (world: ReadWorld, id: ClusterId): boolean =>
  Object.values(world.faults).some(
    ({ fault }) => fault.kind === 'witnessShareDown' && fault.cluster === id,
  ) || isSiteLost(world, shareSiteOf(world, id));

const responds = (world: ReadWorld, id: ClusterId, path: string): boolean =>
  !hasShareFailed(world, id) && !isOnDarkHost(world, path);

/** Returns the hosts whose management network must work for `host` to reach the share: itself and the share's server. */
export const endsOfShare = (world: ReadWorld, cluster: ClusterId, host: HostId) => {
  const { share, quorumModel } = world.clusters[cluster];
  const server = quorumModel === 'NCM' ? undefined : hostOfShare(world, share!.name);
  if (server?.id === host) return [];
  return server ? [world.hosts[host], server] : [world.hosts[host]];
};

/** Whether a network leads from a host to the file share or to Azure (R-1143, R-1680). Heartbeat-only networks do not. */
export const hasWayToShare = (world: ReadWorld, cluster: ClusterId, host: HostId): boolean =>
  sitesReach(world, world.hosts[host].site, shareSiteOf(world, cluster)) &&
  endsOfShare(world, cluster, host).every(({ nics }) => hasManagementLink(nics));

/** A share responds unless its server has failed or is a host that is off, or its site is lost (R-1143). */
export const updateShareState = (ctx: Ctx, id: ClusterId, cause: CauseId): void => {
  const { share, quorumModel } = ctx.edit('clusters', id);
  if (share === null || quorumModel === 'NCM') return;
  share.up = responds(ctx.world, id, share.name);
  ctx.emit(
    share.up ? 'shareReachable' : 'shareUnreachable',
    { cluster: id },
    { data: { share: share.name }, cause },
  );
};

/** Must be called after the power state of a host has changed. */
export const updateSharesOn = (ctx: Ctx, host: HostId, cause: CauseId): void => {
  const { world } = ctx;
  for (const { id, share } of allOf(world.clusters))
    if (share !== null && isOn(world, share.name, host) && share.up !== responds(world, id, share.name))
      updateShareState(ctx, id, cause);
};
