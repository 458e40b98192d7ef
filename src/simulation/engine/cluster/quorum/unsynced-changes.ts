/**
 * Tracks configuration changes that a node missed while down or cut off. If the cluster forms from an older database,
 * they are rolled back. Changes to the set of nodes and to their votes are not undone.
 */
import type { CauseId, ClusterId, NodeId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import type { Entities } from '../../../domain/records.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import type { PreviousProperties, ClusterDatabaseChange, World } from '../../kernel/world.ts';
import { trimToBudget, trimToThreshold } from '../groups/failover-budget.ts';

/** Captures properties of an entity before a change, so that it can be rolled back. */
export const captureProperties = <K extends PreviousProperties['kind']>(
  world: ReadWorld,
  kind: K,
  id: Entities[K]['id'],
  names: readonly (keyof Entities[K])[],
): PreviousProperties => {
  // The compiler cannot infer which table holds which entity here.
  const entity = (world as World)[kind][id] as unknown as Entities[K];
  return {
    kind,
    id,
    was: Object.fromEntries(names.map((name) => [name, entity[name]])),
  } as PreviousProperties;
};

const oldest = (world: ReadWorld, id: ClusterId): number =>
  Math.min(...world.clusters[id].nodes.map((node) => world.nodes[node].dbEpoch));

/** Records a change in `world.unheard`, the unsynced changes, and drops those that every node has. */
export const noteUnsyncedChange = (ctx: Ctx, id: ClusterId, change: ClusterDatabaseChange | null): void => {
  const { unheard } = ctx.world as World;
  const all = change === null ? (unheard[id] ?? []) : [...(unheard[id] ?? []), change];
  const syncedEpoch = oldest(ctx.world, id);
  const left = all.filter(({ epoch }) => epoch > syncedEpoch);
  if (left.length > 0) unheard[id] = left;
  else delete unheard[id];
};

/** Filters out evicted nodes, which an older configuration must not bring back. */
const withoutEvicted = <T extends readonly NodeId[] | null>(world: ReadWorld, nodes: T): T =>
  (nodes === null ? null : nodes.filter((node) => Object.hasOwn(world.nodes, node))) as T;

const putBack = (ctx: Ctx, { kind, id, was }: PreviousProperties): PreviousProperties[] => {
  if (!Object.hasOwn(ctx.world[kind], id)) return [];
  const now = captureProperties(ctx.world, kind, id, Object.keys(was) as never[]);
  Object.assign(ctx.edit(kind, id), was);
  if (kind === 'groups') {
    const group = ctx.edit('groups', id);
    group.preferredOwners = withoutEvicted(ctx.world, group.preferredOwners);
    trimToBudget(ctx, id);
  }
  if (kind === 'resources') {
    const resource = ctx.edit('resources', id);
    resource.possibleOwners = withoutEvicted(ctx.world, resource.possibleOwners);
    trimToThreshold(ctx, id);
  }
  return [now];
};

/**
 * Rolls back, newest first, all changes after the database `version` that `node` has. Returns the rollback as a new
 * change that the other nodes have yet to receive, or null if nothing was lost.
 */
export const rollBackChanges = (
  ctx: Ctx,
  id: ClusterId,
  node: NodeId,
  version: number,
  cause: CauseId,
): Omit<ClusterDatabaseChange, 'epoch'> | null => {
  const { world } = ctx;
  const lost = ((world as World).unheard[id] ?? []).filter(({ epoch }) => epoch > version);
  if (lost.length === 0) return null;
  const what = listed(lost.map((change) => change.what));
  const knowing = world.clusters[id].nodes.filter((other) => world.nodes[other].dbEpoch > version);
  const others = listed(knowing.map((other) => world.nodes[other].name)) || 'nodes that were removed';
  const newestFirst = lost.toReversed().flatMap((change) => change.before.toReversed());
  const before = newestFirst.flatMap((each) => putBack(ctx, each));
  ctx.emit('changesLost', { cluster: id, node }, { data: { what, others, version }, cause });
  return { what: `the change back to the cluster database of ${world.nodes[node].name}`, before };
};
