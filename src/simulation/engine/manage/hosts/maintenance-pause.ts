/** From 2012 R2, VMM pauses a node for as long as its host is in maintenance mode (R-1454). */
import type { CauseId, HostId } from '../../../domain/ids.ts';
import { can } from '../../../domain/versions/versions.ts';
import { shownState } from '../../cluster/membership/component.ts';
import { pauseNode, resumeNode } from '../../cluster/membership/pause.ts';
import type { Ctx } from '../../kernel/context.ts';
import { endDrain } from '../roles/drain.ts';

/** To be called when the mode has started or stopped. A node that is not a member then stays as it is. */
export const updateMaintenancePause = (ctx: Ctx, host: HostId, cause: CauseId): void => {
  const { node, cluster, maintenance } = ctx.world.hosts[host];
  if (node === null || !can(ctx.world.clusters[cluster!].os, 'maintenancePauses')) return;
  const state = shownState(ctx.world, node);
  if (maintenance !== null && state === 'Up') pauseNode(ctx, node, cause);
  if (maintenance === null && state === 'Paused') {
    resumeNode(ctx, node, cause);
    endDrain(ctx, host, false, cause);
  }
};
