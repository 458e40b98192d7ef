/**
 * From 2025, a failed Cluster Shared Volume comes back only at its next retry, or manually (R-1660, R-1661). Microsoft
 * describes this for a pool but gives a failed array as an example, so it applies to both.
 */
import { policiesOf } from '../../../domain/clusters/policies.ts';
import type { LunId } from '../../../domain/ids.ts';
import { MINUTE, type SimMs } from '../../../domain/units.ts';
import { can } from '../../../domain/versions/versions.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { diskOf } from '../resources/resource.ts';

const RETRY_MS = 15 * MINUTE;
const MACHINES_TRIED_MS = 30 * MINUTE;

export const hasTimedRetry = (world: ReadWorld, { kind, cluster }: ReadWorld['groups'][string]): boolean =>
  kind === 'csv' && can(world.clusters[cluster].os, 'timedVolumeRetry');

/** Returns the time until a Failed resource is retried, or null for never. An explicitly set period takes precedence. */
export const retryPeriodOf = (world: ReadWorld, resource: ReadWorld['resources'][string]): SimMs | null => {
  const { retryPeriodMs, restartPeriodMs } = policiesOf(resource);
  const isDefault = resource.policies?.retryPeriodMs === undefined;
  return isDefault && hasTimedRetry(world, world.groups[resource.group])
    ? Math.max(RETRY_MS, restartPeriodMs)
    : retryPeriodMs;
};

/** Returns when a failed volume is retried, or null if it has no timed retry or has lost its data. */
export const volumeRetryAt = (world: ReadWorld, id: LunId): SimMs | null => {
  const { kind, inPool } = world.luns[id];
  const disk = kind === 'csv' && inPool?.state !== 'lost' ? diskOf(world, id) : null;
  if (disk === null) return null;
  const { group, retryAt } = world.resources[disk];
  return hasTimedRetry(world, world.groups[group]) ? (world.groups[group].retryAt ?? retryAt) : null;
};

/** Whether a volume has been lost for so long that its return starts no virtual machine. */
export const isLostTooLong = (
  world: ReadWorld,
  { kind, cluster, access }: ReadWorld['luns'][string],
): boolean =>
  kind === 'csv' &&
  can(world.clusters[cluster!].os, 'timedVolumeRetry') &&
  access.some(({ how, since }) => how === 'lost' && world.now - since >= MACHINES_TRIED_MS);
