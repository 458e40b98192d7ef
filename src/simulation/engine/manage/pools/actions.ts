/**
 * The actions on the drives of a server (R-1511, R-1513, R-1700). They take effect immediately; their event triggers a
 * pool update.
 */
import type { HostId } from '../../../domain/ids.ts';
import { POOL_DRIVES } from '../../../domain/pools/layouts.ts';
import type { PoolServer, ReadServer } from '../../../domain/pools/pool.ts';
import { POOL_ACTION_LABELS, type PoolAction } from '../../../domain/pools/actions.ts';
import { checkKnownHost, refuse, type CheckResult } from '../../checks/command-rule.ts';
import { poolOfHost, serverIn } from '../../hardware/pools.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { checkVolumesAreHealthy } from './health.ts';
import { isBeingDrained } from './servers.ts';
import type { Reply } from '../../../protocol/commands.ts';

const serverAction =
  (
    name: PoolAction,
    check: (server: ReadServer, details: { host: string }, world: ReadWorld) => CheckResult,
    change: (
      server: PoolServer,
    ) => 'poolGrew' | 'storageMaintenanceStarted' | 'storageMaintenanceStopped' | null,
  ) =>
  (ctx: Ctx, { host }: { host: HostId }): Reply<PoolAction> => {
    const { world } = ctx;
    const unknown = checkKnownHost(world, host, 'host');
    if (unknown) return unknown;
    const details = { host: world.hosts[host].name };
    const found = poolOfHost(world, host);
    if (found === undefined) return refuse('host-without-pool', 'host', details);
    const server = serverIn(found.pool, host);
    const isReached = server.isPresent || name === 'stopStorageMaintenance';
    const refusal = isReached ? check(server, details, world) : refuse('pool-server-away', 'host', details);
    if (refusal) return refusal;
    const data = { command: POOL_ACTION_LABELS[name], subject: details.host };
    const cause = ctx.emit('ordered', { host }, { data });
    const eventName = change(serverIn(ctx.edit('arrays', found.id).pool!, host));
    if (eventName !== null)
      ctx.emit(
        eventName,
        { host, array: found.id },
        { cause, ...(eventName === 'poolGrew' && { data: { drives: 1 } }) },
      );
    return { ok: true, value: { at: world.now } };
  };

export const poolActions = {
  addDrive: serverAction(
    'addDrive',
    ({ drives }, details) =>
      drives < POOL_DRIVES.max ? null : refuse('no-drive-bay', 'host', { ...details, drives }),
    (server) => {
      server.drives += 1;
      return 'poolGrew';
    },
  ),
  startStorageMaintenance: serverAction(
    'startStorageMaintenance',
    ({ maintenance, host }, details, world) => {
      if (maintenance === null) return checkVolumesAreHealthy(world, world.hosts[host].cluster, 'host');
      return maintenance === 'drain' ? null : refuse('in-storage-maintenance', 'host', details);
    },
    (server) => {
      // Published procedures enable the mode after a drain, even where the drain has done so.
      if (server.maintenance === 'drain') return null;
      server.maintenance = 'administrator';
      return 'storageMaintenanceStarted';
    },
  ),
  stopStorageMaintenance: serverAction(
    'stopStorageMaintenance',
    ({ maintenance, host }, details, world) => {
      if (maintenance === null) return refuse('not-in-storage-maintenance', 'host', details);
      // A running drain would immediately turn the mode on again.
      return maintenance === 'drain' && isBeingDrained(world, host)
        ? refuse('drained-with-storage', 'host', details)
        : null;
    },
    (server) => {
      server.maintenance = null;
      return 'storageMaintenanceStopped';
    },
  ),
};
