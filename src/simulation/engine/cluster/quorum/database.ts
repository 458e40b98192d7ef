/**
 * Versions of the cluster database. It records what an administrator configures: quorum, Pause and Resume, and
 * whether a group should be Online. It does not record a group's current owner.
 */
import type { CauseId, ClusterId, ComponentId, NodeId } from '../../../domain/ids.ts';
import { isLockedWitness, witnessKind } from '../../../domain/clusters/quorum.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import type { ClusterDatabaseChange } from '../../kernel/world.ts';
import { livingMembers } from '../membership/component.ts';
import { noteUnsyncedChange, rollBackChanges } from './unsynced-changes.ts';
import { witnessHolder, witnessVotes } from './witness.ts';
import { reachesWitness } from './witness-reach.ts';

/**
 * Writes a new version to every living member and to the witness, or emits event 1557 if the witness cannot be updated.
 * `change`, if given, is recorded so that it can be rolled back if the cluster later continues from a node that missed
 * it.
 */
export const writeDatabase = (
  ctx: Ctx,
  id: ClusterId,
  cause: CauseId,
  change: Omit<ClusterDatabaseChange, 'epoch'> | null = null,
): void => {
  const { component, witness } = ctx.world.clusters[id];
  if (component === null) return;
  const cluster = ctx.edit('clusters', id);
  cluster.dbEpoch += 1;
  for (const node of livingMembers(ctx.world, component)) ctx.edit('nodes', node).dbEpoch = cluster.dbEpoch;
  noteUnsyncedChange(ctx, id, change && { ...change, epoch: cluster.dbEpoch });
  if (witness === null || ctx.world.resources[witness].state === 'OnlinePending') return;
  const holder = witnessHolder(ctx.world, id);
  const written = witnessVotes(ctx.world, id) && holder !== null && reachesWitness(ctx.world, id, holder);
  if (written) cluster.witnessEpoch = cluster.dbEpoch;
  else ctx.emit('witnessNotUpdated', { cluster: id }, { cause });
};

const newestOf = (world: ReadWorld, nodes: readonly NodeId[]): number =>
  Math.max(...nodes.map((node) => world.nodes[node].dbEpoch));

/** Whether a file share or cloud witness has a newer version tag than the databases of all these nodes (event 1561). */
export const isDatabaseStale = (world: ReadWorld, id: ClusterId, nodes: readonly NodeId[]): boolean => {
  const { quorumModel, witnessEpoch } = world.clusters[id];
  return isLockedWitness(quorumModel) && witnessEpoch > newestOf(world, nodes);
};

/**
 * Adopts the newest database among the members and, if `counted` says that its vote was needed, the witness disk.
 * Changes after that version are rolled back. With forced quorum, the forced node's database always wins.
 */
export const readDatabase = (
  ctx: Ctx,
  id: ClusterId,
  component: ComponentId,
  counted: boolean,
  cause: CauseId,
): void => {
  const { members } = ctx.world.components[component];
  const cluster = ctx.edit('clusters', id);
  const own = newestOf(ctx.world, members);
  const copy = counted && witnessKind(cluster.quorumModel) === 'disk' ? cluster.witnessEpoch : 0;
  if (copy > own) ctx.emit('databaseRead', { cluster: id, node: members[0] }, { cause });
  const read = Math.max(own, copy);
  const newest = Math.max(newestOf(ctx.world, cluster.nodes), cluster.witnessEpoch);
  const back = rollBackChanges(ctx, id, members[0], read, cause);
  // After a rollback or a forced start, the database gets an unused version number, so that it is not mistaken for another.
  cluster.dbEpoch = back !== null || cluster.forced === component ? newest + 1 : read;
  for (const node of members) ctx.edit('nodes', node).dbEpoch = cluster.dbEpoch;
  noteUnsyncedChange(ctx, id, back && { ...back, epoch: cluster.dbEpoch });
};
