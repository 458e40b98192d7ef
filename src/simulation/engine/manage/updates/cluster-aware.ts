/** Where Cluster-Aware Updating differs from an administrator with a script (R-1393, R-1394). */
import type { ClusterId, HostId } from '../../../domain/ids.ts';
import { MINUTE } from '../../../domain/units.ts';
import { inTurnOrder } from '../../../domain/hosts/rolling-stages.ts';
import type { NodeUpdate } from '../../../domain/hosts/updates.ts';
import { can } from '../../../domain/versions/versions.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { isMovingLive, liveNow } from '../../checks/in-flight.ts';
import { betterOwners } from '../../cluster/groups/failback-window.ts';
import { queuedIn } from '../roles/queue.ts';
import { whyNotWorking } from './readiness.ts';
import {
  beginInstalling,
  edit,
  enterStage,
  giveUpNode,
  goToStep,
  isCanceled,
  stop,
  turnOf,
  type UpdateRunContext,
} from './run.ts';
import { hasQuickMoveType } from '../../../domain/roles/settings.ts';

// The defaults of RebootTimeoutMinutes and MaxRetriesPerNode.
const RESTART_MS = 15 * MINUTE;
const RETRIES = 3;

export const isClusterAware = (world: ReadWorld, cluster: ClusterId): boolean =>
  can(world.clusters[cluster].os, 'clusterAwareUpdating');

export const fewestRolesFirst = (world: ReadWorld, cluster: ClusterId, nodes: readonly NodeUpdate[]) => {
  const groups = world.clusters[cluster].groups.map((id) => world.groups[id]);
  const rolesOn = (host: HostId) =>
    groups.filter(({ kind, owner }) => kind === 'vm' && owner === world.hosts[host].node).length;
  return inTurnOrder(nodes, ({ host }) => rolesOn(host));
};

export const isDraining = ({ ctx: { world }, run }: UpdateRunContext): boolean =>
  world.hosts[turnOf(run).host].vms.some((vm) => isMovingLive(world, vm));

export const isFailingBack = ({ ctx: { world }, cluster, run }: UpdateRunContext): boolean => {
  const { host } = turnOf(run);
  return (
    liveNow(world).some(({ to }) => to === host) ||
    world.clusters[cluster].groups.some(
      (id) => hasQuickMoveType(world.groups[id]) && world.groups[id].work.kind !== 'none',
    ) ||
    queuedIn(world, cluster).some((vm) => world.vms[vm].queued!.to === host)
  );
};

/** Whether a role's own policy fails it back to the node. That begins just after the node is resumed. */
export const isPreferred = ({ ctx: { world }, cluster, run }: UpdateRunContext): boolean =>
  world.clusters[cluster].groups.some(
    (id) =>
      world.groups[id].autoFailback && betterOwners(world, id).includes(world.hosts[turnOf(run).host].node!),
  );

export const isOverdue = ({ ctx, run }: UpdateRunContext): boolean =>
  ctx.world.now - run.cau!.since >= RESTART_MS;

/** Counts a retry. Gives up on the node and returns false if none is left. */
const retry = (it: UpdateRunContext, reason: string): boolean => {
  const { ctx, run } = it;
  if (run.cau!.retries === RETRIES) {
    const data = { most: RETRIES };
    giveUpNode(it, ctx.emit('nodeNotUpdated', { host: turnOf(run).host }, { data, cause: run.because }));
    return false;
  }
  const cau = Object.assign(edit(it).cau!, { retries: run.cau!.retries + 1, since: ctx.world.now });
  const data = { reason, retry: cau.retries, most: RETRIES };
  ctx.emit('updateRetried', { host: turnOf(run).host }, { data, cause: run.because });
  return true;
};

/**
 * Waits for a node whose restart did not go as planned. Each retry waits the same time, and reinstalls updates that
 * were rolled back.
 */
export const awaitReturn = (it: UpdateRunContext): void => {
  const { ctx, run } = it;
  const { host } = turnOf(run);
  const { name, updateLevel } = ctx.world.hosts[host];
  if (isCanceled(it)) return stop(it, { why: `the restart of ${name} failed` });
  if (whyNotWorking(ctx.world, host) !== null) {
    if (isOverdue(it) && retry(it, 'the node was not back within 15 minutes')) edit(it).cau!.isRetried = true;
    return;
  }
  if (updateLevel >= run.level) {
    goToStep(it, 'check');
    return enterStage(it, 'checking');
  }
  if (!run.cau!.isRetried && !retry(it, 'its restart was interrupted')) return;
  goToStep(it, 'install');
  beginInstalling(it);
};
