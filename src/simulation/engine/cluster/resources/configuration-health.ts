/** How the cluster detects a failed Virtual Machine Configuration: at an online attempt, or at its IsAlive check. */
import type { CauseId, ResourceId } from '../../../domain/ids.ts';
import { waitsForStorage } from '../../../domain/machines/vm-status.ts';
import type { Ctx, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { configurationFault, isConfigurationUnwell } from './configuration.ts';
import { resourceHasFailed } from './failure.ts';
import { untilIsAlive } from './health.ts';
import { isActiveNode } from './resource.ts';

/** Rule: the attempt to bring a configuration online has failed. */
export const configurationFails: Rule<'resource'> = (ctx, ids) =>
  resourceHasFailed(
    ctx,
    ids.resource,
    configurationFault(ctx.world, ctx.world.resources[ids.resource]) ??
      'its configuration file could not be registered',
    ctx.cause,
  );

/** Schedules the next IsAlive check of a configuration that may have a problem. */
export const checkConfiguration = (ctx: Ctx, id: ResourceId, cause: CauseId): void => {
  if (ctx.world.resources[id].state !== 'Online') return;
  ctx.after(
    untilIsAlive(ctx.world, id),
    'cluster.configurationAlive',
    { resource: id, group: ctx.world.resources[id].group },
    { class: PRIORITY.resource, owner: { kind: 'resources', id }, cause },
  );
};

/** Rule: IsAlive of a configuration. */
export const configurationAlive: Rule<'resource' | 'group'> = (ctx, ids) => {
  const id = ids.resource;
  const { owner } = ctx.world.groups[ids.group];
  const resource = ctx.world.resources[id];
  if (resource.state !== 'Online' || !isActiveNode(ctx.world, owner)) return;
  const { id: vm, phase, lastHost } = ctx.world.vms[resource.vm!];
  // A lost volume alone does not fail a machine that is waiting for its storage (R-1360).
  if (waitsForStorage(phase) && !isConfigurationUnwell(ctx.world, vm, lastHost)) return;
  const fault = configurationFault(ctx.world, resource);
  if (fault !== null) resourceHasFailed(ctx, id, fault, ctx.cause);
};
