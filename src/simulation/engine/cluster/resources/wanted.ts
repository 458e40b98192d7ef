/** Whether resources are to be Online, as an administrator decided: part of the cluster's configuration. */
import type { CauseId, ResourceId } from '../../../domain/ids.ts';
import type { Ctx } from '../../kernel/context.ts';
import { writeDatabase } from '../quorum/database.ts';
import { captureProperties } from '../quorum/unsynced-changes.ts';

/**
 * Sets whether resources should be Online, which persists across cluster restarts. Returns those that changed. `name`
 * is the object that the administrator selected.
 */
export const setWanted = (
  ctx: Ctx,
  ids: readonly ResourceId[],
  wanted: boolean,
  name: string,
  cause: CauseId,
): readonly ResourceId[] => {
  const others = ids.filter((id) => ctx.world.resources[id].wanted !== wanted);
  if (others.length === 0) return others;
  const before = others.map((id) => captureProperties(ctx.world, 'resources', id, ['wanted']));
  for (const id of others) ctx.edit('resources', id).wanted = wanted;
  const { cluster } = ctx.world.groups[ctx.world.resources[ids[0]].group];
  writeDatabase(ctx, cluster, cause, {
    what: `${name} ${wanted ? 'brought Online' : 'taken Offline'}`,
    before,
  });
  return others;
};
