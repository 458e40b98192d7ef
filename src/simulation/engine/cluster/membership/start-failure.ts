/** A cluster service that fails to join or form: it ends, and restarts after a minute (rule R-20). */
import { OS_NAMES, UNFIT_OS } from '../../../domain/versions/cluster-os.ts';
import type { SimEventName } from '../../../domain/events.ts';
import type { CauseId, ClusterId, NodeId } from '../../../domain/ids.ts';
import { answers, needsDirectory } from '../../hardware/directory.ts';
import { directoryDueAt } from '../../hardware/disasters.ts';
import { MINUTE } from '../../../domain/units.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';

/** Returns the Windows version of a node that was installed with the wrong one. */
export const otherOs = (world: ReadWorld, id: ClusterId): string => OS_NAMES[UNFIT_OS[world.clusters[id].os]];

/** Whether a node runs another Windows Server version than its cluster, which keeps it out (rule R-15). */
export const isUnfit = (world: ReadWorld, id: NodeId): boolean => world.hosts[world.nodes[id].host].otherOs;

/** Stops a cluster service that failed to start, and schedules its restart. `why` is the event that gives the reason. */
export const failStart = (ctx: Ctx, id: NodeId, why: SimEventName, cause: CauseId): void => {
  const { host, cluster } = ctx.world.nodes[id];
  const dueAt = isAuthenticated(ctx, id) ? 0 : directoryDueAt(ctx.world);
  const wait = Math.max(
    timingOf(ctx.world).serviceRestart,
    Math.ceil((dueAt - ctx.world.now) / MINUTE) * MINUTE,
  );
  const data = isUnfit(ctx.world, id) ? { data: { os: otherOs(ctx.world, cluster) } } : {};
  const reasonEventId = ctx.emit(why, { node: id, cluster }, { cause, ...data });
  const eventId = ctx.emit(
    'serviceStartFailed',
    { node: id, host },
    { data: { seconds: wait / 1_000 }, cause: reasonEventId },
  );
  const node = ctx.edit('nodes', id);
  node.phase = { kind: 'stopped', since: ctx.world.now, because: eventId, restartAt: ctx.world.now + wait };
  ctx.after(
    wait,
    'cluster.serviceStarts',
    { node: id },
    { class: PRIORITY.heartbeat, owner: { kind: 'nodes', id }, cause: eventId },
  );
};

/** Whether a node reaches a domain controller, as joining and forming require (rule R-95), or its cluster needs none. */
export const isAuthenticated = ({ world }: Ctx, node: NodeId): boolean =>
  !needsDirectory(world, world.nodes[node].cluster) || answers(world, 'directory', world.nodes[node].host);

/**
 * Fails the start of nodes that are about to form the cluster: all of them if the first cannot authenticate (event
 * 1092), else those that run another Windows version (1546). Returns whether any failed.
 */
export const failUnable = (ctx: Ctx, nodes: readonly NodeId[]): boolean => {
  const unfit = nodes.filter((node) => isUnfit(ctx.world, node));
  const unknown = nodes.length > 0 && !isAuthenticated(ctx, nodes[0]);
  for (const node of unknown ? nodes : unfit)
    failStart(ctx, node, unknown ? 'formUnauthenticated' : 'formUnfit', ctx.cause);
  return unknown || unfit.length > 0;
};
