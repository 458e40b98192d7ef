/**
 * The actions that evacuate a host. Maintenance mode, as in VMM 2008 R2, is known only to VMM; evacuating a node pauses
 * it, which the cluster knows.
 */
import type { HostId } from '../../../domain/ids.ts';
import { can } from '../../../domain/versions/versions.ts';
import { shownState } from '../../cluster/membership/component.ts';
import { pauseNode } from '../../cluster/membership/pause.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { advanceJob } from '../../vmm/job.ts';
import { beginEvacuation } from './evacuation.ts';
import { updateMaintenancePause } from './maintenance-pause.ts';
import { checkStaysOn, checkIsNode, checkPoweredOn, checkServiceAnswers } from './nodes.ts';
import {
  accept,
  checkInOrder,
  checkKnownHost,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';

/** Checks that the host is neither being evacuated nor entering maintenance mode. */
const checkDecided = (world: ReadWorld, host: HostId): CheckResult => {
  const { maintenance, evacuation, name } = world.hosts[host];
  if (maintenance?.starting) return refuse('maintenance-mode-starts', 'host', { host: name });
  return evacuation === null ? null : refuse('node-evacuating', 'host', { host: name });
};

const checkInService = (world: ReadWorld, host: HostId): CheckResult =>
  checkDecided(world, host) ??
  (world.hosts[host].maintenance === null
    ? null
    : refuse('in-maintenance-mode', 'host', { host: world.hosts[host].name }));

const checkMigratesLive = (world: ReadWorld, host: HostId): CheckResult => {
  const { cluster, name } = world.hosts[host];
  return cluster !== null && can(world.clusters[cluster].os, 'liveMigration')
    ? null
    : refuse('no-live-migration', 'machines', { host: name });
};

export const startMaintenanceMode: CommandRule<'startMaintenanceMode'> = (
  ctx,
  { host, machines, forecast = null, byFreeMemory },
) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkKnownHost(world, host, 'host'),
    () => checkInService(world, host),
    () => checkPoweredOn(world, host),
    () => checkStaysOn(world, host),
    () => checkServiceAnswers(world, host),
    () => (machines === 'migrate' ? checkMigratesLive(world, host) : null),
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'startMaintenanceMode', { host });
  ctx.edit('jobs', job).forecast = forecast;
  ctx.edit('hosts', host).maintenance = { since: ctx.world.now, starting: true };
  beginEvacuation(ctx, host, machines, job, cause);
  if (byFreeMemory) ctx.edit('hosts', host).evacuation!.byFreeMemory = true;
  return { ok: true, value: { job } };
};

/** Pauses the node if necessary, and moves its virtual machines away one after another. */
export const evacuateNode: CommandRule<'evacuateNode'> = (ctx, { host, forecast = null, byFreeMemory }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkKnownHost(world, host, 'host'),
    () => checkIsNode(world, host),
    () => checkServiceAnswers(world, host),
    () => checkMember(world, host),
    () => checkDecided(world, host),
    () => checkStaysOn(world, host),
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'evacuateNode', { host });
  ctx.edit('jobs', job).forecast = forecast;
  const node = world.hosts[host].node!;
  if (!world.nodes[node].paused) pauseNode(ctx, node, cause);
  beginEvacuation(ctx, host, 'move', job, cause);
  if (byFreeMemory) ctx.edit('hosts', host).evacuation!.byFreeMemory = true;
  return { ok: true, value: { job } };
};

/** The node must be an active member. One that has died but is still shown as Up cannot migrate anything. */
const checkMember = (world: ReadWorld, host: HostId): CheckResult => {
  const { node, name } = world.hosts[host];
  const shown = shownState(world, node!);
  const isThere = shown === 'Up' || shown === 'Paused';
  if (isThere && isActiveNode(world, node)) return null;
  return refuse('node-not-up', 'host', { host: name, state: isThere ? 'not responding' : shown });
};

export const stopMaintenanceMode: CommandRule<'stopMaintenanceMode'> = (ctx, { host }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkKnownHost(world, host, 'host'),
    () => checkDecided(world, host),
    () =>
      world.hosts[host].maintenance === null
        ? refuse('not-in-maintenance-mode', 'host', { host: world.hosts[host].name })
        : null,
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'stopMaintenanceMode', { host });
  ctx.edit('hosts', host).maintenance = null;
  const eventId = ctx.emit('maintenanceModeStopped', { host }, { cause });
  updateMaintenancePause(ctx, host, eventId);
  advanceJob(ctx, job, 'maintenanceModeStopped', eventId);
  return { ok: true, value: { job } };
};
