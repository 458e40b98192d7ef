/** Which servers a pool has, which of them are present, and which are in storage maintenance mode. */
import type { HostId } from '../../../domain/ids.ts';
import type { PoolServer } from '../../../domain/pools/pool.ts';
import { can } from '../../../domain/versions/versions.ts';
import { rerate } from '../../hardware/links.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { newPoolServer } from '../../records/hardware.ts';
import { emitPoolEvent, type PoolUpdateContext } from './update-context.ts';
import { isServerPresent } from '../../hardware/pools.ts';

/** Adds a new node to the pool, with the same drives that the others had at first (R-1513). */
const takeIn = (it: PoolUpdateContext, host: HostId): void => {
  const { ctx, pool } = it;
  pool.servers.push(newPoolServer(host, pool.drives));
  ctx.edit('hosts', host).fabric = 'pool';
  rerate(ctx, host);
  emitPoolEvent(it, 'poolGrew', { host }, { drives: pool.drives });
};

/** Whether a drain of the node, or its turn in an updating run, is still under way. */
export const isBeingDrained = (world: ReadWorld, host: HostId): boolean => {
  const { cluster, node, evacuation } = world.hosts[host];
  if (cluster === null || node === null || !world.nodes[node].paused) return false;
  const run = world.clusters[cluster].updateRun;
  return evacuation !== null || run?.nodes[run.turn].host === host;
};

/**
 * From 2022, a drain turns storage maintenance mode on (R-1511), and in every version an upgrade does (R-2006).
 * Resuming the node turns it off.
 */
const updateDrain = (it: PoolUpdateContext, server: PoolServer): void => {
  const { world } = it.ctx;
  const { os } = world.clusters[it.pool.cluster];
  const { id: host, node, upgrade } = world.hosts[server.host];
  const isPaused = node !== null && world.nodes[node].paused;
  const stopsStorage = upgrade ? isPaused : isBeingDrained(world, host) && can(os, 'drainStopsStorage');
  if (server.maintenance === null && stopsStorage) {
    server.maintenance = 'drain';
    it.cause = emitPoolEvent(it, 'storageMaintenanceStarted', { host });
  } else if (server.maintenance === 'drain' && !isPaused) {
    server.maintenance = null;
    it.cause = emitPoolEvent(it, 'storageMaintenanceStopped', { host });
  }
};

export const updateServers = (it: PoolUpdateContext): void => {
  const { ctx, pool } = it;
  const { world } = ctx;
  for (const node of world.clusters[pool.cluster].nodes) {
    const { host } = world.nodes[node];
    if (!pool.servers.some((server) => server.host === host)) takeIn(it, host);
  }
  const { cause } = it;
  for (const server of pool.servers) {
    updateDrain(it, server);
    if (server.isPresent === isServerPresent(world, pool, server)) continue;
    server.isPresent = !server.isPresent;
    const eventName = server.isPresent ? 'poolServerBack' : 'poolServerAway';
    it.cause = emitPoolEvent({ ...it, cause }, eventName, { host: server.host });
  }
};
