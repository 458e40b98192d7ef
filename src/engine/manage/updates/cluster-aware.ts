/** What Cluster-Aware Updating does otherwise than an administrator with a script (R-1393, R-1394). */
import type { ClusterId, HostId } from '../../../domain/ids.ts';
import { MINUTE } from '../../../domain/units.ts';
import type { NodeUpdate } from '../../../domain/hosts/updates.ts';
import { can } from '../../../domain/versions.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { isMovingLive, liveNow } from '../../checks/in-flight.ts';
import { queuedIn } from '../roles/queue.ts';
import { whyNotWorking } from './readiness.ts';
import {
  beginInstalling,
  edit,
  enter,
  isCanceled,
  nextTurn,
  release,
  stop,
  turnOf,
  type Updating,
} from './run.ts';

// The defaults of RebootTimeoutMinutes and MaxRetriesPerNode.
const RESTART_MS = 15 * MINUTE;
const RETRIES = 3;

export const isClusterAware = (world: ReadWorld, cluster: ClusterId): boolean =>
  can(world.clusters[cluster].os, 'clusterAwareUpdating');

export const fewestRolesFirst = (world: ReadWorld, cluster: ClusterId, nodes: readonly NodeUpdate[]) => {
  const groups = world.clusters[cluster].groups.map((id) => world.groups[id]);
  const rolesOn = (host: HostId) =>
    groups.filter(({ kind, owner }) => kind === 'vm' && owner === world.hosts[host].node).length;
  return nodes.toSorted((a, b) => rolesOn(a.host) - rolesOn(b.host));
};

export const isDraining = ({ ctx: { world }, run }: Updating): boolean =>
  world.hosts[turnOf(run).host].vms.some((vm) => isMovingLive(world, vm));

export const isFailingBack = ({ ctx: { world }, cluster, run }: Updating): boolean => {
  const { host } = turnOf(run);
  return (
    liveNow(world).some(({ to }) => to === host) ||
    queuedIn(world, cluster).some((vm) => world.vms[vm].queued!.to === host)
  );
};

export const isOverdue = ({ ctx, run }: Updating): boolean => ctx.world.now - run.cau!.since >= RESTART_MS;

/** The steps of a turn with a restart, counted from its first. */
const [INSTALL, CHECK, NEXT_TURN] = [1, 3, 4];

/** Goes back or ahead to a step. The step that it leaves unfinished on the way ahead has failed. */
const goToStep = ({ ctx, run }: Updating, offset: number): void => {
  const at = run.nodes.slice(0, run.turn).reduce((sum, { restarts }) => sum + (restarts ? 4 : 1), 1 + offset);
  const { now } = ctx.world;
  ctx.edit('jobs', run.job).steps.forEach((step, i) => {
    const ended = offset === CHECK ? 'completed' : step.state === 'running' ? 'failed' : 'canceled';
    if (i >= at)
      Object.assign(step, {
        state: i === at ? 'running' : 'waiting',
        since: i === at ? now : null,
        endedAt: null,
      });
    else if (step.endedAt === null)
      Object.assign(step, { state: ended, since: step.since ?? now, endedAt: now });
  });
};

/** The run goes on without the node while no more than a third of the nodes have failed (MaxFailedNodes). */
const giveUpNode = (it: Updating): void => {
  const { ctx, cluster, run } = it;
  const { host } = turnOf(run);
  const cause = ctx.tell('nodeNotUpdated', { host }, { data: { most: RETRIES }, cause: run.because });
  const failed = [...run.cau!.failed, host];
  if (failed.length > Math.floor(ctx.world.clusters[cluster].nodes.length / 3))
    return stop(it, { why: 'more than a third of its nodes failed', cause });
  release(it, cause);
  edit(it).cau!.failed = failed;
  goToStep(it, NEXT_TURN);
  nextTurn(it);
};

/** False if it has had all of its retries. */
const retry = (it: Updating, reason: string): boolean => {
  const { ctx, run } = it;
  if (run.cau!.retries === RETRIES) {
    giveUpNode(it);
    return false;
  }
  const cau = Object.assign(edit(it).cau!, { retries: run.cau!.retries + 1, since: ctx.world.now });
  const data = { reason, retry: cau.retries, most: RETRIES };
  ctx.tell('updateRetried', { host: turnOf(run).host }, { data, cause: run.because });
  return true;
};

/** The restart did not go as planned. Each retry waits as long for the node, and installs again what was undone. */
export const awaitReturn = (it: Updating): void => {
  const { ctx, run } = it;
  const { host } = turnOf(run);
  const { name, updateLevel } = ctx.world.hosts[host];
  if (isCanceled(it)) return stop(it, { why: `the restart of ${name} failed` });
  if (whyNotWorking(ctx.world, host) !== null) {
    if (isOverdue(it) && retry(it, 'the node was not back within 15 minutes')) edit(it).cau!.isRetried = true;
    return;
  }
  if (updateLevel >= run.level) {
    goToStep(it, CHECK);
    return enter(it, 'checking');
  }
  if (!run.cau!.isRetried && !retry(it, 'its restart was interrupted')) return;
  goToStep(it, INSTALL);
  beginInstalling(it);
};
